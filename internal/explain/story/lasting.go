package story

import (
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/explain/waits"
	"molly/internal/spec/obligation"
)

// mayRecover reports whether a scenario that has the story's violation at EOT may only be slow,
// although the story's run is stuck.
func (b *builder) mayRecover(other failure.Scenario) bool {
	isViolated := b.violatedObligation()
	if isViolated == nil {
		return false
	}
	// The story's evaluator may derive the invariant only at EOT.
	ev, err := eval.New(obligation.Only(b.Program, b.story.Violated.Fact), b.Run.Evaluator.Nodes(), eval.Options{})
	if err != nil {
		return true
	}
	ctx, cancel := meter.WithLimit(meter.Counting(b.ctx, &b.longerRuns), b.rerunWork-b.longerRuns)
	defer cancel()
	subject := obligation.Subject{Evaluator: ev, Spec: b.Run.Spec, Scenario: other, Counts: isViolated}
	if later, err := obligation.Follow(ctx, subject); err == nil && later.Clears == 0 {
		return false
	}
	subject.Scenario = b.Run.Scenario
	own, _ := obligation.Follow(ctx, subject) // a limit leaves Clears at 0
	return own.Clears == 0
}

// violatedObligation returns a test for the obligation that the story is about, or nil if no longer
// run can meet it.
func (b *builder) violatedObligation() func(datalog.Fact) bool {
	violated, transient := b.story.Violated, b.story.Transient
	canBeMet := !violated.Holds || (transient != nil && !transient.Bounded)
	if canBeMet && violated.Time == b.Run.EOT() {
		return waits.Obligation(b.Program, violated.Fact, transient)
	}
	return nil
}
