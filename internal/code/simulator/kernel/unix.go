package kernel

import (
	"bytes"
	"io/fs"

	"molly/internal/code/simulator/errno"
)

// A unixSocket is a stream socket between the processes of a host.
type unixSocket struct {
	socketSettings
	kernel        *Kernel
	local, remote []byte // paths
	key           any    // in Host.listeners, once it is bound

	listening bool
	backlog   []*unixSocket
	in, out   *pipe // nil until it is connected
}

// pair connects the socket to a new one.
func (s *unixSocket) pair(owner *Kernel) *unixSocket {
	const capacity = 208 << 10
	s.in, s.out = &pipe{host: owner.Host, capacity: capacity}, &pipe{host: owner.Host, capacity: capacity}
	settings := socketSettings{family: familyUnix, kind: typeStream}
	return &unixSocket{socketSettings: settings, kernel: owner, remote: s.local, in: s.out, out: s.in}
}

func (k *Kernel) socketpair(a args) result {
	if a.int(0) != familyUnix || a.int(1)&typeMask != typeStream {
		return k.unsupported("a socket pair other than a Unix stream", errno.EOPNOTSUPP)
	}
	s := &unixSocket{family: familyUnix, kind: typeStream, kernel: k}
	flags := oReadWrite | a[1]&oNonblock
	return k.installPair(a[3], s, flags, s.pair(k), flags)
}

// locate returns the path of a struct sockaddr_un and its key in Host.listeners.
func (s *unixSocket) locate(address []byte, create bool) (name []byte, key any) {
	require(len(address) > 2 && order.Uint16(address) == familyUnix, errno.EINVAL)
	k, name := s.kernel, bytes.Clone(address[2:])
	if name[0] == 0 {
		return name, string(name)
	}
	name, _, _ = bytes.Cut(name, []byte{0})
	e, err := k.disk.Resolve(k.cwd, string(name), !create)
	check(err)
	if create {
		require(e.Target == nil, errno.EADDRINUSE)
		return name, k.create(e, fs.ModeSocket, 0o777)
	}
	require(e.Target != nil, errno.ENOENT)
	return name, e.Target
}

func (s *unixSocket) bind(address []byte) errno.Errno {
	require(s.key == nil, errno.EINVAL)
	name, key := s.locate(address, true)
	require(s.kernel.listeners[key] == nil, errno.EADDRINUSE)
	s.local, s.key = name, key
	s.kernel.listeners[key] = s
	return 0
}

func (s *unixSocket) listen() errno.Errno {
	require(s.key != nil && s.in == nil, errno.EINVAL)
	s.listening = true
	return 0
}

func (s *unixSocket) accept() (socket, errno.Errno) {
	require(s.listening, errno.EINVAL)
	if len(s.backlog) == 0 {
		return nil, errno.EAGAIN
	}
	accepted := s.backlog[0]
	s.backlog = s.backlog[1:]
	return accepted, 0
}

func (s *unixSocket) connect(address []byte) errno.Errno {
	require(s.in == nil, errno.EISCONN)
	_, key := s.locate(address, false)
	listener := s.kernel.listeners[key]
	require(listener != nil && listener.listening, errno.ECONNREFUSED)
	require(len(listener.backlog) < maxDescriptors, errno.EAGAIN)
	peer := s.pair(listener.kernel)
	s.remote, peer.local = listener.local, listener.local
	listener.backlog = append(listener.backlog, peer)
	listener.kernel.Wake()
	return 0
}

func (s *unixSocket) shutdown(reading, writing bool) errno.Errno {
	if s.in == nil {
		return errno.ENOTCONN
	}
	s.in.shut(reading, false)
	s.out.shut(false, writing)
	return 0
}

func (s *unixSocket) name(peer bool) ([]byte, errno.Errno) {
	name := s.local
	if peer {
		require(s.in != nil, errno.ENOTCONN)
		name = s.remote
	}
	return append(order.AppendUint16(nil, familyUnix), name...), 0
}

func (s *unixSocket) send(data, _ []byte) result {
	require(s.out != nil, errno.ENOTCONN)
	return s.out.send(data)
}

func (s *unixSocket) receive(buffer []byte, peek bool) (result, []byte) {
	require(s.in != nil, errno.ENOTCONN)
	return s.in.receive(buffer, peek), nil
}

func (s *unixSocket) read(buffer []byte) result {
	r, _ := s.receive(buffer, false)
	return r
}

func (s *unixSocket) write(data []byte) result { return s.send(data, nil) }

func (s *unixSocket) ready(write bool) bool {
	switch {
	case s.in == nil:
		return len(s.backlog) > 0
	case write:
		return s.out.writable()
	}
	return s.in.readable()
}

func (s *unixSocket) close() {
	delete(s.kernel.listeners, s.key)
	for _, waiting := range s.backlog {
		waiting.close()
	}
	s.shutdown(true, true)
}
