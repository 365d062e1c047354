package wire

import (
	"github.com/aymanbagabas/go-udiff"

	"molly/failure"
	"molly/verify"
	"molly/verify/prove"
	"molly/verify/repair"
)

// Repair is the result of molly repair.
type Repair struct {
	Schema  int         `json:"schema"`
	Spec    Spec        `json:"spec"`    // the failure model
	Verdict verify.Kind `json:"verdict"` // the verdict on the unmodified spec
	// why a certified verdict does not count as a pass, or why no edit was tried
	Inconclusive string `json:"inconclusive,omitempty"`
	Complete     bool   `json:"complete"` // false if a limit or an interrupt ended the search
	Messages     int    `json:"messages"` // the number of messages in the original's failure-free run
	// the number of sampled runs with inputs and without faults, if the spec has optional inputs
	InputRuns     int          `json:"input_runs,omitempty"`
	InputMessages int          `json:"input_messages,omitempty"` // the total number of the original's messages in those runs
	Suggestions   []Suggestion `json:"suggestions"`              // at most three, best first
	// a certified edit that disables or shortcuts the protocol, so a property is missing or too weak
	Loophole *Suggestion `json:"loophole,omitempty"`
	// if there is a loophole, the checked properties that require progress
	ProgressProperties []string       `json:"progress_properties,omitempty"`
	Tried              int            `json:"tried"`                     // the number of edits tried
	Rejected           map[string]int `json:"rejected"`                  // the number of rejected edits, by reason
	Warnings           []Diagnostic   `json:"warnings"`                  // warnings about the program
	AcceptedDoubts     []string       `json:"accepted_doubts,omitempty"` // the codes of --accept-doubt
	Elapsed            float64        `json:"elapsed_s"`                 // elapsed time in seconds
}

// Suggestion is an edit after which the spec is certified.
type Suggestion struct {
	Kind        repair.Kind      `json:"kind"`        // the kind of edit
	Speculative bool             `json:"speculative"` // whether this kind needs --speculative
	Title       string           `json:"title"`       // the edit in words
	Position    *Position        `json:"position"`    // the start of the edit
	Diff        string           `json:"diff"`        // the edit as a unified diff
	Certified   []failure.Bounds `json:"certified"`   // the bounds at which the edited text is certified
	// larger bounds at which the edited spec has a counterexample
	FailsAt *failure.Bounds `json:"fails_at,omitempty"`
	Proof   prove.Verdict   `json:"proof"` // the verdict for every EOT and EFF, within a small budget
	// if proved, the number of rounds that the protocol needs after EFF
	Recovery      int          `json:"recovery,omitempty"`
	Messages      int          `json:"messages"`                 // the number of messages in the failure-free run
	InputMessages int          `json:"input_messages,omitempty"` // the total number of messages in the runs with inputs
	Guard         repair.Guard `json:"guard,omitempty"`          // the check that rejects the edit, if any
	Doubt         string       `json:"doubt,omitempty"`          // why the edited spec is no pass
	Objection     string       `json:"objection,omitempty"`      // why that check rejects the edit
}

// NewRepair returns the result of a search for repairs, without warnings and time.
func NewRepair(r *repair.Result) Repair {
	v := r.Verdict
	out := Repair{
		Schema: Schema, Spec: NewSpec(v.Spec, v.Nodes), Verdict: v.Stated(), Inconclusive: r.Inconclusive(), Complete: r.Complete,
		Messages: r.Messages, Suggestions: []Suggestion{}, Tried: r.Tried, Rejected: map[string]int{}, Warnings: []Diagnostic{},
		InputRuns: r.InputRuns, InputMessages: r.InputMessages,
	}
	for _, s := range r.Suggestions {
		out.Suggestions = append(out.Suggestions, newSuggestion(s))
	}
	if r.Loophole != nil {
		out.Loophole, out.ProgressProperties = new(newSuggestion(*r.Loophole)), r.ProgressProperties
	}
	for guard, n := range r.Rejected {
		out.Rejected[string(guard)] = n
	}
	return out
}

func newSuggestion(s repair.Suggestion) Suggestion {
	out := Suggestion{
		Kind: s.Kind, Speculative: s.Kind.Speculative(), Title: s.Title, Position: newPosition(s.Pos),
		Diff:  udiff.Unified(s.Change.File, s.Change.File, s.Change.Before, s.Change.After),
		Proof: s.Proof, Recovery: s.Recovery, Messages: s.Messages, InputMessages: s.InputMessages,
	}
	for _, spec := range s.Certified {
		out.Certified = append(out.Certified, spec.Bounds())
	}
	if s.FailsAt != nil {
		out.FailsAt = new(s.FailsAt.Bounds())
	}
	if s.Doubt != nil {
		out.Doubt = s.Doubt.Describe()
	}
	if o := s.Objection; o != nil {
		out.Guard, out.Objection = o.Guard, o.Text
	}
	return out
}
