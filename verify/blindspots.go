package verify

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
)

// Unseen lists the relations, sorted by name, that can hide a transient violation, because pre and
// post are checked only at EOT.
//
// It is fine if a missing post tuple arrives by EOT. But a violation can also vanish because the
// tuples that caused it do. That cannot happen to a persistent relation, with the rule
// p(X1,…,Xk)@next :- p(X1,…,Xk), unless a restart clears it; to crash and outage, which are
// timeless; to premises with an absolute time; or to tuples derived from these by deductive rules
// without negation or aggregation.
type Unseen struct {
	// Forgotten lists relations whose tuples cause violations and may disappear: timed facts,
	// messages, state that persists conditionally or is lost in an outage, and aggregates.
	Forgotten []datalog.RelID
	// TakenBack lists relations that can gain tuples which end a violation through negation: pre
	// reads them under one notin, or post under two.
	TakenBack []datalog.RelID
}

// Nothing reports whether no relation can hide a violation: each violation lasts until EOT, unless
// post gains the missing tuple.
func (u Unseen) Nothing() bool { return len(u.Forgotten) == 0 && len(u.TakenBack) == 0 }

// findBlindSpots lists the relations that can hide a violation of pre and post before EOT. Other
// invariants have none: the default one concerns only EOT, and `never` is checked at every time.
func findBlindSpots(p *datalog.Program, spec failure.Spec) Unseen {
	p = p.WithoutTransients()
	if !p.HasInvariant() {
		return Unseen{}
	}
	return newBlindSpotFinder(p, spec).out
}

func newBlindSpotFinder(p *datalog.Program, spec failure.Spec) *blindSpotFinder {
	e := &blindSpotFinder{
		program: p, restarts: spec.Restarts > 0, deductive: make([][]*datalog.Rule, len(p.Relations)),
		carried: make([]bool, len(p.Relations)), grows: make([]bool, len(p.Relations)),
		seen: map[signedRelation]bool{},
	}
	for _, f := range p.Facts {
		e.carried[f.Relation] = true
		e.grows[f.Relation] = e.grows[f.Relation] || f.Time > 1
	}
	for _, f := range p.Lasting {
		e.grows[f.Relation] = e.grows[f.Relation] || f.Time > 1
	}
	for _, in := range p.Inputs {
		e.carried[in.Relation] = true
		e.grows[in.Relation] = e.grows[in.Relation] || in.Times[len(in.Times)-1] > 1
	}
	for _, builtin := range []datalog.RelID{p.Boot, p.Now} {
		if builtin != datalog.NoRelation {
			e.carried[builtin], e.grows[builtin] = true, true
		}
	}
	for i := range p.Rules {
		r := &p.Rules[i]
		h := r.Head.Relation
		if r.Timing == datalog.Deductive {
			e.deductive[h] = append(e.deductive[h], r)
		} else {
			e.carried[h] = true
		}
		e.grows[h] = e.grows[h] || !isPersistenceRule(r)
	}
	e.read(signedRelation{p.Pre, true, false})
	e.read(signedRelation{p.Post, false, false})
	for _, list := range []*[]datalog.RelID{&e.out.Forgotten, &e.out.TakenBack} {
		slices.SortFunc(*list, func(a, b datalog.RelID) int {
			return strings.Compare(p.Relations[a].Name, p.Relations[b].Name)
		})
		*list = slices.Compact(*list)
	}
	return e
}

// isPersistenceRule reports whether a rule only copies a relation to the next time.
func isPersistenceRule(r *datalog.Rule) bool {
	if r.Timing != datalog.Inductive || len(r.Body) != 1 || r.Body[0].Kind != datalog.Positive {
		return false
	}
	from := r.Body[0].Atom
	return from.Relation == r.Head.Relation && from.At == 0 &&
		slices.EqualFunc(r.Head.Args, from.Args, func(to datalog.HeadTerm, from datalog.Term) bool {
			return to.Aggregate == datalog.NoAggregate && to.Term.Kind == datalog.Variable && from.Kind == datalog.Variable && to.Term.Var == from.Var
		})
}

// signedRelation is a relation with the polarity in which the invariant reads it.
type signedRelation struct {
	relation datalog.RelID
	violates bool // its tuples cause violations rather than end them
	negated  bool // it is read under some notin
}

type blindSpotFinder struct {
	program   *datalog.Program
	restarts  bool              // nodes may restart and lose volatile state
	deductive [][]*datalog.Rule // by head
	carried   []bool            // has facts, or inductive or asynchronous rules
	grows     []bool            // may gain tuples after time 1
	seen      map[signedRelation]bool
	out       Unseen
}

func (e *blindSpotFinder) read(r signedRelation) {
	id := r.relation
	if e.seen[r] || id == e.program.Crash || id == e.program.Outage {
		return
	}
	e.seen[r] = true
	persists := slices.Contains(e.program.Persistent, id)
	if persists && (!e.restarts || e.program.Relations[id].Ghost || slices.Contains(e.program.Stable, id)) {
		if e.grows[id] {
			e.change(r, false)
		}
		return
	}
	forgets := e.carried[id]
	for _, rule := range e.deductive[id] {
		forgets = forgets || rule.Aggregates()
		for _, l := range rule.Body {
			if l.Kind == datalog.Comparison || l.Atom.At > 0 {
				continue
			}
			negative := l.Kind == datalog.Negative
			e.read(signedRelation{l.Atom.Relation, r.violates != negative, r.negated || negative})
		}
	}
	if forgets {
		e.change(r, true)
	}
}

// change records that r may gain tuples over time and, if loses is set, also lose them.
func (e *blindSpotFinder) change(r signedRelation, loses bool) {
	if helper := e.program.Relations[r.relation]; helper.Purpose == datalog.StoredHelper {
		r.relation, _ = e.program.Lookup(helper.For)
	}
	switch {
	case e.program.Relations[r.relation].For != "":
	case r.violates && loses:
		e.out.Forgotten = append(e.out.Forgotten, r.relation)
	case !r.violates && r.negated:
		e.out.TakenBack = append(e.out.TakenBack, r.relation)
	}
}
