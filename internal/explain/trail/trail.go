// Package trail keeps the rule firings behind a tuple in an immutable list. A view shares the trails of its
// premises, because copies would make a chain of views quadratic.
package trail

import (
	"math/big"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// Trail is a list of firings of type F. nil is the empty trail.
type Trail[F any] struct {
	front *Trail[F]
	back  *Trail[F] // its firings count only for the tuples that have none yet
	last  *entry[F] // may be nil
	rules *big.Int  // the set of the IDs of all rules; trails share it

	listed []F // caches the result of List
}

type entry[F any] struct {
	firing F
	tuple  datalog.Fact
}

// Join returns t with the firings of another trail whose tuples are new.
func (t *Trail[F]) Join(other *Trail[F]) *Trail[F] {
	switch {
	case other == nil:
		return t
	case t == nil:
		return &Trail[F]{back: other, rules: other.rules}
	}
	return &Trail[F]{front: t, back: other, rules: new(big.Int).Or(t.rules, other.rules)}
}

// With returns t with one more firing, in which a rule derives a tuple.
func (t *Trail[F]) With(firing F, rule *datalog.Rule, tuple datalog.Fact) *Trail[F] {
	rules := new(big.Int)
	if t != nil {
		rules.Set(t.rules)
	}
	return &Trail[F]{front: t, last: &entry[F]{firing, tuple}, rules: rules.SetBit(rules, rule.ID, 1)}
}

// Passes reports whether t passes through a rule.
func (t *Trail[F]) Passes(rule *datalog.Rule) bool { return t != nil && t.rules.Bit(rule.ID) == 1 }

// List returns the firings in order. The caller must not change them.
func (t *Trail[F]) List() []F {
	if t == nil {
		return nil
	} else if t.listed != nil {
		return t.listed
	}
	visited, tuples := map[*Trail[F]]bool{nil: true}, map[facts.TupleAt]bool{}
	var visit func(part *Trail[F], onlyNew bool)
	visit = func(part *Trail[F], onlyNew bool) {
		if visited[part] {
			return
		}
		visited[part] = true
		visit(part.front, onlyNew)
		visit(part.back, true)
		if part.last == nil {
			return
		}
		if key := facts.KeyOf(part.last.tuple); !onlyNew || !tuples[key] {
			tuples[key] = true
			t.listed = append(t.listed, part.last.firing)
		}
	}
	visit(t, false)
	return t.listed
}
