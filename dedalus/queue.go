package dedalus

import (
	"cmp"
	"fmt"
	"slices"

	"molly/datalog"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
)

// maxQueued limits the relations of one queue, because each one reads all that precede it.
const maxQueued = 32

// queue lists message relations of which a node handles one tuple per round.
type queue []named

func (ld *loading) readQueue(names []*syntax.Name) {
	var q queue
	for _, n := range names {
		q = append(q, named{spanOf(n.Name), n.Name.Value})
	}
	ld.queues = append(ld.queues, q)
}

// queueDeclarations checks that each queued relation is a message, and in only one queue.
func (ch *checker) queueDeclarations() {
	seen := map[string]span{}
	for _, q := range ch.queues {
		if len(q) > maxQueued {
			ch.fail(q[maxQueued].span, "queue", fmt.Sprintf("this queue has more than %d relations", maxQueued), "")
		}
		for _, n := range q {
			if first, twice := seen[n.name]; twice {
				ch.fail(n.span, "queue", n.name+" is queued twice", "a relation can be in one queue", ch.note(first, "first queued here"))
				continue
			}
			seen[n.name] = n.span
			ch.queuedRelation(n)
		}
		for _, c := range ch.clauses {
			ch.sameQueue(c, q)
		}
	}
}

func (ch *checker) queuedRelation(n named) {
	sends := func(c *clause) bool { return c.name == n.name && c.timing == datalog.Asynchronous }
	bypass := slices.IndexFunc(ch.clauses, func(c *clause) bool {
		return c.name == n.name && !sends(c) && !c.deletes && !keepsRelation(c)
	})
	part := slices.IndexFunc(ch.parts, func(d *syntax.Part) bool { return d.Part.Name.Value == n.name })
	switch sent := slices.ContainsFunc(ch.clauses, sends); {
	case ch.broken && !sent: // the rule may be in the text that was not read
	case !ch.defined(n.name) && ch.builtinOf(n.name) == nil:
		near := nearest.Similar(n.name, ch.definedNames())
		ch.fail(n.span, "queue", "queued relation "+n.name+" is not defined", cmp.Or(didYouMean(near), "send it with an @async rule"))
		ch.fixWith(near, n.replace(near))
	case !sent:
		ch.fail(n.span, "queue", n.name+" is not a message: no @async rule derives it",
			"only messages wait in a queue; to queue a local event, let the node send it to itself")
	case bypass >= 0:
		ch.fail(ch.clauses[bypass].span, "queue", "this clause bypasses the queue of "+n.name,
			"only @async rules can derive a queued relation; a node can send the tuple to itself", ch.note(n.span, "queued here"))
	case part >= 0:
		header := ch.parts[part].Header.Name.Value
		ch.fail(n.span, "queue", fmt.Sprintf("%s is a part of %s, so it cannot be queued by itself", n.name, header),
			"queue "+header+"; its parts wait with it")
	}
}

func (q queue) has(name string) bool {
	return slices.ContainsFunc(q, func(n named) bool { return n.name == name })
}

func (ch *checker) queued(name string) bool {
	return slices.ContainsFunc(ch.queues, func(q queue) bool { return q.has(name) })
}

// Queueable reports whether a relation is a message that is not queued yet and could be.
func (p *Program) Queueable(name string) bool {
	d := p.loaded
	id, ok := d.Lookup(name)
	if !ok || d.PartOf(id) != nil {
		return false
	}
	local := func(r datalog.Rule) bool { return r.Head.Relation == id && r.Timing != datalog.Asynchronous }
	stated := func(f datalog.Fact) bool { return f.Relation == id }
	return d.Defined(id).IsValid() && !slices.ContainsFunc(d.Rules, local) &&
		!slices.ContainsFunc(d.Facts, stated) && !slices.ContainsFunc(d.Lasting, stated) &&
		!slices.ContainsFunc(d.Inputs, func(in datalog.Input) bool { return in.Relation == id })
}

// sameQueue warns if a rule needs two messages of one queue in the same round, or counts them.
func (ch *checker) sameQueue(c *clause, q queue) {
	handled := func(l *literal) bool {
		if l.kind != datalog.Positive || !q.has(l.atom.name) || l.atom.when.given() || len(l.atom.args) == 0 {
			return false
		}
		return ch.declared[l.atom.name] == nil && !ch.written(l.atom.name)
	}
	const hint = "store each message when it is handled, and read the stored relation here"
	var first *atom
	for _, l := range c.body {
		switch {
		case !handled(l):
		case c.counted(l):
			ch.warn(l.span, "same-queue", "a node handles one "+l.atom.name+" per round, so this counts at most one", hint)
		case l.count != nil:
		case first == nil:
			first = l.atom
		case first.name != l.atom.name && sameTerm(first.args[0], l.atom.args[0]):
			ch.warn(l.span, "same-queue", fmt.Sprintf("%s and %s are in one queue, so a node never handles both in the same round", first.name, l.atom.name), hint)
		}
	}
}

// counted reports whether a premise at one node binds a variable that the rule counts.
func (c *clause) counted(l *literal) bool {
	binds := func(v *expr) bool {
		return slices.ContainsFunc(l.atom.args[1:], func(arg *expr) bool { return sameTerm(arg, v) })
	}
	if l.count != nil {
		return binds(l.count.variable) && l.count.location() != nil && sameTerm(l.count.location(), l.atom.args[0])
	}
	return c.timing != datalog.Asynchronous && slices.ContainsFunc(c.cols, func(col column) bool {
		return col.aggregate == datalog.Count && binds(col.expr) && sameTerm(c.cols[0].expr, l.atom.args[0])
	})
}

// lowerQueues records the declarations in the program, whose failure model determines their rules.
func (ch *checker) lowerQueues(p *datalog.Program) {
	if ch.legacyQueues {
		return
	}
	for _, q := range ch.queues {
		var lowered datalog.Queue
		for _, n := range q {
			id, _ := p.Lookup(n.name)
			lowered.Relations, lowered.Positions = append(lowered.Relations, id), append(lowered.Positions, n.pos)
		}
		p.Queues = append(p.Queues, lowered)
	}
}

// waitsInQueue reports whether a relation is queued, or is a part of a queued header.
func (ch *checker) waitsInQueue(name string) bool {
	return ch.queued(name) || slices.ContainsFunc(ch.parts, func(d *syntax.Part) bool {
		return d.Part.Name.Value == name && ch.queued(d.Header.Name.Value)
	})
}
