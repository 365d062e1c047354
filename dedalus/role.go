package dedalus

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/syntax"
	"molly/failure"
	"molly/internal/base/nearest"
	"molly/internal/base/numeral"
)

// This file declares and overrides roles. role_use.go has their uses in clauses.

// RolePrefix begins the override of a role in a list of definitions, as in "role writer=w1,w2".
const RolePrefix = "role "

// DefinitionFlag returns the flag and its value for a definition of a constant or a role.
func DefinitionFlag(definition string) (flag, value string) {
	if value, isRole := strings.CutPrefix(definition, RolePrefix); isRole {
		return "--role", value
	}
	return "-D", definition
}

const (
	roleKey = "role" // of the directive, and the code of the diagnostics

	// maxRoleNodes limits the nodes of one role.
	maxRoleNodes = 1000
)

// Role is a named set of nodes, declared as role writer = "w1", "w2";
type Role struct {
	Name  string
	Nodes []string
	// Given means that [Loader.Roles] overrides the nodes.
	Given bool
}

// String formats the role as the flag --role takes it, such as writer=w1,w2.
func (r Role) String() string {
	nodes := failure.QuoteNodes(r.Nodes)
	if isNumber(nodes) {
		nodes = strconv.Quote(nodes)
	}
	return r.Name + "=" + nodes
}

func isNumber(text string) bool { return text != "" && strings.Trim(text, " 0123456789") == "" }

// ParseRole reads a role in the form that [Role.String] returns, and expands ranges such as c1..c5.
func ParseRole(text string) (Role, error) {
	name, list, ok := strings.Cut(text, "=")
	name = strings.TrimSpace(name)
	switch {
	case !ok || name == "":
		return Role{}, errors.New("write a role and its nodes, such as writer=w1,w2")
	case strings.TrimSpace(list) == "":
		return Role{}, fmt.Errorf("role %s has no nodes", syntax.Brief(name))
	case isNumber(list):
		return Role{}, fmt.Errorf("role %s takes node names, such as n1,n2,n3, not their number", syntax.Brief(name))
	}
	nodes, err := failure.ParseNodes(list)
	return Role{Name: name, Nodes: expandRanges(nodes)}, err
}

// Roles returns the program's roles in source order.
func (p *Program) Roles() []Role { return p.roles }

// WithRoles returns the program with other nodes in some of its roles. It is nil if there is an error.
func (p *Program) WithRoles(ctx context.Context, roles ...Role) (*Program, Diagnostics) {
	q := *p
	q.roles = slices.Clone(p.roles)
	for _, r := range roles {
		r.Given = true
		q.roles = append(q.roles, r)
	}
	return q.Reload(ctx, p.parsed())
}

// role is a role declaration, or its override in a directive.
type role struct {
	span // the position of the name
	Role
	written map[string]span // the position of each node, unless they are overridden
}

type roles []*role

func (list roles) find(name string) *role {
	for _, r := range list {
		if r.Name == name {
			return r
		}
	}
	return nil
}

// unknown returns the message and the hint for a name that is not a role.
func (list roles) unknown(name string) (message, hint string) {
	message, hint = "unknown role "+syntax.Brief(name), "declare it in the program: `role writer = \"w1\", \"w2\";`"
	var names []string
	for _, r := range list {
		names = append(names, r.Name)
	}
	if names != nil {
		hint = cmp.Or(didYouMean(nearest.Word(name, names)), "the program declares "+numeral.And(names))
	}
	return message, hint
}

// nodes returns the distinct nodes of all roles, in order.
func (list roles) nodes() (all []string) {
	seen := map[string]bool{}
	for _, r := range list {
		for _, n := range r.Nodes {
			if !seen[n] {
				seen[n] = true
				all = append(all, n)
			}
		}
	}
	return all
}

func (ld *loading) readRole(n *syntax.NodeRole) {
	r := &role{spanOf(n.Name), Role{Name: n.Name.Value}, map[string]span{}}
	if first := ld.roles.find(r.Name); first != nil {
		ld.fail(r.span, roleKey, fmt.Sprintf("role %s is declared twice", r.Name),
			"list all its nodes in one declaration", ld.note(first.span, "first declared here"))
		return
	}
	for _, node := range n.Nodes {
		name := ld.build.text(node.Name)
		r.Nodes, r.written[name] = append(r.Nodes, nodesInRange(name)...), spanOf(node.Name)
	}
	ld.roles = append(ld.roles, r)
}

// setRole reads the value of the directive key role, which can occur once for each role.
func (d *directives) setRole(r *reporter, at span, value string) {
	given, err := ParseRole(value)
	first := d.roles.find(given.Name)
	switch {
	case err != nil:
		r.fail(at, "directive", err.Error(), "write `role=writer=w1,w2`")
	case first == nil:
		d.roles = append(d.roles, &role{span: at, Role: given})
	case !slices.Equal(first.Nodes, given.Nodes):
		r.fail(at, "directive", "two directives disagree on role "+given.Name, "", r.note(first.span, "first set here"))
	}
}

