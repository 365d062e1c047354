package prove

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"molly/circuit"
	"molly/datalog"
	"molly/failure"
	"molly/verify"
	"molly/verify/prove/internal/interleave"
	"molly/verify/prove/internal/serial"
)

// interleaving decides the never invariants and the claims by a search of interleaved steps. That search
// covers every run, but can have more. So it proves that something is unreachable, and a concrete run
// (replay.go) must confirm everything else: a violation, a claim, and that an invariant is not vacuous.
type interleaving struct {
	*model
	written *datalog.Program // as given to Prove
	system  *serial.System
	search  *interleave.Search

	watches []interleave.Watch
	names   map[string]int // of the watches
	goals   []watchedGoal
	suspicions
	unmet interleave.Mask // for progress: the watch for pre without post, or 0

	bounded *datalog.Program  // source for runs with bounds; nil before the first
	shown   []interleave.Mask // by concrete run: the watches that hold in it
}

// watchedGoal is a [goal] in terms of watches.
type watchedGoal struct {
	datalog.Property
	reads interleave.Mask
	holds func(seen interleave.Mask) bool
}

// reduce returns the serial system for the safety or the progress of a problem.
func (m *model) reduce(progress bool) (*serial.System, error) {
	if _, capped := m.Caps[InFlight]; capped {
		return nil, errors.New("the messages in flight have a cap")
	}
	if progress && m.needsTwin() {
		return nil, errTwin
	}
	caps := map[serial.Column]int64{}
	for c, limit := range m.caps {
		if int(c.relation) < len(m.source.Relations) {
			caps[serial.Column{Relation: c.relation, Index: c.index}] = limit
		}
	}
	return serial.Reduce(m.source, serial.Options{
		Nodes: m.Nodes, Spec: m.Spec, Caps: caps, Progress: progress, Settle: m.Settle, Waived: m.waived,
	})
}

var errTwin = errors.New("the invariant refers to the failure-free run")

// onlySafety reports whether never rules and claims are all that a program states. Transient relations are
// part of pre and post.
func onlySafety(p *datalog.Program) bool {
	return (p.Never != datalog.NoRelation && !p.HasInvariant()) || p.OnlyClaims()
}

// newInterleaving returns an error if the search does not apply.
func newInterleaving(p *datalog.Program, o Options) (*interleaving, error) {
	if err := serial.Supports(p, o.Spec); err != nil {
		return nil, err
	}
	if !onlySafety(p) && !p.HasInvariant() {
		return nil, errTwin
	}
	m, err := newModel(p, o)
	if err != nil {
		return nil, err
	}
	system, err := m.reduce(false)
	if err != nil {
		return nil, err
	}
	x := &interleaving{model: m, written: p, system: system, names: map[string]int{}}
	x.watchGoals()
	x.watchWarnings()
	x.search, err = interleave.New(x.system, x.watches)
	return x, err
}

func (x *interleaving) models(id datalog.RelID) bool {
	return int(id) < len(x.source.Relations) && x.system.Models(id)
}

// watch returns the index of a watch, which it adds on first use.
func (x *interleaving) watch(name string, w interleave.Watch) int {
	if _, known := x.names[name]; !known {
		x.names[name], x.watches = len(x.watches), append(x.watches, w)
	}
	return x.names[name]
}

// watchAny watches for a tuple that matches.
func watchAny(id datalog.RelID, matches func([]datalog.Value) bool) interleave.Watch {
	holds := func(tuples, _ [][]datalog.Value) bool { return slices.ContainsFunc(tuples, matches) }
	return interleave.Watch{Relations: [2]datalog.RelID{id, id}, Holds: holds}
}

func (x *interleaving) watchGoals() {
	for _, q := range append(x.program.Invariants(), x.program.Claims()...) {
		switch q.Kind {
		case datalog.NeverProperty:
			for _, r := range x.program.RulesOf(q) {
				x.goals = append(x.goals, x.exercises(q, r))
			}
			x.goals = append(x.goals, watchedGoal{Property: q, holds: func(interleave.Mask) bool { return true }})
		case datalog.SometimesProperty:
			i := x.watch("claim "+q.Name, watchAny(q.Relation, q.Has))
			x.goals = append(x.goals, watchedGoal{q, 1 << i, func(seen interleave.Mask) bool { return seen.Has(i) }})
		}
	}
}

// exercises returns the goal that a run makes a never rule non-vacuous.
func (x *interleaving) exercises(q datalog.Property, r *datalog.Rule) watchedGoal {
	c, lit, atoms := circuit.New(), circuit.False, map[string]interleave.Watch{}
	if _, found := x.program.CannotFire(r, x.Nodes, x.Spec); !found {
		lit = x.exercisedWhen(r, c, func(id datalog.RelID, pattern verify.Pattern) circuit.Lit {
			// Helpers of the network are not modeled, but their messages can all be received.
			if !x.models(id) || id == x.program.Never {
				return circuit.False
			}
			name := datalog.FormatTuple(x.program.Relations[id].Name, pattern)
			atoms[name] = watchAny(id, pattern.Matches)
			return c.Var(failure.Choose(name, 0, 0))
		})
	}
	g, variables := watchedGoal{Property: q}, map[int]failure.Fault{}
	for _, node := range c.Cone(lit) {
		if f, isVariable := c.Fault(node); isVariable {
			i := x.watch(f.Node, atoms[f.Node])
			g.reads, variables[i] = g.reads|1<<i, f
		}
	}
	g.holds = func(seen interleave.Mask) bool {
		var matched []failure.Fault
		for i, f := range variables {
			if seen.Has(i) {
				matched = append(matched, f)
			}
		}
		return c.Evaluate(failure.NewScenario(matched...)).Holds(lit)
	}
	return g
}

