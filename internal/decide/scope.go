package decide

import "molly/verify/prove"

// Scope is a proof of safety for runs of any length, under limits on the growing values that Molly
// has chosen. It never changes the verdict, because a bug can need larger values.
type Scope struct {
	// Constants has the lowered constants of the spec, such as MaxTerm=3.
	Constants []string
	// Proof is that of the program with those constants. Its options have the caps, if any.
	Proof *prove.Result
	// Properties names the invariants that it proves and exercises, and the claims that it reaches.
	// If the program has others, the command for the proof must select these.
	Properties []string
}