// resolveRoles applies the overrides, checks the nodes, and rewrites the role names in the directive.
func (ld *loading) resolveRoles() {
	overrides := slices.Clone(ld.gather.roles)
	for _, name := range slices.Sorted(maps.Keys(ld.loader.Roles)) {
		overrides = append(overrides, &role{Role: Role{name, expandRanges(ld.loader.Roles[name]), true}})
	}
	for _, o := range overrides {
		if r := ld.roles.find(o.Name); r != nil {
			ld.replacedNodes = append(ld.replacedNodes, r.Nodes...)
			r.Role, r.written = o.Role, nil
		} else if !ld.broken {
			message, hint := ld.roles.unknown(o.Name)
			ld.fail(o.span, roleKey, message, hint)
		}
	}
	all := ld.roles.nodes()
	for _, r := range ld.roles {
		ld.checkRole(r, all)
		ld.checkNodeNames(r, all)
	}
	ld.gather.settings = ld.gather.settings.withoutRoles(ld.roles.values())
	if ld.gather.settings.Nodes == nil && all != nil {
		ld.gather.settings.Nodes, ld.gather.settings.ofRoles = all, true
	}
}

func (list roles) values() (values []Role) {
	for _, r := range list {
		values = append(values, r.Role)
	}
	return values
}

func (ld *loading) checkRole(r *role, all []string) {
	fail := func(problem, hint string, notes ...Note) {
		ld.fail(r.span, roleKey, "role "+r.Name+problem, hint, notes...)
	}
	constant := slices.IndexFunc(ld.consts, func(k *constant) bool { return k.Name == r.Name })
	switch {
	case len(r.Nodes) == 0:
		fail(" has no nodes", fmt.Sprintf("write `role %s = \"a\", \"b\";`", r.Name))
	case len(r.Nodes) > maxRoleNodes || slices.ContainsFunc(r.Nodes, oversizedRange):
		fail(fmt.Sprintf(" has more than %d nodes", maxRoleNodes), "")
		r.Nodes = nil
	case r.Name == "_":
		fail(" is the wildcard", "give it another name")
	case constant >= 0:
		fail(" is also a constant", "rename one of them", ld.note(ld.consts[constant].span, "the constant"))
	case slices.Contains(all, r.Name) && !slices.Equal(r.Nodes, []string{r.Name}):
		fail(" is also a node, so the name is ambiguous in settings such as crashable",
			"rename the node; only a role's single node can have its name")
	}
	for i, n := range r.Nodes {
		if n == "" || n == everyNode {
			fail(fmt.Sprintf(" has the invalid node name %q", n), "list the nodes by name")
		} else if slices.Contains(r.Nodes[:i], n) {
			fail(fmt.Sprintf(" lists node %s twice", failure.QuoteNode(n)), "")
		}
	}
}

// Nodes replaces the role names and ranges in a list by their nodes.
func (p *Program) Nodes(names []string) []string { return nodesOf(p.roles, names) }

func nodesOf(roles []Role, names []string) (nodes []string) {
	seen := map[string]bool{}
	for _, name := range names {
		members := nodesInRange(name)
		if i := slices.IndexFunc(roles, func(r Role) bool { return r.Name == name }); i >= 0 {
			members = roles[i].Nodes
		}
		for _, n := range members {
			if !seen[n] {
				seen[n] = true
				nodes = append(nodes, n)
			}
		}
	}
	return nodes
}

// withoutRoles replaces the role names and ranges in the settings by their nodes.
func (s Settings) withoutRoles(roles []Role) Settings {
	expand := func(name string) []string { return nodesOf(roles, []string{name}) }
	if s.Lossy != nil {
		s.Lossy = new(s.Lossy.Expand(expand))
	}
	if s.Crashable != nil {
		s.Crashable = new(s.Crashable.Expand(expand))
	}
	if s.Pausable != nil {
		s.Pausable = new(s.Pausable.Expand(expand))
	}
	if len(s.Nodes) > 0 {
		s.Nodes = nodesOf(roles, s.Nodes)
	}
	return s
}

// checkRoleNodes returns an error if a node list lacks a node of a role. Rules would otherwise send
// messages to a node that does not exist. It also rejects a range that was too large to expand.
func (p *Program) checkRoleNodes(nodes []string) error {
	if i := slices.IndexFunc(nodes, oversizedRange); i >= 0 {
		return fmt.Errorf("the range %s has more than %d nodes", syntax.Brief(nodes[i]), maxRoleNodes)
	}
	for _, r := range p.roles {
		for _, n := range r.Nodes {
			if !slices.Contains(nodes, n) {
				return fmt.Errorf("node %s of role %s is not among the nodes %s: omit the node list, and resize the role with --role %s",
					failure.QuoteNode(n), r.Name, failure.QuoteNodes(nodes), r)
			}
		}
	}
	return nil
}
