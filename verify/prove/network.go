package prove

import (
	"molly/failure"
	"molly/verify"
)

// Network is what is known about a proof on slower networks than its own. With the zero value, a proof without
// delays claims its result only if messages take one round.
type Network struct {
	// Stated means that the user has chosen how late messages can be.
	Stated bool
	// Proofs show that some invariants hold for any delay too.
	Proofs []NetworkProof
	// Late is a run in which a late message makes an invariant fail, or nil.
	Late *LateRun
}

// NetworkProof describes a proof on an asynchronous network.
type NetworkProof struct {
	Invariants []string // nil for the default invariant
	Spec       failure.Spec
	Settle     bool // see [Options]
	Recovery   int  // see [Result]
}

// LateRun is a run that needs a slower network than the user's. It violates an invariant for good, or has an error.
type LateRun struct {
	Witness
	Err *verify.ProgramError // nil for a violation
	// Shortest means that Spec has a finite delay, and that the invariants are proved for every shorter one.
	Shortest bool
	// Settings has the words of a directive that admit the run, such as async=yes.
	Settings string
}

// Advice tells an author how to adopt the network of the run.
func (r *LateRun) Advice() string {
	faults := "late"
	if r.Settings == "async=yes" {
		faults = "late or duplicated"
	}
	return "if messages can be " + faults + ", add `" + r.Settings + "` to the directive, and fix the protocol"
}
