package prove

import (
	"context"
	"fmt"

	"molly/eval/circuit"
	"molly/internal/proof/search/ic3"
	"molly/verify"
)

// A run with faults only before EFF is also a run for every later EFF. So a tuple can hold for more than K
// consecutive rounds after EFF exactly if, for some EFF, it can hold from EFF to EFF + K. The least bound
// of a transient relation is therefore the recovery time of that property alone.

// overdue returns the condition that a transient relation is violated at least some rounds after EFF.
func (s *system) overdue(name string, rounds int) circuit.Lit {
	late, possible := s.Late[name]
	if !possible {
		return circuit.False
	}
	return s.Circuit.And(s.Calm[rounds], late)
}

// leastBounds sets Within for the transient relations that have no declared bound. The prover has
// proved the given recovery time.
func (s *system) leastBounds(ctx context.Context, prover *race, recovery int, list []Property) error {
	for i, q := range list {
		if q.Transient == nil || q.Transient.Bounded {
			continue
		}
		within, slowest, err := s.leastBound(ctx, prover, q.Name, recovery)
		if err == nil && within > 0 {
			list[i].Slowest, err = s.confirmSlowest(ctx, slowest, s.overdue(q.Name, within-1), violatesTransient(q.Name))
		}
		if err != nil {
			return err
		}
		list[i].Within = within
	}
	return nil
}

// leastBound returns the longest time for which a tuple can hold from EFF on, and a run in which it does.
func (s *system) leastBound(ctx context.Context, prover *race, name string, recovery int) (within int, slowest ic3.Trace, err error) {
	for within < recovery {
		target := s.overdue(name, within)
		trace, err := prover.reach(ctx, target, fmt.Sprintf("proving that %s is transient within %d", name, within))
		if err != nil {
			return 0, nil, err
		}
		if trace == nil {
			return within, slowest, prover.recheck(ctx, target)
		}
		x := s.replay(trace, s.Late[name], true)
		within, slowest = x.recovery(), x.trace[:x.last]
	}
	return within, slowest, nil
}

func violatesTransient(name string) func(*verify.Judged) bool {
	return func(x *verify.Judged) bool {
		p := x.Run.Program()
		overdue := len(x.Run.Overdue(p.TransientNamed(name), x.Run.EOT())) > 0
		return overdue && violates(x) // a run that starves a message violates nothing
	}
}