// run returns a counterexample, or a proof of the never invariants. With a *verify.ProgramError, the result has
// its witness. Any other error leaves the problem to the other searches.
func (x *interleaving) run(ctx context.Context) (*Result, error) {
	found, err := x.search.Run(ctx)
	if err != nil {
		return nil, err
	}
	r := &Result{Verdict: Unknown, Options: x.Options}
	if found.Violation != nil {
		if r.Witness, err = x.witness(ctx, found.Violation, x.violatesNever); err == nil {
			r.Verdict = Counterexample
		}
		return r, err
	}
	trivial, _ := x.program.TrivialInvariants()
	for _, g := range x.goals {
		q, err := x.reach(ctx, g, found)
		if err != nil {
			return nil, errors.New(err.Error()) // the search has excluded any error in the program
		}
		r.Properties = addGoal(r.Properties, q, trivial)
	}
	r.Verdict, r.UniqueKeys, r.ExcludedWarnings = Proved, x.uniqueKeys(found), x.excludedWarnings(ctx, found)
	r.Invariant = &Invariant{State: [][]string{}, Clauses: [][]int{}, States: found.States, Interleaved: true}
	r.Invariant.Capacity = found.Capacity
	return r, nil
}

func (x *interleaving) violatesNever(run *verify.Judged) bool {
	return slices.ContainsFunc(run.Violated, func(v verify.Violation) bool { return v.Relation == x.program.Never })
}

// reach decides a goal, after a complete search.
func (x *interleaving) reach(ctx context.Context, g watchedGoal, found *interleave.Result) (q Property, err error) {
	q = Property{Property: g.Property, Reached: g.holds(found.Reached)}
	if !q.Reached || g.holds(0) {
		return q, nil
	}
	var candidates []int
	for i := range x.watches {
		if (g.reads & found.Reached).Has(i) {
			candidates = append(candidates, i)
		}
	}
	if g.Kind == datalog.SometimesProperty {
		satisfies := func(run *verify.Judged) bool { return g.holds(x.seenIn(run)) }
		q.Witness, err = x.witness(ctx, found.Witnesses[candidates[0]], satisfies)
		return q, err
	}
	// The longest witness usually shows the other premises too.
	slices.SortStableFunc(candidates, func(a, b int) int {
		return cmp.Compare(len(found.Witnesses[b].Moves), len(found.Witnesses[a].Moves))
	})
	for _, i := range candidates {
		if slices.ContainsFunc(x.shown, g.holds) {
			break
		}
		if err := x.show(ctx, i, found); err != nil {
			return q, err
		}
	}
	if slices.ContainsFunc(x.shown, g.holds) {
		return q, nil
	} else if !g.holds(x.confirmed()) {
		return q, errUnconfirmed
	}
	together, err := x.search.Together(ctx, g.reads, g.holds)
	q.Separately = err == nil && !together
	return q, context.Cause(ctx)
}

// show runs the witness of a watch, and adds to x.shown if the watch holds in that run.
func (x *interleaving) show(ctx context.Context, watch int, found *interleave.Result) error {
	replay, err := x.replay(ctx, found.Witnesses[watch], 0, func(run *verify.Judged) bool { return x.seenIn(run).Has(watch) })
	if err == nil {
		x.shown = append(x.shown, x.seenIn(replay.run))
	} else if !errors.Is(err, errUnconfirmed) {
		return err
	}
	return nil
}

// confirmed returns the watches that hold in some concrete run so far.
func (x *interleaving) confirmed() (all interleave.Mask) {
	for _, seen := range x.shown {
		all |= seen
	}
	return all
}

// seenIn returns the watches that hold in a run, as long as it stays within the caps.
func (x *interleaving) seenIn(judged *verify.Judged) (seen interleave.Mask) {
	run := judged.Run
	tuples := func(r *datalog.Relation, time int) (list [][]datalog.Value) {
		if same, found := run.Program().Lookup(r.Name); found {
			for _, f := range run.At(same, time) {
				list = append(list, run.Args(f))
			}
		}
		return list
	}
	for time := 1; time <= run.EOT(); time++ {
		for c, limit := range x.caps {
			exceeds := func(tuple []datalog.Value) bool { return tuple[c.index].Number() > limit }
			if time > 1 && slices.ContainsFunc(tuples(&x.program.Relations[c.relation], time), exceeds) {
				return seen
			}
		}
		for i, w := range x.watches {
			first, second := &x.system.Program.Relations[w.Relations[0]], &x.system.Program.Relations[w.Relations[1]]
			if !seen.Has(i) && w.Holds(tuples(first, time), tuples(second, time)) {
				seen |= 1 << i
			}
		}
	}
	return seen
}
