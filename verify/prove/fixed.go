package prove

import (
	"context"

	"molly/eval/circuit"
	"molly/internal/proof/trusted/translate"
)

// If all inputs are constants, a round builds no gates. So a model can follow single runs cheaply.

// runFixed runs one execution on given inputs.
func (m *model) runFixed(ctx context.Context, rounds int, value func(translate.Input) bool) error {
	m.Variables = nil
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
func (m *model) stepFixed(ctx context.Context, value func(translate.Input) bool) (roundOutcome, error) {
	offered := len(m.Optional)
	s, _, err := m.FixedRound(ctx, value)
	if err != nil || s.Enabled == circuit.False {
		return runEnded, err
	}
	if m.RanksStamps() && len(m.Optional) > offered {
		return roundRetried, nil // a new message had no input yet, so it has overtaken those in transit
	}
	if s.Escaped == circuit.True {
		if err := m.widen(reachedEscapes(s, constantLane)); err != nil {
			return runEnded, err
		}
		return roundRetried, nil
	}
	m.Variables = s.NextState()
	return roundDone, nil
}
