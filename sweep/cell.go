package sweep

import "molly/failure"

// Answer is the verdict for one failure model.
type Answer string

// The answers. Overflow means that an admissible scenario causes an integer overflow or violates a
// part declaration, which is an
// error in the program.
const (
	Undecided Answer = "undecided"
	Holds     Answer = "certified"
	Breaks    Answer = "counterexample"
	Overflow  Answer = "overflow"
)

// Cell is one failure model and its verdict. An EFF of 1 also represents 0.
type Cell struct {
	Spec    failure.Spec
	Answer  Answer
	Vacuous bool // the invariant holds, but its precondition holds in no admissible execution
	// Transient means, in [Path.Cells], that a later EOT resolves the violation.
	Transient bool
	// OnlyUnder is the first scenario in which the precondition holds, if the invariant is
	// certified and the failure-free run is vacuous. It is set only in directly verified cells.
	OnlyUnder failure.Scenario
	// Scenario is, in a directly verified cell, the first counterexample (by
	// failure.Scenario.Compare) or a scenario with an overflow. Past a size limit, it can be the
	// counterexample of a random run, which need not be minimal.
	Scenario failure.Scenario
	// From is the cell that implies this one because it has a superset or subset of its scenarios.
	// It is nil if the cell was verified directly.
	From *failure.Spec
	// Error describes the overflow and its position.
	Error string
}

// Alone reports whether the invariant is known to be violated without faults.
func (c Cell) Alone() bool { return c.Answer == Breaks && c.From == nil && len(c.Scenario) == 0 }

// normal returns the canonical form of a failure model: EFF 0 admits the same scenarios as 1.
func normal(s failure.Spec) failure.Spec {
	s.EFF = max(s.EFF, 1)
	return s
}
