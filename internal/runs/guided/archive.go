package guided

import (
	"molly/internal/base/meter"
	"molly/internal/runs/rounds"
)

// An archive has the states from which runs start. It divides states into cells, and keeps a cheap
// state of each.
type archive interface {
	// pick returns the start of the next run, or nil.
	pick() *snapshot
	// resume announces the state from which a run starts.
	resume(from *snapshot)
	// offer takes the next state of that run, and calls save to keep it. If the state has a new
	// cell, offer returns the least number of rounds for which the run should continue.
	offer(s *rounds.State, save func() *snapshot) (sequel int)
	usage() usage
}

// usage has the resources that an archive has taken.
type usage struct {
	work           meter.Work
	tuples, values int
}

// snapshot is a saved state.
type snapshot struct {
	state   rounds.State
	memory  memory
	falls   []fall
	tuples  int // of the state, including its messages
	holders int
}

// holdings counts the tuples of the snapshots that an archive keeps.
type holdings struct{ tuples int }

func (h *holdings) hold(s *snapshot) *snapshot {
	if s.holders == 0 {
		h.tuples += s.tuples
	}
	s.holders++
	return s
}

// release accepts nil.
func (h *holdings) release(s *snapshot) {
	if s == nil {
		return
	}
	s.holders--
	if s.holders == 0 {
		h.tuples -= s.tuples
	}
}
