package warn

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// IndirectExemptions warns about an exemption that reads the observer of any failure through views, as
// `notin down(N)` does after `down(N) :- crash(N, _, _)`. It exempts every node as soon as one has failed.
func IndirectExemptions(u *unit.Unit, p *datalog.Program) {
	x := &exemptions{u: u, p: p.WithoutFaults(), visited: map[use]bool{}, traced: map[viewColumn]bool{}}
	x.visit(use{p.Pre, false})
	x.visit(use{p.Never, false})
}

type exemptions struct {
	u       *unit.Unit
	p       *datalog.Program
	visited map[use]bool
	traced  map[viewColumn]bool
}

// use is a relation that an invariant reads.
type use struct {
	relation datalog.RelID
	exempts  bool // more tuples weaken the invariant
}

type viewColumn struct {
	relation datalog.RelID
	index    int
}

// views returns the deductive rules of a relation.
func (x *exemptions) views(id datalog.RelID) (list []*datalog.Rule) {
	for i := range x.p.Rules {
		if r := &x.p.Rules[i]; r.Head.Relation == id && r.Timing == datalog.Deductive {
			list = append(list, r)
		}
	}
	return list
}

// visit traces the columns of each exemption that a relation depends on.
func (x *exemptions) visit(of use) {
	if x.visited[of] {
		return
	}
	x.visited[of] = true
	for _, r := range x.views(of.relation) {
		for _, l := range r.Body {
			if l.Kind == datalog.Comparison {
				continue
			}
			negated := l.Kind == datalog.Negative
			x.visit(use{l.Atom.Relation, of.exempts != negated})
			for i, t := range l.Atom.Args {
				if negated && !of.exempts && t.Kind != datalog.Wildcard {
					x.trace(viewColumn{l.Atom.Relation, i})
				}
			}
		}
	}
}

// trace follows a column to the premises that give it its values.
func (x *exemptions) trace(c viewColumn) {
	if x.traced[c] {
		return
	}
	x.traced[c] = true
	for _, r := range x.views(c.relation) {
		written := r.Head.Args[c.index].Term
		if written.Kind != datalog.Variable || r.Aggregates() {
			continue
		}
		for _, l := range r.Body {
			i := slices.Index(l.Atom.Args, written)
			if l.Kind != datalog.Positive || i < 0 {
				continue
			}
			failure := l.Atom.Relation == x.p.Crash || l.Atom.Relation == x.p.Outage
			if failure && i == 0 && l.Atom.Args[1].Kind == datalog.Wildcard {
				x.warn(r, l.Atom)
			}
			x.trace(viewColumn{l.Atom.Relation, i})
		}
	}
}

func (x *exemptions) warn(r *datalog.Rule, a datalog.Atom) {
	name := x.p.SourceName(a.Relation)
	x.u.Warn(ast.Span{Pos: a.Pos, Width: len(name)}, "wide-excuse",
		fmt.Sprintf("%s exempts every node if any node fails: the first column of %s is the observer and the second is the failed node",
			x.p.SourceName(r.Head.Relation), name),
		fmt.Sprintf("write `%s` for the failed node too", a.Args[0].Format(r.Vars)))
}
