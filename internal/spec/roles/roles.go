// Package roles finds the clients among a program's roles, and writes a failure model with the names of
// those roles and with ranges of nodes, as its directive does.
package roles

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
)

// group is a role or a single node, as one end of a link.
type group struct {
	name  string
	nodes []string
}

// Abbreviate names the lossy links between whole roles by those roles. The result is only for output:
// flags accept it, but its [failure.Links] no longer knows the nodes. p may be nil.
func Abbreviate(p *datalog.Program, spec failure.Spec) failure.Spec {
	if spec.Lossy == "" || p == nil {
		return spec
	}
	groups := rolesOf(p)
	if groups == nil {
		return spec
	}
	for _, node := range append(spec.Lossy.Names(), "*") {
		groups = append(groups, group{node, []string{node}})
	}
	links := strings.Split(string(spec.Lossy), ",")
	if slices.ContainsFunc(links, func(link string) bool { return strings.Contains(link, `"`) }) {
		return spec // a quoted name can have a comma
	}
	for _, from := range groups {
		for _, to := range groups {
			links = merge(links, from, to)
		}
	}
	slices.Sort(links)
	spec.Lossy = failure.Links(strings.Join(links, ","))
	return spec
}

// merge replaces the links between two groups by one, if the list has them all.
func merge(links []string, from, to group) []string {
	var between []string
	for _, sender := range from.nodes {
		for _, receiver := range to.nodes {
			link := sender + "->" + receiver
			if !slices.Contains(links, link) {
				return links
			}
			between = append(between, link)
		}
	}
	links = slices.DeleteFunc(links, func(link string) bool { return slices.Contains(between, link) })
	return append(links, from.name+"->"+to.name)
}

// rolesOf returns the roles with several nodes that some rule tests, largest first.
func rolesOf(p *datalog.Program) (list []group) {
	for id, r := range p.Relations {
		if r.Purpose != datalog.RoleHelper {
			continue
		}
		role := group{name: r.For}
		for _, f := range p.Lasting {
			if f.Relation == datalog.RelID(id) {
				role.nodes = append(role.nodes, f.Args[1].Text())
			}
		}
		if len(role.nodes) > 1 {
			list = append(list, role)
		}
	}
	slices.SortStableFunc(list, func(a, b group) int { return len(b.nodes) - len(a.nodes) })
	return list
}
