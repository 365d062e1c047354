// Package repair searches for one small edit of a protocol's source that removes its
// counterexamples.
//
// Most edits that make a spec certified do so by disabling the protocol. The search therefore
// compares each candidate with the original on runs that the original gets right (guards.go), and
// verifies the remaining candidates in order of how little they change (repair.go).
package repair

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/verify"
	"molly/verify/prove"
)

// Kind is a class of edits.
type Kind string

// The kinds of edits.
const (
	Stable          Kind = "stable"           // keep a relation that no property reads across restarts
	StableOutcome   Kind = "stable-outcome"   // keep a relation that a property reads across restarts
	Sync            Kind = "sync"             // sync a write before relying on it
	Persist         Kind = "persist"          // keep a relation from round to round
	Resend          Kind = "resend"           // send from persistent state instead of on an event
	Once            Kind = "once"             // act only if the action has not been recorded
	Fresh           Kind = "fresh"            // compare a number in a message with the node's own
	Bind            Kind = "bind"             // replace a wildcard with a variable
	Operator        Kind = "operator"         // change a comparison of numbers other than counts
	Threshold       Kind = "threshold"        // change a comparison with a count
	Order           Kind = "order"            // exchange min and max, or change a comparison of names
	Constant        Kind = "constant"         // change a named constant by 1
	DropPremise     Kind = "drop-premise"     // delete a premise
	Argument        Kind = "argument"         // replace a variable
	Swap            Kind = "swap"             // exchange two arguments
	Number          Kind = "number"           // change a number, or add or remove an increment
	Timing          Kind = "timing"           // add or remove @next
	ReplaceRelation Kind = "replace-relation" // read another relation
	DeleteRule      Kind = "delete-rule"      // delete a rule
	DeleteHead      Kind = "delete-head"      // delete one of a rule's heads
	AddRule         Kind = "add-rule"         // add a rule with one premise
	AddPremise      Kind = "add-premise"      // add any premise or comparison
)

// The kinds by precision. docs/measurements.md has the measurements.
var (
	// reliable kinds are tried by default.
	reliable = []Kind{Stable, Sync, Resend, Bind, Swap, Operator}
	// targeted kinds often fix a slip, but rarely a design error.
	targeted = []Kind{StableOutcome, Persist, Once, Fresh, Threshold, Order, Constant, DropPremise, DeleteHead}
	// broad kinds have many candidates, which rarely fix either.
	broad = []Kind{Argument, Number, Timing, ReplaceRelation, DeleteRule, AddRule, AddPremise}
)

// deletions lists the kinds that only remove text.
var deletions = []Kind{DropPremise, DeleteHead, DeleteRule}

// Kinds returns all kinds of edits, the default ones first.
func Kinds() []Kind { return slices.Concat(reliable, targeted, broad) }

// Speculative reports whether edits of this kind are tried only on request.
func (k Kind) Speculative() bool { return !slices.Contains(reliable, k) }

// Guard names a reason to reject an edit that removes the known counterexamples.
type Guard string

// The reasons to reject an edit.
const (
	Disables  Guard = "disables"   // a result that a property reads is lost, or the edited rule no longer fires
	Shortcut  Guard = "shortcut"   // without faults, a result that a property reads is new or occurs earlier
	Vacuous   Guard = "vacuous"    // an invariant is vacuous or a claim is not reached
	Postpone  Guard = "postpone"   // the violation occurs in a longer run
	Regress   Guard = "regress"    // a failure model that the original tolerates now violates an invariant
	BreaksKey Guard = "breaks-key" // a keyed relation gets several values for one key
	Shrinks   Guard = "shrinks"    // a bound of the model, such as the largest term, is lowered
)

// Objection is the reason why an edit is rejected.
type Objection struct {
	Guard Guard
	Text  string
}

// Change is the new text of a source file.
type Change struct {
	File          string // the file's name, as in [dedalus.Source.Name]
	Before, After string
}

// Suggestion is an edit after which the spec is certified.
type Suggestion struct {
	Kind   Kind
	Title  string // the edit in words, in the imperative
	Pos    datalog.Position
	Change Change
	// Certified lists the bounds at which the edited text was verified, starting with the requested ones.
	// If those are open and too large for an exact search, it has smaller ones.
	Certified []failure.Spec
	// FailsAt is set if the edited spec has a counterexample when faults continue for longer.
	FailsAt *failure.Spec
	// Proof is the verdict for every EOT and EFF, within a small budget. If the verdict is
	// [prove.Proved], Recovery is the number of rounds that the protocol needs after EFF.
	Proof    prove.Verdict
	Recovery int
	// Messages is the number of messages in the failure-free run, and InputMessages their total in
	// the runs that [Result.InputRuns] counts.
	Messages      int
	InputMessages int
	// Doubt is set if it keeps the edited spec from passing.
	Doubt *verify.Doubt
	// Objection is set if the edit is rejected; see [Guard].
	Objection *Objection
}

// Result is the outcome of a search.
type Result struct {
	// Verdict is that of the original program. There is a search only if it is a counterexample.
	Verdict  *verify.Verdict
	Messages int // the number of messages in the original's failure-free run
	// InputRuns is the number of sampled runs with inputs and without faults; it is 0 if the spec has
	// no optional inputs. InputMessages is the total number of the original's messages in them.
	InputRuns, InputMessages int
	Suggestions              []Suggestion
	// Loophole is an edit that is certified although it disables or shortcuts the protocol. It shows
	// that a progress or validity property is missing or too weak.
	Loophole *Suggestion
	// ProgressProperties names, if there is a loophole, the checked properties that require something
	// to happen: progress invariants, deadlines and reachability claims.
	ProgressProperties []string
	// Tried counts the valid edits. Rejected counts, by reason, those that fix the known
	// counterexamples but were rejected.
	Tried    int
	Rejected map[Guard]int
	// Complete is false if a limit ended the search before all candidates were decided.
	Complete bool
	// TooLarge means that no edit was tried, because the spec is too large to verify each one.
	TooLarge bool
	// Untried lists the kinds of edits that the options left out.
	Untried []Kind
}

// Inconclusive returns why a certified verdict does not show that no repair is needed, or why
// no edit was tried, or "".
func (r *Result) Inconclusive() string {
	if r.TooLarge {
		return "the spec is too large to verify each edit"
	}
	if o := unexercised(r.Verdict); o != nil && r.Verdict.Kind == verify.Certified {
		return o.Text
	}
	return r.Verdict.Inconclusive()
}
