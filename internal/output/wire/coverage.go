package wire

import (
	"molly/failure"
	"molly/verify"
	"molly/verify/coverage"
)

// SpecCoverage is the result of molly coverage.
type SpecCoverage struct {
	Schema  int         `json:"schema"`
	Spec    Spec        `json:"spec"`    // the failure model
	Verdict verify.Kind `json:"verdict"` // the verdict on the unmodified spec; mutants are tried only if it has no violation
	// false if the size of the spec, a time limit, a memory limit or an interrupt ended the analysis
	Complete bool `json:"complete"`
	// why the result does not show that every invariant can fail
	Inconclusive string             `json:"inconclusive,omitempty"`
	Invariants   []CoveredInvariant `json:"invariants"` // for each invariant, a mutant that violates it
	Mutants      []Mutant           `json:"mutants"`    // the mutants, in source order
	// invented values that no invariant notices in some run
	Invented []Invention `json:"invented,omitempty"`
	// the larger bounds at which surviving mutants were verified again
	Larger        *failure.Bounds `json:"larger,omitempty"`
	LargerVerdict verify.Kind     `json:"larger_verdict,omitempty"` // the verdict on the unmodified spec at the larger bounds
	// whether the original or a mutant fails only at the larger bounds
	BoundsTooSmall bool         `json:"bounds_too_small"`
	Warnings       []Diagnostic `json:"warnings"`                  // warnings about the program
	AcceptedDoubts []string     `json:"accepted_doubts,omitempty"` // the codes of --accept-doubt
	Elapsed        float64      `json:"elapsed_s"`                 // elapsed time in seconds
}

// CoveredInvariant names a mutant that violates an invariant.
type CoveredInvariant struct {
	Name     string          `json:"name"`               // the invariant's name
	Mutant   *Mutant         `json:"mutant,omitempty"`   // omitted if no mutant is known to violate it
	Scenario *failure.Faults `json:"scenario,omitempty"` // the mutant's counterexample
}

// Mutant is the program without one rule, premise or declaration.
type Mutant struct {
	Part     coverage.Part   `json:"part"`     // the kind of the deleted part
	Text     string          `json:"text"`     // its source text
	Position *Position       `json:"position"` // its first character
	Status   coverage.Status `json:"status"`   // the effect of the deletion
	// the properties that the deletion violates or disables, or the result that it changes
	Names   []string `json:"names,omitempty"`
	Reason  string   `json:"reason,omitempty"`  // why the mutant is undecided
	Without string   `json:"without,omitempty"` // if the part is a guard, the value of --without that removes it
	Rounds  int      `json:"rounds,omitempty"`  // the length of a run that violates an invariant; a shorter one may exist
}

// Invention is a run without a violation in which a constant replaces a variable of a head.
type Invention struct {
	Tuple    string          `json:"tuple"`    // a tuple with the constant, which holds at the end of the run
	Value    string          `json:"value"`    // the constant
	Variable string          `json:"variable"` // the variable that it replaces
	Position *Position       `json:"position"` // the position of that variable
	Spec     Spec            `json:"spec"`     // the bounds of the run
	Scenario *failure.Faults `json:"scenario"` // its faults and inputs
}

// NewSpecCoverage returns a coverage result, without warnings and time.
func NewSpecCoverage(r *coverage.Result) SpecCoverage {
	v := r.Verdict
	out := SpecCoverage{
		Schema: Schema, Spec: NewSpec(v.Spec, v.Nodes), Verdict: v.Stated(), Complete: r.Complete,
		Invariants: []CoveredInvariant{}, Mutants: []Mutant{}, BoundsTooSmall: r.BoundsTooSmall(), Warnings: []Diagnostic{},
	}
	if v.Kind != verify.Counterexample {
		out.Inconclusive = r.Inconclusive()
	}
	if r.Larger != nil {
		out.Larger, out.LargerVerdict = new(r.Larger.Spec.Bounds()), r.Larger.Kind
	}
	mutant := func(m *coverage.Mutant) Mutant {
		return Mutant{m.Part, m.Deleted.Text, newPosition(m.Deleted.Pos), m.Status, m.Names, m.Reason, m.Selector, m.Rounds}
	}
	for _, m := range r.Mutants {
		out.Mutants = append(out.Mutants, mutant(m))
	}
	for _, x := range r.Invented {
		out.Invented = append(out.Invented, Invention{
			Tuple: x.Tuple, Value: x.Value, Variable: x.Variable.Text, Position: newPosition(x.Variable.Pos),
			Spec: NewSpec(x.Spec, v.Nodes), Scenario: faults(x.Scenario),
		})
	}
	for _, q := range r.Invariants {
		covered := CoveredInvariant{Name: q.Name}
		if q.Mutant != nil {
			covered.Mutant, covered.Scenario = new(mutant(q.Mutant)), faults(q.Scenario)
		}
		out.Invariants = append(out.Invariants, covered)
	}
	return out
}
