package doubt

import (
	"fmt"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/decide"
	"molly/verify"
	"molly/verify/prove"
)

// vacuous is an invariant that no run exercises.
type vacuous struct {
	datalog.Property                  // zero for the default invariant
	cause            datalog.Position // the premise that is to blame, if that is known
}

// Vacuity returns the doubts about the vacuous invariants of an answer without a violation, except the named ones.
func Vacuity(source *dedalus.Program, answer *decide.Answer, except []string) verify.Doubts {
	if proof := answer.WholeProof(); proof != nil {
		return vacuityOfProof(source, proof, except...)
	}
	return vacuityOfVerdict(source, answer.Verdict, except...)
}

func vacuityOfVerdict(source *dedalus.Program, v *verify.Verdict, except ...string) verify.Doubts {
	var list []vacuous
	for _, q := range v.PropertiesWith(verify.StatusVacuous) {
		list = append(list, vacuous{q.Property, q.ReasonPos})
	}
	if v.Vacuous && list == nil { // the verdict does not list its invariants
		for _, q := range source.Datalog().Invariants() {
			list = append(list, vacuous{Property: q})
		}
	}
	if v.Vacuous && list == nil {
		list = []vacuous{{}}
	}
	return vacuity(source, list, except)
}

func vacuityOfProof(source *dedalus.Program, r *prove.Result, except ...string) verify.Doubts {
	var list []vacuous
	for _, q := range r.Properties {
		if q.Kind == datalog.SometimesProperty || !slices.Contains(r.Vacuous(), q.Name) {
			continue
		}
		found := vacuous{Property: q.Property}
		if q.Trivial != nil {
			found.cause = q.Trivial.Pos
		}
		list = append(list, found)
	}
	return vacuity(source, list, except)
}

// vacuity returns a doubt for each invariant that no comment accepts. The doubt is at the invariant, because the
// searches differ in the premise that they blame. A comment is also valid where lint gives its warning.
func vacuity(source *dedalus.Program, list []vacuous, except []string) verify.Doubts {
	p := source.Datalog()
	var warnings dedalus.Diagnostics
	for _, q := range list {
		// A rule without a name can derive a selected one too, so the selection keeps it.
		if names := source.Selected(); slices.Contains(except, q.Name) || (len(names) > 0 && !slices.Contains(names, q.Name)) {
			continue
		}
		w := verify.Warning{Code: verify.CodeVacuous, Pos: q.Pos, Text: fmt.Sprintf("the invariant %q is vacuous", q.Name)}
		if !q.Pos.IsValid() {
			w.Text = "the default invariant is vacuous"
		}
		places := []datalog.Position{q.cause}
		if q.Kind == datalog.PostProperty && q.Transient == nil && p.HasInvariant() {
			places = append(places, p.Defined(p.Pre))
		}
		accepted := slices.ContainsFunc(places, func(at datalog.Position) bool {
			there := verify.Warning{Code: w.Code, Pos: at}.Diagnostic(source)
			return at.IsValid() && len(source.Unignored(dedalus.Diagnostics{there})) == 0
		})
		if !accepted {
			warnings = append(warnings, w.Diagnostic(source))
		}
	}
	return verify.DoubtsIn(source, warnings)
}
