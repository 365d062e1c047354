package dedalus

import (
	"fmt"
	"slices"

	"molly/datalog"
)

// home returns the atom whose first column is the rule's location: the first positive atom without
// an absolute time, else the first positive one, else nil. Roles come last.
func (c *clause) home() *atom {
	var timed *atom
	for _, l := range c.body {
		if l.kind != datalog.Positive || len(l.atom.args) == 0 || l.atom.role || l.count != nil && (!l.count.binds || l.count.location() == nil) {
			continue
		}
		if !l.atom.when.given() {
			return l.atom
		}
		if timed == nil {
			timed = l.atom
		}
	}
	if timed == nil {
		return c.roleHome()
	}
	return timed
}

// checkLocations checks the locations of a rule's premises and head.
func (ch *checker) checkLocations(c *clause) {
	if c.timing == datalog.Deductive || len(c.cols) == 0 || ch.ghost(c.name) {
		return
	}
	home := c.home()
	if c.timing == datalog.Asynchronous && !ch.sender(c, home) || home == nil {
		return
	}
	if c.timing == datalog.Asynchronous && c.sendsToItself() && !ch.waitsInQueue(c.name) {
		ch.warn(c.cols[0].span, "self-send", "this message goes from its sender to itself, so it is never lost",
			"the receiver is the first column of the head; for local state, use `@next`",
			ch.note(home.args[0].span, "the sender"))
		ch.fix("write `@next`", c.when.replace("next"))
	}
	for _, l := range c.body {
		if l.kind != datalog.Positive || len(l.atom.args) == 0 || l.atom == home || l.atom.role {
			continue
		}
		if l.atom.when.given() && !home.when.given() {
			continue
		}
		if location := l.atom.args[0]; !sameTerm(location, home.args[0]) {
			ch.warn(location.span, "several-places", "this rule joins relations at several locations",
				"send the data in a message (@async); otherwise the rule runs at the location of its first premise",
				ch.note(home.args[0].span, "the rule runs here"))
			break
		}
	}
	if location := c.cols[0].expr; c.timing == datalog.Inductive && !sameTerm(location, home.args[0]) {
		ch.warn(location.span, "remote-write", "this rule writes remote state without a message",
			"use `@async`, or derive the tuple at the rule's own location",
			ch.note(home.args[0].span, "the rule runs here"))
	}
}

// sendsToItself reports whether the receiver is the sender, whichever branches the rule takes.
func (c *clause) sendsToItself() bool {
	return !slices.ContainsFunc(c.combinations(), func(v *clause) bool {
		return v.location() == nil || !v.equal(v.cols[0].expr, v.location())
	})
}

// equal reports whether two terms are equal whenever the rule fires: they are identical, or linked
// by a chain of equalities.
func (c *clause) equal(a, b *expr) bool {
	same := []*expr{a}
	for i := 0; i < len(same); i++ {
		if sameTerm(same[i], b) {
			return true
		}
		for _, l := range c.body {
			if l.kind != datalog.Comparison || l.op != datalog.Equal {
				continue
			}
			for _, pair := range [][2]*expr{{l.left, l.right}, {l.right, l.left}} {
				known := func(e *expr) bool { return sameTerm(e, pair[1]) }
				if sameTerm(pair[0], same[i]) && !slices.ContainsFunc(same, known) {
					same = append(same, pair[1])
				}
			}
		}
	}
	return false
}

// sender checks that an asynchronous rule has a valid sender.
func (ch *checker) sender(c *clause, home *atom) bool {
	switch {
	case home == nil:
		ch.fail(c.span, "sender", "this message has no sender",
			"the sender is the first column of the first positive premise, but no premise is positive")
	case home.args[0].kind == datalog.Expression:
		ch.fail(home.args[0].span, "sender", "the sender of a message cannot be an expression",
			"use a variable or a constant")
	default:
		return true
	}
	return false
}

// globalOrigin records why a relation is global state: its rule joins several locations or reads crash or
// outage.
type globalOrigin struct {
	at   span
	text string
}

// observers warns if the protocol reads global state, which no real node could: the built-ins
// crash and outage, relations derived from several locations, and their consequences.
func (ch *checker) observers() {
	found := map[string]globalOrigin{}
	for _, b := range builtins {
		if ch.observed(b.name) && ch.byName[b.name] != nil {
			found[b.name] = globalOrigin{}
		}
	}
	for _, c := range ch.clauses {
		if at, joins := ch.joinsLocations(c); joins {
			if _, ok := found[c.name]; !ok {
				found[c.name] = globalOrigin{at, fmt.Sprintf("%s is global state: this rule joins several locations", c.name)}
			}
		}
	}
	for again := true; again; {
		again = false
		for _, c := range ch.clauses {
			if ch.canceled() {
				return
			}
			if _, ok := found[c.name]; ok || c.fact || c.timing != datalog.Deductive {
				continue
			}
			c.atoms(func(a *atom, _ bool) {
				o, ok := found[a.name]
				if _, done := found[c.name]; done || !ok {
					return
				}
				if ch.observed(a.name) {
					o = globalOrigin{a.span, fmt.Sprintf("%s is global state: this rule reads %s", c.name, a.name)}
				}
				found[c.name] = o
				again = true
			})
		}
	}
	for _, d := range ch.declarations {
		if o, global := found[d.name]; global && !d.ghost && !ch.offNodes[d.name] && !ch.observed(d.name) {
			ch.warn(d.span, "remote-read", fmt.Sprintf("the protocol stores %s, which is global state", d.name),
				"send the data in a message (@async); if only invariants read it, declare it ghost", ch.note(o.at, o.text))
		}
	}
	for _, c := range ch.clauses {
		if c.fact || c.timing == datalog.Deductive || ch.ghost(c.name) || ch.offNodes[c.name] {
			continue
		}
		c.atoms(func(a *atom, _ bool) {
			o, ok := found[a.name]
			switch {
			case !ok || ch.ghost(a.name):
			case ch.observed(a.name):
				ch.warn(a.span, "remote-read", "protocol rules cannot observe "+a.name,
					a.name+" is only for invariants and their helper relations")
			default:
				ch.warn(a.span, "remote-read", fmt.Sprintf("the protocol reads %s, which is global state", a.name),
					"send the data in a message (@async)", ch.note(o.at, o.text))
			}
		})
	}
}

// joinsLocations reports whether a deductive rule has several locations among its
// head and its premises, and where the second one is.
func (ch *checker) joinsLocations(c *clause) (span, bool) {
	if c.fact || c.timing != datalog.Deductive || len(c.cols) == 0 {
		return span{}, false
	}
	first := c.cols[0].expr
	at, joins := span{}, false
	c.atoms(func(a *atom, _ bool) {
		if len(a.args) > 0 && !joins && !ch.observed(a.name) && (!a.role || a == c.home()) && !sameTerm(a.args[0], first) {
			at, joins = a.args[0].span, true
		}
	})
	return at, joins
}
