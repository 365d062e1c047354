package check

import (
	"context"

	"molly/eval/circuit"
	"molly/internal/proof/trusted/limit"
	"molly/internal/proof/trusted/sentset"
)

// maxWindow is three periods of the longest possible timer.
const maxWindow = 3000

// Progress is like [Check], and also confirms that every run recovers after its faults stop. The
// error can also be [limit.ErrTooLarge].
func Progress(
	ctx context.Context, system *sentset.System, inv Invariant,
	properties limit.Properties, proof limit.Proof, excluded ...circuit.Lit,
) error {
	if proof.Window < 1 || proof.Window > maxWindow {
		return invalid("the window must have 1 to %d rounds", maxWindow)
	}
	l := limit.New(system, properties)
	overrun := invalid("a round without faults and inputs can exceed a cap")
	queries := append(safety(system, excluded), query{[]circuit.Lit{limit.Overrun(system)}, overrun})
	if proof.PostHolds {
		queries = append(queries, query{[]circuit.Lit{l.Unmet()}, invalid("the lemmas do not imply post")})
	}
	for i, x := range proof.Settled {
		if x.Latch < 0 || x.Latch >= len(system.Latches) {
			return invalid("settled change %d refers to a tuple that is not listed", i+1)
		}
		queries = append(queries, query{l.Occurs(x), invalid("settled change %d does not follow from the earlier ones", i+1)})
		l.Settle(x)
	}
	if err := inv.excludes(ctx, system, queries); err != nil {
		return err
	}
	stuck, err := l.Stuck(ctx, proof)
	if err != nil {
		return err
	}
	return newChecker(system, inv, inv.current(system)).refuteStuck(ctx, stuck)
}

// refuteStuck adds witnesses until no state is stuck, or the solver's model lacks none.
func (c *checker) refuteStuck(ctx context.Context, stuck *limit.Stuck) error {
	model := func(variable circuit.Lit) bool {
		encoded := c.encoded[variable.Node()]
		return encoded != 0 && c.sat.Holds(encoded)
	}
	for asserted := 0; ; {
		for ; asserted < len(stuck.Gates); asserted++ {
			c.deny([]circuit.Lit{stuck.Gates[asserted].Not()})
		}
		if satisfiable, err := c.solve(ctx, nil); err != nil || !satisfiable {
			return err
		}
		if refined, err := stuck.Refine(ctx, model); err != nil {
			return err
		} else if !refined {
			return invalid("the lemmas do not exclude a run that never recovers")
		}
	}
}
