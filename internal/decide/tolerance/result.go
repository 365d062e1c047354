// Package tolerance finds the kinds of faults that a spec tolerates.
//
// Each row of the result adds one assumption to the spec's own failure model (assumption.go). The
// invariants are split into safety and progress (class.go), and each class is decided as
// verify does without bounds (check.go). Rows run in parallel (analyze.go) and reuse each other's
// results (share.go) if one failure model includes another. A large spec is sampled (large.go), and so
// are the rows that wait for a slow own row (preview.go).
package tolerance

import (
	"cmp"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/decide"
	"molly/internal/proof/trusted/extent"
	"molly/verify"
	"molly/verify/prove"
)

// Verdict is the answer for one assumption.
type Verdict string

// The verdicts.
const (
	Proved        Verdict = "proved"    // for all run lengths
	Certified     Verdict = "certified" // within bounds
	Breaks        Verdict = "breaks"
	NotApplicable Verdict = "not applicable"
	Undecided     Verdict = "undecided"
	// Inconclusive replaces a pass in the report of a row that is [Result.InDoubt].
	Inconclusive Verdict = "inconclusive"
)

// Holds reports whether the verdict is a pass.
func (v Verdict) Holds() bool { return v == Proved || v == Certified }

// The names of the first and the last row.
const (
	OwnRow      = "own"
	CombinedRow = "combined"
)

// Result is the tolerance table of a spec.
type Result struct {
	Program *datalog.Program
	Spec    failure.Spec // the spec's own failure model
	Nodes   []string
	// Safety and Progress name the invariants of each class. Both are empty if the program has only
	// the default invariant, which counts as progress.
	Safety, Progress []string
	// Rows has the own model first and the combination last. If the own model breaks, the other rows
	// start from a model without its faults.
	Rows []Row
	// Inconclusive is why verify does not count the own model as a pass although it holds, or "".
	Inconclusive string
	needsProof   bool             // the user has not given both bounds
	Warnings     []verify.Warning // from the search under the own model
	// EndsEarly means that the own model holds, but its EOT leaves too little time to recover.
	EndsEarly bool

	large        bool // the rows have no bounded searches
	outcomes     verify.Outcomes
	statesTiming bool // see [dedalus.Program.StatesTiming]
}

// Own returns the row of the spec's own failure model.
func (r *Result) Own() *Row { return &r.Rows[0] }

// Row returns the row with a name, such as "crashes=2", or nil.
func (r *Result) Row(name string) *Row {
	i := slices.IndexFunc(r.Rows, func(row Row) bool { return row.Name == name })
	if i < 0 {
		return nil
	}
	return &r.Rows[i]
}

// ProgramOf returns the program to which the violations of a row refer. A row with a larger role
// has its own compilation, which can number the relations differently.
func (r *Result) ProgramOf(row *Row) *datalog.Program { return cmp.Or(row.program, r.Program) }

// Row is the result for one assumption.
type Row struct {
	Name       string // such as "duplication" or "crashes=2"
	Assumption string // in words
	Spec       failure.Spec
	Nodes      []string
	// Roles are the roles that have more nodes in this row.
	Roles   []dedalus.Role
	Verdict Verdict // the weakest verdict of the two classes
	// Safety and Progress are nil if the spec has no such invariant or the row was not checked.
	Safety, Progress *Outcome
	// Reason explains why the row is not applicable or was not checked.
	Reason string
	// Harmless means that the row is not applicable because its faults cannot affect the spec.
	Harmless bool
	// SameAs names an earlier row with the same failure model and nodes, or is "".
	SameAs string
	// Combines names the rows that the last row combines.
	Combines []string
	// Hint describes a trait of the spec that makes a break unsurprising, or is "".
	Hint string
	// Idle is why the nodes that the row adds do not test the spec, or "".
	Idle string

	program *datalog.Program    // the spec with these roles
	source  *dedalus.Program    // has program; nil without Roles
	retests map[string]*Outcome // the results of [Row.retest]
}

