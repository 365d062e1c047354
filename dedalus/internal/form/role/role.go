// Package role implements the uses of roles in clauses.
package role

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
)

// Mark marks the premises that test a role, and turns a fact at a role into one per node.
func Mark(u *unit.Unit) {
	if u.Roles != nil {
		u.Clauses = ast.Expand(u.Clauses, func(c *ast.Clause) []*ast.Clause { return useRolesIn(u, c) })
	}
}

func useRolesIn(u *unit.Unit, c *ast.Clause) []*ast.Clause {
	c.Atoms(func(a *ast.Atom, _ bool) { a.Role = u.Roles.Find(a.Name) != nil })
	var at *ast.Role
	c.EachVariable(func(v *ast.Expr) {
		r := u.Roles.Find(v.Name)
		switch {
		case r == nil:
			return
		case c.Fact && v == c.Cols[0].Expr && c.Cols[0].Aggregate == datalog.NoAggregate:
			at = r
		case c.Fact:
			u.Fail(v.Span, report.CodeRole, "a role is allowed only in the first column of a fact",
				fmt.Sprintf("write a rule with the premise `%s(X)`", r.Name))
		default:
			u.Fail(v.Span, report.CodeRole, r.Name+" is a role, not a variable",
				fmt.Sprintf("write a variable X here, and add the premise `%s(X)`", r.Name))
		}
		*v = *v.Constant(datalog.String("")) // so that no other check reports it
	})
	if at == nil || len(at.Nodes) == 0 {
		return []*ast.Clause{c}
	}
	var list []*ast.Clause
	for _, node := range at.Nodes {
		fact := *c
		fact.Cols = slices.Clone(c.Cols)
		fact.Cols[0].Expr = c.Cols[0].Constant(datalog.String(node))
		list = append(list, &fact)
	}
	return list
}

// Check checks that no relation has the name of a role, and that a role has one column.
func Check(u *unit.Unit) {
	for _, r := range u.Roles {
		declared := u.Note(r.Span, "the role")
		special := []string{ast.PreName, ast.PostName, ast.NeverName, ast.SometimesName, ast.ClockName}
		if slices.Contains(special, r.Name) || slices.ContainsFunc(unit.Builtins, func(b unit.Builtin) bool { return b.Name == r.Name }) {
			u.Fail(r.Span, report.CodeRole, r.Name+" is built in and cannot be a role", "give the role another name")
		}
		for _, c := range u.Clauses {
			if c.Name == r.Name {
				u.Fail(c.Span, report.CodeRole, r.Name+" is both a role and a relation",
					"rename one of them; the nodes of a role do not change during a run", declared)
				break
			}
		}
	}
	for _, c := range u.Clauses {
		c.Atoms(func(a *ast.Atom, _ bool) {
			if a.Role && len(a.Args) != 1 {
				u.Fail(a.Span, report.CodeRole, fmt.Sprintf("role %s has one column, not %d", a.Name, len(a.Args)),
					fmt.Sprintf("write `%s(X)`: it holds at every node, so it has no location", a.Name))
			} else if a.Role && a.When.Given() {
				u.Fail(a.When.Span, report.CodeRole, "a role holds at every time", "remove the time")
			}
		})
	}
}

// Locate adds the premise that its node is up to each protocol rule whose location comes from
// a role. Invariants do not get it: a node keeps its role while it is down.
func Locate(s *unit.Desugaring, list []*ast.Clause) []*ast.Clause {
	if s.Roles == nil {
		return list
	}
	protocol := s.ProtocolRelations()
	for _, c := range list {
		home := c.Home()
		if home == nil || !home.Role || (!c.May && (!protocol[c.Name] || s.Ghost(c.Name))) {
			continue
		}
		if home.Args[0].Kind == datalog.Wildcard {
			home.Args[0] = home.Args[0].Variable(ast.FreshName(c.VariableNames(), "Node"))
		}
		c.Body = slices.Insert(c.Body, 0, s.IsUp(home.Args[0]))
	}
	return list
}

// Rewrite rewrites the premise writer(W) to writer.role(0, W), and states that relation by facts.
// The premise comes last, because the first gives a rule its location.
func Rewrite(s *unit.Desugaring, list []*ast.Clause) []*ast.Clause {
	helpers := map[string]string{}
	var facts []*ast.Clause
	for _, c := range list {
		var tests []*ast.Literal
		for _, l := range c.Body {
			if !l.TestsRole() {
				continue
			}
			name := l.Atom.Name
			if helpers[name] == "" {
				helpers[name] = s.Helper(name, datalog.RoleHelper)
				facts = append(facts, roleFacts(s.Roles.Find(name), helpers[name])...)
			}
			test := l.Premise(l.Kind, helpers[name], []*ast.Expr{l.Constant(datalog.Int(0)), l.Atom.Args[0]})
			if home := c.Home(); home != nil {
				test.Atom.When = home.When // a premise without a time would take precedence as the location
			}
			tests = append(tests, test)
		}
		if tests != nil {
			c.Body = append(slices.DeleteFunc(slices.Clone(c.Body), (*ast.Literal).TestsRole), tests...)
		}
	}
	return append(list, facts...)
}

func roleFacts(r *ast.Role, relation string) (list []*ast.Clause) {
	for _, node := range r.Nodes {
		fact := r.Rule(relation, []*ast.Expr{r.Constant(datalog.Int(0)), r.Constant(datalog.String(node))})
		fact.Fact, fact.When = true, ast.TimeSuffix{Span: r.Span, Word: "1", Time: 1, Ranged: true}
		list = append(list, fact)
	}
	return list
}
