package check

import (
	"fmt"
	"strconv"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/form/count"
	"molly/dedalus/internal/form/may"
	"molly/dedalus/internal/form/persist"
	"molly/dedalus/internal/unit"
	"molly/internal/base/nearest"
)

// shape checks a single clause: its times, wildcards and aggregates, and that a fact has only
// constants. It also sets the clause's timing.
func shape(u *unit.Unit, c *ast.Clause) {
	hasColumns(u, c.Span, c.Name, len(c.Cols))
	if c.Fact {
		factShape(u, c)
		return
	}
	headTime(u, c)
	if c.Counts != nil {
		count.Scope(u, c)
	}
	if c.May {
		may.CheckHead(u, c)
	}
	if c.Deletes {
		persist.DeleteRule(u, c)
	}
	for i, col := range c.Cols {
		if !c.Deletes || col.Kind != datalog.Wildcard {
			headColumn(u, c, i, col)
		}
	}
	for _, l := range c.Body {
		if l.Atom == nil {
			noWildcard(u, l.Left, "a comparison")
			noWildcard(u, l.Right, "a comparison")
			continue
		}
		hasColumns(u, l.Atom.Span, l.Atom.Name, len(l.Atom.Args))
		for _, a := range l.Atom.Args {
			if a.Kind == datalog.Expression {
				noWildcard(u, a, "an expression")
			}
		}
		atomTime(u, l.Atom)
	}
}

func hasColumns(u *unit.Unit, at ast.Span, name string, n int) {
	if n == 0 {
		u.Fail(at, "arity", fmt.Sprintf("%s has no columns", name),
			"a relation has at least one column, its location")
	}
}

func noWildcard(u *unit.Unit, e *ast.Expr, where string) {
	e.Leaves(func(l *ast.Expr) {
		if l.Kind == datalog.Wildcard {
			u.Fail(l.Span, "wildcard", "wildcard not allowed in "+where, "a wildcard stands for a whole column of an atom in a body")
		}
	})
}

func factShape(u *unit.Unit, c *ast.Clause) {
	if c.DefaultOf != nil {
		persist.DefaultShape(u, c)
		return
	}
	switch m := c.When; {
	case !m.Given() && c.May:
		u.Fail(c.Span, "fact-time", fmt.Sprintf("this input of %s has no time", c.Name),
			"an input needs a time or range: write `@1` or `@1..4` before the `;`")
		u.FixWith("@1", c.Last.InsertAfter("@1"))
	case !m.Given():
		u.Fail(c.Span, "fact-time", fmt.Sprintf("this fact of %s has no time", c.Name),
			"a fact holds at one time: write `@1` before the `;`")
		u.FixWith("@1", c.Last.InsertAfter("@1"))
	case m.Word == "next" || m.Word == "async":
		u.Fail(m.Span, "fact-time", fmt.Sprintf("a fact cannot hold @%s", m.Word),
			"a fact holds at one time: write `@1`")
		u.FixWith("@1", m.Span.Replace("1"))
	default:
		what := factUnreached
		if c.May {
			what = "this input never holds"
		}
		if absolute(u, m, what) && m.Ranged {
			rangeShape(u, c)
		}
	}
	for _, col := range c.Cols {
		switch {
		case col.Aggregate != datalog.NoAggregate:
			u.Fail(col.Function, "fact", "aggregate not allowed in a fact", "the arguments of a fact must be constants")
		case col.Kind == datalog.Variable:
			u.Fail(col.Span, "fact", fmt.Sprintf("variable %s not allowed in a fact", col.Name),
				fmt.Sprintf("the arguments of a fact must be constants; for a string, write %q", col.Name))
			u.Fix(fmt.Sprintf("write `%q`", col.Name), col.Span.Replace(strconv.Quote(col.Name)))
		case col.Kind == datalog.Wildcard:
			u.Fail(col.Span, "fact", "wildcard not allowed in a fact", "the arguments of a fact must be constants; for every node, write `*`")
		case col.Kind == datalog.Expression:
			u.Fail(col.Span, "fact", "expression not allowed in a fact", "the arguments of a fact must be constants")
		}
	}
}

