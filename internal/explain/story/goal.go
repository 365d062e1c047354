package story

import (
	"cmp"
	"context"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/internal/explain/facts"
	"molly/internal/explain/support"
)

// Outcome is a goal that a run reaches.
type Outcome struct {
	Tuples []datalog.Fact
	// Goal is the condition that redundancy and cuts refer to. A claim may be reached at any time.
	Goal support.Goal
	Cut  *support.Cut // set by [Story.Assess]
	// Routes are the other routes that the redundancy and the cut rely on. [Story.Assess] sets them.
	Routes []*Route

	Sufficient int // the claims of Story.Conflict from this index on are alternatives
}

// Reach explains why some tuples hold in a run. They take the place of the violation, and the tuples
// of the protocol behind them that of the conflict. The error is the context's.
func Reach(ctx context.Context, run *eval.Run, tuples []datalog.Fact) (*Story, error) {
	b := newBuilder(ctx, run, run.Deliveries)
	b.deriveGoal(tuples)
	b.connectFaults()
	b.hideDetails()
	b.assignLevels()
	b.sort()
	return b.story, context.Cause(ctx)
}

// deriveGoal selects the derivation of some tuples, and marks its chains.
func (b *builder) deriveGoal(tuples []datalog.Fact) {
	s := b.story
	s.Outcome = &Outcome{Tuples: tuples}
	s.Violated = Claim{Fact: slices.MaxFunc(tuples,
		func(p, q datalog.Fact) int { return p.Time - q.Time }), Holds: true}
	seen := map[eval.FactID]bool{}
	for _, tuple := range tuples {
		b.unfold(b.Find(tuple)[0], seen)
		s.Outcome.Goal = append(s.Outcome.Goal, b.condition(tuple))
	}
	s.Outcome.Sufficient = len(s.Conflict)
	for _, tuple := range tuples {
		b.unfoldAlternatives(b.Find(tuple)[0], seen)
	}
	for i := range s.Conflict {
		if c := &s.Conflict[i]; c.Holds {
			b.explainPresence(c)
		} else {
			for _, cause := range b.lapsed(c.Fact).causes {
				b.link(&c.Causes, cause)
			}
		}
	}
	b.markChains()
	b.keepPhases()
}

// unfoldAlternatives adds the other tuples that satisfy the same rule of post, such as further replicas.
func (b *builder) unfoldAlternatives(f eval.FactID, seen map[eval.FactID]bool) {
	if b.Run.Relation(f) != b.Program.Post || !b.ofInvariant(f) {
		return
	}
	for id := range b.Run.FiringsOf(f) {
		if firing := b.Run.Firing(id); firing.Rule == b.Derive(f).Rule.ID && len(b.story.Conflict) < maxQuorum {
			for _, p := range firing.Premises {
				b.unfold(p, seen)
			}
		}
	}
}

// condition returns the pattern that must hold for another run to reach a tuple too.
func (b *builder) condition(tuple datalog.Fact) datalog.Fact {
	if r := tuple.Relation; r == b.Program.Crash || r == b.Program.Outage {
		return facts.At(tuple, 1)
	}
	for _, claim := range b.Program.Claims() {
		if claim.Relation == tuple.Relation && claim.Has(tuple.Args) {
			if claim.Named() {
				tuple = b.KeyPattern(tuple)
			}
			return facts.At(tuple, 0)
		}
	}
	return tuple
}

// keepPhases puts each kind of message that the goal reads on a chain, with those of the same round.
func (b *builder) keepPhases() {
	for _, m := range b.story.Steps {
		like := func(s *Step) bool { return s.Kind == Message && s.Chain && s.Tuple.Relation == m.Tuple.Relation }
		together := func(s *Step) bool { return like(s) && s.Time == m.Time }
		if m.Kind == Message &&
			(!slices.ContainsFunc(b.story.Steps, like) || slices.ContainsFunc(b.story.Steps, together)) {
			m.Chain = true
		}
	}
	b.markChains()
}

// Assess finds the smallest cut of an outcome, its other routes, and the redundancy of the messages of each.
func (s *Story) Assess(ctx context.Context) error {
	cut, err := support.SmallestCut(ctx, s.Run, s.Outcome.Goal, s.Preconditions())
	s.Outcome.Cut = &cut
	s.builder.findRoutes()
	return cmp.Or(err, context.Cause(ctx))
}

// Preconditions pairs each pattern of the goal with the tuples of pre whose tuples of post rest on it.
func (s *Story) Preconditions() (list []support.Precondition) {
	x, p := s.Index, s.Run.Program()
	if !p.HasInvariant() {
		return nil
	}
	for _, goal := range s.Outcome.Goal {
		time := s.Run.EOT()
		if goal.Relation == p.Post {
			time = goal.Time
		}
		for _, post := range x.TuplesAt(p.Post, time) {
			pre := datalog.Fact{Relation: p.Pre, Args: s.Run.Args(post), Time: time}
			if x.Has(pre) && x.restsOn(post, goal, map[eval.FactID]bool{}) {
				list = append(list, support.Precondition{Of: goal, Pre: pre})
			}
		}
	}
	return list
}

// restsOn reports whether a fact matches a pattern, or a fact of its derivation does.
func (x *Index) restsOn(f eval.FactID, pattern datalog.Fact, seen map[eval.FactID]bool) bool {
	if seen[f] {
		return false
	}
	seen[f] = true
	if facts.Covers(pattern, x.Run.Fact(f)) {
		return true
	}
	d := x.Derive(f)
	return d != nil && slices.ContainsFunc(d.Winners, func(b facts.Binding) bool {
		return slices.ContainsFunc(b.Premises, func(p eval.FactID) bool { return x.restsOn(p, pattern, seen) })
	})
}