// Outcome is the result for one class of invariants in one row.
type Outcome struct {
	Verdict Verdict
	// Spec has the bounds of the search or of the scenario. They can be larger than the row's.
	Spec failure.Spec
	// Recovery is, if proved, the number of rounds after the last fault from which the invariants hold, or
	// prove.UnknownRecovery.
	Recovery int
	// IfRestarted means that the invariants hold only in the runs in which every crashed node restarts.
	IfRestarted bool
	// Vacuous names the invariants that hold only trivially.
	Vacuous []string
	// Reason explains an undecided verdict, or why a certified one is not proved.
	Reason string
	// Runs counts the sampled runs without a violation, if a large spec is undecided after them.
	Runs int
	// ProvedWith has limits under which an undecided outcome is proved, such as MaxTerm=2, or is "".
	ProvedWith string

	// Scenario breaks the invariants, with these violations of [Result.ProgramOf] the row.
	Scenario failure.Scenario
	Violated []verify.Violation
	Minimal  bool // no scenario of the search has fewer faults
	// Lasts is a much later time at which the scenario still violates pre and post, or 0 if it
	// violates a never rule. Permanent means that prove shows that no recovery time is enough.
	Lasts     int
	Permanent bool

	doubts  verify.Doubts   // those of verify for this class and row
	network prove.Network   // likewise, what is known about late messages
	proof   *prove.Result   // set with lemmas
	lemmas  *extent.Extent  // of a proof by lemmas, or nil
	scope   *decide.Theorem // see ProvedWith
	wider   *Row            // the row whose proof it has inherited, or nil
	stopped bool            // a timeout or an interrupt has left it undecided
	loops   bool            // the break lasts only while inputs keep coming
	// unresolved is the run that has left it undecided, or nil. It has an error, or a violation that a
	// limit has kept from being followed.
	unresolved *decide.Run
}

// Outcomes returns the outcomes that the row has, safety first.
func (r *Row) Outcomes() []*Outcome {
	return slices.DeleteFunc([]*Outcome{r.Safety, r.Progress}, func(o *Outcome) bool { return o == nil })
}

// Decisive returns the first outcome that has the row's verdict, or nil if the row was not checked.
func (r *Row) Decisive() *Outcome {
	for _, o := range r.Outcomes() {
		if o.Verdict == r.Verdict {
			return o
		}
	}
	return nil
}

// Vacuous returns the names of the invariants that hold only trivially.
func (r *Row) Vacuous() (names []string) {
	for _, o := range r.Outcomes() {
		names = append(names, o.Vacuous...)
	}
	return names
}

// InDoubt reports whether a row may not have checked the intended problem. Its report then states no pass
// and no claim.
func (r *Result) InDoubt(row *Row) bool {
	hasDoubts := slices.ContainsFunc(row.Outcomes(), func(o *Outcome) bool { return len(o.doubts) > 0 })
	return r.Inconclusive != "" || row.Idle != "" || hasDoubts
}

// mistake returns the first doubt of a row that is not about vacuity or its new nodes, or nil.
func (r *Row) mistake() *verify.Doubt {
	for _, o := range r.Outcomes() {
		if d := o.doubts.Mistake(); d != nil && (r.Idle == "" || d.Code != "silent-node") {
			return d
		}
	}
	return nil
}

// Stated returns the verdict of a row, or of one of its outcomes, that a report shows.
func (r *Result) Stated(row *Row, v Verdict) Verdict {
	if v.Holds() && r.InDoubt(row) {
		return Inconclusive
	}
	return v
}

// Unproved reports whether a row is only certified, although the user has asked for all bounds.
func (r *Result) Unproved(row *Row) bool { return r.needsProof && row.Verdict == Certified }

// Unmet returns why a row does not show that the spec tolerates its assumption, or "".
func (r *Result) Unmet(row *Row) string {
	switch {
	case row.Verdict == Breaks:
		return "breaks"
	case r.Inconclusive != "":
		return "is inconclusive: " + r.Inconclusive
	case row.Harmless && r.Own().Verdict == Breaks:
		return ""
	case row.Harmless:
		return r.Unmet(r.Own()) // it has the same runs
	case row.sampled():
		return "is only sampled"
	case !row.Verdict.Holds():
		return "is " + string(row.Verdict)
	case row.mistake() != nil:
		return "is inconclusive: " + row.mistake().Describe()
	case r.allVacuous(row):
		return "holds only vacuously"
	case r.Unproved(row):
		return "is not proved; to accept a bounded result, set --eot and --eff"
	case row.Vacuous() != nil:
		return "holds, but only vacuously for " + quoted(row.Vacuous())
	case row.Idle != "":
		return "is inconclusive: " + row.Idle
	}
	return ""
}

// ChecksNothing reports whether no row has exercised an invariant.
func (r *Result) ChecksNothing() bool {
	return !slices.ContainsFunc(r.Rows, func(row Row) bool {
		return row.Verdict == Breaks || (row.Verdict.Holds() && !r.allVacuous(&row))
	})
}

func (r *Result) allVacuous(row *Row) bool {
	return len(row.Vacuous()) >= max(len(r.Safety)+len(r.Progress), 1)
}

// weakest returns the verdict of a row with these outcomes.
func weakest(outcomes []*Outcome) Verdict {
	for _, v := range []Verdict{Breaks, Undecided, Certified} {
		if slices.ContainsFunc(outcomes, func(o *Outcome) bool { return o.Verdict == v }) {
			return v
		}
	}
	return Proved
}
