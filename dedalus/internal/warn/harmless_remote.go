package warn

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// A node that reads the state of another needs no message, which hides the faults of that message. This file finds the
// reads that tell the protocol nothing about a run.

// joinsOnlyConfiguration reports whether the rule with some location reads only constant relations at other nodes, and
// at any node instead of a particular one.
func joinsOnlyConfiguration(u *unit.Unit, p *datalog.Program, location datalog.Position) (only bool) {
	_, varies := steadyRules(p)
	for _, c := range u.Clauses {
		if !slices.ContainsFunc(c.Body, func(l *ast.Literal) bool { return isLocatedAt(l, location) }) {
			continue
		}
		variables := variablesOf(c)
		for _, l := range c.Body {
			if l.Kind != datalog.Positive || l.Atom == c.Home() || l.Atom.Role || ast.SameTerm(l.Atom.Args[0], c.Home().Args[0]) {
				continue
			}
			node := l.Atom.Args[0]
			usedOnce := node.Kind == datalog.Variable && !slices.Contains(variables[slices.Index(variables, node.Name)+1:], node.Name)
			id, known := p.Lookup(l.Atom.Name)
			if !known || varies[id] || (node.Kind != datalog.Wildcard && !usedOnce) {
				return false
			}
		}
		only = true
	}
	return only
}

// storesExemption reports whether a position only persists history that invariants read under negation, such as the
// reads that began before any write. The remote location that makes it global must be that of a negated premise, which
// passes no value on.
func storesExemption(u *unit.Unit, p *datalog.Program, at, remote datalog.Position) bool {
	negatesRemote := func(l *ast.Literal) bool { return l.Kind == datalog.Negative && isLocatedAt(l, remote) }
	i := slices.IndexFunc(u.Clauses, func(c *ast.Clause) bool { return slices.ContainsFunc(c.Body, negatesRemote) })
	if i < 0 {
		return false
	}
	name := u.Clauses[i].Name
	id, known := p.Lookup(name)
	if !known || p.ReadByProtocol(id) {
		return false
	}
	persists := u.Declared[name] != nil && u.Declared[name].Pos == at
	for j := range p.Rules {
		r := &p.Rules[j]
		if Persists(r) && r.Head.Relation == id {
			persists = persists || r.Body[0].Atom.Pos == at
		} else if slices.ContainsFunc(r.Body, func(l datalog.Literal) bool { return l.Kind == datalog.Positive && l.Atom.Relation == id }) {
			return false
		}
	}
	return persists
}

func isLocatedAt(l *ast.Literal, location datalog.Position) bool {
	return l.Atom != nil && len(l.Atom.Args) > 0 && l.Atom.Args[0].Pos == location
}
