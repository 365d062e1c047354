package story

import (
	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/explain/waits"
	"molly/internal/spec/obligation"
)

// followWork limits the longer runs of one story.
const followWork = 2 * meter.Second

// mayRecover reports whether a scenario that has the story's violation at EOT may only be slow,
// although the story's run is stuck.
func (t *builder) mayRecover(other failure.Scenario) bool {
	isViolated := t.violatedObligation()
	if isViolated == nil {
		return false
	}
	// The story's evaluator may derive the invariant only at EOT.
	ev, err := eval.New(t.Program, t.Run.Evaluator.Nodes(), eval.Options{})
	if err != nil {
		return true
	}
	ctx, cancel := meter.WithLimit(meter.Counting(t.ctx, &t.longerRuns), followWork-t.longerRuns)
	defer cancel()
	subject := obligation.Subject{Evaluator: ev, Spec: t.Run.Spec, Scenario: other, Counts: isViolated}
	if later, err := obligation.Follow(ctx, subject); err == nil && later.Clears == 0 {
		return false
	}
	subject.Scenario = t.Run.Scenario
	own, _ := obligation.Follow(ctx, subject) // a limit leaves Clears at 0
	return own.Clears == 0
}

// violatedObligation returns a test for the obligation that the story is about, or nil if no longer
// run can meet it.
func (t *builder) violatedObligation() func(datalog.Fact) bool {
	violated, transient := t.story.Violated, t.story.Transient
	canBeMet := !violated.Holds || (transient != nil && !transient.Bounded)
	if canBeMet && violated.Time == t.Run.EOT() {
		return waits.Obligation(t.Program, violated.Fact, transient)
	}
	return nil
}
