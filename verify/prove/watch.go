package prove

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/proof/search/interleave"
	"molly/verify"
)

// watcher states the claims and the conditions for non-vacuity as watches, for a search that has more
// runs than the failure model. Such a search can exclude a watch, but only a concrete run confirms one.
type watcher struct {
	*model
	written   *datalog.Program   // as given to Prove
	relations []datalog.Relation // of the search
	searched  searchedSystem

	watches []interleave.Watch
	names   map[string]int // of the watches
	atoms   map[int]atom   // by watch of a goal
	goals   []watchedGoal
	unknown interleave.Mask // the watches of relations that the search omits, which it cannot exclude

	bounded *datalog.Program  // source for runs with bounds; nil before the first
	shown   []interleave.Mask // by concrete run: the watches that hold in it
}

// searchedSystem describes the relations of a search. One that is neither tracked nor empty can have any tuples.
type searchedSystem interface {
	Tracks(datalog.RelID) bool
	IsEmpty(datalog.RelID) bool
}

// atom is a pattern for the first columns of a relation.
type atom struct {
	relation datalog.RelID
	pattern  verify.Pattern
}

// watchedGoal is a [goal] in terms of watches.
type watchedGoal struct {
	datalog.Property
	reads interleave.Mask
	holds func(seen interleave.Mask) bool
}

func newWatcher(m *model, written, rules *datalog.Program, searched searchedSystem) *watcher {
	return &watcher{
		model: m, written: written, relations: rules.Relations, searched: searched,
		names: map[string]int{}, atoms: map[int]atom{},
	}
}

func (x *watcher) models(id datalog.RelID) bool {
	return int(id) < len(x.Source.Relations) && x.searched.Tracks(id)
}

// cannotExercise reports whether no tuple of a relation can make an invariant non-vacuous.
func (x *watcher) cannotExercise(id datalog.RelID) bool {
	if int(id) >= len(x.Source.Relations) || id == x.Program.Never {
		return true
	}
	// The search omits the helpers in which messages wait, but it can deliver each of those messages.
	r := &x.Source.Relations[id]
	omittedHelper := r.For != "" && r.Purpose != datalog.JudgedHelper && !x.models(id)
	return omittedHelper || x.searched.IsEmpty(id)
}

// watch returns the index of a watch, which it adds on first use.
func (x *watcher) watch(name string, w interleave.Watch) int {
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

func (x *watcher) watchGoals() {
	if x.ofProbe {
		return
	}
	c, atoms := circuit.New(), map[string]atom{}
	exercised := x.exercisedWhen(c, func(id datalog.RelID, pattern verify.Pattern) circuit.Lit {
		if x.cannotExercise(id) {
			return circuit.False
		}
		name := datalog.FormatTuple(x.Program.Relations[id].Name, pattern)
		atoms[name] = atom{id, pattern}
		return c.Var(failure.Choose(name, 0, 0))
	})
	for _, q := range append(x.Program.Invariants(), x.Program.Claims()...) {
		switch q.Kind {
		case datalog.NeverProperty:
			for _, r := range x.Program.RulesOf(q) {
				lit := circuit.False
				if _, dead := x.Program.CannotFire(r, x.Nodes, x.Spec); !dead {
					lit = exercised(r)
				}
				x.goals = append(x.goals, x.watchCondition(q, c, lit, atoms))
			}
			x.goals = append(x.goals, watchedGoal{Property: q, holds: func(interleave.Mask) bool { return true }})
		case datalog.SometimesProperty:
			i := x.watch("claim "+q.Name, watchAny(q.Relation, q.Has))
			x.atoms[i] = atom{q.Relation, verify.Pattern{datalog.String(q.Name)}}
			x.goals = append(x.goals, watchedGoal{q, 1 << i, func(seen interleave.Mask) bool { return seen.Has(i) }})
		}
	}
}

// watchCondition returns the goal that lit holds. Each of its variables has the name of an atom, and holds once that has matched.
func (x *watcher) watchCondition(q datalog.Property, c *circuit.Circuit, lit circuit.Lit, atoms map[string]atom) watchedGoal {
	g, variables := watchedGoal{Property: q}, map[int]failure.Fault{}
	for _, node := range c.Cone(lit) {
		if f, isVariable := c.Fault(node); isVariable {
			a := atoms[f.Node]
			i := x.watch(f.Node, watchAny(a.relation, a.pattern.Matches))
			x.atoms[i] = a
			g.reads, variables[i] = g.reads|1<<i, f
			if !x.models(a.relation) {
				x.unknown |= 1 << i
			}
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

func (x *watcher) violatesNever(run *verify.Judged) bool {
	return slices.ContainsFunc(run.Violated, func(v verify.Violation) bool { return v.Relation == x.Program.Never })
}

// confirmed returns the watches that hold in some concrete run so far.
func (x *watcher) confirmed() (all interleave.Mask) {
	for _, seen := range x.shown {
		all |= seen
	}
	return all
}

// seenIn returns the watches that hold in a run, as long as it stays within the caps.
func (x *watcher) seenIn(judged *verify.Judged) (seen interleave.Mask) {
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
		for c, limit := range x.CappedColumns {
			exceeds := func(tuple []datalog.Value) bool { return tuple[c.Index].Number() > limit }
			if time > 1 && slices.ContainsFunc(tuples(&x.Program.Relations[c.Relation], time), exceeds) {
				return seen
			}
		}
		for i, w := range x.watches {
			first, second := &x.relations[w.Relations[0]], &x.relations[w.Relations[1]]
			if !seen.Has(i) && w.Holds(tuples(first, time), tuples(second, time)) {
				seen |= 1 << i
			}
		}
	}
	return seen
}
