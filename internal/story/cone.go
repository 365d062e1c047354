package story

import (
	"slices"

	"molly/datalog"
)

// cone is the rules through which an arriving message can derive a pattern within its round.
type cone struct {
	pattern  datalog.Fact
	writers  []*datalog.Rule
	rules    []*datalog.Rule // the writers, and the rules of the views that they read
	triggers []datalog.RelID // the messages and inputs that these rules read
	needed   []datalog.Fact  // the patterns that these rules must derive for the pattern to hold
	// passed marks the triggers whose last arrival got through, after the last fault.
	passed map[datalog.RelID]bool
}

// coneOf returns the cone of a pattern. With removals set, it is that of any change to a stored tuple:
// its replacement, its deletion or the end of its persistence.
func (t *teller) coneOf(tuple datalog.Fact, removals bool) *cone {
	pattern := tuple
	if removals {
		pattern = t.keyPattern(tuple)
	}
	c := &cone{pattern: pattern, writers: t.writers(pattern.Relation), passed: map[datalog.RelID]bool{}}
	if removals {
		c.writers = append(c.writers, t.deleters(pattern.Relation)...)
	}
	c.writers = slices.DeleteFunc(c.writers, func(r *datalog.Rule) bool {
		_, unifies := t.forHead(r, at(pattern, 2), false)
		return !unifies
	})
	roots := slices.Clone(c.writers)
	for _, r := range c.writers {
		t.demand(c, r, at(pattern, 2))
	}
	for _, ending := range t.endings(at(tuple, 1)) {
		if removals && t.isView(ending.Relation) {
			roots, c.needed = append(roots, t.rules[ending.Relation]...), append(c.needed, ending)
		}
	}
	c.rules, c.triggers = t.below(roots, removals)
	return c
}

// endings returns the patterns that a rule which persists a tuple negates, at the tuple's time.
func (t *teller) endings(tuple datalog.Fact) (list []datalog.Fact) {
	for _, r := range t.rules[tuple.Relation] {
		b, unifies := t.forHead(r, at(tuple, tuple.Time+1), false)
		if unifies && r.Timing == datalog.Inductive && t.copied(r) >= 0 {
			list = append(list, b.negated()...)
		}
	}
	return slices.DeleteFunc(list, func(f datalog.Fact) bool { return !t.isSource(f.Relation) })
}

// demand adds what a rule must derive for a pattern to the needs of a cone, and so on for its views.
func (t *teller) demand(c *cone, rule *datalog.Rule, pattern datalog.Fact) {
	b, unifies := t.forHead(rule, pattern, true)
	if !unifies {
		return
	}
	c.needed = append(c.needed, b.head())
	for i, l := range rule.Body {
		if l.Kind != datalog.Positive || !t.isView(l.Atom.Relation) {
			continue
		}
		if view := at(b.atom(i), 2); !slices.ContainsFunc(c.needed, func(f datalog.Fact) bool { return covers(f, view) }) {
			c.needed = append(c.needed, view)
			for _, r := range t.rules[view.Relation] {
				t.demand(c, r, view)
			}
		}
	}
}

func (c *cone) needs(head datalog.Fact) bool {
	return slices.ContainsFunc(c.needed, func(f datalog.Fact) bool {
		return f.Relation == head.Relation && agree(f.Args, head.Args)
	})
}

// below returns some rules with those of the views that they read, and the events that all read.
// With stores set, a stored relation counts as a view if deductive rules write it.
func (s *schema) below(roots []*datalog.Rule, stores bool) (rules []*datalog.Rule, events []datalog.RelID) {
	rules = slices.Clone(roots)
	seen := map[datalog.RelID]bool{}
	for i := 0; i < len(rules); i++ {
		for _, l := range rules[i].Body {
			r := l.Atom.Relation
			if l.Kind != datalog.Positive || seen[r] {
				continue
			}
			seen[r] = true
			if s.isEvent(r) {
				events = append(events, r)
			} else if s.isView(r) {
				rules = append(rules, s.rules[r]...)
			} else if stores && s.stored[r] {
				for _, writer := range s.writers(r) {
					if writer.Timing == datalog.Deductive && !slices.Contains(rules, writer) {
						rules = append(rules, writer)
					}
				}
			}
		}
	}
	return rules, events
}

func (s *schema) needsEvent(r *datalog.Rule) bool {
	_, events := s.below([]*datalog.Rule{r}, false)
	return slices.ContainsFunc(events, func(e datalog.RelID) bool { return !s.stored[e] })
}

// deleters returns the delete rules of a stored relation.
func (s *schema) deleters(relation datalog.RelID) (list []*datalog.Rule) {
	for r, served := range s.served {
		if served == relation && s.purpose(datalog.RelID(r)) == datalog.DeleteHelper {
			list = append(list, s.rules[r]...)
		}
	}
	return list
}
