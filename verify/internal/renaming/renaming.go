// Package renaming selects the symmetries that a search can use.
package renaming

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/verify/internal/symmetry"
)

// List returns up to limit elements of a group other than the identity, generators first.
func List(group *symmetry.Group, nodes []string, limit int) (list []symmetry.Permutation) {
	compose := func(outer, inner symmetry.Permutation) symmetry.Permutation {
		both := symmetry.Permutation{}
		for _, node := range nodes {
			both[node] = outer.Of(inner.Of(node))
		}
		return both
	}
	key := func(p symmetry.Permutation) (text string) {
		for _, node := range nodes {
			text += p.Of(node) + "\x00"
		}
		return text
	}
	for p := range symmetry.Orbit(group, symmetry.Permutation{}, compose, key) {
		list = append(list, p)
		if len(list) > limit {
			break
		}
	}
	return list[1:]
}

// MovesRules reports whether a rule names a node that a symmetry moves. The symmetry could then exchange
// two rules or properties, whose results are reported separately.
func MovesRules(group *symmetry.Group, p *datalog.Program) bool {
	return slices.ContainsFunc(group.Orbits(), func(orbit []string) bool {
		return len(orbit) > 1 && slices.ContainsFunc(orbit, func(node string) bool { return rulesName(p, node) })
	})
}

// rulesName reports whether a node's name is a constant in a rule, or names a property.
func rulesName(p *datalog.Program, node string) bool {
	is := func(t datalog.Term) bool { return t.Kind == datalog.Constant && t.Value == datalog.String(node) }
	for i := range p.Rules {
		r := &p.Rules[i]
		if slices.ContainsFunc(r.Head.Args, func(h datalog.HeadTerm) bool { return is(h.Term) }) {
			return true
		}
		for _, l := range r.Body {
			if slices.ContainsFunc(l.Atom.Args, is) || is(l.Left) || is(l.Right) {
				return true
			}
		}
	}
	return slices.ContainsFunc(append(p.Invariants(), p.Claims()...), func(q datalog.Property) bool {
		return q.Name == node
	})
}

// WithoutDefaults returns a program whose symmetries map the runs of p to runs of p. It cannot be
// evaluated: its queues and choices compare no options, and a fact stands for each other input with its
// limits.
func WithoutDefaults(p *datalog.Program) *datalog.Program {
	q := *p
	q.Rules, q.Facts, q.Inputs = slices.Clone(p.Rules), slices.Clone(p.Facts), nil
	for i := range q.Rules {
		r := &q.Rules[i]
		if purpose := p.Relations[r.Head.Relation].Purpose; !purpose.OrdersQueue() && purpose != datalog.RejectedHelper {
			continue
		}
		r.Head.Args = slices.Clone(r.Head.Args)
		for j := range r.Head.Args {
			r.Head.Args[j].Aggregate = datalog.NoAggregate
		}
		r.Body = slices.DeleteFunc(slices.Clone(r.Body), func(l datalog.Literal) bool {
			return l.Kind == datalog.Comparison && l.Op != datalog.Equal && l.Op != datalog.NotEqual
		})
	}
	limits := map[string]int{}
	for _, in := range p.Inputs {
		if p.Relations[in.Relation].Queue > 0 {
			continue
		}
		key := fmt.Sprint(in.Times, in.Open, in.Repeats, in.Fault.Kind)
		if limits[key] == 0 {
			limits[key] = len(limits) + 1
		}
		q.Facts = append(q.Facts, datalog.Fact{Relation: in.Relation, Args: in.Args, Time: -limits[key]})
	}
	return &q
}
