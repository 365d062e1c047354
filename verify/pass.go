package verify

import (
	"cmp"

	"molly/dedalus"
)

// This file decides whether a result counts as a pass. Text, JSON, exit codes, CI formats,
// certificates and the interactive tools only present that decision.

// Grade is the overall meaning of a result.
type Grade int

// The grades.
const (
	// GradeInconclusive means that no violation was found, but the search is incomplete or its
	// result is not evidence: see [Grounds.Inconclusive].
	GradeInconclusive Grade = iota
	GradeViolated
	// GradeWeakPass is a pass in which an invariant is vacuous, or only claims were checked.
	GradeWeakPass
	GradePass
)

// Passes reports whether the result counts as a success.
func (g Grade) Passes() bool { return g >= GradeWeakPass }

// Strictness holds the findings about the source that a strict check rejects.
type Strictness struct {
	NoEffect      string // see [dedalus.Diagnostics.NoEffect]
	DeadInvariant string // see [dedalus.Diagnostics.DeadInvariant]
}

// Strict returns the strictness for a program with these warnings.
func Strict(warnings dedalus.Diagnostics) *Strictness {
	return &Strictness{NoEffect: warnings.NoEffect(), DeadInvariant: warnings.DeadInvariant()}
}

// The beginnings of the reasons that quote a warning.
const (
	StrictVacuous  = "--strict rejects a vacuous invariant: "
	StrictNoEffect = "--strict rejects a rule without effect: "
)

// Grounds describes a complete search or proof that found no violation.
type Grounds struct {
	Unchecked  string      // see [Unchecked]
	Unreached  string      // why a reachability claim fails, or ""
	Vacuous    bool        // some invariant is not shown to be non-vacuous
	OnlyClaims bool        // the program has no invariant
	Strictness *Strictness // nil unless the check is strict
}

// Inconclusive returns why the result does not count as a pass, or "".
func (g Grounds) Inconclusive() string {
	switch strict := g.Strictness; {
	case g.Unchecked != "":
		return g.Unchecked
	case g.Unreached != "":
		return g.Unreached
	case strict == nil:
		return ""
	case strict.NoEffect != "":
		return StrictNoEffect + strict.NoEffect
	case strict.DeadInvariant != "":
		return StrictVacuous + strict.DeadInvariant
	case g.Vacuous:
		return "--strict requires every invariant to be non-vacuous"
	}
	return ""
}

// Grade returns the grade of the result.
func (g Grounds) Grade() Grade {
	switch {
	case g.Inconclusive() != "":
		return GradeInconclusive
	case g.Vacuous, g.OnlyClaims:
		return GradeWeakPass
	}
	return GradePass
}

// Unchecked describes a mistake in the source that disables a property, or returns "". A misspelled
// node counts only if an invariant is vacuous.
func Unchecked(p *dedalus.Program, nodes []string, vacuous bool) string {
	if why := p.Unchecked(); why != "" || !vacuous {
		return why
	}
	return p.MisspelledNode(nodes)
}

// CheckSource sets Unchecked from the source of the verified program.
func (v *Verdict) CheckSource(p *dedalus.Program) {
	v.Unchecked = Unchecked(p, v.Nodes, v.Vacuous || len(v.PropertiesWith(StatusVacuous)) > 0)
}

// HasBounds reports whether Spec has an EOT. It has none if the verdict comes from a proof with an
// unknown recovery time, and no bounds were certified.
func (v *Verdict) HasBounds() bool { return v.Spec.EOT > 0 }

func (v *Verdict) grounds() Grounds {
	g := Grounds{Unchecked: cmp.Or(v.Unchecked, v.Insufficient), OnlyClaims: v.OnlyClaims, Strictness: v.Strictness}
	g.Vacuous = v.Vacuous || len(v.PropertiesWith(StatusVacuous, StatusUndecided)) > 0
	if v.ClaimsFail() {
		g.Unreached = "a sometimes claim was not reached"
	}
	return g
}

// Inconclusive returns why a certified verdict does not count as a pass, or "".
func (v *Verdict) Inconclusive() string {
	if v.Kind != Certified {
		return ""
	}
	return v.grounds().Inconclusive()
}

// Grade returns the overall meaning of the verdict.
func (v *Verdict) Grade() Grade {
	switch v.Kind {
	case Counterexample:
		return GradeViolated
	case Certified:
		return v.grounds().Grade()
	}
	return GradeInconclusive
}
