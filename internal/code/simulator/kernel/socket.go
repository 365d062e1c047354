package kernel

import (
	"fmt"

	"molly/internal/code/simulator/errno"
)

const (
	familyUnix, familyIPv4, familyIPv6 = 1, 2, 10
	typeStream, typeDatagram, typeMask = 1, 2, 0xf

	messagePeek, messageTruncated, messageDontWait = 2, 0x20, 0x40
)

// A socket takes and returns addresses as a struct sockaddr.
type socket interface {
	object
	settings() *socketSettings
	bind(address []byte) errno.Errno
	listen() errno.Errno
	accept() (socket, errno.Errno)
	connect(address []byte) errno.Errno
	shutdown(reading, writing bool) errno.Errno
	name(peer bool) ([]byte, errno.Errno)
	send(data, to []byte) result
	// receive returns the whole length of a datagram, even if the buffer is shorter.
	receive(buffer []byte, peek bool) (r result, from []byte)
}

type socketSettings struct {
	family, kind int
	options      map[option][]byte
}

func (s *socketSettings) settings() *socketSettings { return s }

// describe names a kind of socket that is not simulated.
func (s *socketSettings) describe() string {
	const familyNetlink = 16
	switch {
	case s.family == familyNetlink:
		return "netlink sockets"
	case s.family == familyUnix && s.kind == typeDatagram:
		return "Unix datagram sockets"
	}
	return fmt.Sprintf("sockets of family %d and type %d", s.family, s.kind)
}

func (k *Kernel) socketOf(fd int) socket {
	s, ok := k.description(fd).object.(socket)
	require(ok, errno.ENOTSOCK)
	return s
}

func (k *Kernel) socket(a args) result {
	const tcp, udp = 6, 17
	settings := socketSettings{family: a.int(0), kind: a.int(1) & typeMask}
	flags := oReadWrite | a[1]&oNonblock
	internet := settings.family == familyIPv4 || settings.family == familyIPv6
	switch {
	case settings.family == familyUnix && settings.kind == typeStream:
		return k.install(&unixSocket{socketSettings: settings, kernel: k}, flags, 0)
	case !internet || (settings.kind != typeStream && settings.kind != typeDatagram):
		return k.unsupported(settings.describe(), errno.EAFNOSUPPORT)
	}
	// Go asks for Multipath TCP first.
	require(a.int(2) == 0 || a.int(2) == tcp || a.int(2) == udp, errno.EPROTONOSUPPORT)
	s, err := k.Sockets.Open(settings.kind == typeDatagram)
	check(err)
	return k.install(&inetSocket{settings, s}, flags, 0)
}

func (k *Kernel) bind(a args) result   { return status(k.socketOf(a.int(0)).bind(k.memory(a[1], a[2]))) }
func (k *Kernel) listen(a args) result { return status(k.socketOf(a.int(0)).listen()) }

func (k *Kernel) connect(a args) result {
	s := k.socketOf(a.int(0))
	err := s.connect(k.memory(a[1], a[2]))
	if err != errno.EINPROGRESS || !k.description(a.int(0)).blocks() {
		return status(err)
	}
	return blocking(true, func() result {
		inet := k.socketOf(a.int(0)).(*inetSocket)
		if !inet.ready(true) {
			return status(errno.EAGAIN)
		}
		return status(inet.TakeError())
	})
}

func (k *Kernel) accept4(a args) result {
	return blocking(k.description(a.int(0)).blocks(), func() result {
		s, err := k.socketOf(a.int(0)).accept()
		if err != 0 {
			return status(err)
		}
		peer, _ := s.name(true)
		k.storeAddress(a[1], a[2], peer)
		return k.install(s, oReadWrite|a[3]&oNonblock, 0)
	})
}

func (k *Kernel) shutdown(a args) result {
	const reading, writing, both = 0, 1, 2
	require(a[1] <= both, errno.EINVAL)
	return status(k.socketOf(a.int(0)).shutdown(a[1] != writing, a[1] != reading))
}

// storeAddress writes a value to a buffer whose length is at another address, and updates that.
func (k *Kernel) storeAddress(buffer, length uint64, data []byte) {
	if buffer != 0 {
		size := k.memory(length, 4)
		copy(k.memory(buffer, uint64(order.Uint32(size))), data)
		order.PutUint32(size, uint32(len(data)))
	}
}

func (k *Kernel) storeName(a args, peer bool) result {
	name, err := k.socketOf(a.int(0)).name(peer)
	check(err)
	k.storeAddress(a[1], a[2], name)
	return value(0)
}

func (k *Kernel) getsockname(a args) result { return k.storeName(a, false) }
func (k *Kernel) getpeername(a args) result { return k.storeName(a, true) }

// waits checks the flags of a transfer, and reports whether it blocks.
func (k *Kernel) waits(fd int, flags uint64) bool {
	const noSignal, more, closeExec = 0x4000, 0x8000, 0x40000000
	if other := uint32(flags) &^ (messagePeek | messageDontWait | noSignal | more | closeExec); other != 0 {
		k.Unsupported(fmt.Sprintf("the message flags %#x", other))
		check(errno.EOPNOTSUPP)
	}
	return k.description(fd).blocks() && flags&messageDontWait == 0
}

func (k *Kernel) sendto(a args) result {
	return blocking(k.waits(a.int(0), a[3]), func() result {
		return k.socketOf(a.int(0)).send(k.memory(a[1], a[2]), k.memory(a[4], a[5]))
	})
}

// The fields of struct msghdr.
const (
	headerName = iota
	headerNameLength
	headerVectors
	headerVectorCount
	headerControl
	headerControlLength
	headerFlags
)

func (k *Kernel) sendmsg(a args) result {
	if k.load(a[1], headerControl) != 0 && k.load(a[1], headerControlLength) != 0 {
		return k.unsupported("sendmsg with control messages", errno.EOPNOTSUPP)
	}
	list := k.vectors(k.load(a[1], headerVectors), k.load(a[1], headerVectorCount))
	return blocking(k.waits(a.int(0), a[2]), func() result {
		to := k.memory(k.load(a[1], headerName), uint64(uint32(k.load(a[1], headerNameLength))))
		return k.socketOf(a.int(0)).send(k.gather(list), to)
	})
}

// receive fills buffers and stores the sender. It calls done with the flags of the message.
func (k *Kernel) receive(fd int, list vectors, flags, name, nameLength uint64, done func(flags int64)) result {
	return blocking(k.waits(fd, flags), func() result {
		return k.scatter(list, func(buffer []byte) result {
			r, from := k.socketOf(fd).receive(buffer, flags&messagePeek != 0)
			if r.value < 0 {
				return r
			}
			k.storeAddress(name, nameLength, from)
			if r.value > int64(len(buffer)) {
				done(messageTruncated)
				return value(len(buffer))
			}
			done(0)
			return r
		})
	})
}

func (k *Kernel) recvfrom(a args) result {
	return k.receive(a.int(0), vectors{{a[1], a[2]}}, a[3], a[4], a[5], func(int64) {})
}

func (k *Kernel) recvmsg(a args) result {
	list := k.vectors(k.load(a[1], headerVectors), k.load(a[1], headerVectorCount))
	return k.receive(a.int(0), list, a[2], k.load(a[1], headerName), a[1]+8*headerNameLength, func(flags int64) {
		k.store(a[1]+8*headerControlLength, 0)
		k.store(a[1]+8*headerFlags, flags)
	})
}
