package support

import (
	"context"
	"slices"

	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard"
	"molly/hazard/solver"
)

// Quorum is a group of messages, of which a goal may need only some.
type Quorum struct {
	// Members names each member by the omission of its first transmission. The names must differ.
	Members []failure.Fault
	// Member returns the index of the member that a message is or repeats, or -1.
	Member func(eval.Message) int
	// Lost reports whether a message is lost, whichever members arrive.
	Lost func(eval.Message) bool
}

// Symmetric reports whether the goal holds exactly if at least some number of the members arrive, whichever
// they are. It reads that from the goal's Boolean function, and so fails if that exceeds the limits.
func (q Quorum) Symmetric(ctx context.Context, run *eval.Run, goal Goal, needed int) (bool, error) {
	c := circuit.New()
	holds, err := q.function(ctx, run, goal, c)
	if err != nil {
		return false, err
	}
	tooFewSuffice, err := hasModel(ctx, run, c, holds, needed-1)
	if err != nil || tooFewSuffice {
		return false, err
	}
	return q.anySuffice(ctx, run, c, holds, needed)
}

// Suffices is one half of [Quorum.Symmetric]: the goal may also hold with fewer members.
func (q Quorum) Suffices(ctx context.Context, run *eval.Run, goal Goal, needed int) (bool, error) {
	c := circuit.New()
	holds, err := q.function(ctx, run, goal, c)
	if err != nil {
		return false, err
	}
	return q.anySuffice(ctx, run, c, holds, needed)
}

// function returns the goal as a function of one variable per member, which is true if it arrives.
func (q Quorum) function(ctx context.Context, run *eval.Run, goal Goal, c *circuit.Circuit) (circuit.Lit, error) {
	arrives := func(m eval.Message) circuit.Lit {
		if q.Lost(m) {
			return circuit.False
		}
		if i := q.Member(m); i >= 0 {
			return c.Var(q.Members[i])
		}
		return circuit.True
	}
	l, err := run.Conditional(ctx, c, arrives, limited)
	if err != nil {
		return circuit.False, err
	}
	return goal.function(l, c), nil
}

// anySuffice reports whether a function holds whenever at least some number of the members arrive.
func (q Quorum) anySuffice(
	ctx context.Context, run *eval.Run, c *circuit.Circuit, holds circuit.Lit, needed int,
) (bool, error) {
	// The solver bounds the number of true variables, so the query negates them all.
	negated := map[circuit.Lit]circuit.Lit{}
	for _, member := range q.Members {
		negated[c.Var(member)] = c.Var(member).Not()
	}
	enoughFail, err := hasModel(ctx, run, c, substitute(c, holds, negated).Not(), len(q.Members)-needed)
	return !enoughFail && err == nil, err
}

// Distinct reports whether the names of the members differ.
func (q Quorum) Distinct() bool {
	names := slices.SortedFunc(slices.Values(q.Members), failure.Fault.Compare)
	return len(slices.Compact(names)) == len(q.Members)
}

// hasModel reports whether a function of omissions holds with at most some number of them.
func hasModel(
	ctx context.Context, run *eval.Run, c *circuit.Circuit, function circuit.Lit, most int,
) (bool, error) {
	if most < 0 {
		return false, nil
	}
	everyLink := failure.Spec{EOT: run.EOT() + 1, EFF: run.EOT()}
	search := hazard.NewSearch(c, everyLink, run.Nodes(), solver.CDCL).Within(ctx)
	search.Require(function)
	search.Limit(maxWork)
	_, found, err := search.AtMost(ctx, most)
	return found, err
}
