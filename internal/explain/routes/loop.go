package routes

import (
	"context"
	"errors"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/explain/support"
	"molly/verify"
)

// loop has one symbolic evaluation of all executions, with a free variable for each kind.
type loop struct {
	*Result
	ctx       context.Context
	circuit   *circuit.Circuit
	adversary *support.Adversary
	stops     map[Kind]circuit.Lit // the variable that stops each kind
	// whole caches the conditions of the program in which all kinds work.
	whole map[circuit.Lit]circuit.Lit
	conditions
}

// conditions are the functions of the faults and the stopped kinds that concern one goal.
type conditions struct {
	reached circuit.Lit // the whole program requires the goal and reaches it
	missed  circuit.Lit // it requires the goal but lacks it
	cut     circuit.Lit // reached holds, but the weakened program lacks the goal
	breaks  circuit.Lit // cut holds, and the weakened program still requires the goal
}

func newLoop(ctx context.Context, p Problem) *loop {
	result := &Result{Problem: p, Classifier: newClassifier(p.Run.Program(), p.Run.Nodes())}
	return &loop{Result: result, ctx: ctx, circuit: circuit.New(), stops: map[Kind]circuit.Lit{}}
}

func (l *loop) evaluate() (err error) {
	gates := l.Gates(func(k Kind) circuit.Lit {
		if _, known := l.stops[k]; !known {
			l.stops[k] = l.circuit.Free()
			l.Kinds = append(l.Kinds, k)
		}
		return l.stops[k].Not()
	})
	if l.adversary, err = support.NewAdversary(l.ctx, l.Run, l.AnyInputs, l.circuit, gates); err != nil {
		return err
	}
	l.whole = l.working(func(Kind) bool { return true })
	l.conditions = l.conditionsOf(l.Goal)
	return nil
}

// working returns a substitution in which some kinds work, and the others stay free.
func (l *loop) working(works func(Kind) bool) map[circuit.Lit]circuit.Lit {
	known := map[circuit.Lit]circuit.Lit{}
	for _, k := range l.Kinds {
		if works(k) {
			known[l.stops[k]] = circuit.False
		}
	}
	return known
}

func (l *loop) conditionsOf(goal support.Goal) (c conditions) {
	a, and := l.adversary, l.circuit.And
	holds, required := a.Reaches(goal), and(a.Fair(), a.Reaches(l.precondition(goal)))
	for _, crash := range l.exemptions(goal) {
		required = and(required, a.Reaches(support.Goal{crash}).Not())
	}
	c.reached = a.Substitute(l.ctx, and(required, holds), l.whole)
	c.missed = a.Substitute(l.ctx, and(required, holds.Not()), l.whole)
	c.cut = and(c.reached, a.Fair(), holds.Not())
	c.breaks = and(c.cut, required)
	return c
}

// precondition returns the tuples of pre for the tuples of post in a goal. It ignores those that a
// given run reaches although they are not required.
func (r *Result) precondition(goal support.Goal) (pre support.Goal) {
	p := r.Run.Program()
	for _, post := range goal {
		if !p.HasInvariant() || post.Relation != p.Post {
			continue
		}
		tuple := datalog.Fact{Relation: p.Pre, Args: post.Args, Time: post.Time}
		if r.Simplest || (support.Goal{tuple}).Holds(r.Run) {
			pre = append(pre, tuple)
		}
	}
	return pre
}

// exemptions returns the patterns of the crashes under which a goal is not required: a node that crashes
// for good need not end its waits. It ignores a crash that the given run has, as the premise of its figure.
func (r *Result) exemptions(goal support.Goal) (crashes []datalog.Fact) {
	p := r.Run.Program()
	for _, end := range goal {
		if p.Relations[end.Relation].Purpose != datalog.EndedHelper || p.Crash == datalog.NoRelation {
			continue
		}
		crash := datalog.Fact{Relation: p.Crash, Args: []datalog.Value{{}, end.Args[0], {}}, Time: 1}
		if r.Simplest || !(support.Goal{crash}).Holds(r.Run) {
			crashes = append(crashes, crash)
		}
	}
	return crashes
}

// Precondition returns the tuples under which the routes must suffice.
func (r *Result) Precondition() support.Goal { return r.precondition(r.Goal) }

func (l *loop) routeOf(s *support.Solution) (*Route, error) {
	run, err := l.adversary.Run(l.ctx, s)
	if err != nil {
		return nil, err
	}
	if !l.Goal.Holds(run) {
		return nil, &verify.InternalError{Text: "a concrete run does not confirm the route under " + s.Scenario.String()}
	}
	r := &Route{Run: run, Faults: l.adversary.Chosen(run), Derivation: l.Derive(l.Classifier, run, l.Goal)}
	if l.ctx.Err() != nil { // the derivation may be partial
		return nil, context.Cause(l.ctx)
	}
	return r, nil
}

// findRoute returns the route of a scenario that satisfies a query, or nil.
func (l *loop) findRoute(q support.Query) (*Route, error) {
	solution, err := l.adversary.Solve(l.ctx, q)
	if solution == nil {
		return nil, err
	}
	return l.routeOf(solution)
}

