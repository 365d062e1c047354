package kernel

import (
	"encoding/binary"
	"net/netip"

	"molly/internal/code/live/wasm"
	"molly/internal/code/simulator/errno"
	"molly/internal/code/simulator/network"
)

// An inetSocket is a TCP or UDP socket. Of IPv6, the network has only the loopback address.
type inetSocket struct {
	socketSettings
	*network.Socket
}

// parse converts a struct sockaddr_in or sockaddr_in6. It fails for other IPv6 addresses.
func (s *inetSocket) parse(address []byte) (network.Address, bool) {
	require(len(address) >= 16 && (s.family == familyIPv4 || len(address) >= 24), errno.EINVAL)
	require(int(order.Uint16(address)) == s.family, errno.EAFNOSUPPORT)
	port := network.Address(binary.BigEndian.Uint16(address[2:]))
	ip := netip.AddrFrom4([4]byte(address[4:]))
	if s.family == familyIPv6 {
		ip = netip.AddrFrom16([16]byte(address[8:])).Unmap()
	}
	switch {
	case ip.Is4():
		return network.Address(binary.BigEndian.Uint32(ip.AsSlice()))<<16 | port, true
	case ip.IsLoopback(), ip.IsUnspecified() && s.isSet(optionOnlyIPv6):
		return network.Loopback6 | port, true
	}
	return port, ip.IsUnspecified()
}

// destination is parse for the address of a peer, for which the wildcard means the loopback.
func (s *inetSocket) destination(address []byte) network.Address {
	to, ok := s.parse(address)
	require(ok, errno.ENETUNREACH)
	if to>>16 == 0 {
		to |= network.Loopback
	}
	return to
}

func (s *inetSocket) format(a network.Address) []byte {
	ip := binary.BigEndian.AppendUint32(nil, uint32(a>>16))
	address := binary.BigEndian.AppendUint16(order.AppendUint16(nil, uint16(s.family)), uint16(a))
	if s.family == familyIPv4 {
		return append(append(address, ip...), make([]byte, 8)...)
	}
	address = append(address, make([]byte, 24)...)
	switch a &^ 0xffff {
	case 0:
	case network.Loopback6:
		address[23] = 1
	default:
		copy(address[18:], append([]byte{0xff, 0xff}, ip...))
	}
	return address
}

func (s *inetSocket) call(call wasm.Call, argument int64) errno.Errno {
	_, err := s.Call(call, argument, nil)
	return err
}

func (s *inetSocket) isBound() bool {
	local, _ := s.Call(wasm.LocalAddress, 0, nil)
	return local != 0
}

func (s *inetSocket) bind(address []byte) errno.Errno {
	local, ok := s.parse(address)
	require(ok, errno.EADDRNOTAVAIL)
	require(!s.isBound(), errno.EINVAL)
	return s.call(wasm.Bind, int64(local))
}

func (s *inetSocket) listen() errno.Errno {
	require(s.kind == typeStream, errno.EOPNOTSUPP)
	if !s.isBound() {
		check(s.call(wasm.Bind, 0))
	}
	return s.call(wasm.Listen, 0)
}

func (s *inetSocket) accept() (socket, errno.Errno) {
	accepted, err := s.Accept()
	return &inetSocket{socketSettings{family: s.family, kind: s.kind}, accepted}, err
}

func (s *inetSocket) connect(address []byte) errno.Errno {
	require(s.call(wasm.PeerAddress, 0) != 0, errno.EISCONN)
	return s.call(wasm.Connect, int64(s.destination(address)))
}

func (s *inetSocket) shutdown(reading, writing bool) errno.Errno {
	check(s.call(wasm.PeerAddress, 0))
	var how int64
	if reading {
		how |= 1
	}
	if writing {
		how |= 2
	}
	return s.call(wasm.Shutdown, how)
}

func (s *inetSocket) name(peer bool) ([]byte, errno.Errno) {
	call := wasm.LocalAddress
	if peer {
		call = wasm.PeerAddress
	}
	address, err := s.Call(call, 0, nil)
	return s.format(network.Address(address)), err
}

func (s *inetSocket) send(data, address []byte) result {
	var to network.Address
	if address != nil && s.kind == typeDatagram {
		to = s.destination(address)
	}
	return valueOr(s.Send(data, to))
}

func (s *inetSocket) receive(buffer []byte, peek bool) (r result, from []byte) {
	n, sender, err := s.Receive(buffer, peek)
	if sender != 0 {
		from = s.format(sender)
	}
	return valueOr(n, err), from
}

func (s *inetSocket) read(buffer []byte) result {
	n, _, err := s.Receive(buffer, false)
	return valueOr(min(n, int64(len(buffer))), err)
}

func (s *inetSocket) write(data []byte) result { return s.send(data, nil) }
func (s *inetSocket) ready(write bool) bool    { return s.Ready(write) }
func (s *inetSocket) buffered() int            { return len(s.Buffered()) }
func (s *inetSocket) close()                   { s.call(wasm.Close, 0) }
