package network

import (
	"molly/internal/code/live/wasm"
	"molly/internal/code/simulator/errno"
)

var linuxErrors = map[int64]errno.Errno{
	errAddressInUse: errno.EADDRINUSE, errNoAddress: errno.EADDRNOTAVAIL, errAgain: errno.EAGAIN,
	errBadFile: errno.EBADF, errRefused: errno.ECONNREFUSED, errReset: errno.ECONNRESET,
	errUnreachable: errno.EHOSTUNREACH, errInProgress: errno.EINPROGRESS, errInvalid: errno.EINVAL,
	errTooManyFiles: errno.EMFILE, errTooLong: errno.EMSGSIZE, errNotConnected: errno.ENOTCONN,
	errBrokenPipe: errno.EPIPE, errTimedOut: errno.ETIMEDOUT,
}

// Socket is a socket of a stack with the behavior and the error numbers of Linux.
type Socket struct {
	stack *Stack
	fd    int32
	// reported is set once the error of a connection has been returned, which Linux does only once.
	reported bool
}

// Open creates a socket.
func (k *Stack) Open(udp bool) (*Socket, errno.Errno) {
	fd := k.open(&socket{Stack: k, udp: udp})
	return &Socket{stack: k, fd: int32(fd)}, linuxErrors[fd]
}

func (s *Socket) state() *socket { return s.stack.sockets[s.fd] }

// Call is Stack.Call for the socket.
func (s *Socket) Call(call wasm.Call, argument int64, buffer []byte) (int64, errno.Errno) {
	result := s.stack.Call(call, s.fd, argument, buffer)
	return max(result, 0), linuxErrors[result]
}

// Ready is Stack.Ready for the socket.
func (s *Socket) Ready(write bool) bool { return s.stack.Ready(s.fd, write) }

// Listening reports whether the socket accepts connections.
func (s *Socket) Listening() bool { return s.state().listening }

// SharePort sets SO_REUSEPORT.
func (s *Socket) SharePort(on bool) { s.state().sharesPort = on }

// ResetOnClose makes closing the socket reset its connection.
func (s *Socket) ResetOnClose(on bool) { s.state().resetOnClose = on }

// Accept returns the next connection.
func (s *Socket) Accept() (*Socket, errno.Errno) {
	if !s.Listening() {
		return nil, errno.EINVAL
	}
	fd, err := s.Call(wasm.Accept, 0, nil)
	return &Socket{stack: s.stack, fd: int32(fd)}, err
}

// TakeError returns and clears the pending error.
func (s *Socket) TakeError() errno.Errno {
	state := s.state()
	err := linuxErrors[state.err]
	switch {
	case s.reported:
		return 0
	case state.udp:
		state.err = 0
	default:
		s.reported = err != 0
	}
	return err
}

// Buffered returns the unread bytes of a stream, or the next datagram.
func (s *Socket) Buffered() []byte {
	state := s.state()
	if len(state.datagrams) > 0 {
		return state.datagrams[0].data
	}
	return state.in
}

// Send writes to the peer, or sends a datagram to an address other than 0.
func (s *Socket) Send(data []byte, to Address) (int64, errno.Errno) {
	state := s.state()
	switch {
	case state.udp && state.err != 0:
		return 0, s.TakeError()
	case state.udp && to == 0 && state.target == nil:
		return 0, errno.EDESTADDRREQ
	case s.reported:
		return 0, errno.EPIPE
	case !state.udp && len(data) == 0:
		return 0, 0
	}
	n, err := s.Call(wasm.Send, int64(to), data)
	if state.err != 0 && !state.udp {
		s.reported = true
	}
	return n, err
}

// Receive reads from the socket. With peek, the data stays. The result exceeds the length of the
// buffer if a datagram was truncated. Only datagrams have a sender.
func (s *Socket) Receive(buffer []byte, peek bool) (n int64, from Address, err errno.Errno) {
	state := s.state()
	switch {
	case len(state.datagrams) > 0:
		d := state.datagrams[0]
		if !peek {
			state.datagrams = state.datagrams[1:]
		}
		copy(buffer, d.data)
		return int64(len(d.data)), d.from, 0
	case len(state.in) > 0 && peek:
		return int64(copy(buffer, state.in)), 0, 0
	case len(state.in) == 0 && !state.eof && state.err != 0:
		return 0, 0, s.TakeError()
	case !state.udp && state.target == nil:
		return 0, 0, errno.ENOTCONN
	}
	n, err = s.Call(wasm.Receive, 0, buffer)
	return n, 0, err
}
