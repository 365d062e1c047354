package support

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard"
	"molly/hazard/solver"
)

// Support is a minimal set of transmissions that suffices for a goal: the goal holds if only these
// arrive, and fails without any one of them. A transmission is all that the run sends on one link in one
// round, and is named by the omission that loses it. The messages of a node to itself always arrive.
type Support []failure.Fault

// traffic is the set of messages that arrive in a run.
type traffic map[string]bool

func keyOf(m eval.Message) string { return fmt.Sprint(m.Relation, m.From, m.Sent, m.Args) }

func arrivedIn(run *eval.Run) traffic {
	arrived := traffic{}
	for _, m := range run.Messages() {
		arrived[keyOf(m)] = arrived[keyOf(m)] || (m.Arrived && m.From != m.To)
	}
	return arrived
}

// restrict repeats a run with only some transmissions.
func (arrived traffic) restrict(ctx context.Context, run *eval.Run, kept Support) (*eval.Run, error) {
	return run.Restricted(ctx, func(m eval.Message) bool {
		return m.From == m.To || (arrived[keyOf(m)] && slices.Contains(kept, transmission(m)))
	})
}

func transmission(m eval.Message) failure.Fault {
	return failure.Omit(m.From.Text(), m.To.Text(), m.Sent)
}

// Enumerate returns the smallest supports of a goal that holds, at least one and at most limit, and
// reports whether there are no others. The error is the context's.
func Enumerate(ctx context.Context, run *eval.Run, goal Goal, limit int) (list []Support, complete bool, err error) {
	arrived, all := arrivedIn(run), Support{}
	for _, m := range run.Messages() {
		if m.Arrived && m.From != m.To {
			all = append(all, transmission(m))
		}
	}
	list, complete = arrived.solve(ctx, run, goal, limit)
	if list == nil {
		slices.SortFunc(all, failure.Fault.Compare)
		list, complete = []Support{arrived.shrink(ctx, run, goal, slices.Compact(all))}, false
	}
	return list, complete, context.Cause(ctx)
}

// solve enumerates the minimal models of the goal as a function of the transmissions. Here the
// variable of an omission is true if its transmission arrives.
func (arrived traffic) solve(ctx context.Context, run *eval.Run, goal Goal, limit int) (list []Support, complete bool) {
	c := circuit.New()
	l, err := run.Conditional(ctx, c, arrived.provided(c.Var), limited)
	if err != nil {
		return nil, false
	}
	holds := goal.function(l, c)
	everyLink := failure.Spec{EOT: run.EOT() + 1, EFF: run.EOT()}
	search := hazard.NewSearch(c, everyLink, run.Nodes(), solver.CDCL).Within(ctx)
	search.Require(holds)
	search.Limit(maxWork)
	for {
		next, found, err := search.Best(ctx)
		if err != nil || !found || len(list) == limit {
			return list, err == nil && !found
		}
		list = append(list, Support(next))
		search.Exclude(next)
	}
}

// Space evaluates a run under the loss of any of its transmissions, whatever its failure model
// allows. It has the derivations that the messages of the run prevent.
func Space(ctx context.Context, run *eval.Run) (*eval.Space, error) {
	c, arrived := circuit.New(), arrivedIn(run)
	isKept := func(f failure.Fault) circuit.Lit { return c.Var(f).Not() }
	l, err := run.Conditional(ctx, c, arrived.provided(isKept), eval.BuildOptions{Round: limited.Round})
	if err != nil {
		return nil, err
	}
	return &eval.Space{Lineage: *l, Circuit: c, Spec: run.Spec}, nil
}

// provided returns the condition under which a message arrives, given that of its transmission.
func (arrived traffic) provided(kept func(failure.Fault) circuit.Lit) func(eval.Message) circuit.Lit {
	return func(m eval.Message) circuit.Lit {
		switch {
		case m.From == m.To:
			return circuit.True
		case arrived[keyOf(m)]:
			return kept(transmission(m))
		}
		return circuit.False
	}
}

// shrink finds one support with concrete runs, if the Boolean function exceeds the limits.
func (arrived traffic) shrink(ctx context.Context, run *eval.Run, goal Goal, kept Support) Support {
	for before := -1; before != len(kept); { // with negation, one removal can allow another
		before = len(kept)
		for i := len(kept) - 1; i >= 0 && ctx.Err() == nil; i-- {
			fewer := slices.Delete(slices.Clone(kept), i, i+1)
			other, err := arrived.restrict(ctx, run, fewer)
			if err == nil && goal.Holds(other) {
				kept = fewer
			}
		}
	}
	return kept
}

// Falsifier lists the admissible omissions and crashes that each remove the support. Of a node's
// crashes it lists only the latest, because an earlier one loses the same messages.
func (s Support) Falsifier(spec failure.Spec, nodes []string) (faults []failure.Fault) {
	crashes := map[string]failure.Fault{}
	for _, omission := range s {
		if spec.Allows(omission, nodes) == nil {
			faults = append(faults, omission)
		}
		crash := failure.CrashAt(omission.Node, min(omission.Time, spec.LastCrash()))
		if spec.Crashes > 0 && spec.Allows(crash, nodes) == nil &&
			crash.Loses(omission.Node, omission.To, omission.Time) {
			crashes[crash.Node] = crash
		}
	}
	return append(faults, slices.SortedFunc(maps.Values(crashes), failure.Fault.Compare)...)
}

// Alone repeats a run with only the transmissions of a support. Only its lineage is meaningful.
func (s Support) Alone(ctx context.Context, run *eval.Run) (*eval.Run, error) {
	return arrivedIn(run).restrict(ctx, run, s)
}

// Losses lists the losses of single messages in an asynchronous network that each remove the support.
func (s Support) Losses(ctx context.Context, run *eval.Run, goal Goal) (faults []failure.Fault, err error) {
	if !run.Spec.Async || run.Spec.Reliable {
		return nil, nil
	}
	if run, err = WithNearbyFaults(ctx, run); err != nil {
		return nil, err
	}
	spec, arrived := run.Spec, arrivedIn(run)
	spec.MaxFaults = 0 // as in Falsifier, a loss need not be admissible together with the faults of the run
	for _, m := range run.Messages() {
		if !m.Arrived || m.Sent >= spec.EFF || !slices.Contains(s, transmission(m)) ||
			!datalog.Unreliable(spec, run.Nodes(), m.From, m.To) {
			continue
		}
		loss := failure.LoseMessage(run.Program().MessageName(m.Relation, m.From, m.Args), m.Sent)
		if slices.Contains(faults, loss) || spec.Allows(loss, run.Nodes()) != nil {
			continue
		}
		faulty, err := run.Evaluator.Run(ctx, spec, failure.NewScenario(append(slices.Clone(run.Scenario), loss)...))
		if err == nil {
			faulty, err = arrived.restrict(ctx, faulty, s)
		}
		if err == nil && !goal.Holds(faulty) {
			faults = append(faults, loss)
		}
	}
	return faults, context.Cause(ctx)
}
