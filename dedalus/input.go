package dedalus

import (
	"fmt"
	"strings"

	"molly/datalog"
	"molly/failure"
)

// inputs checks that no two inputs are the same tuple.
func (ch *checker) inputs() {
	seen := map[string]*clause{}
	for _, c := range ch.clauses {
		if ch.canceled() {
			return
		}
		if !c.may {
			continue
		}
		if e := c.limit; e != nil && (e.value.Number() < 1 || e.value.Number() > failure.MaxOccurrences) {
			ch.fail(e.span, "may", fmt.Sprintf("the limit of an input must be a number or constant from 1 to %d", failure.MaxOccurrences), "")
		}
		if !c.fact {
			continue
		}
		tuple := c.tuple()
		first := seen[tuple]
		if first == nil {
			seen[tuple] = c
			continue
		}
		hint := "remove one of them"
		if from, until := min(first.when.time, c.when.time), max(first.when.last(), c.when.last()); from < until {
			hint = fmt.Sprintf("to choose one of several times, use a range: `may %s@%d..%d`; to let it repeat, add `up to 2 times`", tuple, from, until)
		}
		ch.fail(c.span, "may", fmt.Sprintf("optional input %s is declared twice", tuple), hint, ch.note(first.span, "first declared here"))
	}
}

// tuple formats the tuple of a fact.
func (c *clause) tuple() string {
	var args []datalog.Value
	for _, col := range c.cols {
		args = append(args, col.value)
	}
	text := datalog.FormatTuple(c.name, args)
	if c.everywhere {
		return strings.Replace(text, `""`, "*", 1)
	}
	return text
}
