package proofcheck

import (
	"molly/failure"
	"molly/verify/prove/internal/translate"
)

// UnknownRecovery is the recovery time of a proof that only shows that there is one.
const UnknownRecovery = failure.Unlimited

// Proof is a claim about every EOT and EFF, with its evidence. The types of this file have the fields of
// prove.Certificate and its parts, which document them.
type Proof struct {
	Program     string
	Constants   []string
	Properties  []string
	Nodes       []string
	Spec        failure.Spec
	FailureFree bool
	Settle      bool
	Caps        map[string]int64
	Recovery    int
	Inboxes     bool
	Invariant
}

// Invariant is the evidence of a proof. A wrong value can only get the proof rejected, except that
// CapsUntilEFF is part of the claim.
type Invariant struct {
	Timers       map[string]int64
	Counters     map[string][]int64
	Ranks        []translate.Ranking
	CapsUntilEFF bool
	Relative     bool
	PastCrashes  bool
	Capacity     int
	Rounds       int
	State        [][]string
	Clauses      [][]int
	States       int
	Symmetric    bool
	Interleaved  bool
	Abstraction  *Abstraction
}

// Abstraction describes the system of a proof by lemmas.
type Abstraction struct {
	CountsRestarts   bool
	ConsumesMessages bool
	ConsumesQueued   bool
	CountsCopies     bool
	TiesParts        bool
	Timing           string
	Floors           map[string]int64
	Tuples           [][]string
	Sets             [][]uint16
	Progress         *ProgressProof
}

// ProgressProof is the part of a proof by lemmas that covers progress.
type ProgressProof struct {
	Settled   []int
	Window    int
	Witnesses []int
	PostHolds bool
}

func (c *Proof) byCircuit() bool { return !c.Interleaved && c.Abstraction == nil }

// translation returns the options that determine the transition system.
func (c *Proof) translation() translate.Options {
	return translate.Options{
		Spec: c.Spec, Nodes: c.Nodes, FailureFree: c.FailureFree, Settle: c.Settle, Caps: c.Caps,
		PastCrashes: c.PastCrashes, RelativeTimes: c.Relative, CapsUntilEFF: c.CapsUntilEFF, Rankings: c.Ranks,
	}
}
