package dedalus

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/internal/warn"

	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/syntax"
	"molly/failure"
)

// This file declares and overrides roles. Package form/role has their uses in clauses.

// RolePrefix begins the override of a role in a list of definitions, as in "role writer=w1,w2".
const RolePrefix = "role "

// DefinitionFlag returns the flag and its value for a definition of a constant, a role, accepted doubts or a removed guard.
func DefinitionFlag(definition string) (flag, value string) {
	if value, isRole := strings.CutPrefix(definition, RolePrefix); isRole {
		return "--role", value
	}
	if value, accepts := strings.CutPrefix(definition, AcceptPrefix); accepts {
		return "--" + AcceptKey, value
	}
	if value, removes := strings.CutPrefix(definition, WithoutPrefix); removes {
		return "--" + WithoutKey, value
	}
	return "-D", definition
}

// roleKey is the key of the directive that overrides a role.
const roleKey = "role"

// maxRoleNodes limits the nodes of one role.
const maxRoleNodes = 1000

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

func (ld *loading) readRole(n *syntax.NodeRole) {
	r := &ast.Role{Span: ast.SpanOf(n.Name), Name: n.Name.Value, Written: map[string]ast.Span{}}
	if first := ld.Roles.Find(r.Name); first != nil {
		ld.Fail(r.Span, report.CodeRole, fmt.Sprintf("role %s is declared twice", r.Name),
			"list all its nodes in one declaration", ld.Note(first.Span, "first declared here"))
		return
	}
	for _, node := range n.Nodes {
		name := ld.Build.Text(node.Name)
		r.Nodes, r.Written[name] = append(r.Nodes, nodesInRange(name)...), ast.SpanOf(node.Name)
	}
	ld.Roles = append(ld.Roles, r)
}

// setRole reads the value of the directive key role, which can occur once for each role.
func (d *directives) setRole(r *report.Reporter, at ast.Span, value string) {
	given, err := ParseRole(value)
	first := d.roles.Find(given.Name)
	switch {
	case err != nil:
		r.Fail(at, "directive", err.Error(), "write `role=writer=w1,w2`")
	case first == nil:
		d.roles = append(d.roles, &ast.Role{Span: at, Name: given.Name, Nodes: given.Nodes})
	case !slices.Equal(first.Nodes, given.Nodes):
		r.Fail(at, "directive", "two directives disagree on role "+given.Name, "", r.Note(first.Span, "first set here"))
	}
}

// resolveRoles applies the overrides, checks the nodes, and rewrites the role names in the directive.
func (ld *loading) resolveRoles() {
	overrides := slices.Clone(ld.gather.roles)
	for _, name := range slices.Sorted(maps.Keys(ld.loader.Roles)) {
		overrides = append(overrides, &ast.Role{Name: name, Nodes: expandRanges(ld.loader.Roles[name]), Given: true})
	}
	for _, o := range overrides {
		if r := ld.Roles.Find(o.Name); r != nil {
			ld.ReplacedNodes = append(ld.ReplacedNodes, r.Nodes...)
			r.Nodes, r.Given, r.Written = o.Nodes, o.Given, nil
		} else if !ld.Broken {
			message, hint := ld.Roles.Unknown(o.Name)
			ld.Fail(o.Span, report.CodeRole, message, hint)
		}
	}
	all := ld.Roles.Nodes()
	for _, r := range ld.Roles {
		ld.checkRole(r, all)
		ld.checkNodeNames(r, all)
	}
	ld.gather.settings = ld.gather.settings.withoutRoles(values(ld.Roles))
	if ld.gather.settings.Nodes == nil && all != nil {
		ld.gather.settings.Nodes, ld.gather.settings.ofRoles = all, true
	}
}

func values(list ast.Roles) (values []Role) {
	for _, r := range list {
		values = append(values, Role{r.Name, r.Nodes, r.Given})
	}
	return values
}

func (ld *loading) checkRole(r *ast.Role, all []string) {
	fail := func(problem, hint string, notes ...report.Note) {
		ld.Fail(r.Span, report.CodeRole, "role "+r.Name+problem, hint, notes...)
	}
	constant := slices.IndexFunc(ld.Consts, func(k *ast.Constant) bool { return k.Name == r.Name })
	switch {
	case len(r.Nodes) == 0:
		fail(" has no nodes", fmt.Sprintf("write `role %s = \"a\", \"b\";`", r.Name))
	case len(r.Nodes) > maxRoleNodes || slices.ContainsFunc(r.Nodes, oversizedRange):
		fail(fmt.Sprintf(" has more than %d nodes", maxRoleNodes), "")
		r.Nodes = nil
	case r.Name == "_":
		fail(" is the wildcard", "give it another name")
	case constant >= 0:
		fail(" is also a constant", "rename one of them", ld.Note(ld.Consts[constant].Span, "the constant"))
	case slices.Contains(all, r.Name) && !slices.Equal(r.Nodes, []string{r.Name}):
		fail(" is also a node, so the name is ambiguous in settings such as crashable",
			"rename the node; only a role's single node can have its name")
	}
	for i, n := range r.Nodes {
		if n == "" || n == warn.EveryNode {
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

// ExpandRoles replaces the role names and ranges in some settings by their nodes. [Program.Setting] does
// that itself, but functions that take settings without a program need the result.
func (p *Program) ExpandRoles(s Settings) Settings { return s.withoutRoles(p.roles) }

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
