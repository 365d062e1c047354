package story

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/explain/routes"
	"molly/internal/explain/support"
)

// Verdict is the result of verification, with which the figure of a goal concludes instead of a
// cut. If it has neither a pass nor a counterexample, the figure claims nothing.
type Verdict struct {
	Pass   string       // the sentence of its claim
	Proved bool         // the pass is for runs of any length
	Faults string       // the failure model that was searched
	Bounds failure.Spec // that model with the bounds of the search
	// FailsBeyond replaces a pass under given bounds if larger ones have a counterexample.
	FailsBeyond bool

	Counterexample *eval.Run
	Violated       datalog.Fact // the violation of that run that Molly explains first
	Permanent      bool         // the run repeats a state, so the violation never ends

	// Routes, if not nil, were found under bounds that suit them. A figure of their first run draws them.
	Routes *routes.Result
}

// MissingPost returns the tuple of post that the counterexample lacks, or false if there is none.
func (v *Verdict) MissingPost() (datalog.Fact, bool) {
	if v.Counterexample == nil {
		return datalog.Fact{}, false
	}
	p := v.Counterexample.Program()
	return v.Violated, p.HasInvariant() && v.Violated.Relation == p.Post
}

// Lacks reports whether a goal is the tuple of post that the counterexample lacks.
func (v *Verdict) Lacks(goal []datalog.Fact) bool {
	missing, isPost := v.MissingPost()
	return isPost && len(goal) == 1 && goal[0].Relation == missing.Relation &&
		slices.Equal(goal[0].Args, missing.Args)
}

// Fewer returns the number of faults below which routes must suffice for a tuple of post, or 0 for all
// numbers. A route that only helps against as many faults as refute the spec explains nothing.
func (v *Verdict) Fewer(goal support.Goal) int {
	missing, isPost := v.MissingPost()
	if !isPost || len(goal) > 1 || !slices.Equal(goal[0].Args, missing.Args) {
		return 0
	}
	return max(v.Counterexample.Scenario.Size(), 1)
}

// Blank returns a story without steps, which suffices to word the faults and tuples of a run.
func Blank(ctx context.Context, run *eval.Run) *Story {
	return newBuilder(ctx, run, arrivalsOnly).story
}
