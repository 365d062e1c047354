package story

import (
	"maps"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/internal/explain/facts"
)

// MaxRoutes is the most routes that a figure draws, including that of the run itself.
const MaxRoutes = 3

// Route is a way to reach a goal: the stages of a derivation. A derivation belongs to the first route
// that has all its stages, so all quorums and all equivalent relays are one route.
type Route struct {
	// Story has the derivation in the first run that takes the route.
	*Story
	// Loses reports whether that run lacks a message, in addition to those that its scenario loses.
	Loses func(eval.Message) bool
	// AfterFault is set if the run of the figure lacks a message or a change of the route.
	AfterFault bool

	stages map[stage]bool // of the derivation
	links  map[hop]bool   // the messages of all derivations of the route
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
	travels := s.Kind == Message && !s.Lost() && s.Node != s.To
	return travels || s.Kind == Timeout || s.Conflict
}

// router collects the routes of the runs that reach a goal.
type router struct {
	routes []*Route // the first is that of the figure's run
	grown  bool     // a route or a link has been added
}

// record adds the derivation of a run to its route.
func (x *router) record(run *eval.Run, loses func(eval.Message) bool) {
	own := x.routes[0].Story
	b := newBuilder(own.Index.ctx, run, arrivalsOnly)
	b.deriveGoal(b.reaching(own.Outcome.Goal))
	b.hideDetails()
	b.assignLevels()
	b.sort()
	next := newRoute(b.story, loses)
	for _, known := range x.routes {
		if known.includes(next) {
			before := len(known.links)
			maps.Copy(known.links, next.links)
			x.grown = x.grown || (len(known.links) > before && len(x.routes) > 1)
			return
		}
	}
	next.AfterFault = slices.ContainsFunc(next.Steps, func(s *Step) bool {
		return s.marksRoute() && !x.occurs(next, s)
	})
	x.routes = append(x.routes, next)
	x.grown = true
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
	return func(m eval.Message) bool {
		link := hop{kind: Message, node: m.From.Text(), to: m.To.Text(), relation: r.Index.Served[m.Relation]}
		return r.Loses(m) || foreign[link]
	}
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
