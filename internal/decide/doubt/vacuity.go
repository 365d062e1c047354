package doubt

import (
	"fmt"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/verify"
	"molly/verify/prove"
)

// vacuous is an invariant that no run exercises.
type vacuous struct {
	datalog.Property                  // zero for the default invariant
	cause            datalog.Position // the premise that is to blame, if that is known
}

func vacuityOfVerdict(source *dedalus.Program, p *datalog.Program, v *verify.Verdict) verify.Doubts {
	var list []vacuous
	for _, q := range v.PropertiesWith(verify.StatusVacuous) {
		list = append(list, vacuous{q.Property, q.ReasonPos})
	}
	if v.Vacuous && list == nil { // the verdict does not list its invariants
		for _, q := range p.Invariants() {
			list = append(list, vacuous{Property: q})
		}
	}
	if v.Vacuous && list == nil {
		list = []vacuous{{}}
	}
	return vacuity(source, p, list)
}

func vacuityOfProof(source *dedalus.Program, p *datalog.Program, r *prove.Result) verify.Doubts {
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
	return vacuity(source, p, list)
}

// vacuity returns a doubt for each invariant that no comment accepts. The doubt is at the invariant, because the
// searches differ in the premise that they blame. A comment is also valid where lint gives its warning.
func vacuity(source *dedalus.Program, p *datalog.Program, list []vacuous) verify.Doubts {
	var warnings dedalus.Diagnostics
	for _, q := range list {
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
