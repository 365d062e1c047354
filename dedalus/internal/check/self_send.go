package check

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/form/queue"
	"molly/dedalus/internal/unit"
)

const selfSendMessage = "this message goes from its sender to itself, so it is never lost"

// selfSend warns of a message whose receiver is always its sender. That is the way to queue a
// local event, so a queued message is suspect only if another role could be meant to send it.
func selfSend(u *unit.Unit, c *ast.Clause, home *ast.Atom) {
	if !sendsToItself(c) {
		return
	}
	queued := queue.WaitsInQueue(u, c.Name)
	if other := otherSender(u, c, home); other != nil {
		warnOfRoleOrder(u, c, home, other)
	} else if !queued {
		u.Warn(c.Cols[0].Span, "self-send", selfSendMessage,
			"the receiver is the first column of the head; for local state, use `@next`",
			u.Note(home.Args[0].Span, "the sender"))
	}
	if !queued {
		u.Fix("write `@next`", c.When.Replace("next"))
	}
}

// otherSender returns a role premise whose node could be meant to send the message of c. It returns
// nil if the rule states its location, by a premise that is not a role or by a local head.
func otherSender(u *unit.Unit, c *ast.Clause, home *ast.Atom) (found *ast.Atom) {
	isProtocol := func(h *ast.Clause) bool { return !u.Ghost(h.Name) }
	if !home.Role || slices.ContainsFunc(localHeads(c, home), isProtocol) {
		return nil
	}
	for _, l := range c.OuterPremises() {
		if l.Kind != datalog.Positive || !l.TestsRole() || len(l.Atom.Args) != 1 {
			continue
		}
		node := l.Atom.Args[0]
		if node.Kind == datalog.Expression || equal(c, node, home.Args[0]) {
			continue
		}
		column := slices.IndexFunc(c.Cols, func(col ast.Column) bool { return equal(c, col.Expr, node) })
		if column < 0 && otherHeadGoesTo(c, node) {
			continue // the role is there for the other head
		}
		if column >= 0 && c.Cols[column].Aggregate == datalog.NoAggregate {
			return l.Atom // a message usually names its sender
		}
		if found == nil {
			found = l.Atom
		}
	}
	return found
}

// localHeads returns the heads that are derived at the node of a role premise. Such a head makes
// that node the location, whatever the order of the roles.
func localHeads(c *ast.Clause, role *ast.Atom) []*ast.Clause {
	return slices.DeleteFunc(c.OtherHeads(), func(h *ast.Clause) bool {
		return h.Timing == datalog.Asynchronous || !locatedAt(h, role.Args[0])
	})
}

func otherHeadGoesTo(c *ast.Clause, node *ast.Expr) bool {
	return slices.ContainsFunc(c.OtherHeads(), func(h *ast.Clause) bool { return locatedAt(h, node) })
}

func locatedAt(head *ast.Clause, node *ast.Expr) bool {
	return len(head.Cols) > 0 && ast.SameTerm(head.Cols[0].Expr, node)
}

// warnOfRoleOrder reports a message to the role that runs the rule, although the role other could
// send it. The hint covers both intentions.
func warnOfRoleOrder(u *unit.Unit, c *ast.Clause, home, other *ast.Atom) {
	reason, hasGhost := "the sender, because it is the first role", len(localHeads(c, home)) > 0
	if hasGhost {
		reason = "the sender, because a ghost head has it in the first column"
	}
	var remedy string
	swappable := false
	switch {
	case otherHeadGoesTo(c, other.Args[0]):
		remedy = "give this head its own rule, with that role first"
	case hasGhost || c.Variants != nil:
		remedy = stateLocation(u, other)
	default:
		remedy, swappable = "write that role first", true
	}
	local := "for local state, use `@next`"
	if queue.WaitsInQueue(u, c.Name) {
		local = "for a local event, " + stateLocation(u, home)
	}
	u.Warn(c.Cols[0].Span, "self-send", selfSendMessage,
		fmt.Sprintf("if %s sends it, %s; %s", other.Name, remedy, local),
		u.Note(home.Args[0].Span, reason))
	first, firstKnown := nodeText(home)
	second, secondKnown := nodeText(other)
	if swappable && firstKnown && secondKnown {
		u.Fix(fmt.Sprintf("write `%s(%s)` first", other.Name, second),
			home.Replace(other.Name), home.Args[0].Replace(second),
			other.Replace(home.Name), other.Args[0].Replace(first))
	}
}

// stateLocation returns the advice that makes the node of a role premise the location of its rule.
func stateLocation(u *unit.Unit, role *ast.Atom) string {
	node := role.Args[0]
	if node.Kind != datalog.Variable || u.BuiltinOf(ast.MemberName) == nil {
		return "add a premise that holds at " + role.Name
	}
	return fmt.Sprintf("add the premise `%s(%s, %[2]s)`", ast.MemberName, node.Name)
}

// nodeText returns the source text of a role's argument. That of a constant is unknown, because
// the source may have its name.
func nodeText(role *ast.Atom) (text string, known bool) {
	if role.Args[0].Kind == datalog.Wildcard {
		return "_", true
	}
	return role.Args[0].Name, role.Args[0].Kind == datalog.Variable
}

// sendsToItself reports whether the receiver is the sender, whichever branches the rule takes.
func sendsToItself(c *ast.Clause) bool {
	return !slices.ContainsFunc(c.Combinations(), func(v *ast.Clause) bool {
		return v.Location() == nil || !equal(v, v.Cols[0].Expr, v.Location())
	})
}

// equal reports whether two terms are equal whenever the rule fires: they are identical, or linked
// by a chain of equalities.
func equal(c *ast.Clause, a, b *ast.Expr) bool {
	same := []*ast.Expr{a}
	for i := 0; i < len(same); i++ {
		if ast.SameTerm(same[i], b) {
			return true
		}
		for _, l := range c.Body {
			if l.Kind != datalog.Comparison || l.Op != datalog.Equal {
				continue
			}
			for _, pair := range [][2]*ast.Expr{{l.Left, l.Right}, {l.Right, l.Left}} {
				known := func(e *ast.Expr) bool { return ast.SameTerm(e, pair[1]) }
				if ast.SameTerm(pair[0], same[i]) && !slices.ContainsFunc(same, known) {
					same = append(same, pair[1])
				}
			}
		}
	}
	return false
}
