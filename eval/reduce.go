package eval

import (
	"molly/eval/circuit"
	"molly/eval/internal/mutex"
)

// Circuit simplification by mutual exclusions (package mutex) starts after the first round with
// reduceFirings firings and catches up from round 1. Its cost is quadratic in the size of a round,
// so it stops permanently once it no longer pays off.
const reduceFirings = 120

// reduction is the state of circuit simplification by mutual exclusions (package mutex).
type reduction struct {
	reducer *mutex.Reducer // nil until a round is large enough
	network *circuit.Network
	rounds  []mutex.Round // completed rounds that the reducer has not seen yet
	firings int           // the number of firings before the current round
}

// reduceStratum replaces the facts of a complete stratum by constants if the known mutual
// exclusions prove them always true or always false.
func (m *machine) reduceStratum(s *stratum) {
	r := m.reduction
	if r == nil || r.reducer == nil || m.err != nil {
		return
	}
	if r.reducer.Swamped() {
		m.dropReduction()
		return
	}
	if err := r.reducer.Read(m.ctx, m.circuit.Len()); err != nil {
		m.fail(m.describeMemoryError(err))
		return
	}
	var constants []candidate
	for _, relation := range s.relations {
		for _, id := range m.table(relation, m.now).ids {
			switch l := m.facts[id].lit; {
			case l == circuit.True:
			case r.reducer.Image(m.circuit, l) == circuit.False:
				constants = append(constants, candidate{id, l})
			case r.reducer.Image(m.circuit, l) == circuit.True:
				constants = append(constants, candidate{id, l.Not()})
			}
		}
	}
	m.replace(s, constants)
}

// reduceRound passes the completed round to the reducer, which finds mutually exclusive facts.
func (m *machine) reduceRound() {
	r := m.reduction
	if r == nil || m.err != nil {
		return
	}
	r.rounds = append(r.rounds, m.completeRound(r.network))
	if r.reducer == nil {
		fired := len(m.firings) - r.firings
		r.firings = len(m.firings)
		if (fired < reduceFirings && !m.satSweep.always) || !fewInputs(m.satSweep.spec) {
			return
		}
		r.reducer = mutex.New(m.circuit, m.satSweep.spec)
	}
	for _, round := range r.rounds {
		if err := r.reducer.EndRound(m.ctx, round); err != nil {
			m.fail(m.describeMemoryError(err))
			return
		}
		if !r.reducer.Pays() {
			m.dropReduction()
			return
		}
	}
	r.rounds = r.rounds[:0]
}

func (m *machine) dropReduction() {
	m.circuit.DropReduction()
	m.reduction = nil
}

// completeRound collects the conditions that later rounds can depend on: those of the current
// facts, of messages in flight and of node failures.
func (m *machine) completeRound(network *circuit.Network) mutex.Round {
	round := mutex.Round{Time: m.now}
	for at := m.now; at <= min(network.LastArrival(m.now), m.eot); at++ {
		for _, t := range m.tablesOf(at) {
			for _, id := range t.ids {
				if at == m.now {
					round.State = append(round.State, m.facts[id].lit)
					continue
				}
				for f := range m.FiringsOf(id) {
					round.Pending = append(round.Pending, m.firings[f].lit)
				}
			}
		}
	}
	round.Pending = append(append(round.Pending, m.downNow...), m.downNext...)
	round.Pending = append(round.Pending, network.Crashed(m.nodes)...)
	round.Nodes = m.circuit.Len()
	return round
}
