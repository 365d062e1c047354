package roles

import (
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/spec/clause"
)

// Clients returns a role of several clients among some nodes, or nil. Other nodes learn of a client only
// from its messages: no rule lists the role in order to address or count its nodes, as it does with
// servers. The spec does not name its last node, which can thus be left out. Of several such roles,
// it returns the last one.
func Clients(source *dedalus.Program, nodes []string) (clients *dedalus.Role) {
	p, listed := source.Datalog(), map[string]bool{}
	for i := range p.Rules {
		r := &p.Rules[i]
		observes := r.Head.Relation == p.Never || p.Relations[r.Head.Relation].Ghost
		for _, l := range r.Body {
			if p.TestsRole(l) && !observes && r.Location != nil && l.Atom.Args[1] != *r.Location {
				listed[p.Relations[l.Atom.Relation].For] = true
			}
		}
	}
	for _, role := range source.Roles() {
		several := len(role.Nodes) > 1 && len(role.Nodes) < len(nodes)
		if several && !listed[role.Name] && !names(p, role.Nodes[len(role.Nodes)-1]) {
			clients = &role
		}
	}
	return clients
}

// names reports whether a rule or a fact has a node as a constant. That node then has a part of its own, which
// other nodes can wait for.
func names(p *datalog.Program, node string) bool {
	name := datalog.String(node)
	constant := datalog.Term{Kind: datalog.Constant, Value: name}
	for i := range p.Rules {
		r := &p.Rules[i]
		inHead := slices.ContainsFunc(r.Head.Args, func(a datalog.HeadTerm) bool { return a.Term == constant })
		inBody := slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
			return l.Left == constant || l.Right == constant || slices.Contains(l.Atom.Args, constant)
		})
		if clause.IsWritten(p, r) && (inHead || inBody) {
			return true
		}
	}
	facts := slices.Concat(p.Facts, p.Lasting)
	return slices.ContainsFunc(facts, func(f datalog.Fact) bool {
		written := f.Pos.IsValid() && p.Relations[f.Relation].Purpose != datalog.RoleHelper
		// A fact for a whole role has a copy for each of its nodes.
		isCopy := func(g datalog.Fact) bool { return g.Pos == f.Pos && !slices.Contains(g.Args, name) }
		return written && slices.Contains(f.Args, name) && !slices.ContainsFunc(facts, isCopy)
	})
}
