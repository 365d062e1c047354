package datalog

import (
	"fmt"
	"slices"
	"strings"
)

// Contradiction explains why a rule fires in no state, or why no state violates an invariant.
type Contradiction struct {
	Pos      Position
	Text     string
	Premises []Literal // a minimal set of premises that cannot hold together, if the rule is at fault
	Key      RelID     // a keyed relation without whose key they could, or NoRelation
	// Simultaneous means that the premises do hold together if Key gets several values for one key
	// in the same round, which the program may do.
	Simultaneous bool
	// Partial means that the contradiction is in one rule of an invariant, and its others may fire.
	Partial bool
	// Branch means that it is in one combination of the rule's branches. Pos is that of the last branch.
	Branch bool
}

// TrivialInvariant is an invariant that says nothing about the protocol.
type TrivialInvariant struct {
	Property
	Reason Contradiction
}

// TrivialInvariants returns the invariants that no state can violate, and whether that leaves
// nothing to verify. A state gives the protocol's relations any tuples, with one value per key, and
// derives the other relations by their observer rules. A never invariant is also listed if only one
// of its rules is trivial. [Contradiction.Describe] states what each result proves.
//
// The check does not depend on bounds. It is sound but may miss a trivial invariant.
func (p *Program) TrivialInvariants() (found []TrivialInvariant, all bool) {
	invariants := p.Invariants()
	t, all := newTheory(p), len(invariants) > 0
	never, post := t.observing(p.Never), t.observing(p.Pre, p.Post)
	for _, q := range invariants {
		var rules []*Rule
		for _, id := range q.Rules {
			rules = append(rules, &p.Rules[id])
		}
		var reasons []Contradiction
		switch {
		case !t.derived[q.Relation]:
		case q.Kind == NeverProperty:
			if reasons = never.deadCombinations(p.RulesOf(q)); reasons != nil {
				c, whole := never.dead(rules)
				if whole && c.Simultaneous {
					reasons = slices.DeleteFunc(reasons, func(c Contradiction) bool { return !c.Simultaneous })
					reasons = append(reasons, c)
				}
				reasons[0].Partial = !whole
				all = all && whole
			}
		default:
			if c, trivial := post.dead(rules); trivial {
				reasons = append(reasons, c)
			} else if c, trivial = post.impliesPost(rules); trivial {
				reasons = append(reasons, c)
			}
		}
		all = all && reasons != nil
		if reasons != nil {
			found = append(found, TrivialInvariant{q, reasons[0]})
		}
	}
	return found, all
}

// impliesPost reports whether post has every tuple that some rules derive for pre.
func (t *tableau) impliesPost(rules []*Rule) (Contradiction, bool) {
	implied := func(t *tableau) bool {
		return !slices.ContainsFunc(rules, func(r *Rule) bool {
			return !t.refutes(func(b *branch) bool { return b.deriveWithout(r, t.program.Post) })
		})
	}
	if !implied(t) {
		return Contradiction{}, false
	}
	c := t.withFewestKeys(implied).contradiction(rules[0].Pos)
	c.Text = "pre implies post in every state"
	if c.Simultaneous {
		c.Text = "pre implies post"
	}
	c.Text += t.program.becauseOfKey(c)
	return c, true
}

// DeadRules returns the source rules, other than those of properties, whose own premises contradict
// each other. Observer rules are also dead if they need two values for one key that no
// round writes together.
func (p *Program) DeadRules() (found []Contradiction) {
	t := newTheory(p)
	protocol, observer := t.free(), t.free()
	for id, r := range p.Relations {
		observer.keys[id] = r.Key
	}
	for id, rules := range t.rules {
		switch r := p.Relations[id]; {
		case RelID(id) == p.Never, r.Claims, r.For != "" && r.Purpose != StoredHelper:
		case t.observed[id] && (t.derived[id] || r.Ghost):
			dead := observer.deadClauses(rules)
			found = append(found, slices.DeleteFunc(dead, func(c Contradiction) bool { return c.Simultaneous })...)
		default:
			found = append(found, protocol.deadClauses(rules)...)
		}
	}
	return found
}

