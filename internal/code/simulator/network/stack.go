package network

import (
	"maps"
	"slices"
	"time"

	"molly/internal/code/live/wasm"
)

// Results of failed calls: negated WASI error numbers.
const (
	errAddressInUse = -3
	errNoAddress    = -4
	errAgain        = -6
	errBadFile      = -8
	errRefused      = -14
	errReset        = -15
	errUnreachable  = -23
	errInProgress   = -26
	errInvalid      = -28
	errTooManyFiles = -33
	errTooLong      = -35
	errNotConnected = -53
	errBrokenPipe   = -64
	errTimedOut     = -73
)

const (
	maxSockets                     = 4096 // of a process, and in the backlog of a listener
	firstEphemeral, ephemeralPorts = 40000, 20000
)

// Stack has the sockets of one process. It implements wasm.Kernel, except for wasm.SyncDelay.
type Stack struct {
	// Linux makes a socket receive only at the address that it binds, and reports undeliverable
	// datagrams. Modules of version 1 have neither.
	Linux bool

	net      *Network
	host     *host
	external bool
	wake     func()
	sockets  map[int32]*socket
	lastFD   int32
}

// NewStack returns a stack that calls wake when one of its sockets may have become ready. Faults do
// not affect the traffic of an external stack.
func (n *Network) NewStack(host int, external bool, wake func()) *Stack {
	return &Stack{
		net: n, host: n.hosts[host], external: external, wake: wake,
		sockets: map[int32]*socket{}, lastFD: wasm.FirstSocket,
	}
}

type socket struct {
	*Stack
	udp           bool
	local, remote Address
	only          Address // the IP address at which it receives, or 0 for all
	sharesPort    bool    // SO_REUSEPORT
	target        *host   // at remote
	err           int64   // why the connection has ended
	closed        bool    // by the process
	resetOnClose  bool    // SO_LINGER with a time of 0

	listening bool
	backlog   []*socket

	path         path
	peer         *socket // nil until the connection is established
	out          []*segment
	inFlight     int // bytes of out
	written      int // bytes in total
	stalledSince time.Duration
	in           []byte
	eof, shut    bool // the peer, or this end, has finished writing

	datagrams []datagram
	sender    Address
	reached   map[*host]bool
}

// Close closes all sockets, as the kernel does for a process that ends.
func (k *Stack) Close() {
	for _, fd := range slices.Sorted(maps.Keys(k.sockets)) {
		k.Call(wasm.Close, fd, 0, nil)
	}
}

// Ready implements wasm.Kernel.
func (k *Stack) Ready(fd int32, write bool) bool {
	switch s := k.sockets[fd]; {
	case s == nil || s.err != 0:
		return true
	case write:
		return s.udp || s.shut || (s.peer != nil && s.window() > 0)
	default:
		return s.eof || len(s.in)+len(s.backlog)+len(s.datagrams) > 0
	}
}

// Call implements wasm.Kernel.
func (k *Stack) Call(call wasm.Call, fd int32, argument int64, buffer []byte) int64 {
	if call == wasm.Socket {
		return k.open(&socket{Stack: k, udp: argument == 1})
	}
	s, address := k.sockets[fd], Address(argument)
	if s == nil {
		return errBadFile
	}
	switch call {
	case wasm.Bind:
		return s.bind(address)
	case wasm.Listen:
		s.listening = true
	case wasm.Accept:
		return s.accept()
	case wasm.Connect:
		return s.connect(address)
	case wasm.Shutdown:
		s.shutdown(argument&1 != 0, argument&2 != 0)
	case wasm.LocalAddress:
		return int64(s.local)
	case wasm.PeerAddress:
		if s.peer == nil && (!s.udp || s.target == nil) {
			return errNotConnected
		}
		return int64(s.remote)
	case wasm.SocketError:
		return -s.err
	case wasm.Send:
		if s.udp {
			return s.sendDatagram(address, buffer)
		}
		return s.write(buffer)
	case wasm.Receive:
		if s.udp {
			return s.receiveDatagram(buffer)
		}
		return s.read(buffer)
	case wasm.Sender:
		return int64(s.sender)
	case wasm.Close:
		delete(k.sockets, fd)
		s.close()
	default:
		return errInvalid
	}
	return 0
}

