package verify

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
	// GradeWeakPass is a pass in which only claims were checked, or an invariant is not shown to be non-vacuous.
	// A lint:ignore comment accepts that invariant, or a limit has ended its check.
	GradeWeakPass
	GradePass
)

// Passes reports whether the result counts as a success.
func (g Grade) Passes() bool { return g >= GradeWeakPass }

// Grounds describes a complete search or proof that found no violation.
type Grounds struct {
	Doubts        Doubts
	SampledDoubts []string // see [Verdict]
	Insufficient  string   // see [Verdict]
	Unproved      bool     // see [Verdict]
	Unreached     string   // why a reachability claim fails, or ""
	Vacuous       bool     // some invariant is not shown to be non-vacuous
	OnlyClaims    bool     // the program has no invariant
}

// Doubt returns the doubt that is the main reason why the result is no pass, or nil. Bounds that are too short,
// and claims that are not reached, often explain why an invariant is vacuous.
func (g Grounds) Doubt() *Doubt {
	if mistake := g.Doubts.Mistake(); mistake != nil {
		return mistake
	}
	if len(g.Doubts) == 0 || g.Insufficient != "" || g.Unreached != "" {
		return nil
	}
	return &g.Doubts[0]
}

// Inconclusive returns why the result does not count as a pass, or "".
func (g Grounds) Inconclusive() string {
	switch doubt := g.Doubt(); {
	case doubt != nil:
		return doubt.Reason()
	case g.Insufficient != "":
		return g.Insufficient
	case g.Unreached != "":
		return g.Unreached
	case g.Unproved:
		return "there is no proof"
	}
	return ""
}

// Describe is Inconclusive with the remedy of a doubt, for output that has only one line.
func (g Grounds) Describe() string {
	if doubt := g.Doubt(); doubt != nil {
		return doubt.Describe()
	}
	return g.Inconclusive()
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

// UnderItsBounds returns the verdict as if the user had given the bounds that Molly chose.
func (v *Verdict) UnderItsBounds() *Verdict {
	bounded := *v
	bounded.Unproved = false
	return &bounded
}

// Stated returns the kind that a report shows. It is Certified only for a pass.
func (v *Verdict) Stated() Kind {
	if v.Inconclusive() != "" {
		return Inconclusive
	}
	return v.Kind
}

// HasBounds reports whether Spec has an EOT. It has none if the verdict comes from a proof with an
// unknown recovery time, and no bounds were certified.
func (v *Verdict) HasBounds() bool { return v.Spec.EOT > 0 }

// Grounds returns the grounds of a certified verdict.
func (v *Verdict) Grounds() Grounds {
	g := Grounds{Doubts: v.Doubts, SampledDoubts: v.SampledDoubts, Insufficient: v.Insufficient, Unproved: v.Unproved, OnlyClaims: v.OnlyClaims}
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
	return v.Grounds().Inconclusive()
}

// Grade returns the overall meaning of the verdict.
func (v *Verdict) Grade() Grade {
	switch v.Kind {
	case Counterexample:
		return GradeViolated
	case Certified:
		return v.Grounds().Grade()
	}
	return GradeInconclusive
}
