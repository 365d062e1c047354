// Package coverage shows that a certified spec is able to fail. It deletes each rule, premise and
// declaration of the protocol in turn, and verifies the resulting mutant.
//
// It computes no score, because correct protocols have many rules that no invariant needs.
package coverage

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/decide/claim"
	"molly/internal/decide/mutate"
	"molly/verify"
)

// Part is the kind of source text that a mutant deletes.
type Part = mutate.Kind

// The kinds of deleted source text.
const (
	Rule        = mutate.OfRule
	Head        = mutate.OfHead // of a rule with several
	Premise     = mutate.OfPremise
	Quorum      = mutate.OfQuorum // a premise that compares a count; it is only lowered by one
	Declaration = mutate.OfDeclaration
	Stable      = mutate.OfStable // that word, for one relation that stays persistent
	Sync        = mutate.OfSync   // all syncs of a relation that is declared with "synced by"
	Branch      = mutate.OfBranch // of a disjunction
)

// Status is the effect of a deletion.
type Status string

// The statuses. A mutant survives if its status is one of the last four.
const (
	Undecided      Status = "undecided"       // a limit was exceeded, the mutant overflows, or its verdict has a doubt
	Violates       Status = "violates"        // it violates an invariant
	Disables       Status = "disables"        // a property becomes vacuous or unreachable
	ViolatesLater  Status = "violates-later"  // it violates an invariant only at larger bounds
	ChangesOutcome Status = "changes-outcome" // a relation that a property reads changes
	ChangesState   Status = "changes-state"   // only other relations change
	Equivalent     Status = "equivalent"      // no execution changes
	Survives       Status = "survives"        // the comparison with the original was too expensive, or a bound is open
)

// Survived reports whether the mutant is certified and no property reveals the deletion.
func (s Status) Survived() bool {
	return s == ChangesOutcome || s == ChangesState || s == Equivalent || s == Survives
}

// Excerpt is a part of a source file.
type Excerpt struct {
	Pos    datalog.Position
	Offset int // in bytes
	Text   string
}

// Mutant is the program with one rule, branch, premise or declaration deleted.
type Mutant struct {
	Part    Part
	Deleted Excerpt
	Clause  Excerpt // the clause that contains the deleted part
	Status  Status
	// Names lists the violated or disabled properties, or the changed relation that a property reads.
	// The mutant may also violate other invariants.
	Names  []string
	Spec   failure.Spec // the bounds at which the status was established
	Reason string       // why the mutant is undecided

	// Guard is the text of the part if that is a premise, a quorum or the word stable, and Selector names it for --without.
	Guard, Selector string
	// With the status Violates, Scenario violates the first of Names under Spec, after Rounds. A shorter run may exist.
	Scenario failure.Scenario
	Rounds   int
	// Implied means that the guard only reads a relation whose own rule has a guard with an attack.
	Implied bool

	isClear bool // the guard is a quorum, a comparison, a negation or the word stable
}

// Invariant is the evidence that an invariant can fail.
type Invariant struct {
	Name string
	// Mutant violates the invariant in Scenario, under Spec. It is nil if no mutant is known to.
	Mutant   *Mutant
	Spec     failure.Spec
	Scenario failure.Scenario
}

// Result is the outcome of an analysis.
type Result struct {
	// Verdict is that of the original program. Under given bounds, there are mutants only if it is certified.
	Verdict *verify.Verdict
	// OpenEOT and OpenEFF are set for a bound that the user has left open. Claim then belongs to a certified Verdict.
	OpenEOT, OpenEFF bool
	Claim            *claim.Claim

	Mutants    []*Mutant // in source order
	Invariants []Invariant
	// Larger is the verdict of the original at the larger bounds, or nil if there is none.
	Larger *verify.Verdict
	// Complete is false if a time limit, a memory limit or an interrupt ended the analysis.
	Complete bool
	// TooLarge means that the mutants are only the guards, and were only sampled, so Complete is false too.
	TooLarge bool
	// Invented suggests missing validity properties. It does not affect [Result.Inconclusive].
	Invented []Invention
}

// IsOpen reports whether the mutants were decided with an open bound.
func (r *Result) IsOpen() bool { return r.OpenEOT || r.OpenEFF }

