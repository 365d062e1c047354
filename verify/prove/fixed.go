package prove

import (
	"context"

	"molly/circuit"
)

// If all inputs are constants, a round builds no gates. So a model can follow single runs cheaply.

// runFixed runs one execution on given inputs.
func (m *model) runFixed(ctx context.Context, rounds int, value func(input) bool) error {
	m.variables = nil
	for range rounds {
		if outcome, err := m.stepFixed(ctx, value); outcome == runEnded {
			return err
		}
	}
	return nil
}

// roundOutcome is the result of one step of such a run.
type roundOutcome int

const (
	runEnded     roundOutcome = iota // by a cap, or by an error
	roundRetried                     // the model has grown, and the state is unchanged
	roundDone
)

// stepFixed runs a round from the state in which exactly the variables of the model hold, and makes them the next
// state. If the round leaves the domains, it widens those instead.
func (m *model) stepFixed(ctx context.Context, value func(input) bool) (roundOutcome, error) {
	s := m.newSystem()
	s.fixed = value
	for _, v := range m.variables {
		s.current[v.name] = circuit.True
	}
	offered := len(m.optional)
	if _, _, err := s.advance(ctx); err != nil || s.Enabled == circuit.False {
		return runEnded, err
	}
	if m.ranksStamps() && len(m.optional) > offered {
		return roundRetried, nil // a new message had no input yet, so it has overtaken those in transit
	}
	if s.escaped == circuit.True {
		if err := m.widen(s.reachedEscapes(constantLane)); err != nil {
			return runEnded, err
		}
		return roundRetried, nil
	}
	m.variables = nil
	for _, u := range s.updates {
		if u.next == circuit.True {
			m.variables = append(m.variables, u.variable)
		}
	}
	return roundDone, nil
}
