package story

import (
	"math/big"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// trail is a list of firings that never changes. A view shares the trails of its premises, because copies
// would make a chain of views quadratic. nil is the empty trail.
type trail struct {
	front *trail
	back  *trail   // its firings count only for the tuples that have none yet
	last  *firing  // may be nil
	rules *big.Int // the set of the IDs of all rules; trails share it

	listed []firing // caches the result of list
}

// join returns t with the firings of another trail whose tuples are new.
func (t *trail) join(other *trail) *trail {
	switch {
	case other == nil:
		return t
	case t == nil:
		return &trail{back: other, rules: other.rules}
	}
	return &trail{front: t, back: other, rules: new(big.Int).Or(t.rules, other.rules)}
}

// with returns t with one more firing.
func (t *trail) with(f firing) *trail {
	rules := new(big.Int)
	if t != nil {
		rules.Set(t.rules)
	}
	return &trail{front: t, last: &f, rules: rules.SetBit(rules, f.bindings[0].Rule.ID, 1)}
}

// passes reports whether t passes through a rule.
func (t *trail) passes(rule *datalog.Rule) bool { return t != nil && t.rules.Bit(rule.ID) == 1 }

// list returns the firings in order. The caller must not change them.
func (t *trail) list() []firing {
	if t == nil {
		return nil
	} else if t.listed != nil {
		return t.listed
	}
	visited, tuples := map[*trail]bool{nil: true}, map[facts.TupleAt]bool{}
	var visit func(part *trail, onlyNew bool)
	visit = func(part *trail, onlyNew bool) {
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
			t.listed = append(t.listed, *part.last)
		}
	}
	visit(t, false)
	return t.listed
}
