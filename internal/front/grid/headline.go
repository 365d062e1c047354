package grid

import (
	"fmt"
	"slices"
	"strings"

	"molly/internal/decide/claim"
)

// with returns the points and the claims of the cells with one of some verdicts.
func (t *Table) with(verdicts ...Verdict) (points []Point, claims []*claim.Claim) {
	for _, c := range t.Cells {
		if slices.Contains(verdicts, c.Verdict) {
			points, claims = append(points, c.Point), append(claims, c.Claim)
		}
	}
	return points, claims
}

// Sentence states the verdict, without its keyword. It names the values on each side of the boundary, and a pass
// has the conditions of all its cells.
func (t *Table) Sentence() string {
	refuted, _ := t.with(Counterexample)
	open, _ := t.with(Inconclusive, Unchecked)
	var clauses []string
	switch {
	case refuted != nil:
		clauses = []string{fmt.Sprintf("%s can violate its invariant with %s", t.Name, t.Axes.Describe(refuted...))}
	case open != nil:
		const noPass = "no violation was found in %s, but there is no pass for %s"
		clauses = []string{fmt.Sprintf(noPass, t.Name, t.Axes.Describe(open...))}
	default:
		return t.pass(t.Name)
	}
	if t.Axes.OnlySizes() {
		return clauses[0]
	}
	if pass := t.pass("it"); pass != "" {
		clauses = append(clauses, pass)
	}
	if refuted != nil && open != nil {
		clauses = append(clauses, "there is no verdict for "+t.Axes.Describe(open...))
	}
	return strings.Join(clauses, "; ")
}

// pass states which cells pass, or returns "".
func (t *Table) pass(subject string) string {
	points, claims := t.with(Proved, Certified)
	if points == nil {
		return ""
	}
	format := "%s has a proof for %s"
	if bounded, _ := t.with(Certified); bounded != nil {
		format = "%s passes for %s, but not for all run lengths"
	}
	return WithConditions(fmt.Sprintf(format, subject, t.Axes.Describe(points...)), t.Axes, claims)
}

// WithConditions appends the limits and conditions of every claim to a sentence about all of them. It omits the
// limits that are axes, because the sentence has their values.
func WithConditions(sentence string, axes Axes, claims []*claim.Claim) string {
	var conditions []string
	for _, c := range claims {
		for _, condition := range slices.Concat(slices.DeleteFunc(c.Limits(), axes.varies), c.Conditions()) {
			if !slices.Contains(conditions, condition) {
				conditions = append(conditions, condition)
			}
		}
	}
	if conditions == nil {
		return sentence
	}
	return sentence + " (" + strings.Join(conditions, ", ") + ")"
}

// varies reports whether a definition such as K=3 is of a constant that has an axis.
func (axes Axes) varies(definition string) bool {
	name, _, _ := strings.Cut(definition, "=")
	return slices.ContainsFunc(axes, func(a Axis) bool { return a.Kind == Constant && a.Name == name })
}
