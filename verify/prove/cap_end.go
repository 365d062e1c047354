package prove

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"molly/circuit"
	"molly/datalog"
)

// A cap on a whole run could hide a livelock that raises the counter. So a proof of a recovery time applies its
// caps only before EFF. From then on the values are enumerated like those of any counter, and such a livelock
// escapes. The never invariants lose nothing, because a run that obeys the caps is also one whose EFF is its end.

// errNeedsRecovery ends a search under caps on whole runs, once a property is known to need a recovery time.
var errNeedsRecovery = errors.New("the properties need time to recover")

// capsLifted returns the condition that the caps do not apply to this round.
func (s *system) capsLifted() circuit.Lit {
	if s.capsUntilEFF {
		return s.calm[0]
	}
	return circuit.False
}

// endsAtRecovery reports whether runs end once no progress property can fail any more, which keeps inputs from
// raising a counter forever. That is known only of a transient relation without a bound: its tuples must have held
// since EFF.
func (m *model) endsAtRecovery() bool {
	bounded := slices.ContainsFunc(m.program.Transients, func(t datalog.Transient) bool { return t.Bounded })
	return m.capsUntilEFF && !bounded && !m.program.StatesPrePost()
}

// endRecovered leaves a round without a successor if no later one can be a violation, given the condition that some
// tuple has held since EFF.
func (s *system) endRecovered(waits circuit.Lit) {
	c := s.Circuit
	if s.Settle { // a guessed crash that has not occurred by EFF never will
		waits = c.And(waits, s.canEnd)
	}
	s.Enabled = c.And(s.Enabled, c.Or(s.calm[0].Not(), waits))
}

// searchUnderCaps decides a problem in which a property needs a recovery time.
func (r *Result) searchUnderCaps(ctx context.Context, p *datalog.Program) error {
	obstacle := "which the exact search does not prove under the cap " + InFlight
	if _, capped := r.Options.Caps[InFlight]; !capped {
		o := r.Options
		o.capsUntilEFF = true
		err := r.searchModels(ctx, p, o)
		growth, isGrowth := errors.AsType[*UnsupportedError](err)
		if !isGrowth || growth.Growing == nil {
			return err
		}
		obstacle = fmt.Sprintf("and the integers in %s may keep growing after faults stop", strings.Join(growth.Growing, ", "))
	}
	reason := "pre and post need time to recover, " + obstacle
	if p.Transients != nil {
		reason = "the progress properties need time to recover, " + obstacle
	}
	if p.Never != datalog.NoRelation {
		o := r.Options
		o.onlySafety = true
		if err := r.searchModels(ctx, p, o); !errors.Is(err, errNeedsRecovery) {
			return err
		}
		reason = "never is empty under the cap, but " + reason
	}
	// The error names no growing values, because the search for lemmas can still succeed under the same caps.
	return &UnsupportedError{Reason: reason}
}
