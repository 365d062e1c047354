package randprog

import (
	"fmt"
	"strings"
)

// scope is the variables that a rule has bound so far, with their kinds.
type scope struct {
	names []string
	kinds []kind
	here  string // the rule's location: a variable or a constant
}

// scope returns the scope of a rule that binds its location, a payload and possibly other nodes.
func (g *generator) scope(here, payload string, nodes ...string) *scope {
	s := &scope{[]string{here, payload}, []kind{location, g.payload}, here}
	for _, name := range nodes {
		s.bind(name, location)
	}
	return s
}

func (s *scope) bind(name string, k kind) {
	s.names = append(s.names, name)
	s.kinds = append(s.kinds, k)
}

// fresh binds a new variable.
func (s *scope) fresh(k kind) string {
	name := fmt.Sprintf("%c%d", "NSVH"[k], len(s.names))
	s.bind(name, k)
	return name
}

// of returns the variables of a kind.
func (s *scope) of(k kind) []string {
	var out []string
	for i, n := range s.names {
		if s.kinds[i] == k {
			out = append(out, n)
		}
	}
	return out
}

// variable picks a bound variable of a kind, or a constant if there is none.
func (g *generator) variable(s *scope, k kind) string {
	if list := s.of(k); len(list) > 0 {
		return pick(g, list...)
	}
	return g.constant(k)
}

func join(literals []string) string { return strings.Join(literals, ", ") }