// RestatingRules returns the @next rules of the accepted relations that can derive only tuples
// that already hold, and that no deletion or update removes in the same round. Unlike [Rule.Keeps],
// it sees through equalities and deductive rules.
func (p *Program) RestatingRules(accept func(RelID) bool) (found []*Rule) {
	x := newTheory(p).free()
	x.unfolded = x.derived
	for i := range p.Rules {
		r := &p.Rules[i]
		relation := r.Head.Relation
		if h := p.Relations[relation]; h.Purpose == StoredHelper {
			relation, _ = p.Lookup(h.For)
		}
		if r.Timing == Inductive && accept(relation) &&
			x.refutes(func(b *branch) bool { return b.deriveWithout(r, relation) }) &&
			!x.refutes(func(b *branch) bool { return b.assume(r.Body, currentInstant, unbound(r), nil) }) &&
			(r.Generated() || !x.mayOverride(r, relation)) {
			found = append(found, r)
		}
	}
	return found
}

// mayOverride reports whether a rule that restates tuples can change the next round: by keeping a
// tuple that is deleted or replaced, or by dropping the other values of its key.
func (t *tableau) mayOverride(r *Rule, id RelID) bool {
	relation := t.program.Relations[id]
	var columns []int
	for column := range relation.Arity() {
		columns = append(columns, column)
	}
	for _, deletion := range t.helperRules(id, DeleteHelper) {
		together := func(b *branch) bool {
			_, _, open := b.deriveBoth(r, deletion, columns)
			return open
		}
		if !t.refutes(together) {
			return true
		}
	}
	// If the key stays unique with this rule, then the rule competes with no other value.
	return relation.Key != nil && t.uniqueKeys()[id] == nil
}

// deriveWithout requires that a rule derives a tuple that another relation does not hold now.
func (b *branch) deriveWithout(r *Rule, other RelID) bool {
	args := make([]symbol, len(r.Head.Args))
	for i := range args {
		args[i] = b.fresh()
	}
	b.absent = append(b.absent, tuple{other, currentInstant, args})
	if r.Timing == Deductive {
		b.present = append(b.present, tuple{r.Head.Relation, currentInstant, args})
	}
	return b.derive(r, tuple{r.Head.Relation, currentInstant, args}, nil)
}

// deadClauses applies dead to each source clause, which may have been rewritten to several rules.
func (t *tableau) deadClauses(rules []*Rule) (found []Contradiction) {
	for _, clause := range adjacent(rules, samePosition) {
		if c, dead := t.dead(clause); dead {
			found = append(found, c)
		}
	}
	return found
}

// deadCombinations is like deadClauses, but also finds each dead combination of a live clause's branches.
func (t *tableau) deadCombinations(rules []*Rule) (found []Contradiction) {
	sameBranches := func(a, b *Rule) bool { return slices.Equal(a.Branches, b.Branches) }
	for _, clause := range adjacent(rules, samePosition) {
		if dead := t.deadClauses(clause); dead != nil || clause[0].Branches == nil {
			found = append(found, dead...)
			continue
		}
		for _, combination := range adjacent(clause, sameBranches) {
			if c, dead := t.dead(combination); dead {
				c.Pos, c.Branch = combination[0].Origin(), true
				found = append(found, c)
			}
		}
	}
	return found
}

func samePosition(a, b *Rule) bool { return a.Pos == b.Pos }

// adjacent splits rules into runs of equivalent ones.
func adjacent(rules []*Rule, same func(a, b *Rule) bool) (runs [][]*Rule) {
	for len(rules) > 0 {
		n := 1
		for n < len(rules) && same(rules[0], rules[n]) {
			n++
		}
		runs, rules = append(runs, rules[:n]), rules[n:]
	}
	return runs
}

