// Package clause lists the clauses of a protocol that a pass should exercise.
//
// A clause is identified by the position of its head, so each of several heads counts. It has several rules if
// it has a disjunction, and fires if one of them does.
package clause

import (
	"context"

	"molly/dedalus/datalog"
	"molly/failure"
)

// IsWritten reports whether a rule derives a head that the user has written, unlike the rules for a
// declaration or a premise.
func IsWritten(p *datalog.Program, r *datalog.Rule) bool {
	return r.Pos.IsValid() && !r.Generated() && p.Relations[r.Head.Relation].Purpose.HasTuples()
}

// Enabled returns one rule of each clause that sends, stores or feeds such a clause, in the order of p.
// It omits the clauses that a constant or the failure model keeps from ever firing, as far as [analyze] can tell,
// and those that derive a violation. p must be the program before its faults are added. The error is
// the context's.
func Enabled(ctx context.Context, p *datalog.Program, spec failure.Spec) ([]*datalog.Rule, error) {
	enabled, _, err := Supplied(ctx, p, spec)
	return enabled, err
}

// Supplied returns the result of [Enabled], and a longer list. That also has the clauses in which each premise can match
// some tuple by itself, although a join or a comparison always fails.
func Supplied(ctx context.Context, p *datalog.Program, spec failure.Spec) (enabled, supplied []*datalog.Rule, err error) {
	x, fires, err := analyze(ctx, p, spec)
	if err != nil {
		return nil, nil, err
	}
	enabled = acting(p, func(r *datalog.Rule) bool { return fires[r.ID] })
	return enabled, acting(p, x.supplies), nil
}

// acting returns one rule of each clause that has an accepted rule, and that acts without deriving a violation.
func acting(p *datalog.Program, accepts func(*datalog.Rule) bool) (list []*datalog.Rule) {
	observed := p.Observed()
	alone := func(r *datalog.Rule, l *datalog.Literal) bool { return l.Kind == datalog.Positive && len(r.Body) == 1 }
	forbidden := p.Cone([]datalog.RelID{p.Never}, alone)
	listed := map[datalog.Position]bool{}
	for i := range p.Rules {
		r := &p.Rules[i]
		head := r.Head.Relation
		acts := r.Timing != datalog.Deductive || !observed[head] || p.GhostRule(r)
		source, _ := p.Lookup(p.SourceName(head))
		violates := source != datalog.NoRelation && forbidden[source]
		if acts && !violates && IsWritten(p, r) && !listed[r.Pos] && accepts(r) {
			listed[r.Pos] = true
			list = append(list, r)
		}
	}
	return list
}
