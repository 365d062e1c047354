//go:build ignore

// This file replaces syscall/net_wasip1.go. It forwards socket calls to the simulator.

package syscall

import "unsafe"

// Constants that programs commonly use, and that wasip1 lacks.
const (
	SHUT_RD, SHUT_WR, SHUT_RDWR = 1, 2, 3

	SOL_SOCKET, SO_REUSEADDR, SO_SNDBUF, SO_RCVBUF, SO_KEEPALIVE, TCP_NODELAY = 1, 3, 7, 8, 9, 1

	LOCK_SH, LOCK_EX, LOCK_NB, LOCK_UN = 1, 2, 4, 8

	EWOULDBLOCK = EAGAIN
)

// The calls, in the order of wasm.Call.
const (
	callSocket = iota
	callBind
	callListen
	callAccept
	callConnect
	callShutdown
	callLocalAddress
	callPeerAddress
	callError
	callSendTo
	callReceive
	callSender
	callSyncDelay
)

// mollyCall returns a result, or a negated error number.
//
//go:wasmimport molly call
//go:noescape
func mollyCall(call, fd int32, argument int64, buffer unsafe.Pointer, size int32) int64

func simulate(call int32, fd int, argument int64, buffer []byte) (int, error) {
	result := mollyCall(call, int32(fd), argument, unsafe.Pointer(unsafe.SliceData(buffer)), int32(len(buffer)))
	if result < 0 {
		return -1, Errno(-result)
	}
	return int(result), nil
}

// simulateAt passes an address as IPv4 address << 16 | port.
func simulateAt(call int32, fd int, address Sockaddr, buffer []byte) (int, error) {
	var ip [4]byte
	var port int
	switch a := address.(type) {
	case nil:
	case *SockaddrInet4:
		ip, port = a.Addr, a.Port
	case *SockaddrInet6:
		switch port = a.Port; {
		case a.Addr == [16]byte{}:
		case a.Addr == [16]byte{15: 1}:
			ip = [4]byte{127, 0, 0, 1}
		case [12]byte(a.Addr[:12]) == [12]byte{10: 0xff, 11: 0xff}:
			ip = [4]byte(a.Addr[12:])
		default:
			return -1, ENETUNREACH
		}
	default:
		return -1, EAFNOSUPPORT
	}
	packed := int64(ip[0])<<40 | int64(ip[1])<<32 | int64(ip[2])<<24 | int64(ip[3])<<16 | int64(port)
	return simulate(call, fd, packed, buffer)
}

func address(call int32, fd int) (Sockaddr, error) {
	a, err := simulate(call, fd, 0, nil)
	if err != nil {
		return nil, err
	}
	ip := [4]byte{byte(a >> 40), byte(a >> 32), byte(a >> 24), byte(a >> 16)}
	return &SockaddrInet4{Addr: ip, Port: a & 0xffff}, nil
}

func errorOf(_ int, err error) error { return err }

func Socket(family, kind, _ int) (int, error) {
	if family == AF_UNIX || kind != SOCK_STREAM && kind != SOCK_DGRAM {
		return -1, EAFNOSUPPORT
	}
	return simulate(callSocket, 0, int64(kind-SOCK_STREAM), nil)
}

func Accept(fd int) (int, Sockaddr, error) {
	accepted, err := simulate(callAccept, fd, 0, nil)
	if err != nil {
		return -1, nil, err
	}
	peer, _ := Getpeername(accepted)
	return accepted, peer, nil
}

func Recvfrom(fd int, p []byte, _ int) (int, Sockaddr, error) {
	n, err := simulate(callReceive, fd, 0, p)
	if err != nil {
		return 0, nil, err
	}
	from, err := address(callSender, fd)
	return n, from, err
}

func Recvmsg(fd int, p, _ []byte, flags int) (n, oobn, recvflags int, from Sockaddr, err error) {
	n, from, err = Recvfrom(fd, p, flags)
	return n, 0, 0, from, err
}

func SendmsgN(fd int, p, _ []byte, to Sockaddr, _ int) (int, error) {
	return simulateAt(callSendTo, fd, to, p)
}

func GetsockoptInt(fd, _, option int) (int, error) {
	if option != SO_ERROR {
		return 0, nil
	}
	return simulate(callError, fd, 0, nil)
}

func Bind(fd int, a Sockaddr) error                     { return errorOf(simulateAt(callBind, fd, a, nil)) }
func Connect(fd int, a Sockaddr) error                  { return errorOf(simulateAt(callConnect, fd, a, nil)) }
func Listen(fd, _ int) error                            { return errorOf(simulate(callListen, fd, 0, nil)) }
func Shutdown(fd, how int) error                        { return errorOf(simulate(callShutdown, fd, int64(how), nil)) }
func Sendto(fd int, p []byte, _ int, to Sockaddr) error { return errorOf(SendmsgN(fd, p, nil, to, 0)) }
func Getsockname(fd int) (Sockaddr, error)              { return address(callLocalAddress, fd) }
func Getpeername(fd int) (Sockaddr, error)              { return address(callPeerAddress, fd) }
func SetsockoptInt(_, _, _, _ int) error                { return nil }
func Flock(_, _ int) error                              { return nil }

// MollySyncDelay returns the nanoseconds that the next fsync takes.
func MollySyncDelay() int64 { return mollyCall(callSyncDelay, 0, 0, nil, 0) }
