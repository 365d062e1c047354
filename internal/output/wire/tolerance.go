package wire

import (
	"molly/internal/decide/tolerance"
)

// Tolerance is the result of molly tolerance.
type Tolerance struct {
	Schema int              `json:"schema"`
	Tables []ToleranceTable `json:"tables"` // one table per spec, in the order of the arguments
	// false if a time limit, a memory limit or an interrupt ended the command
	Complete bool    `json:"complete"`
	Elapsed  float64 `json:"elapsed_s"` // elapsed time in seconds
}

// ToleranceTable is the tolerance of one spec.
type ToleranceTable struct {
	File     string   `json:"file"`               // the spec, as given
	Spec     Spec     `json:"spec"`               // its own failure model
	Safety   []string `json:"safety,omitempty"`   // the names of the safety invariants
	Progress []string `json:"progress,omitempty"` // the names of the progress invariants
	// why the own model is not a pass although no violation was found
	Inconclusive string `json:"inconclusive,omitempty"`
	// the own model, one row per assumption, and the combination of the tolerated faults
	Rows     []ToleranceRow `json:"rows"`
	Warnings []Diagnostic   `json:"warnings"` // warnings about the program
}

// ToleranceRow is the result for one assumption.
type ToleranceRow struct {
	Name       string            `json:"name"`             // the name for --require, such as crashes=2
	Assumption string            `json:"assumption"`       // the assumption in words
	Verdict    tolerance.Verdict `json:"verdict"`          // the weaker of the verdicts on safety and progress
	Reason     string            `json:"reason,omitempty"` // why the row is not applicable or undecided
	Spec       Spec              `json:"spec"`             // the row's failure model
	// the roles that have more nodes in this row, as for --role
	Roles []string `json:"roles,omitempty"`
	// why the added nodes do not test the spec, although the row holds
	Idle string `json:"idle,omitempty"`
	// an earlier row with the same failure model
	SameAs   string            `json:"same_as,omitempty"`
	Combines []string          `json:"combines,omitempty"` // in the last row, the rows that it combines
	Safety   *ToleranceOutcome `json:"safety,omitempty"`   // the result for the safety invariants
	Progress *ToleranceOutcome `json:"progress,omitempty"` // the result for the progress invariants
	Command  string            `json:"command,omitempty"`  // if the row breaks, the command that replays it
}

// ToleranceOutcome is the result for the safety or the progress invariants in one row.
type ToleranceOutcome struct {
	Verdict tolerance.Verdict `json:"verdict"` // the answer
	// if certified or broken, the bounds of the search or of the counterexample
	Spec *Spec `json:"spec,omitempty"`
	// if proved, the number of rounds after the last fault from which the invariants hold
	Recovery *int `json:"recovery,omitempty"`
	// the spec is proved to recover, but the time is unknown, so recovery is absent
	Eventually bool     `json:"eventually,omitempty"`
	Vacuous    []string `json:"vacuous_invariants,omitempty"` // invariants that hold only trivially
	// the verdict covers only the runs in which every crashed node restarts
	IfRestarted bool `json:"if_restarted,omitempty"`
	// why the outcome is undecided, or certified but not proved
	Reason         string          `json:"reason,omitempty"`
	Counterexample *Counterexample `json:"counterexample,omitempty"` // the scenario that breaks the invariants
	Minimal        bool            `json:"minimal,omitempty"`        // no scenario of the search has fewer faults
	// for pre and post, a much later time at which the scenario still violates them
	Lasts     int  `json:"still_violated_at,omitempty"`
	Permanent bool `json:"permanent,omitempty"` // it is proved that no recovery time is enough
	// if a large spec is undecided, the number of sampled runs without a violation
	Runs int `json:"sampled_runs,omitempty"`
	// limits under which an undecided outcome is proved, such as MaxTerm=2
	ProvedWith string `json:"proved_with,omitempty"`
	Claim      *Claim `json:"claim,omitempty"` // if proved or certified, or with proved_with
}

// NewToleranceTable converts a table, without warnings. command returns the command line for a row
// that breaks.
func NewToleranceTable(file string, r *tolerance.Result, command func(*tolerance.Row) string) ToleranceTable {
	table := ToleranceTable{
		File: file, Spec: NewSpec(r.Spec, r.Nodes), Safety: r.Safety, Progress: r.Progress,
		Inconclusive: r.Inconclusive, Warnings: []Diagnostic{},
	}
	for i := range r.Rows {
		row := &r.Rows[i]
		out := ToleranceRow{
			Name: row.Name, Assumption: row.Assumption, Verdict: r.Stated(row, row.Verdict), Reason: row.Reason,
			Spec: NewSpec(row.Spec, row.Nodes), SameAs: row.SameAs, Combines: row.Combines, Idle: row.Idle,
			Safety: newToleranceOutcome(r, row, row.Safety), Progress: newToleranceOutcome(r, row, row.Progress),
		}
		for _, role := range row.Roles {
			out.Roles = append(out.Roles, role.String())
		}
		if row.Verdict == tolerance.Breaks {
			out.Command = command(row)
		}
		if o := row.Decisive(); o != nil && row.Verdict == tolerance.Undecided {
			out.Reason = o.Reason
		}
		table.Rows = append(table.Rows, out)
	}
	return table
}

func newToleranceOutcome(r *tolerance.Result, row *tolerance.Row, o *tolerance.Outcome) *ToleranceOutcome {
	if o == nil {
		return nil
	}
	out := &ToleranceOutcome{
		Verdict: r.Stated(row, o.Verdict), Vacuous: o.Vacuous, Reason: o.Reason, IfRestarted: o.IfRestarted,
		Minimal: o.Minimal, Lasts: o.Lasts, Permanent: o.Permanent, Runs: o.Runs,
	}
	if !r.InDoubt(row) {
		out.ProvedWith = o.ProvedWith
	}
	switch out.Verdict {
	case tolerance.Proved:
		out.Recovery, out.Eventually = recoveryTime(o.Recovery)
	case tolerance.Certified:
		out.Spec = new(NewSpec(o.Spec, row.Nodes))
	case tolerance.Breaks:
		out.Spec = new(NewSpec(o.Spec, row.Nodes))
		out.Counterexample = newCounterexample(r.ProgramOf(row), o.Scenario, o.Violated)
	}
	return out
}
