package dedalus

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/dedalus/syntax"
)

// A rule with several heads is one clause per head, each with its own copy of the body. The copies
// have the same source positions, so a diagnostic about the body is reported once.

// maxHeads limits the heads of one rule.
const maxHeads = 32

// heads builds a clause for each head of a fact or rule, and each combination of its branches. The
// clauses of one head are adjacent. It returns nil on error.
func (b *builder) heads(n *syntax.Tree) (list []*clause) {
	b.broken = false
	effects := n.Effects()
	switch {
	case len(effects) > 1 && n.Body == nil:
		b.fail(spanOf(effects[1].Head.Name), "heads", "a fact cannot have several heads",
			"end each fact with `;`, or add `:-` and the premises")
		return nil
	case len(effects) > maxHeads:
		b.fail(spanOf(effects[maxHeads].Head.Name), "heads", fmt.Sprintf("this rule has more than %d heads", maxHeads),
			"derive one relation here, and read it in several rules")
		return nil
	}
	bodies := b.combinations(n.Body)
	sharing := make([][]*clause, len(bodies))
	for _, e := range effects {
		for i, body := range bodies {
			c := b.clause(n, e, body)
			list, sharing[i] = append(list, c), append(sharing[i], c)
		}
	}
	if b.broken {
		return nil
	}
	for i, c := range list {
		body := i % len(bodies)
		if len(effects) > 1 {
			c.heads = sharing[body]
		}
		if len(bodies) > 1 {
			c.variants = list[i-body:][:len(bodies)]
		}
	}
	return list
}

// otherHeads returns the other clauses that share the body of c.
func (c *clause) otherHeads() []*clause {
	return slices.DeleteFunc(slices.Clone(c.heads), func(h *clause) bool { return h.pos == c.pos })
}

// eachSharedVariable calls yield for the variables of the clause and of its other heads.
func (c *clause) eachSharedVariable(yield func(*expr)) {
	c.eachVariable(yield)
	for _, h := range c.otherHeads() {
		(&clause{cols: h.cols}).eachVariable(yield)
	}
}

// sharedBodies rejects the heads whose result the other heads of their rule would seem to use.
func (ch *checker) sharedBodies() {
	for _, c := range ch.clauses {
		if c.heads == nil {
			continue
		}
		for _, col := range c.cols {
			ch.sharedColumn(c, col)
		}
	}
}

func (ch *checker) sharedColumn(c *clause, col column) {
	uses := func(h *clause) bool {
		return slices.ContainsFunc(h.cols, func(other column) bool {
			return other.aggregate == datalog.NoAggregate && (&clause{cols: []column{other}}).variableNames()[col.name]
		})
	}
	others := c.otherHeads()
	user := slices.IndexFunc(others, uses)
	switch {
	case col.choose:
		ch.fail(col.function, "heads", "a head with choose cannot share its body: the other heads would fire for every option",
			"make the choice in a rule of its own and read the result here; to handle one message at a time, declare a `queue`")
	case (col.aggregate == datalog.Max || col.aggregate == datalog.Min) && user >= 0:
		ch.fail(col.function, "heads",
			fmt.Sprintf("%s takes the %s of %s, but %s would be derived for every %[3]s", c.name, col.aggregate, col.name, others[user].name),
			"compute the "+col.aggregate.String()+" in a rule of its own and read the result here")
	case col.kind == datalog.Wildcard && c.may && c.deletes && c == c.heads[0]:
		ch.fail(col.span, "heads", "the first head names the input of an optional rule, so it cannot have a wildcard",
			"put another head first")
	}
}

// onlyReplies reports whether a relation is only sent, by rules that have another head which is read.
// Such a rule has an effect even if no node handles the message.
func (ch *checker) onlyReplies(r *relation) bool {
	read := func(h *clause) bool { return len(ch.byName[h.name].reads) > 0 }
	return !slices.ContainsFunc(ch.clauses, func(c *clause) bool {
		return c.name == r.name && (c.timing != datalog.Asynchronous || !slices.ContainsFunc(c.heads, read))
	})
}

// follow rewrites a further head of a may or fault rule. The first head's input decides for all:
//
//	q(Y) :- body, p.occurs(X);
func (s *desugaring) follow(c *clause) []*clause {
	result := *c
	result.limit = nil
	result.body = append(slices.Clip(c.body), s.decisions[c.heads[0].pos])
	return []*clause{&result}
}

// headPositions returns the positions of the relation names in the heads of a clause. It does not
// parse the clause again, which would double the time to load a program.
func headPositions(c *syntax.Clause) (list []datalog.Position) {
	for i, role := range c.Roles() {
		if role == syntax.RoleHead {
			list = append(list, position(c.Tokens[i].Pos))
		}
	}
	return list
}
