package proofcheck

import (
	"errors"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/proof/trusted/certify"
	"molly/internal/proof/trusted/translate"
)

// The invariants of earlier releases omit some of today's state variables. This file completes them. The check
// is still for today's meaning of the program.

// coversOnlyFirstWaits reports whether an invariant is from release 0.12.0, which covers only the waits that hold
// when the faults stop. Its claim stands if the states that include the later waits confirm it.
func coversOnlyFirstWaits(m *translate.Model) bool {
	return m.StopsBeforeEFF() && !slices.Contains(m.Listed, translate.FaultsStopped)
}

// blameRelease explains the rejection of an invariant, if a bug of an earlier release can be its cause. It returns
// other errors and nil unchanged.
func blameRelease(p *datalog.Program, m *translate.Model, err error) error {
	wrong, isWrong := errors.AsType[*InvariantError](err)
	rejected := isWrong || errors.As(err, new(*certify.InvalidError))
	capsLostRuns := len(m.Caps) > 0 && (m.HeldCaps != nil || p.Timers() != nil)
	switch {
	case rejected && coversOnlyFirstWaits(m):
		return invalid("it covers no wait that begins after the faults have stopped; " +
			"release 0.12.0 could miss those under a cap: run prove again")
	case isWrong && capsLostRuns:
		return invalid("%v; up to release 0.11.0, a cap could exclude runs that obey it: run prove again", wrong)
	}
	return err
}

// mayBeUnlisted reports whether a latch stays free if an invariant omits it. Earlier releases had fewer latches for
// vacuity, which no other state reads.
func mayBeUnlisted(name string) bool { return strings.HasPrefix(name, "[seen ") }

// enumeratedBound returns a bound above the values that an invariant lists for a timer. Up to release
// 0.11.0, the timers of a capped relation were counters. Such an invariant still holds, unless the cap
// kept one of them from expiring.
func (inv *Invariant) enumeratedBound(m *translate.Model, t *translate.Timer) int64 {
	bound := t.Least
	for _, c := range t.Columns {
		for _, value := range inv.Counters[c.Name(m.Program)] {
			bound = max(bound, min(value, translate.MaxTime)+1)
		}
	}
	return bound
}
