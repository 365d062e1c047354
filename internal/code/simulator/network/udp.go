package network

import (
	"cmp"
	"slices"

	"molly/internal/code/live"
)

const (
	maxDatagram  = 65507 // bytes
	maxDatagrams = 1024  // unread at a socket; later ones are dropped
)

type datagram struct {
	from Address
	data []byte
}

func (s *socket) sendDatagram(to Address, data []byte) int64 {
	n := s.net
	to = cmp.Or(to, s.remote)
	target := n.route(s.host, to)
	switch {
	case to == 0:
		return errNotConnected
	case target == nil:
		return errUnreachable
	case len(data) > maxDatagram:
		return errTooLong
	}
	if s.reached == nil {
		s.reached = map[*host]bool{}
	}
	d, p := datagram{s.source(to, target), slices.Clone(data)}, path{s.host, target, to.port(), s.external}
	_, declared := n.Ports[to.port()]
	if to.port() >= firstEphemeral && !declared {
		p.port = s.local.port() // a reply
	}
	if receiver := n.receiver(target, true, to); receiver != nil && receiver.external {
		p.external = true
	}
	s.written++
	random, copies := n.random(p, s.written), 1
	if n.strikes(p, live.Duplicate, random) != 0 {
		copies++
	}
	for range copies {
		event := n.sent(p, "datagram", data, !s.reached[target] || n.fault(p, live.Cut) != 0)
		lost := n.strikes(p, live.Loss, random)
		n.Timers.At(n.Now+n.latency(p, random), func() {
			receiver, fault := n.receiver(target, true, to), cmp.Or(n.fault(p, live.Cut), lost)
			if fault == 0 && receiver == nil && !target.off && s.Linux && s.target != nil {
				s.err = errRefused // ICMP
				s.wake()
			}
			if fault != 0 || receiver == nil || !receiver.admits(d) {
				n.arrived(p, event, live.Drop, fault)
				return
			}
			n.arrived(p, event, live.Deliver, 0)
			receiver.datagrams = append(receiver.datagrams, d)
			receiver.wake()
		})
	}
	s.reached[target] = true
	return int64(len(data))
}

// admits reports whether the socket has room, and is connected to the sender or to nobody.
func (s *socket) admits(d datagram) bool {
	return len(s.datagrams) < maxDatagrams &&
		(s.target == nil || (s.target == s.net.route(s.host, d.from) && s.remote.port() == d.from.port()))
}

func (s *socket) receiveDatagram(buffer []byte) int64 {
	if len(s.datagrams) == 0 {
		return errAgain
	}
	d := s.datagrams[0]
	s.datagrams, s.sender = s.datagrams[1:], d.from
	return int64(copy(buffer, d.data))
}
