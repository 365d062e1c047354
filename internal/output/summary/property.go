package summary

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/verify"
)

// Label is the result for one property. The labels suit a property that is named after the desired
// behavior as well as one that is named after the bug.
type Label string

// The labels, which the manual defines under "Verdicts".
const (
	Proved      Label = "proved"
	NoViolation Label = "no violation"
	Violated    Label = "violated"
	Vacuous     Label = "vacuous"
	Undecided   Label = "undecided"
	Reached     Label = "reached"
	Unreached   Label = "unreached"
)

// LabelOf returns the label for the status of a property under some bounds.
func LabelOf(status verify.Status) Label {
	if status == verify.StatusHolds {
		return NoViolation
	}
	return Label(status)
}

// IsGood reports whether a label supports a pass.
func (l Label) IsGood() bool { return l == Proved || l == NoViolation || l == Reached }

// Property is a row of the table of results.
type Property struct {
	Name   string
	Label  Label
	Detail string // continues the label, and so begins with a space or with punctuation

	isSafeAtFirst bool // Detail has the rounds without a violation
	kind          datalog.PropertyKind
	cause         datalog.Position // the rule or premise that Detail blames, if any
}

// usesDefault reports whether the default invariant applies to a program.
func usesDefault(p *datalog.Program) bool { return p.JudgesPersistence() && !p.OnlyClaims() }

// invariantsOf returns the invariants that a program states, or else the default one, if that applies.
func invariantsOf(p *datalog.Program) []datalog.Property {
	if usesDefault(p) {
		return []datalog.Property{{Name: "the default invariant", Kind: datalog.PostProperty}}
	}
	return p.Invariants()
}

// undecided returns a row for each invariant, and then for each claim.
func undecided(p *datalog.Program) (rows []Property) {
	for _, q := range slices.Concat(invariantsOf(p), p.Claims()) {
		rows = append(rows, Property{Name: q.Name, Label: Undecided, kind: q.Kind})
	}
	return rows
}

// row returns the row of a property. The searches have their own name for the default invariant.
func (s *Summary) row(q datalog.Property) *Property {
	isDefault := q.Kind == datalog.PostProperty && usesDefault(s.subject.Program)
	for i, row := range s.Properties {
		if row.kind == q.Kind && (row.Name == q.Name || isDefault) {
			return &s.Properties[i]
		}
	}
	return &Property{}
}

func (p *Property) set(label Label, format string, args ...any) {
	p.Label, p.Detail = label, fmt.Sprintf(format, args...)
}

// explain ends the detail with a reason and its position, as far as they are known.
func (p *Property) explain(reason string, at datalog.Position) {
	p.cause = at
	if reason != "" {
		p.Detail += ": " + reason
	}
	if at.IsValid() {
		p.Detail += " (" + at.Short() + ")"
	}
}

// safeFor records that no run violates a never rule in its first rounds.
func (s *Summary) safeFor(rounds int) {
	for i, row := range s.Properties {
		if rounds > 0 && row.kind == datalog.NeverProperty && row.Label == Undecided {
			s.Properties[i].set(Undecided, ": no violation in the first %s", numeral.Count(rounds, "round"))
			s.Properties[i].isSafeAtFirst = true
		}
	}
}

// reachedIn records the command that runs the witness of a claim. Without invariants, that is the main result.
func (s *Summary) reachedIn(name, command string) {
	topic := DetailsRow
	if s.subject.Program.OnlyClaims() {
		topic = WitnessRow
	}
	if command != "" {
		s.AddCommand(topic, fmt.Sprintf("%q is reached in this run:", name), command)
	}
}

// separately notes a never rule that no single run comes close to violating.
func (s *Summary) separately(name, note string) {
	s.Add(NoteRow, "%q: %s", name, decide.PlainNote(note))
}

// count returns how many properties of a kind there are, and how many of those are proved.
func (s *Summary) count(kind datalog.PropertyKind) (all, proved int) {
	for _, row := range s.Properties {
		if row.kind == kind {
			all++
		}
		if row.kind == kind && row.Label == Proved {
			proved++
		}
	}
	return all, proved
}
