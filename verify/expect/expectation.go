package expect

import (
	"fmt"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/verify/prove"
)

// Verdict is an expected result.
type Verdict string

// The verdicts, as they are written.
const (
	Certified      Verdict = "certified"
	Vacuous        Verdict = "vacuous"
	Counterexample Verdict = "counterexample"
)

var verdicts = []string{string(Certified), string(Vacuous), string(Counterexample), string(Proved), string(Refuted)}

// Expectation is a parsed "// expect:" comment.
//
// Invariant: Spec is valid over Nodes, unless Unbounded. Faults is admissible, in normal form, and
// nil unless Verdict is Counterexample. If the inputs of all runs take more than a moment to list,
// Spec.Inputs has only those of Faults.
type Expectation struct {
	Pos     datalog.Position // the position of the comment
	Spec    failure.Spec
	Nodes   []string
	Own     bool           // the expectation lists its own nodes instead of using the directive's
	Roles   []dedalus.Role // the roles that the expectation resizes
	Verdict Verdict
	Faults  failure.Scenario // must be a minimal counterexample, unless empty
	// Name identifies the expectation in its file, regardless of line and verdict. It is the
	// failure model, such as "⟨4,2,0⟩", numbered if repeated: "⟨4,2,0⟩ #2".
	Name string

	// These apply only if the expectation is Unbounded.
	Settle   bool
	Caps     prove.Caps
	Recovery *int // the expected number of rounds to recover after EFF, or nil

	given            dedalus.Settings
	openEOT, openEFF bool               // see Open
	constants        []dedalus.Constant // the overridden constants, sorted by name
	without          string             // the selector of the removed guard, or ""
	variant          *dedalus.Program   // the program with Roles, constants and without, or nil if there are none
	resizedRole      *dedalus.Role      // the role of sizes=, with its nodes before the change, or nil
	smaller          *sharedProof       // of the previous size under sizes=, or nil
	allRounds        bool               // search past an early violation; see Baseline.Upgrade
	effort           int                // see File.Effort
	timed            bool               // the caller limits the time of this expectation, so its proof may search longer
	keepsRecovery    bool               // the caller reads or saves the recovery time of a proof
	source           *dedalus.Program   // of the program that is being checked, if known
	outgrown         bool               // a proof has replaced the expected vacuous result; see tooDeep

}

// setting formats the failure model, and the nodes, roles and constants that the expectation sets.
func (e Expectation) setting() string {
	var text strings.Builder
	text.WriteString(e.failureModel())
	if e.Own {
		text.WriteString(" nodes=" + strings.Join(e.Nodes, ","))
	}
	for _, r := range e.Roles {
		text.WriteString(" role=" + r.String())
	}
	for _, k := range e.constantWords() {
		text.WriteString(" " + k)
	}
	if e.RemovesGuard() { // without its line, so that a baseline outlasts an edit above it
		text.WriteString(fmt.Sprintf(" %s=%q", dedalus.WithoutKey, e.variant.Datalog().Without.Text))
	}
	return text.String()
}

// assignNames sets the Name of each expectation in a file.
func assignNames(list []Expectation) {
	same := map[string]int{}
	for i := range list {
		list[i].Name = list[i].setting()
		same[list[i].Name]++
		if same[list[i].Name] > 1 {
			list[i].Name += fmt.Sprintf(" #%d", same[list[i].Name])
		}
	}
}

// String writes the expectation in one line, such as "⟨4,2,0⟩ → counterexample
// omit=a:b:1".
func (e Expectation) String() string {
	text := e.setting() + " → " + string(e.Verdict)
	if len(e.Faults) > 0 {
		text += " " + Written(e.Faults)
	}
	if e.Recovery != nil {
		text += fmt.Sprint(" recovery=", *e.Recovery)
	}
	return text
}

// Place returns the expectation's position as file:line.
func (e Expectation) Place() string { return fmt.Sprintf("%s:%d", e.Pos.File, e.Pos.Line) }

// Written formats faults in the syntax of expectations.
func Written(s failure.Scenario) string { return strings.Join(faultWords(s), " ") }

func faultWords(s failure.Scenario) (words []string) {
	for _, f := range s {
		words = append(words, f.Kind.Flag()+"="+f.Flag())
	}
	return words
}
