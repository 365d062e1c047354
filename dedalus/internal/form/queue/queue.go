// Package queue implements queue declarations.
package queue

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
)

// maxQueued limits the relations of one queue, because each one reads all that precede it.
const maxQueued = 32

// Read reads a declaration. It replaces each queue of another file whose relations it repeats.
func Read(u *unit.Unit, names []*syntax.Name) {
	var q ast.Queue
	for _, n := range names {
		q = append(q, ast.Named{Span: ast.SpanOf(n.Name), Name: n.Name.Value})
	}
	u.Queues = slices.DeleteFunc(u.Queues, func(earlier ast.Queue) bool {
		return earlier[0].Pos.File != q[0].Pos.File && len(without(earlier, q)) == 0
	})
	u.Queues = append(u.Queues, q)
}

// without returns the relations of q that another queue lacks.
func without(q, other ast.Queue) ast.Queue {
	return slices.DeleteFunc(slices.Clone(q), func(n ast.Named) bool { return other.Has(n.Name) })
}

// overlapHint returns the hint for a relation of q that is already in a queue.
func overlapHint(u *unit.Unit, q ast.Queue, name string) string {
	first := u.Queues[slices.IndexFunc(u.Queues, func(other ast.Queue) bool { return other.Has(name) })]
	if first[0].Pos.File == q[0].Pos.File {
		return "a relation can be in one queue"
	}
	var names []string
	for _, n := range slices.Concat(first, without(q, first)) {
		names = append(names, n.Name)
	}
	return "to extend a queue, repeat all of it after the include: `queue " + strings.Join(names, ", ") + ";`"
}

// Check checks that each queued relation is a message, and in only one queue.
func Check(u *unit.Unit) {
	seen := map[string]ast.Span{}
	for _, q := range u.Queues {
		if len(q) > maxQueued {
			u.Fail(q[maxQueued].Span, "queue", fmt.Sprintf("this queue has more than %d relations", maxQueued), "")
		}
		for _, n := range q {
			if first, twice := seen[n.Name]; twice {
				u.Fail(n.Span, "queue", n.Name+" is queued twice", overlapHint(u, q, n.Name), u.Note(first, "first queued here"))
				continue
			}
			seen[n.Name] = n.Span
			queuedRelation(u, n)
		}
		for _, c := range u.Clauses {
			sameQueue(u, c, q)
		}
	}
}

func queuedRelation(u *unit.Unit, n ast.Named) {
	sends := func(c *ast.Clause) bool { return c.Name == n.Name && c.Timing == datalog.Asynchronous }
	bypass := slices.IndexFunc(u.Clauses, func(c *ast.Clause) bool {
		return c.Name == n.Name && !sends(c) && !c.Deletes && !ast.KeepsRelation(c)
	})
	part := slices.IndexFunc(u.Parts, func(d *syntax.Part) bool { return d.Part.Name.Value == n.Name })
	switch sent := slices.ContainsFunc(u.Clauses, sends); {
	case u.Broken && !sent: // the rule may be in the text that was not read
	case !u.Defined(n.Name) && u.BuiltinOf(n.Name) == nil:
		unqueued := slices.DeleteFunc(slices.Clone(u.DefinedNames()), func(name string) bool { return Queued(u, name) })
		near := nearest.Similar(n.Name, unqueued)
		u.Fail(n.Span, "queue", "queued relation "+n.Name+" is not defined", cmp.Or(ast.DidYouMean(near), "send it with an @async rule"))
		u.FixWith(near, n.Replace(near))
	case !sent:
		u.Fail(n.Span, "queue", n.Name+" is not a message: no @async rule derives it",
			"only messages wait in a queue; to queue a local event, let the node send it to itself")
	case bypass >= 0:
		u.Fail(u.Clauses[bypass].Span, "queue", "this clause bypasses the queue of "+n.Name,
			"only @async rules can derive a queued relation; a node can send the tuple to itself", u.Note(n.Span, "queued here"))
	case part >= 0:
		header := u.Parts[part].Header.Name.Value
		u.Fail(n.Span, "queue", fmt.Sprintf("%s is a part of %s, so it cannot be queued by itself", n.Name, header),
			"queue "+header+"; its parts wait with it")
	}
}

// Queued reports whether a relation is in a queue.
func Queued(u *unit.Unit, name string) bool {
	return slices.ContainsFunc(u.Queues, func(q ast.Queue) bool { return q.Has(name) })
}

// sameQueue warns if a rule needs two messages of one queue in the same round, or counts them.
func sameQueue(u *unit.Unit, c *ast.Clause, q ast.Queue) {
	handled := func(l *ast.Literal) bool {
		if l.Kind != datalog.Positive || !q.Has(l.Atom.Name) || l.Atom.When.Given() || len(l.Atom.Args) == 0 {
			return false
		}
		return u.Declared[l.Atom.Name] == nil && !u.Written(l.Atom.Name)
	}
	const hint = "store each message when it is handled, and read the stored relation here"
	var first *ast.Atom
	for _, l := range c.Body {
		switch {
		case !handled(l):
		case counted(c, l):
			u.Warn(l.Span, "same-queue", "a node handles one "+l.Atom.Name+" per round, so this counts at most one", hint)
		case l.Count != nil:
		case first == nil:
			first = l.Atom
		case first.Name != l.Atom.Name && ast.SameTerm(first.Args[0], l.Atom.Args[0]):
			u.Warn(l.Span, "same-queue", fmt.Sprintf("%s and %s are in one queue, so a node never handles both in the same round", first.Name, l.Atom.Name), hint)
		}
	}
}

// counted reports whether a premise at one node binds a variable that the rule counts.
func counted(c *ast.Clause, l *ast.Literal) bool {
	binds := func(v *ast.Expr) bool {
		return slices.ContainsFunc(l.Atom.Args[1:], func(arg *ast.Expr) bool { return ast.SameTerm(arg, v) })
	}
	if l.Count != nil {
		return slices.ContainsFunc(l.Count.Variables, binds) && l.Count.Location() != nil && ast.SameTerm(l.Count.Location(), l.Atom.Args[0])
	}
	return c.Timing != datalog.Asynchronous && slices.ContainsFunc(c.Cols, func(col ast.Column) bool {
		return col.Aggregate == datalog.Count && binds(col.Expr) && ast.SameTerm(c.Cols[0].Expr, l.Atom.Args[0])
	})
}

// Lower records the declarations in the program, whose failure model determines their rules.
func Lower(u *unit.Unit, p *datalog.Program) {
	if u.LegacyQueues {
		return
	}
	for _, q := range u.Queues {
		var lowered datalog.Queue
		for _, n := range q {
			id, _ := p.Lookup(n.Name)
			lowered.Relations, lowered.Positions = append(lowered.Relations, id), append(lowered.Positions, n.Pos)
		}
		p.Queues = append(p.Queues, lowered)
	}
}

// WaitsInQueue reports whether a relation is queued, or is a part of a queued header.
func WaitsInQueue(u *unit.Unit, name string) bool {
	return Queued(u, name) || slices.ContainsFunc(u.Parts, func(d *syntax.Part) bool {
		return d.Part.Name.Value == name && Queued(u, d.Header.Name.Value)
	})
}
