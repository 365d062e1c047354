package network

import (
	"slices"
	"time"

	"molly/internal/code/live"
)

const (
	windowSize = 256 << 10 // unread bytes in one direction
	// A sender repeats a lost segment after retransmitAfter, and gives up after giveUpAfter.
	retransmitAfter, giveUpAfter = 200 * time.Millisecond, 30 * time.Second
	keepAlive                    = 15 * time.Second // Go's default
)

// The kinds of segments, as traces name them.
const (
	syn     = "connect"
	synAck  = "accept"
	refusal = "refuse"
	payload = "data"
	fin     = "close"
	reset   = "reset"
	probe   = "keep-alive"
)

type segment struct {
	kind  string
	data  []byte
	due   time.Duration
	event int
	fault int // a Reset that strikes it
}

// establish registers a connection with its host.
func (s *socket) establish(p path) {
	h := s.host
	if len(h.connections) == cap(h.connections) {
		h.connections = slices.DeleteFunc(h.connections, func(c *socket) bool {
			return len(c.out) == 0 && (c.closed || c.err != 0)
		})
	}
	s.path, h.connections = p, append(h.connections, s)
}

func (s *socket) window() int { return windowSize - s.inFlight - len(s.peer.in) }

func (s *socket) read(buffer []byte) int64 {
	switch {
	case len(s.in) > 0:
		if len(s.in)+s.peer.inFlight >= windowSize {
			s.peer.wake()
		}
		n := copy(buffer, s.in)
		s.in = s.in[n:]
		return int64(n)
	case s.eof:
		return 0
	case s.err != 0:
		return s.err
	}
	return errAgain
}

func (s *socket) write(data []byte) int64 {
	switch {
	case s.shut || (s.eof && s.err != 0):
		return errBrokenPipe
	case s.err != 0:
		return s.err
	case s.peer == nil:
		return errNotConnected
	case s.window() <= 0:
		return errAgain
	}
	data = slices.Clone(data[:min(len(data), s.window())])
	// Under loss a write may arrive in two parts, which exposes readers that expect whole messages.
	whole := len(data)
	if random := s.net.random(s.path, s.written); whole > 1 && s.net.strikes(s.path, live.Loss, random) != 0 {
		split := 1 + random.IntN(whole-1)
		s.enqueue(payload, data[:split])
		data = data[split:]
	}
	s.enqueue(payload, data)
	return int64(whole)
}

func (s *socket) shutdown(reading, writing bool) {
	s.eof = s.eof || reading
	if writing && !s.shut && s.peer != nil && s.err == 0 {
		s.shut = true
		s.enqueue(fin, nil)
	}
}

// abort resets the connection.
func (s *socket) abort() {
	s.in = nil
	if s.err == 0 {
		s.err = errReset
		s.enqueue(reset, nil)
	}
}

// fail ends the connection at this end, and drops the segments that have not arrived.
func (s *socket) fail(err int64, fault int) {
	for _, g := range s.out {
		s.net.arrived(s.path, g.event, live.Drop, fault)
	}
	s.out = nil
	s.inFlight = 0
	s.stalledSince = 0
	if s.err == 0 {
		s.err = err
	}
	s.wake()
}

// vanish is fail without notice. The peer finds out when it sends, at the latest by keep-alive.
func (s *socket) vanish(err int64) {
	s.fail(err, s.net.fault(s.path, live.Cut))
	if peer := s.peer; peer != nil {
		s.net.Timers.At(s.net.Now+keepAlive, func() {
			if peer.err == 0 && !peer.closed {
				peer.enqueue(probe, nil)
			}
		})
	}
}

func (s *socket) enqueue(kind string, data []byte) {
	n, random := s.net, s.net.random(s.path, s.written+len(data))
	g := &segment{kind: kind, data: data, due: n.Now + n.latency(s.path, random), event: unrecorded}
	for wait := retransmitAfter; wait < giveUpAfter && n.strikes(s.path, live.Loss, random) != 0; wait *= 2 {
		g.due += wait
	}
	if kind == payload {
		g.fault = n.strikes(s.path, live.Reset, random)
	}
	if kind != synAck && kind != probe {
		firstHeld := len(s.out) == 0 && n.fault(s.path, live.Cut) != 0
		g.event = n.sent(s.path, kind, data, kind != payload || s.written == 0 || firstHeld || g.fault != 0)
	}
	s.out, s.inFlight, s.written = append(s.out, g), s.inFlight+len(data), s.written+len(data)
	n.Timers.At(g.due, s.transmit)
}

// transmit delivers the segments that are due, in order, unless the path is interrupted.
func (s *socket) transmit() {
	n := s.net
	for len(s.out) > 0 && s.out[0].due <= n.Now && s.stalledSince == 0 {
		g := s.out[0]
		if s.path.to.off || n.fault(s.path, live.Cut) != 0 {
			s.stall()
			return
		}
		if g.fault != 0 {
			s.fail(errReset, g.fault)
			s.peer.fail(errReset, g.fault)
			return
		}
		if s.peer != nil && s.window() <= 0 {
			s.wake()
		}
		s.out, s.inFlight = s.out[1:], s.inFlight-len(g.data)
		n.arrived(s.path, g.event, live.Deliver, 0)
		s.deliver(g)
	}
}

func (s *socket) stall() {
	n, since := s.net, s.net.Now
	s.stalledSince, n.stalled = since, append(n.stalled, s)
	n.Timers.At(since+giveUpAfter, func() {
		if s.stalledSince == since {
			s.vanish(errTimedOut)
		}
	})
}

// retransmit resumes the streams whose path works again.
func (n *Network) retransmit() {
	n.stalled = slices.DeleteFunc(n.stalled, func(s *socket) bool {
		if s.stalledSince != 0 && !s.path.to.off && n.fault(s.path, live.Cut) == 0 {
			s.stalledSince, s.out[0].due = 0, n.Now+jitter(retransmitAfter, n.random(s.path, s.path.port))
			n.Timers.At(s.out[0].due, s.transmit)
		}
		return s.stalledSince == 0
	})
}

func (s *socket) deliver(g *segment) {
	if g.kind == syn {
		s.answer()
		return
	}
	to := s.peer
	defer to.wake()
	switch {
	case g.kind == refusal:
		to.fail(errRefused, 0)
	case g.kind == reset:
		to.fail(errReset, 0)
	case to.err != 0: // that end has forgotten the connection
		if g.kind != fin && len(to.out) == 0 {
			to.peer = s
			to.enqueue(reset, nil)
		}
	case g.kind == synAck:
		to.peer = s
	case g.kind == fin:
		to.eof = true
	case to.closed:
		to.abort()
	default:
		to.in = append(to.in, g.data...)
	}
}

// answer accepts or refuses a connection. The kernel does so even if the listener is paused.
func (s *socket) answer() {
	listener := s.net.receiver(s.target, false, s.remote)
	accepted := listener != nil && len(listener.backlog) < maxSockets
	end := &socket{local: s.remote, remote: s.local, target: s.host, peer: s}
	end.Stack = s.net.NewStack(s.target.index, false, func() {})
	if accepted {
		end.Stack = listener.Stack
	}
	end.establish(path{s.target, s.host, s.path.port, s.path.external})
	if !accepted {
		end.err = errRefused
		end.enqueue(refusal, nil)
		return
	}
	listener.backlog = append(listener.backlog, end)
	listener.wake()
	end.enqueue(synAck, nil)
}
