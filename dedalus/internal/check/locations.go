package check

import (
	"fmt"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
)

// checkLocations checks the locations of a rule's premises and head.
func checkLocations(u *unit.Unit, c *ast.Clause) {
	if c.Timing == datalog.Deductive || len(c.Cols) == 0 || u.Ghost(c.Name) {
		return
	}
	home := c.Home()
	if (c.Timing == datalog.Asynchronous && !sender(u, c, home)) || home == nil {
		return
	}
	if c.Timing == datalog.Asynchronous {
		selfSend(u, c, home)
	}
	for _, l := range c.Body {
		if l.Kind != datalog.Positive || len(l.Atom.Args) == 0 || l.Atom == home || l.Atom.Role {
			continue
		}
		if l.Atom.When.Given() && !home.When.Given() {
			continue
		}
		if location := l.Atom.Args[0]; !ast.SameTerm(location, home.Args[0]) {
			u.Warn(location.Span, report.CodeSeveralPlaces, "this rule joins relations at several locations",
				"send the data in a message (@async); otherwise the rule runs at the location of its first premise",
				u.Note(home.Args[0].Span, "the rule runs here"))
			break
		}
	}
	if location := c.Cols[0].Expr; c.Timing == datalog.Inductive && !ast.SameTerm(location, home.Args[0]) {
		u.Warn(location.Span, "remote-write", "this rule writes remote state without a message",
			"use `@async`, or derive the tuple at the rule's own location",
			u.Note(home.Args[0].Span, "the rule runs here"))
	}
}

// sender checks that an asynchronous rule has a valid sender.
func sender(u *unit.Unit, c *ast.Clause, home *ast.Atom) bool {
	switch {
	case home == nil:
		u.Fail(c.Span, "sender", "this message has no sender",
			"the sender is the first column of the first positive premise, but no premise is positive")
	case home.Args[0].Kind == datalog.Expression:
		u.Fail(home.Args[0].Span, "sender", "the sender of a message cannot be an expression",
			"use a variable or a constant")
	default:
		return true
	}
	return false
}

// globalOrigin records why a relation is global state: its rule joins several locations or reads crash or
// outage.
type globalOrigin struct {
	at   ast.Span
	text string
}

// Observers warns if the protocol reads global state, which no real node could: the built-ins
// crash and outage, relations derived from several locations, and their consequences.
func Observers(u *unit.Unit) {
	found := map[string]globalOrigin{}
	for _, b := range unit.Builtins {
		if u.Observed(b.Name) && u.ByName[b.Name] != nil {
			found[b.Name] = globalOrigin{}
		}
	}
	for _, c := range u.Clauses {
		if at, joins := joinsLocations(u, c); joins {
			if _, ok := found[c.Name]; !ok {
				found[c.Name] = globalOrigin{at, fmt.Sprintf("%s is global state: this rule joins several locations", c.Name)}
			}
		}
	}
	for again := true; again; {
		again = false
		for _, c := range u.Clauses {
			if u.Canceled() {
				return
			}
			if _, ok := found[c.Name]; ok || c.Fact || c.Timing != datalog.Deductive {
				continue
			}
			c.Atoms(func(a *ast.Atom, _ bool) {
				o, ok := found[a.Name]
				if _, done := found[c.Name]; done || !ok {
					return
				}
				if u.Observed(a.Name) {
					o = globalOrigin{a.Span, fmt.Sprintf("%s is global state: this rule reads %s", c.Name, a.Name)}
				}
				found[c.Name] = o
				again = true
			})
		}
	}
	for _, d := range u.Declarations {
		if o, global := found[d.Name]; global && !d.Ghost && !u.OffNodes[d.Name] && !u.Observed(d.Name) {
			u.Warn(d.Span, report.CodeRemoteRead, fmt.Sprintf("the protocol stores %s, which is global state", d.Name),
				"send the data in a message (@async); if only invariants read it, declare it ghost", u.Note(o.at, o.text))
		}
	}
	for _, c := range u.Clauses {
		if c.Fact || (c.Timing == datalog.Deductive && !u.NodeTimer(c)) || u.Ghost(c.Name) || u.OffNodes[c.Name] {
			continue
		}
		c.Atoms(func(a *ast.Atom, _ bool) {
			o, ok := found[a.Name]
			switch {
			case !ok || u.Ghost(a.Name):
			case u.Observed(a.Name):
				u.Warn(a.Span, report.CodeRemoteRead, "protocol rules cannot observe "+a.Name,
					a.Name+" is only for invariants and their helper relations")
			default:
				hint := "send the data in a message (@async)"
				if c.Name == a.Name && c.Timing == datalog.Inductive {
					hint += "; if only invariants read it, declare it ghost"
				}
				u.Warn(a.Span, report.CodeRemoteRead, fmt.Sprintf("the protocol reads %s, which is global state", a.Name),
					hint, u.Note(o.at, o.text))
			}
		})
	}
}

// joinsLocations reports whether a deductive rule has several locations among its
// head and its premises, and where the second one is.
func joinsLocations(u *unit.Unit, c *ast.Clause) (ast.Span, bool) {
	if c.Fact || c.Timing != datalog.Deductive || len(c.Cols) == 0 {
		return ast.Span{}, false
	}
	first := c.Cols[0].Expr
	at, joins := ast.Span{}, false
	c.Atoms(func(a *ast.Atom, _ bool) {
		if len(a.Args) > 0 && !joins && !u.Observed(a.Name) && (!a.Role || a == c.Home()) && !ast.SameTerm(a.Args[0], first) {
			at, joins = a.Args[0].Span, true
		}
	})
	return at, joins
}
