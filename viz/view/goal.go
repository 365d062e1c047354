package view

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/decide/conclusion"
	"molly/internal/explain/routes"
	"molly/internal/explain/story"
	"molly/provenance"
	"molly/viz/lamport"
	"molly/viz/lineage"
	"molly/viz/scene"
)

// reached returns the tuples that match some goals, or nil if a goal has none.
func reached(run *eval.Run, goals []provenance.Goal) (tuples []datalog.Fact) {
	for _, g := range goals {
		found := g.Matches(run)
		if len(found) == 0 {
			return nil
		}
		for _, f := range found {
			f.Time = g.Time // the tuples of crash have no time
			tuples = append(tuples, f)
		}
	}
	return tuples
}

// hasSteps reports whether steps of the run explain some goals. A tuple can also be missing because
// nothing happens, which only the rule/goal graph can show.
func (s Subject) hasSteps(ctx context.Context, goals []provenance.Goal) bool {
	if reached(s.Run.Run, goals) != nil {
		return true
	}
	s.goals = goals
	told, err := s.tellGoals(ctx)
	return err == nil && len(goals) == 1 && slices.ContainsFunc(told.Roots(), func(c story.Cause) bool {
		return !told.Look(c.Step).Hidden && !c.Refusal().Lasting
	})
}

// tellGoals selects the steps that lead to the goals, or those that explain the first missing one.
func (s Subject) tellGoals(ctx context.Context) (*story.Story, error) {
	run := s.Run.Run
	for _, g := range s.goals {
		if len(g.Matches(run)) == 0 {
			told, err := story.Tell(ctx, run, g.Fact, s.RerunWork)
			if err != nil {
				return nil, err
			}
			told.Missed = true
			return told, nil
		}
	}
	told, err := story.Reach(ctx, run, reached(run, s.goals))
	if err != nil {
		return nil, err
	}
	if s.Style == Outline { // it shows neither cuts nor other routes
		return told, nil
	}
	told.Outcome.Verdict = conclusion.VerdictOf(s.Conclusion)
	return told, told.Assess(ctx)
}

// Steps draws why goals hold or do not hold as a step chart or, if Style selects it, as a state table
// or an outline.
func (s Subject) Steps(ctx context.Context, goals []provenance.Goal, o lamport.Options) (*scene.Scene, error) {
	s.goals = goals
	return s.steps(ctx, o)
}

// Claims returns the first tuple of each sometimes claim that a run reaches.
func Claims(run *eval.Run) (goals []provenance.Goal) {
	for _, claim := range run.Program().Claims() {
		for time := 1; time <= run.EOT(); time++ {
			tuples := run.History(claim.Relation, time)
			if i := slices.IndexFunc(tuples, func(h eval.History) bool { return claim.Has(h.Tuple) }); i >= 0 {
				goals = append(goals, provenance.Goal{Relation: claim.Relation, Args: tuples[i].Tuple, Time: time})
				break
			}
		}
	}
	return goals
}

// GoodOutcome draws, for the web pages, the lineage of the claims that a run reaches or else of one
// tuple of post. It returns nil if there are neither.
func (s Subject) GoodOutcome(ctx context.Context) (*scene.Scene, error) {
	goals := Claims(s.Run.Run)
	if p := s.Run.Run.Program(); goals == nil && p.HasInvariant() && p.Relations[p.Post].For == "" {
		goals = s.mainGoal(achieved(s.Run.Run))
	} else {
		s.Conclusion = nil // a verdict on the invariants says nothing about the cuts of a claim
	}
	if goals == nil {
		return nil, nil
	}
	s.Space = NoSpace
	return s.Lineage(ctx, goals, lineage.Options{Width: screenWidth, Fold: lineage.Readable})
}

// mainGoal keeps the goal whose routes the conclusion has, or that the counterexample lacks, or else the one that has
// the most of the protocol behind it.
// The routes to several goals would omit each run that excuses one of them, such as those in which the sender crashes.
func (s Subject) mainGoal(goals []provenance.Goal) []provenance.Goal {
	if goals == nil {
		return nil
	}
	var preferred []datalog.Fact
	if v := conclusion.VerdictOf(s.Conclusion); v != nil && v.Routes != nil {
		preferred = v.Routes.Goal
	} else if v != nil && v.Counterexample != nil {
		preferred = []datalog.Fact{v.Violated}
	}
	for i, g := range goals {
		if slices.ContainsFunc(preferred, func(f datalog.Fact) bool { return slices.Equal(f.Args, g.Args) }) {
			return goals[i : i+1]
		}
	}
	since := func(g provenance.Goal) int { return routes.HoldsSince(s.Run.Run, g.Fact) }
	return []provenance.Goal{slices.MaxFunc(goals, func(a, b provenance.Goal) int { return since(a) - since(b) })}
}
