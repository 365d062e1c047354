package story

import (
	"context"

	"molly/datalog"
	"molly/eval"
)

// Verdict is the result of verification, with which the figure of a goal concludes instead of a
// cut. If it has neither a pass nor a counterexample, the search was inconclusive.
type Verdict struct {
	Pass   string // the sentence of its claim
	Proved bool   // the pass is for runs of any length
	Faults string // the failure model that was searched

	Counterexample *eval.Run
	Violated       datalog.Fact // the violation of that run that Molly explains first
	Permanent      bool         // the run repeats a state, so the violation never ends
}

// Blank returns a story without steps, which suffices to word the faults and tuples of a run.
func Blank(ctx context.Context, run *eval.Run) *Story {
	return newBuilder(ctx, run, arrivalsOnly).story
}
