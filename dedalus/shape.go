package dedalus

import (
	"fmt"
	"strconv"

	"molly/datalog"
	"molly/internal/base/nearest"
)

// shape checks a single clause: its times, wildcards and aggregates, and that a fact has only
// constants. It also sets the clause's timing.
func (ch *checker) shape(c *clause) {
	ch.hasColumns(c.span, c.name, len(c.cols))
	if c.fact {
		ch.factShape(c)
		return
	}
	ch.headTime(c)
	if c.counts != nil {
		ch.scopeCounts(c)
	}
	if c.may {
		ch.mayRule(c)
	}
	if c.deletes {
		ch.deleteRule(c)
	}
	for i, col := range c.cols {
		if !c.deletes || col.kind != datalog.Wildcard {
			ch.headColumn(c, i, col)
		}
	}
	for _, l := range c.body {
		if l.atom == nil {
			ch.noWildcard(l.left, "a comparison")
			ch.noWildcard(l.right, "a comparison")
			continue
		}
		ch.hasColumns(l.atom.span, l.atom.name, len(l.atom.args))
		for _, a := range l.atom.args {
			if a.kind == datalog.Expression {
				ch.noWildcard(a, "an expression")
			}
		}
		ch.atomTime(l.atom)
	}
}

func (ch *checker) hasColumns(at span, name string, n int) {
	if n == 0 {
		ch.fail(at, "arity", fmt.Sprintf("%s has no columns", name),
			"a relation has at least one column, its location")
	}
}

func (ch *checker) noWildcard(e *expr, where string) {
	e.leaves(func(l *expr) {
		if l.kind == datalog.Wildcard {
			ch.fail(l.span, "wildcard", "wildcard not allowed in "+where, "a wildcard stands for a whole column of an atom in a body")
		}
	})
}

func (ch *checker) factShape(c *clause) {
	if c.defaultOf != nil {
		ch.defaultShape(c)
		return
	}
	switch m := c.when; {
	case !m.given() && c.may:
		ch.fail(c.span, "fact-time", fmt.Sprintf("this input of %s has no time", c.name),
			"an input needs a time or range: write `@1` or `@1..4` before the `;`")
		ch.fixWith("@1", c.last.insertAfter("@1"))
	case !m.given():
		ch.fail(c.span, "fact-time", fmt.Sprintf("this fact of %s has no time", c.name),
			"a fact holds at one time: write `@1` before the `;`")
		ch.fixWith("@1", c.last.insertAfter("@1"))
	case m.word == "next" || m.word == "async":
		ch.fail(m.span, "fact-time", fmt.Sprintf("a fact cannot hold @%s", m.word),
			"a fact holds at one time: write `@1`")
		ch.fixWith("@1", m.span.replace("1"))
	default:
		what := factUnreached
		if c.may {
			what = "this input never holds"
		}
		if ch.absolute(m, what) && m.ranged {
			ch.rangeShape(c)
		}
	}
	for _, col := range c.cols {
		switch {
		case col.aggregate != datalog.NoAggregate:
			ch.fail(col.function, "fact", "aggregate not allowed in a fact", "the arguments of a fact must be constants")
		case col.kind == datalog.Variable:
			ch.fail(col.span, "fact", fmt.Sprintf("variable %s not allowed in a fact", col.name),
				fmt.Sprintf("the arguments of a fact must be constants; for a string, write %q", col.name))
			ch.fix(fmt.Sprintf("write `%q`", col.name), col.span.replace(strconv.Quote(col.name)))
		case col.kind == datalog.Wildcard:
			ch.fail(col.span, "fact", "wildcard not allowed in a fact", "the arguments of a fact must be constants; for every node, write `*`")
		case col.kind == datalog.Expression:
			ch.fail(col.span, "fact", "expression not allowed in a fact", "the arguments of a fact must be constants")
		}
	}
}