// dead reports whether none of the rules fires in any state.
func (t *tableau) dead(rules []*Rule) (Contradiction, bool) {
	refuted := func(t *tableau, r *Rule, body []Literal) bool {
		return t.refutes(func(b *branch) bool { return b.assume(body, currentInstant, unbound(r), nil) })
	}
	allRefuted := func(t *tableau) bool {
		return !slices.ContainsFunc(rules, func(r *Rule) bool { return !refuted(t, r, r.Body) })
	}
	if len(rules) == 0 || !allRefuted(t) {
		return Contradiction{}, false
	}
	t = t.withFewestKeys(allRefuted)
	p, r := t.program, rules[0]
	c := t.contradiction(r.Pos)
	c.Premises = r.Body
	for i := range slices.Backward(r.Body) {
		if fewer := slices.Delete(slices.Clone(c.Premises), i, i+1); refuted(t, r, fewer) {
			c.Premises = fewer
		}
	}
	var texts []string
	for _, l := range c.Premises {
		texts = append(texts, p.FormatLiteral(r, l))
	}
	generated := func(l Literal) bool { return l.Kind != Comparison && p.Relations[l.Atom.Relation].For != "" }
	switch last := len(texts) - 1; {
	case len(rules) > 1 && rules[1].Pos == r.Pos, slices.ContainsFunc(c.Premises, generated):
		c.Text = "the premises of this rule cannot hold together"
	case last == 0 && c.Simultaneous:
		c.Text = texts[0] + " cannot hold"
	case last == 0:
		c.Text = texts[0] + " holds in no state"
	default:
		c.Text = strings.Join(texts[:last], ", ") + " and " + texts[last] + " cannot hold together"
	}
	c.Text += p.becauseOfKey(c)
	return c, true
}

// withFewestKeys returns a copy of t with a minimal set of declared keys for a refutation. It
// prefers the keys that are known to be unique.
func (t *tableau) withFewestKeys(refuted func(*tableau) bool) *tableau {
	x := *t
	x.keys = slices.Clone(t.keys)
	var declared []int
	for id, r := range t.program.Relations {
		if r.Key != nil && t.keys[id] != nil {
			declared = append(declared, id)
			x.keys[id] = nil
		}
	}
	if declared == nil || refuted(&x) {
		return &x
	}
	copy(x.keys, t.keys)
	for _, unique := range []bool{false, true} {
		for _, id := range declared {
			if unique != (t.uniqueKeys()[id] != nil) {
				continue
			}
			x.keys[id] = nil
			if !refuted(&x) {
				x.keys[id] = t.keys[id]
			}
		}
	}
	return &x
}

// contradiction returns a contradiction that rests on the declared keys of t.
func (t *tableau) contradiction(at Position) Contradiction {
	c := Contradiction{Pos: at, Key: NoRelation}
	for id, r := range t.program.Relations {
		switch {
		case r.Key == nil || t.keys[id] == nil:
		case t.uniqueKeys()[id] == nil:
			c.Key, c.Simultaneous = RelID(id), true
			return c
		case c.Key == NoRelation:
			c.Key = RelID(id)
		}
	}
	return c
}

func (p *Program) becauseOfKey(c Contradiction) string {
	if c.Key == NoRelation {
		return ""
	}
	text := fmt.Sprintf(", because %s keeps only the latest value for each key", p.Relations[c.Key].Name)
	if c.Simultaneous {
		return " unless one round writes several values for a key" + text
	}
	return text
}

// Describe states what the contradiction proves about an invariant, which subject names.
func (c Contradiction) Describe(subject string) string {
	part := "one rule of "
	if c.Branch {
		part = "one case of "
	}
	switch {
	case c.Simultaneous && c.Partial:
		return part + subject + " misses replaced values: " + c.Text
	case c.Simultaneous:
		return subject + " misses replaced values: " + c.Text
	case c.Partial:
		return part + subject + " never fires: " + c.Text
	}
	return "no state at all violates " + subject + ": " + c.Text
}

// String states why the invariant is listed.
func (q TrivialInvariant) String() string {
	subject := fmt.Sprintf("invariant %q", q.Name)
	if q.Reason.Simultaneous || q.Reason.Partial {
		return q.Reason.Describe(subject)
	}
	return subject + " is trivial: " + q.Reason.Text
}

// Hint suggests a fix, or is empty.
func (c Contradiction) Hint() string {
	if c.Key == NoRelation {
		return ""
	}
	return "to compare old and new values, copy them into a ghost relation without a key"
}
