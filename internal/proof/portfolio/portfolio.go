// Package portfolio connects a proof attempt to the scheduler that gives it turns. The provers report their
// prospects here, so that the turns follow the problem at hand and need no shares that are fitted to known specs.
package portfolio

// Prospect is how likely a prover is to finish, judged by its own state. Only the order of the values matters.
type Prospect int

// The prospects, from worst to best.
const (
	Hopeless   Prospect = iota // the problem has a form or a size at which this prover hardly ever finishes
	Doubtful                   // it applies, but another prover usually does better
	Plausible                  // nothing speaks against it
	Promising                  // it has passed the stage at which most attempts fail
	Converging                 // its remaining work shrinks
	Finishing                  // it has its invariant, and only checks and witnesses are left
)

// Selection names the provers of an attempt.
type Selection uint8

// The selections. The circuit is searched by IC3 and by an enumeration of its states.
const (
	All Selection = iota
	OnlyCircuit
	OnlyIC3
	OnlyEnumeration
	OnlySteps
	OnlyLemmas
)

// Attempt is the state of one call of prove.Prove, which updates it during its turns.
type Attempt struct {
	Provers Selection // set by the caller
	// NeedsPass is set by a caller that discards a proof which is no pass. Such a proof is not validated.
	NeedsPass bool
	// Discarded is set by a caller that discards every proof, because it seeks only violations. None is validated.
	Discarded bool

	Prospect Prospect // the best among the provers that still run
	InTrial  bool     // one of them has not had its trial

	LemmasRun    bool // the search for lemmas applies, and has not ended
	Sampling     bool // it has not closed its universe yet
	LemmasGaveUp bool // it has no result, and more work would not change that
	// Unexercised means that the samples of that search, on which it guesses, leave a property unexercised.
	Unexercised bool

	// Outgrown means that a prover has given up because its values keep growing, or are too many.
	// Growing has the relations that it has named, if any.
	Outgrown bool
	Growing  []string
}
