package roles

import "molly/dedalus"

// Clients returns a role of several clients among some nodes, or nil. Other nodes learn of a client only
// from its messages: no rule lists the role in order to address or count its nodes, as it does with
// servers. Of several such roles, it returns the last one.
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
		if !listed[role.Name] && len(role.Nodes) > 1 && len(role.Nodes) < len(nodes) {
			clients = &role
		}
	}
	return clients
}
