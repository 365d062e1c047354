package unit

import (
	"fmt"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
)

// Desugaring rewrites checked clauses to plain Dedalus. It runs after all checks, so diagnostics
// never mention its helper relations. Generated clauses have the positions of their sources.
type Desugaring struct {
	*Unit
	Helpers   map[string]datalog.Relation       // the generated relations by name; column types are not set
	Chosen    map[string]int                    // the number of choose or may rules so far with each input name, to number them
	Decisions map[datalog.Position]*ast.Literal // for the first head of each may rule, the premise that its input occurs
	shared    map[helperKey]string              // the helpers that the variants of a rule have in common
	Quoted    map[datalog.Position]string       // the text that stands for the rules generated at a declaration
}

// OutlastOutage lets helpers at the location of a rule's head hold while that node is down, if the
// rule is a remote write: it can reach a node that restarts in the next round. It reports whether it did.
func (s *Desugaring) OutlastOutage(c *ast.Clause, helpers ...string) bool {
	home := c.Home()
	if c.Timing != datalog.Inductive || home == nil || ast.SameTerm(home.Args[0], c.Cols[0].Expr) {
		return false
	}
	for _, name := range helpers {
		h := s.Helpers[name]
		h.Ghost = true
		s.Helpers[name] = h
	}
	return true
}

// Owner returns the source relation that a helper relation was generated for, or name itself.
func (s *Desugaring) Owner(name string) string {
	if h, generated := s.Helpers[name]; generated {
		return h.For
	}
	return name
}

// Helper registers a generated helper relation for the relation named of, and returns its unique
// name.
func (s *Desugaring) Helper(of string, purpose datalog.Purpose) string {
	of = s.Owner(of)
	name := s.unusedName(of + "." + string(purpose))
	s.Helpers[name] = datalog.Relation{For: of, Purpose: purpose}
	return name
}

// helperKey identifies a helper by the position of the head that it serves.
type helperKey struct {
	head    datalog.Position
	purpose datalog.Purpose
}

// SharedHelper is like helper, but returns the same name for all variants of a rule.
func (s *Desugaring) SharedHelper(c *ast.Clause, purpose datalog.Purpose) string {
	key := helperKey{c.Pos, purpose}
	if s.shared[key] == "" || c.Variants == nil {
		s.shared[key] = s.Helper(c.Name, purpose)
	}
	return s.shared[key]
}

func (s *Desugaring) unusedName(base string) string {
	name := base
	for n := 2; s.ByName[name] != nil || s.Helpers[name].For != ""; n++ {
		name = fmt.Sprint(base, n)
	}
	return name
}

// NewDesugaring begins the rewriting of a checked program.
func (u *Unit) NewDesugaring() *Desugaring {
	s := &Desugaring{Unit: u, Helpers: map[string]datalog.Relation{}, Chosen: map[string]int{}}
	s.Decisions, s.Quoted = map[datalog.Position]*ast.Literal{}, map[datalog.Position]string{}
	s.shared, u.Aliases = map[helperKey]string{}, map[string]string{}
	for _, c := range u.Clauses {
		if c.May && c.Fact && !c.Everywhere {
			s.Chosen["may "+c.Name] = 1
		}
	}
	return s
}

// IsUp returns a premise that binds a variable to each node that is up.
func (s *Desugaring) IsUp(node *ast.Expr) *ast.Literal {
	return node.Premise(datalog.Positive, s.Builtin(ast.MemberName), []*ast.Expr{node, node})
}

// Builtin returns the name under which generated rules read a built-in relation, even if the
// program defines a relation of that name.
func (s *Desugaring) Builtin(name string) string {
	if s.BuiltinOf(name) != nil {
		return name
	}
	if s.Aliases[name] == "" {
		s.Aliases[name] = s.unusedName(name + ".builtin")
	}
	return s.Aliases[name]
}
