package story

import (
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

	Sufficient int // the claims of Story.Conflict from this index on are alternatives
}

// Reach explains why some tuples hold in a run. They take the place of the violation, and the tuples
// of the protocol behind them that of the conflict. The error is the context's.
func Reach(ctx context.Context, run *eval.Run, tuples []datalog.Fact) (*Story, error) {
	t := newBuilder(ctx, run)
	s := t.story
	s.Outcome = &Outcome{Tuples: tuples}
	s.Violated = Claim{Fact: slices.MaxFunc(tuples,
		func(a, b datalog.Fact) int { return a.Time - b.Time }), Holds: true}
	seen := map[eval.FactID]bool{}
	for _, tuple := range tuples {
		t.unfold(t.Find(tuple)[0], seen)
		s.Outcome.Goal = append(s.Outcome.Goal, t.condition(tuple))
	}
	s.Outcome.Sufficient = len(s.Conflict)
	for _, tuple := range tuples {
		t.unfoldAlternatives(t.Find(tuple)[0], seen)
	}
	for i := range s.Conflict {
		if c := &s.Conflict[i]; c.Holds {
			t.explainPresence(c)
		} else {
			for _, cause := range t.lapsed(c.Fact).causes {
				t.link(&c.Causes, cause)
			}
		}
	}
	t.markChains()
	t.keepPhases()
	t.connectFaults()
	t.hideDetails()
	t.assignLevels()
	t.sort()
	return s, context.Cause(ctx)
}

// unfoldAlternatives adds the other tuples that satisfy the same rule of post, such as further replicas.
func (t *builder) unfoldAlternatives(f eval.FactID, seen map[eval.FactID]bool) {
	if t.Run.Relation(f) != t.Program.Post || !t.ofInvariant(f) {
		return
	}
	for id := range t.Run.FiringsOf(f) {
		if firing := t.Run.Firing(id); firing.Rule == t.Derive(f).Rule.ID && len(t.story.Conflict) < maxQuorum {
			for _, p := range firing.Premises {
				t.unfold(p, seen)
			}
		}
	}
}

// condition returns the pattern that must hold for another run to reach a tuple too.
func (t *builder) condition(tuple datalog.Fact) datalog.Fact {
	if r := tuple.Relation; r == t.Program.Crash || r == t.Program.Outage {
		return facts.At(tuple, 1)
	}
	for _, claim := range t.Program.Claims() {
		if claim.Relation == tuple.Relation && claim.Has(tuple.Args) {
			if claim.Named() {
				tuple = t.KeyPattern(tuple)
			}
			return facts.At(tuple, 0)
		}
	}
	return tuple
}

// keepPhases puts each kind of message that the goal reads on a chain, with those of the same round.
func (t *builder) keepPhases() {
	for _, m := range t.story.Steps {
		like := func(s *Step) bool { return s.Kind == Message && s.Chain && s.Tuple.Relation == m.Tuple.Relation }
		together := func(s *Step) bool { return like(s) && s.Time == m.Time }
		if m.Kind == Message &&
			(!slices.ContainsFunc(t.story.Steps, like) || slices.ContainsFunc(t.story.Steps, together)) {
			m.Chain = true
		}
	}
	t.markChains()
}

// Assess finds the redundancy of the messages of an outcome, and its smallest cut.
func (s *Story) Assess(ctx context.Context) error {
	s.builder.markRedundancy()
	cut, err := support.SmallestCut(ctx, s.Run, s.Outcome.Goal)
	s.Outcome.Cut = &cut
	return err
}

// Exempts reports whether another run loses only tuples of post, and their tuples of pre as well.
func (s *Story) Exempts(other *eval.Run) bool {
	p := other.Program()
	return !slices.ContainsFunc(s.Outcome.Goal, func(f datalog.Fact) bool {
		pre := support.Goal{{Relation: p.Pre, Args: f.Args, Time: f.Time}}
		return !(support.Goal{f}).Holds(other) && (f.Relation != p.Post || pre.Holds(other))
	})
}
