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
// caps only until the faults stop. From then on the values are enumerated like those of any counter, and such a
// livelock escapes. The never invariants lose nothing, because a run that obeys the caps is also one whose faults
// stop at its end.
//
// A transient relation without a bound is measured only from EFF. Without caps that misses no wait, because every
// later time is an EFF of the same run. A cap that ended at EFF would exclude those later times, and with them each
// wait that begins beyond the cap. So the faults and the caps of such a system can stop before EFF.

// errNeedsRecovery ends a search under caps on whole runs, once a property is known to need a recovery time.
var errNeedsRecovery = errors.New("the properties need time to recover")

// faultsStopped names the variable of a system whose faults can stop before EFF.
const faultsStopped = "[faults have stopped]"

// stopsBeforeEFF reports whether the end of the faults and EFF are separate choices.
func (m *model) stopsBeforeEFF() bool {
	unbounded := func(t datalog.Transient) bool { return !t.Bounded }
	return m.capsUntilEFF && slices.ContainsFunc(m.program.Transients, unbounded)
}

// stopFaults defines when the faults stop: at EFF, or earlier in a round in which no node is down.
func (s *system) stopFaults(allUp circuit.Lit) {
	s.stopped, s.stoppedEarlier = s.calm[0], s.calm[1]
	if s.stopsBeforeEFF() {
		name := s.about(faultsStopped, "stopped")
		early := s.Circuit.And(s.input(nodeInput, "faults stop before EFF"), allUp)
		s.stopped, s.stoppedEarlier = s.ever(name, s.Circuit.Or(early, s.calm[0])), s.get(name)
	}
}

// capsLifted returns the condition that the caps do not apply to this round.
func (s *system) capsLifted() circuit.Lit {
	if s.capsUntilEFF {
		return s.stopped
	}
	return circuit.False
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
