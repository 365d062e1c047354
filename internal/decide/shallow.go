package decide

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"

	"molly/circuit"
	"molly/datalog"
	"molly/eval"
	"molly/hazard"
	"molly/hazard/solver"
	"molly/internal/base/meter"
	"molly/internal/base/numeral"
	"molly/verify"
)

// This file finds the rules that a pass without a proof does not cover. Rewriting a program for its faults
// keeps the numbers of its rules, so those identify a rule under any bounds.

// noteFirings records when the rules of a random run first fire.
func (s *search) noteFirings(run *eval.Lineage) {
	for id := range eval.FiringID(run.Firings()) {
		f := run.Firing(id)
		// The rules that only pre and post read fire just in the last round, however long the run is.
		if f.Rule < len(s.firstFiring) && f.Time < run.EOT() {
			s.firstFiring[f.Rule] = min(s.firstFiring[f.Rule], f.Time)
		}
	}
}

// outOfReach returns the value of [Answer.OutOfReach], or nil if a part of the effort cannot tell.
func (s *search) outOfReach(ctx context.Context) []*datalog.Rule {
	v := s.largest()
	covered := v.Spec.EOT // the bounds admit the beginning of every run up to this time
	if s.OpenEFF {
		covered = v.Spec.EFF
	}
	var late []*datalog.Rule
	for i, time := range s.firstFiring {
		if r := &s.Program.Rules[i]; time != neverFired && time >= covered && isWritten(s.Program, r) {
			late = append(late, r)
		}
	}
	if late == nil {
		return nil
	}
	s.progress(fmt.Sprint("checking which rules can fire under ", v.Spec))
	ctx, cancel := meter.WithLimit(ctx, s.work/partialPart)
	defer cancel()
	slices.SortStableFunc(late, func(a, b *datalog.Rule) int { return s.firstFiring[a.ID] - s.firstFiring[b.ID] })
	return s.cannotFire(ctx, v, late)
}

// cannotFire returns those of some rules whose clauses are known to fire in no run of a rung.
func (s *search) cannotFire(ctx context.Context, v *verify.Verdict, rules []*datalog.Rule) (list []*datalog.Rule) {
	w, err := verify.NewWorld(s.bound[v], s.options(v.Spec))
	if err != nil {
		return nil
	}
	space, _ := w.Space(ctx)
	if space == nil {
		return nil
	}
	// A clause with a disjunction has several rules. It fires if one of them does.
	firings := map[datalog.Position][]circuit.Lit{}
	for id := range eval.FiringID(space.Firings()) {
		if f := space.Firing(id); f.Rule < len(s.Program.Rules) && isWritten(s.Program, &s.Program.Rules[f.Rule]) {
			clause := s.Program.Rules[f.Rule].Pos
			firings[clause] = append(firings[clause], f.Lit)
		}
	}
	var fires []circuit.Lit
	for _, r := range rules {
		fires = append(fires, space.Circuit.Or(firings[r.Pos]...))
	}
	possible, err := hazard.NewSearch(space.Circuit, space.Spec, s.Nodes, solver.CDCL).Within(ctx).Possible(ctx, fires)
	for i, r := range rules {
		impossible := fires[i] == circuit.False || (err == nil && !possible[i])
		listed := slices.ContainsFunc(list, func(other *datalog.Rule) bool { return other.Pos == r.Pos })
		if impossible && !listed {
			list = append(list, r)
		}
	}
	return list
}

const neverFired = math.MaxInt

// isWritten reports whether a rule derives a head that the user has written, unlike the rules for a
// declaration or a premise.
func isWritten(p *datalog.Program, r *datalog.Rule) bool {
	isClause := r.Source == "" || strings.Contains(r.Source, ":-")
	return r.Pos.IsValid() && isClause && p.Relations[r.Head.Relation].Purpose.HasTuples()
}

// namedRules limits the rules that [DescribeShallow] names.
const namedRules = 4

// DescribeShallow returns a sentence on the rules that a pass does not cover, or "". The answer may be nil.
func DescribeShallow(a *Answer) string {
	if a == nil || a.OutOfReach == nil {
		return ""
	}
	var list []string
	for _, r := range a.OutOfReach[:min(len(a.OutOfReach), namedRules)] {
		list = append(list, fmt.Sprintf("%s (%s)", a.Asked.Program.SourceName(r.Head.Relation), r.Pos.Short()))
	}
	if more := len(a.OutOfReach) - namedRules; more > 0 {
		list = append(list, fmt.Sprintf("and %d more", more))
	}
	return fmt.Sprintf("%s can fire only beyond these bounds: %s.",
		numeral.Count(len(a.OutOfReach), "rule"), strings.Join(list, ", "))
}
