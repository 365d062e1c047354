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
}

// TrivialInvariant is an invariant that says nothing about the protocol.
type TrivialInvariant struct {
	Property
	Reason Contradiction
}

// TrivialInvariants returns the invariants that no state can violate, and whether that leaves
// nothing to verify. A state gives the protocol's relations any tuples, with one value per key, and
// derives the other relations by their observer rules. A never invariant is also listed if only one
// of its rules is trivial.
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
			if reasons = never.deadClauses(rules); reasons != nil {
				_, whole := never.dead(rules)
				all = all && whole
			}
		default:
			if c, trivial := post.dead(rules); trivial {
				reasons = append(reasons, c)
			} else if c, trivial = post.impliesPost(rules); trivial {
				reasons = append(reasons, c)
			}
		}
		if all = all && reasons != nil; reasons != nil {
			found = append(found, TrivialInvariant{q, reasons[0]})
		}
	}
	return found, all
}

// impliesPost reports whether post has every tuple that some rules derive for pre.
func (t *tableau) impliesPost(rules []*Rule) (Contradiction, bool) {
	implied := func() bool {
		return !slices.ContainsFunc(rules, func(r *Rule) bool {
			return !t.refutes(func(b *branch) bool { return b.deriveWithout(r, t.program.Post) })
		})
	}
	if !implied() {
		return Contradiction{}, false
	}
	c := Contradiction{Pos: rules[0].Pos, Key: t.neededKey(implied)}
	c.Text = "pre implies post in every state" + t.program.becauseOfKey(c.Key)
	return c, true
}

// DeadRules returns the source rules, other than those of properties, whose own premises contradict
// each other. Observer rules are also dead if they need two values for one key.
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
			found = append(found, observer.deadClauses(rules)...)
		default:
			found = append(found, protocol.deadClauses(rules)...)
		}
	}
	return found
}

// RestatingRules returns the @next rules of the accepted relations that can derive only tuples
// that already hold. Unlike [Rule.Keeps], it sees through equalities and deductive rules.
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
			!x.refutes(func(b *branch) bool { return b.assume(r.Body, currentInstant, unbound(r), nil) }) {
			found = append(found, r)
		}
	}
	return found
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
	for len(rules) > 0 {
		n := 1
		for n < len(rules) && rules[n].Pos == rules[0].Pos {
			n++
		}
		if c, dead := t.dead(rules[:n]); dead {
			found = append(found, c)
		}
		rules = rules[n:]
	}
	return found
}

// dead reports whether none of the rules fires in any state.
func (t *tableau) dead(rules []*Rule) (Contradiction, bool) {
	refuted := func(r *Rule, body []Literal) bool {
		return t.refutes(func(b *branch) bool { return b.assume(body, currentInstant, unbound(r), nil) })
	}
	allRefuted := func() bool {
		return !slices.ContainsFunc(rules, func(r *Rule) bool { return !refuted(r, r.Body) })
	}
	if len(rules) == 0 || !allRefuted() {
		return Contradiction{}, false
	}
	p, r := t.program, rules[0]
	c := Contradiction{Pos: r.Pos, Premises: r.Body, Key: t.neededKey(allRefuted)}
	for i := len(r.Body) - 1; i >= 0; i-- {
		if fewer := slices.Delete(slices.Clone(c.Premises), i, i+1); refuted(r, fewer) {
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
	case last == 0:
		c.Text = texts[0] + " holds in no state"
	default:
		c.Text = strings.Join(texts[:last], ", ") + " and " + texts[last] + " cannot hold together"
	}
	c.Text += p.becauseOfKey(c.Key)
	return c, true
}

// neededKey returns a keyed relation without whose key a refutation fails, or NoRelation.
func (t *tableau) neededKey(refuted func() bool) RelID {
	for id, r := range t.program.Relations {
		if r.Key == nil || t.keys[id] == nil {
			continue
		}
		t.keys[id] = nil
		needed := !refuted()
		if t.keys[id] = r.Key; needed {
			return RelID(id)
		}
	}
	return NoRelation
}

func (p *Program) becauseOfKey(id RelID) string {
	if id == NoRelation {
		return ""
	}
	return fmt.Sprintf(", because %s keeps only the latest value for each key", p.Relations[id].Name)
}

// Hint suggests a fix, or is empty.
func (c Contradiction) Hint() string {
	if c.Key == NoRelation {
		return ""
	}
	return "to compare old and new values, copy them into a ghost relation without a key"
}
