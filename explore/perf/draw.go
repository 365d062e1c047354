package perf

import "molly/node"

// plan determines a run. Every random number is a hash of a seed and an event ID, so changing one
// part of a run leaves the delays of unrelated events alone.
type plan struct {
	seed uint64
	// If fork is not zero, it replaces the seed after prefix events, or after the swap.
	fork   uint64
	prefix int
	swap   *swap
	redraw bool // the fork also moves the external events that are still to come
	// If random is not nil, events outside it get median delays.
	random map[node.ID]bool
	// withheld messages and timers are never delivered or fired.
	withheld map[node.ID]bool

	record  bool // keep the steps
	measure bool // time the handlers
}

// swap holds back the events of a node from the arrival of first until that of second.
type swap struct{ first, second node.ID }

// The purposes of an event's independent random numbers.
const (
	drawHandler = iota
	drawLatency
	drawJitter
	drawLoss
	drawTimer
	drawExternal
)

func (s *simulation) currentSeed() uint64 {
	if s.fork != 0 && s.events >= s.prefix && s.swap == nil {
		return s.fork
	}
	return s.seed
}

// draw returns a number in [0, 1).
func (s *simulation) draw(id node.ID, purpose uint64) float64 {
	if s.random != nil && purpose != drawExternal && !s.random[id] {
		return 0.5
	}
	return float64(node.Combine(s.currentSeed(), uint64(id), purpose)>>11) / (1 << 53)
}

// redrawExternals draws the times of future external events again, given that they have not yet
// occurred. Otherwise even the shortest prefix would fix every start time.
func (s *simulation) redrawExternals() {
	const attempts = 100 // of rejection sampling
	old := s.queue
	s.queue, s.redraw = make(queue, 0, len(old)), false
	for _, x := range old {
		for i := 0; x.external != nil && !x.arrived && x.at > s.now && i < attempts; i++ {
			times, id := s.externals[x.id-1].at, node.ID(node.Combine(uint64(x.id), uint64(i)))
			if at := times.quantile(s.draw(id, drawExternal)); at > s.now {
				x.at, x.noise = at, at-times.quantile(0)
				break
			}
		}
		s.queue.push(x.at, x.entry)
	}
}
