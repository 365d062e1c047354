package attack

import "molly/internal/base/meter"

type turnKind int

const (
	guidedTurn turnKind = iota // guided runs, for the never invariants
	exactTurn                  // short exact searches, for the never invariants
	wholeTurn                  // the searches of verify
)

// A pass gives each undecided target one turn.
type pass struct {
	kind  turnKind
	part  meter.Work // it takes the remaining work divided by this; 0 means that it only replays
	pairs bool       // see [guided.Options]
}

// The cheap passes come first, because each attack that they find serves the later ones.
type schedule struct{ short, long []pass }

var (
	// Decide has the first turn, because its counterexamples are minimal. It can exceed the work of a turn by half.
	smallSchedule = schedule{
		short: []pass{{kind: wholeTurn, part: 16}, {part: 16, pairs: true}, {}},
		long:  []pass{{kind: wholeTurn, part: 4}, {part: 5}, {kind: wholeTurn, part: 2}, {}},
	}
	// An exact search of a large spec ends within the first few rounds.
	largeSchedule = schedule{
		short: []pass{{part: 16, pairs: true}, {part: 5, pairs: true}},
		long:  []pass{{kind: exactTurn, part: 4}, {part: 3}, {part: 1, pairs: true}, {}},
	}
)

func (s *Search) schedule() schedule {
	if s.Large {
		return largeSchedule
	}
	return smallSchedule
}

// unit returns the work of a turn for each unit of weight.
func (p pass) unit(left meter.Work, open []*Target) meter.Work {
	var weights meter.Work
	for _, t := range open {
		weights += meter.Work(t.Weight)
	}
	if p.part == 0 || weights == 0 {
		return 0
	}
	return max(left, 0) / p.part / weights
}