func (k *Stack) open(s *socket) int64 {
	if len(k.sockets) >= maxSockets {
		return errTooManyFiles
	}
	k.lastFD++
	k.sockets[k.lastFD] = s
	return int64(k.lastFD)
}

// bind opens a port. Port 0 selects a free one.
func (s *socket) bind(a Address) int64 {
	h := s.host
	if !a.isLocal() && a.withPort(0) != HostAddress(h.index) {
		return errNoAddress
	}
	port := a.port()
	for i := 0; a.port() == 0 && i < ephemeralPorts && (i == 0 || s.isTaken(port)); i++ {
		h.lastPort++
		port = firstEphemeral + h.lastPort%ephemeralPorts
	}
	if s.Linux {
		s.only = a.withPort(0)
	}
	key := binding{s.udp, port}
	if slices.ContainsFunc(h.bound[key], s.conflicts) {
		return errAddressInUse
	}
	s.local, h.bound[key] = a.withPort(port), append(h.bound[key], s)
	return 0
}

// isTaken reports whether a port is in use on the socket's host, or belongs to the cluster file.
func (s *socket) isTaken(port int) bool {
	_, declared := s.net.Ports[port]
	return declared || s.host.bound[binding{s.udp, port}] != nil
}

// conflicts reports whether two sockets cannot have the same port.
func (s *socket) conflicts(other *socket) bool {
	overlap := s.only == 0 || other.only == 0 || s.only == other.only
	return overlap && !(s.sharesPort && other.sharesPort)
}

// source returns the address at which a receiver sees the socket, binding it if necessary.
func (s *socket) source(to Address, target *host) Address {
	if s.local.port() == 0 {
		s.bind(0)
	}
	if target == s.host && s.only != 0 {
		return s.only.withPort(s.local.port())
	} else if target == s.host && to.withPort(0) == Loopback6 {
		return Loopback6.withPort(s.local.port())
	}
	port, declared := s.net.Ports[s.local.port()]
	if to.isLocal() && (target == s.host || (declared && port.Host == s.host.index)) {
		return Loopback.withPort(s.local.port())
	}
	return HostAddress(s.host.index).withPort(s.local.port())
}

func (s *socket) connect(to Address) int64 {
	if s.target != nil || s.listening {
		return errInvalid
	}
	s.target = s.net.route(s.host, to)
	if s.target == nil {
		return errUnreachable
	}
	s.local, s.remote = s.source(to, s.target), to
	if s.udp {
		return 0
	}
	s.establish(path{s.host, s.target, to.port(), s.external})
	s.enqueue(syn, nil)
	return errInProgress
}

func (s *socket) accept() int64 {
	if len(s.backlog) == 0 {
		return errAgain
	}
	fd := s.open(s.backlog[0])
	if fd >= 0 {
		s.backlog = s.backlog[1:]
	}
	return fd
}

func (s *socket) close() {
	key := binding{s.udp, s.local.port()}
	s.host.bound[key] = slices.DeleteFunc(s.host.bound[key], func(other *socket) bool { return other == s })
	if len(s.host.bound[key]) == 0 {
		delete(s.host.bound, key)
	}
	for _, waiting := range s.backlog {
		waiting.closed = true
		waiting.abort()
	}
	s.closed = true
	switch {
	case s.udp || s.target == nil:
	case s.peer == nil:
		s.vanish(errReset)
	case len(s.in) > 0 || s.resetOnClose:
		s.abort()
	default:
		s.shutdown(true, true)
	}
}