// absolute checks an absolute time and records it, so that a run that ends earlier gets a warning
// with the given consequence.
func absolute(u *unit.Unit, m ast.TimeSuffix, consequence string) bool {
	switch {
	case m.Word[0] != '-' && (m.Word[0] < '0' || m.Word[0] > '9'):
		hint := "an absolute time is a number, such as `@1`"
		if near := nearest.Word(m.Word, []string{"async", "next"}); near != "" && consequence == unreached {
			hint = fmt.Sprintf("@%s is only for heads", near)
		}
		u.Fail(m.Span, "time", fmt.Sprintf("@%s is not a time", m.Word), hint)
	case m.Time < 1:
		u.Fail(m.Span, "time", fmt.Sprintf("invalid time %s", m.Word), "times begin at 1")
	case max(m.Time, m.Last()) > maxStatedTime:
		u.Fail(m.Whole, "time", fmt.Sprintf("time %d is too large", max(m.Time, m.Last())),
			fmt.Sprintf("the longest run ends at time %d", MaxTime))
	default:
		u.Times = append(u.Times, unit.Timed{Span: m.Span, Time: m.Time, Consequence: consequence, Line: u.Line(m.Pos)})
		return true
	}
	return false
}

// unreached is the warning for a premise whose absolute time is after EOT.
const unreached = "this atom is never true"

const factUnreached = "this fact never holds"

func atomTime(u *unit.Unit, a *ast.Atom) {
	m := a.When
	switch {
	case !m.Given():
	case m.Word == "next" || m.Word == "async":
		u.Fail(m.Span, "time", fmt.Sprintf("@%s not allowed on a premise", m.Word), "@async and @next are only for heads")
		if line := []rune(u.Line(m.Pos)); m.Pos.Column >= 2 && line[m.Pos.Column-2] == '@' {
			at := m.Pos
			at.Column--
			u.Fix(fmt.Sprintf("remove `@%s`", m.Word), ast.Edit{Pos: at, Width: m.Width + 1, Text: ""})
		}
	case m.Ranged:
		u.Fail(m.Whole, "time", "time range not allowed on a premise", "a premise can read one absolute time, such as `@1`; ranges are for facts and inputs")
	default:
		absolute(u, m, unreached)
	}
}

func headTime(u *unit.Unit, c *ast.Clause) {
	m := c.When
	switch {
	case !m.Given():
	case m.Ranged:
		u.Fail(m.Whole, "time", "time range not allowed in a rule head", "ranges are for facts and inputs")
	case m.Word == "next":
		c.Timing = datalog.Inductive
	case m.Word == "async":
		c.Timing = datalog.Asynchronous
	case m.Word[0] == '-' || (m.Word[0] >= '0' && m.Word[0] <= '9'):
		u.Fail(m.Span, "time", fmt.Sprintf("absolute time %s not allowed in a rule head", m.Word),
			"the head of a rule can have @next or @async; only facts and premises have absolute times")
	default:
		near := nearest.Word(m.Word, []string{"async", "next"})
		if near == "" {
			u.Fail(m.Span, "time", fmt.Sprintf("@%s is not a time", m.Word), "the head of a rule can have @next or @async")
			return
		}
		u.Fail(m.Span, "time", fmt.Sprintf("@%s is not a time", m.Word), fmt.Sprintf("did you mean `@%s`?", near))
		u.Fix("write `@"+near+"`", m.Span.Replace(near))
	}
}

func headColumn(u *unit.Unit, c *ast.Clause, i int, col ast.Column) {
	if col.Aggregate != datalog.NoAggregate && !col.Choose && c.Chooses() {
		u.Fail(col.Function, "aggregate", fmt.Sprintf("%s cannot be combined with choose", col.Aggregate), "compute it in another rule")
	}
	if col.Aggregate != datalog.NoAggregate && i == 0 && !(col.Choose && c.Timing == datalog.Asynchronous) {
		u.Fail(col.Function, "aggregate", "aggregate not allowed in the first column",
			"the first column is the location, and a location cannot be computed from several bindings")
	}
	col.Leaves(func(l *ast.Expr) {
		if l.Kind == datalog.Wildcard {
			hint := "use a variable that is bound in the body"
			if col.Aggregate != datalog.NoAggregate {
				hint = fmt.Sprintf("%s needs a variable of the body", col.AggregateName())
			}
			u.Fail(l.Span, "wildcard", "wildcard not allowed in a rule head", hint)
		}
	})
}

// rowTimes records the times of compactly stored facts, to warn about those after EOT.
func rowTimes(u *unit.Unit, rows []*ast.Row) {
	for _, r := range rows {
		if r.Time > 1 { // every run reaches time 1, so it needs no warning
			u.Times = append(u.Times, unit.Timed{Span: r.TimeAt(), Time: r.Time, Consequence: factUnreached, Line: u.Line(r.TimeAt().Pos)})
		}
	}
}