// absolute checks an absolute time and records it, so that a run that ends earlier gets a warning
// with the given consequence.
func (ch *checker) absolute(m timeSuffix, consequence string) bool {
	switch {
	case m.word[0] != '-' && (m.word[0] < '0' || m.word[0] > '9'):
		hint := "an absolute time is a number, such as `@1`"
		if near := nearest.Word(m.word, []string{"async", "next"}); near != "" && consequence == unreached {
			hint = fmt.Sprintf("@%s is only for heads", near)
		}
		ch.fail(m.span, "time", fmt.Sprintf("@%s is not a time", m.word), hint)
	case m.time < 1:
		ch.fail(m.span, "time", fmt.Sprintf("invalid time %s", m.word), "times begin at 1")
	default:
		ch.times = append(ch.times, timed{m.span, m.time, consequence, ch.line(m.pos)})
		return true
	}
	return false
}

// unreached is the warning for a premise whose absolute time is after EOT.
const unreached = "this atom is never true"

const factUnreached = "this fact never holds"

func (ch *checker) atomTime(a *atom) {
	m := a.when
	switch {
	case !m.given():
	case m.word == "next" || m.word == "async":
		ch.fail(m.span, "time", fmt.Sprintf("@%s not allowed on a premise", m.word), "@async and @next are only for heads")
		if line := []rune(ch.line(m.pos)); m.pos.Column >= 2 && line[m.pos.Column-2] == '@' {
			at := m.pos
			at.Column--
			ch.fix(fmt.Sprintf("remove `@%s`", m.word), Edit{at, m.width + 1, ""})
		}
	case m.ranged:
		ch.fail(m.whole, "time", "time range not allowed on a premise", "a premise can read one absolute time, such as `@1`; ranges are for facts and inputs")
	default:
		ch.absolute(m, unreached)
	}
}

func (ch *checker) headTime(c *clause) {
	m := c.when
	switch {
	case !m.given():
	case m.ranged:
		ch.fail(m.whole, "time", "time range not allowed in a rule head", "ranges are for facts and inputs")
	case m.word == "next":
		c.timing = datalog.Inductive
	case m.word == "async":
		c.timing = datalog.Asynchronous
	case m.word[0] == '-' || (m.word[0] >= '0' && m.word[0] <= '9'):
		ch.fail(m.span, "time", fmt.Sprintf("absolute time %s not allowed in a rule head", m.word),
			"the head of a rule can have @next or @async; only facts and premises have absolute times")
	default:
		near := nearest.Word(m.word, []string{"async", "next"})
		if near == "" {
			ch.fail(m.span, "time", fmt.Sprintf("@%s is not a time", m.word), "the head of a rule can have @next or @async")
			return
		}
		ch.fail(m.span, "time", fmt.Sprintf("@%s is not a time", m.word), fmt.Sprintf("did you mean `@%s`?", near))
		ch.fix("write `@"+near+"`", m.span.replace(near))
	}
}

func (ch *checker) headColumn(c *clause, i int, col column) {
	if col.aggregate != datalog.NoAggregate && !col.choose && c.chooses() {
		ch.fail(col.function, "aggregate", fmt.Sprintf("%s cannot be combined with choose", col.aggregate), "compute it in another rule")
	}
	if col.aggregate != datalog.NoAggregate && i == 0 && !(col.choose && c.timing == datalog.Asynchronous) {
		ch.fail(col.function, "aggregate", "aggregate not allowed in the first column",
			"the first column is the location, and a location cannot be computed from several bindings")
	}
	col.leaves(func(l *expr) {
		if l.kind == datalog.Wildcard {
			hint := "use a variable that is bound in the body"
			if col.aggregate != datalog.NoAggregate {
				hint = fmt.Sprintf("%s needs a variable of the body", col.aggregateName())
			}
			ch.fail(l.span, "wildcard", "wildcard not allowed in a rule head", hint)
		}
	})
}
