package story

import (
	"maps"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/internal/explain/facts"
	"molly/internal/explain/support"
)

// MaxRoutes is the most routes that a figure draws, including that of the run itself.
const MaxRoutes = 3

// Route is a way to reach a goal: the stages of a derivation. A derivation belongs to the first route
// that has all its stages, so all quorums and all equivalent relays are one route.
type Route struct {
	// Story has the derivation in a run that takes the route, if possible the one that shows its purpose.
	*Story
	// Loses reports whether that run lacks a message, in addition to those that its scenario loses.
	Loses func(eval.Message) bool
	// AfterFault is set if the run of the figure lacks a message or a change of the route.
	AfterFault bool
	// Own reports whether a message belongs to this route, but to no earlier one. Need states when the
	// goal depends on those. Both are set only for the first [MaxRoutes].
	Own  func(eval.Message) bool
	Need support.Need
	// Taken, if not nil, is a run with further admissible faults that takes the route.
	Taken *eval.Run

	stages map[stage]bool // of the derivation
	links  map[hop]bool   // the messages of all derivations of the route
	// alternatives are the tuples by which its other derivations satisfy the invariant.
	alternatives []datalog.Fact
}

// hop is a step without its time and values. That of a message has no rule.
type hop struct {
	kind     Kind
	node, to string
	relation datalog.RelID
	rule     datalog.Position
}

func (s *Story) hopOf(step *Step) hop {
	h := hop{kind: step.Kind, node: step.Node, to: step.To, relation: step.Tuple.Relation}
	if rule := s.Index.ruleOf(step); rule != nil && step.Kind != Message {
		h.rule = rule.Pos
	}
	return h
}

func (x *Index) linkOf(m eval.Message) hop {
	return hop{kind: Message, node: m.From.Text(), to: m.To.Text(), relation: x.Served[m.Relation]}
}

// stage is a hop without its nodes. That of a message has the most messages that lead to it one after the other.
type stage struct {
	kind     Kind
	relation datalog.RelID
	rule     datalog.Position
	depth    int
}

// depthOf returns the most messages in a row that lead to a step, including itself.
func depthOf(s *Step, known map[*Step]int) int {
	if depth, ok := known[s]; ok {
		return depth
	}
	known[s] = 0 // ends a cycle
	depth := 0
	for _, c := range s.Causes {
		depth = max(depth, depthOf(c.Step, known))
	}
	if s.Kind == Message {
		depth++
	}
	known[s] = depth
	return depth
}

// Identity is equal for the steps that several routes share, even if they take them in different rounds.
type Identity struct {
	hop
	tuple facts.TupleAt
}

// Identity identifies a step of the derivation among all routes.
func (s *Story) Identity(step *Step) Identity {
	return Identity{s.hopOf(step), facts.KeyOf(facts.At(step.Tuple, 0))}
}

func newRoute(s *Story, loses func(eval.Message) bool) *Route {
	r := &Route{Story: s, Loses: loses, stages: map[stage]bool{}, links: map[hop]bool{}}
	depths := map[*Step]int{}
	for _, step := range s.Steps {
		if !step.marksRoute() {
			continue
		}
		h := s.hopOf(step)
		st := stage{kind: h.kind, relation: h.relation, rule: h.rule}
		if step.Kind == Message {
			st.depth = depthOf(step, depths)
			r.links[h] = true
		}
		r.stages[st] = true
	}
	return r
}

// marksRoute reports whether a step tells routes apart. The state between two messages does not, because
// it varies with their timing.
func (s *Step) marksRoute() bool {
	return s.Travels() || s.Kind == Timeout || s.Conflict
}

// Travels reports whether a step is a message that reaches another node.
func (s *Step) Travels() bool { return s.Kind == Message && !s.Lost() && s.Node != s.To }

// router collects the routes of the runs that reach a goal.
type router struct {
	routes    []*Route // the first is that of the figure's run
	grown     bool     // a route or a link has been added
	adversary *support.Adversary
}

// maxPasses limits the passes of findRoutes. A pass measures all routes, and another follows if it
// finds more.
const maxPasses = 3

func lossless(eval.Message) bool { return false }

// findRoutes finds the other routes to a goal, and sets the redundancy of the messages of those that a
// figure can draw. Each trial that reaches the goal is recorded, so no result relies on an unknown route.
func (b *builder) findRoutes(adversary *support.Adversary) {
	x := &router{routes: []*Route{newRoute(b.story, lossless)}, adversary: adversary}
	for _, crash := range b.story.crashesAgainst() {
		if run := adversary.With(b.ctx, crash); run != nil {
			x.recordFaults(run)
		}
	}
	for _, run := range b.story.Outcome.Cut.Partial { // each fault of the cut blocks a route
		x.recordFaults(run)
	}
	surveys := x.measureAll()
	for pass := 1; x.grown && pass < maxPasses; pass++ {
		surveys = x.measureAll()
	}
	moved := false
	for i := 1; i < min(len(x.routes), MaxRoutes); i++ {
		x.findPurpose(i)
		moved = x.moveToPurpose(x.routes[i]) || moved
	}
	if moved {
		surveys = x.measureAll()
	}
	for _, s := range surveys {
		s.apply()
	}
	b.story.Outcome.Routes = x.routes[1:]
	b.story.Outcome.Indirect = b.indirect(b.story.Steps, lossless)
}