// Inconclusive returns why the result does not show that every invariant can fail, or "".
func (r *Result) Inconclusive() string {
	if r.TooLarge {
		return "the spec is too large to verify each deletion"
	}
	if !r.Complete {
		return "the analysis is incomplete"
	}
	var names []string
	for _, q := range r.Invariants {
		if q.Mutant == nil || q.Mutant.Status != Violates {
			names = append(names, q.Name)
		}
	}
	vacuous := r.Verdict.PropertiesWith(verify.StatusVacuous)
	switch {
	case r.failsLater():
		return fmt.Sprintf("the spec itself fails with more rounds; verify it with --eot %d --eff %d",
			r.Larger.Spec.EOT, r.Larger.Spec.EFF)
	case len(names) > 0 && r.IsOpen():
		return "no mutant was found that violates " + quoted(names)
	case r.Verdict.Kind == verify.Unknown:
		return "the spec itself is undecided: " + r.Verdict.Reason
	case len(names) > 0:
		return fmt.Sprintf("no mutant violates %s under %v", quoted(names), r.Verdict.Spec)
	case len(vacuous) > 0:
		return vacuous[0].Describe()
	case r.Verdict.Vacuous:
		return "the invariant is vacuous"
	case len(r.Invariants) == 0:
		return verify.NoInvariant
	}
	return r.Verdict.Inconclusive()
}

// BoundsTooSmall reports whether larger bounds reveal a violation by the original or by a mutant.
func (r *Result) BoundsTooSmall() bool {
	return r.failsLater() || slices.ContainsFunc(r.Mutants, func(m *Mutant) bool { return m.Status == ViolatesLater })
}

// failsLater reports whether the original has a counterexample at the larger bounds.
func (r *Result) failsLater() bool { return r.Larger != nil && r.Larger.Kind == verify.Counterexample }

// Attacked lists the guards without which an invariant is violated, the clearest first.
func (r *Result) Attacked() []*Mutant {
	list := slices.DeleteFunc(slices.Clone(r.Mutants), func(m *Mutant) bool { return m.Guard == "" || m.Status != Violates })
	slices.SortStableFunc(list, func(m, n *Mutant) int { return m.rank() - n.rank() })
	return list
}

func (m *Mutant) rank() int { return bit(!m.isClear) + bit(m.Part == Premise) }

// Clauses groups the mutants by clause.
func (r *Result) Clauses() (groups [][]*Mutant) {
	for i, m := range r.Mutants {
		if i == 0 || m.Clause != r.Mutants[i-1].Clause {
			groups = append(groups, nil)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], m)
	}
	return groups
}

// Name describes the deleted part, such as "premise notin voted(N)".
func (m *Mutant) Name() string {
	text := strings.Join(strings.Fields(m.Deleted.Text), " ")
	switch m.Part {
	case Rule:
		head, _, _ := strings.Cut(text, ":-")
		return "rule for " + strings.TrimSpace(head)
	case Head:
		return "head " + text
	case Stable:
		return "stability of " + relationOf(text)
	case Sync:
		return "syncing of " + relationOf(text)
	case Quorum:
		return "last member of the quorum " + text
	case Branch:
		return "branch " + text
	case Declaration:
		if m.Deleted == m.Clause {
			return "declaration " + strings.TrimSuffix(text, ";")
		}
		if strings.HasPrefix(m.Clause.Text, "queue") {
			return "queue of " + text
		}
		return "declaration of " + text
	}
	return "premise " + text
}

func relationOf(item string) string {
	return strings.FieldsFunc(item, func(r rune) bool { return r == '(' || r == ' ' })[0]
}

// Describe explains the status from the point of view of the deleted part.
func (m *Mutant) Describe() string {
	switch m.Status {
	case Violates:
		return "needed by " + quoted(m.Names)
	case Disables:
		return "needed to exercise " + quoted(m.Names)
	case ViolatesLater:
		return fmt.Sprintf("needed by %s only under %v", quoted(m.Names), m.Spec)
	case ChangesOutcome:
		return "not needed, but affects " + m.Names[0]
	case ChangesState:
		return "not needed, affects only internal state"
	case Equivalent:
		return "not needed, no effect"
	case Survives:
		return "not needed"
	}
	return "undecided: " + m.Reason
}

func quoted(names []string) string {
	list := make([]string, len(names))
	for i, name := range names {
		list[i] = strconv.Quote(name)
	}
	return strings.Join(list, ", ")
}

// DescribeBounds explains what the larger bounds showed, or returns "" if they were not tried.
func (r *Result) DescribeBounds() string {
	switch v := r.Larger; {
	case v == nil || (!r.Complete && !r.BoundsTooSmall()):
		return ""
	case v.Kind == verify.Counterexample:
		scenario := "the failure-free run"
		if sc := v.Findings[0].Scenario; len(sc) > 0 {
			scenario = sc.String()
		}
		return fmt.Sprintf("The spec itself has a counterexample under %v: %s.", v.Spec, scenario)
	case v.Kind == verify.Unknown:
		return fmt.Sprintf("The spec could not be verified under %v: %s.", v.Spec, v.Reason)
	case r.BoundsTooSmall():
		return fmt.Sprintf("The bounds are too small to catch some mistakes: use --eot %d --eff %d.", v.Spec.EOT, v.Spec.EFF)
	default:
		return fmt.Sprintf("No further mutant fails under %v.", v.Spec)
	}
}
