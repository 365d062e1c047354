package grid

import (
	"cmp"
	"fmt"
	"slices"

	"molly/internal/front/render/summary"
)

// notes are the conditions below a table. Each is stated once: in a row of its topic if all passes have it, and
// otherwise in a numbered note.
type notes struct {
	rows  []summary.Row
	marks []string // for each cell, the number of its note, or ""
}

// A condition is a statement with its topic.
type condition struct {
	topic summary.Topic
	text  string
}

const resultRow summary.Topic = "Pass"

// conditions returns those of a pass. With two axes, a cell has no room for its claim, which then comes first.
func (t *Table) conditions(c Cell) (list []condition) {
	if len(t.Axes) > 1 {
		list = append(list, condition{resultRow, c.Claim.Short()})
	}
	for _, row := range c.Scope {
		for _, statement := range row.Statements {
			list = append(list, condition{row.Topic, statement.Text})
		}
	}
	return list
}

// sharedConditions returns those that every pass has.
func (t *Table) sharedConditions() (shared []condition) {
	isFirst := true
	for _, c := range t.Cells {
		if !c.Verdict.passes() {
			continue
		}
		own := t.conditions(c)
		if isFirst {
			shared, isFirst = own, false
		}
		shared = slices.DeleteFunc(slices.Clone(shared), func(x condition) bool { return !slices.Contains(own, x) })
	}
	return shared
}

func (t *Table) notes() notes {
	n, shared := notes{marks: make([]string, len(t.Cells))}, t.sharedConditions()
	for _, x := range shared {
		if len(n.rows) == 0 || n.rows[len(n.rows)-1].Topic != x.topic {
			n.rows = append(n.rows, summary.Row{Topic: x.topic})
		}
		last := &n.rows[len(n.rows)-1]
		last.Statements = append(last.Statements, summary.Statement{Text: x.text})
	}
	var numbered []summary.Row
	for i, c := range t.Cells {
		own := t.ownStatements(c, shared)
		if own == nil {
			continue
		}
		k := slices.IndexFunc(numbered, func(row summary.Row) bool { return slices.Equal(row.Statements, own) })
		if k < 0 {
			k = len(numbered)
			numbered = append(numbered, summary.Row{Topic: summary.Topic(fmt.Sprintf("[%d]", k+1)), Statements: own})
		}
		n.marks[i] = string(numbered[k].Topic)
	}
	n.rows = append(n.rows, numbered...)
	return n
}

// ownStatements returns the conditions of a pass that are not shared, or the reason why a cell has no verdict.
func (t *Table) ownStatements(c Cell, shared []condition) (list []summary.Statement) {
	if remark := c.explanation(); remark != "" {
		return []summary.Statement{{Text: remark}}
	}
	if !c.Verdict.passes() {
		return nil
	}
	for _, x := range t.conditions(c) {
		if !slices.Contains(shared, x) {
			list = append(list, summary.Statement{Text: string(x.topic) + ": " + x.text})
		}
	}
	return list
}

func (c Cell) explanation() string { return cmp.Or(c.Remark, c.Reason) }