// measureAll is one pass over the routes that a figure can draw.
func (x *router) measureAll() (surveys []*survey) {
	x.grown = false
	budget := &budget{}
	for _, r := range x.routes[:min(len(x.routes), MaxRoutes)] {
		surveys = append(surveys, x.measure(r, budget))
	}
	x.routes[0].Outcome.Exhausted = budget.exhausted
	return surveys
}

// recordFaults records a run that has further faults.
func (x *router) recordFaults(run *eval.Run) {
	if r := x.record(x.derive(run, lossless)); r != x.routes[0] && r.Taken == nil {
		r.Taken = run
	}
}

// derive returns the derivation of the goal in a run, as a route of its own.
func (x *router) derive(run *eval.Run, loses func(eval.Message) bool) *Route {
	own := x.routes[0].Story
	b := newBuilder(own.Index.ctx, run, arrivalsOnly)
	b.deriveGoal(b.reaching(own.Outcome.Goal))
	return newRoute(b.story, loses)
}

// classify returns the known route to which a derivation belongs, or nil.
func (x *router) classify(derivation *Route) *Route {
	if i := slices.IndexFunc(x.routes, func(r *Route) bool { return r.includes(derivation) }); i >= 0 {
		return x.routes[i]
	}
	return nil
}

// record adds a derivation to its route, which may be new, and returns that route.
func (x *router) record(next *Route) *Route {
	first := x.routes[0]
	first.Outcome.Varies = first.Outcome.Varies || !first.hasTuplesOf(next)
	if known := x.classify(next); known != nil {
		before := len(known.links)
		known.absorb(next)
		x.grown = x.grown || (len(known.links) > before && len(x.routes) > 1)
		return known
	}
	next.builder.arrangeGoal()
	next.AfterFault = slices.ContainsFunc(next.Steps, func(s *Step) bool {
		return s.marksRoute() && !x.occurs(next, s)
	})
	x.routes = append(x.routes, next)
	x.grown = true
	return next
}

// absorb adds another derivation to a route. If that one satisfies the invariant with other tuples, such
// as the copy at another replica, and the route's run has them too, they become alternatives.
func (r *Route) absorb(other *Route) {
	maps.Copy(r.links, other.links)
	for _, tuple := range other.satisfying() {
		if !slices.ContainsFunc(r.alternatives, tuple.Equal) && r.Index.Has(tuple) {
			r.alternatives = append(r.alternatives, tuple)
		}
	}
}

// satisfying returns the tuples by which the derivation satisfies post, or nil if the goal is another.
func (r *Route) satisfying() (tuples []datalog.Fact) {
	for _, c := range r.Conflict[:r.Outcome.Sufficient] {
		if c.Holds && r.Violated.Relation == r.Run.Program().Post {
			tuples = append(tuples, c.Fact)
		}
	}
	return tuples
}

// hasTuplesOf reports whether another derivation reaches the goal by the same tuples, in whichever round.
func (r *Route) hasTuplesOf(other *Route) bool {
	sameTuple := func(a, b Claim) bool {
		return a.Holds == b.Holds && facts.At(a.Fact, 0).Equal(facts.At(b.Fact, 0))
	}
	own := r.Conflict[:r.Outcome.Sufficient]
	return slices.EqualFunc(own, other.Conflict[:other.Outcome.Sufficient], sameTuple)
}

// Takes reports whether the run has a step of another run too, in the same round.
func (s *Story) Takes(step *Step) bool {
	x, before := s.Index, facts.At(step.Tuple, step.Tuple.Time-1)
	switch step.Kind {
	case Message:
		return x.sends[step.sentAs(step.Time)] != nil
	case Gain:
		return x.Has(step.Tuple) && (before.Time < 1 || !x.Has(before))
	case Loss:
		return !x.Has(step.Tuple) && x.Has(before)
	case Input, Handle:
		return x.Has(step.Tuple)
	default:
		return false
	}
}

// occurs reports whether the figure's run takes a step of a route too, in any round.
func (x *router) occurs(r *Route, step *Step) bool {
	own := x.routes[0].Index
	if step.Kind == Message {
		return slices.ContainsFunc(own.byRelation[step.Tuple.Relation], func(m *Step) bool {
			return m.sentAs(0) == step.sentAs(0)
		})
	}
	rule := r.Index.ruleOf(step)
	if step.Kind != Gain || rule == nil { // the steps that follow a timeout show whether it occurs
		return true
	}
	for time := 1; time <= own.Run.EOT(); time++ {
		start, unifies := own.ForHead(rule, facts.At(step.Tuple, time), false)
		if unifies && own.Attempts(start, 0) != nil {
			return true
		}
	}
	return false
}

func (r *Route) includes(other *Route) bool {
	for st := range other.stages {
		if !r.stages[st] {
			return false
		}
	}
	return true
}

// isolating returns the losses that leave a route on its own: those of its run, and the messages
// that only other routes use.
func (x *router) isolating(r *Route) func(eval.Message) bool {
	foreign := map[hop]bool{}
	for _, other := range x.routes {
		for link := range other.links {
			foreign[link] = !r.links[link]
		}
	}
	return func(m eval.Message) bool { return r.Loses(m) || foreign[r.Index.linkOf(m)] }
}

// reaching returns the first tuples by which a run reaches a goal.
func (x *Index) reaching(goal []datalog.Fact) (tuples []datalog.Fact) {
	for _, pattern := range goal {
		pattern.Time = max(pattern.Time, 1)
		for !x.Has(pattern) && pattern.Time < x.Run.EOT() {
			pattern.Time++
		}
		tuples = append(tuples, x.Run.Fact(x.Find(pattern)[0]))
	}
	return tuples
}