// unlessLimit returns nil for an error that only means that the loop has run out of a resource, or
// that a run has left the range of integers.
func (l *loop) unlessLimit(err error) error {
	ended := l.ctx.Err() != nil && !errors.As(err, new(*verify.InternalError))
	tooLarge := errors.As(err, new(*eval.LimitError)) || errors.As(err, new(*eval.MemoryError))
	if ended || tooLarge || errors.As(err, new(*eval.OverflowError)) {
		return nil
	}
	return err
}

// findCut searches for a scenario that cuts all routes. It returns nil if they suffice.
func (l *loop) findCut(smallest bool) (*Cut, error) {
	if err := context.Cause(l.ctx); err != nil { // the condition alone takes a pass over the circuit
		return nil, err
	}
	q := support.Query{Fewer: l.Fewer, Smallest: smallest}
	q.Condition = l.adversary.Substitute(l.ctx, l.cut, l.working(l.Has))
	for _, k := range l.Kinds {
		q.Free = append(q.Free, l.stops[k])
	}
	solution, err := l.adversary.Solve(l.ctx, q)
	if solution == nil {
		return nil, err
	}
	cut := &Cut{Scenario: solution.Scenario}
	for i, k := range l.Kinds {
		if solution.Free[i] {
			cut.Stopped = append(cut.Stopped, k)
		}
	}
	return cut, nil
}

// cuts reports whether a scenario reaches the goal, but not without some kinds.
func (l *loop) cuts(scenario failure.Scenario, stopped []Kind) bool {
	var stops []circuit.Lit
	for _, k := range stopped {
		stops = append(stops, l.stops[k])
	}
	return l.circuit.Evaluate(scenario, stops...).Holds(l.cut)
}

// grow adds routes and guards until they suffice. Each turn adds a kind, so it ends.
func (l *loop) grow() error {
	for {
		cut, err := l.findCut(true)
		if cut == nil {
			return err
		}
		r, err := l.routeOf(&support.Solution{Scenario: cut.Scenario})
		if err != nil {
			return err
		}
		isNew := func(k Kind) bool { return !l.Has(k) && slices.Contains(l.Kinds, k) }
		if slices.ContainsFunc(r.Kinds, isNew) {
			l.Routes = append(l.Routes, r)
			continue
		}
		// The derivation is known, so it relies on a kind that it does not read.
		stopped := cut.Stopped
		for i := len(stopped) - 1; i >= 0 && l.ctx.Err() == nil; i-- {
			if fewer := slices.Delete(slices.Clone(stopped), i, i+1); l.cuts(cut.Scenario, fewer) {
				stopped = fewer
			}
		}
		if l.ctx.Err() != nil {
			return context.Cause(l.ctx)
		}
		if len(stopped) == 0 {
			return &verify.InternalError{Text: "the routes are cut under " + cut.Scenario.String() + ", although no rule stops"}
		}
		l.Guards = append(l.Guards, stopped[0])
	}
}

// prune drops each guard, and each route but the first, that the others make unnecessary. It begins
// with the latest, whose scenarios are the largest.
func (l *loop) prune() error {
	for i := range slices.Backward(l.Guards) {
		all := l.Guards
		l.Guards = slices.Delete(slices.Clone(all), i, i+1)
		cut, err := l.findCut(false)
		if cut != nil || err != nil {
			l.Guards = all
		}
		if err != nil {
			return err
		}
	}
	for i := len(l.Routes) - 1; i > 0; i-- {
		all := l.Routes
		l.Routes = slices.Delete(slices.Clone(all), i, i+1)
		cut, err := l.findCut(false)
		if cut != nil || err != nil {
			l.Routes, all[i].Witness = all, cut
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// merge makes each route a variant of the first that has all its stages.
func (l *loop) merge() {
	var merged []*Route
	for _, r := range l.Routes {
		includes := func(other *Route) bool {
			for stage := range r.Shape {
				if !other.Shape[stage] {
					return false
				}
			}
			return true
		}
		if i := slices.IndexFunc(merged, includes); i >= 0 {
			merged[i].Variants = append(merged[i].Variants, r)
		} else {
			merged = append(merged, r)
		}
	}
	l.Routes = merged
}

// label moves each route to the smallest scenario in which nothing replaces it, if that run has the
// same derivation. A limit leaves the route as it is.
func (l *loop) label() error {
	for _, r := range l.Routes[1:] {
		own := l.Own(r)
		r.Needed = l.cuts(r.Run.Scenario, own)
		if r.Needed || l.ctx.Err() != nil {
			continue
		}
		without := l.working(func(Kind) bool { return true })
		for _, k := range own {
			without[l.stops[k]] = circuit.True
		}
		q := support.Query{Condition: l.adversary.Substitute(l.ctx, l.cut, without), Fewer: l.Fewer, Smallest: true}
		other, err := l.findRoute(q)
		if err := l.unlessLimit(err); err != nil {
			return err
		}
		if other != nil && sameKinds(r.Kinds, other.Kinds) {
			r.Run, r.Faults, r.Last, r.Needed = other.Run, other.Faults, max(r.Last, other.Last), true
		}
	}
	return nil
}

func sameKinds(a, b []Kind) bool {
	return len(a) == len(b) && !slices.ContainsFunc(a, func(k Kind) bool { return !slices.Contains(b, k) })
}
