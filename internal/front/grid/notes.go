package grid

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/internal/output/summary"
)

// notes are the conditions below a table. Each is stated once: in a row of its topic if all passes have it, and
// otherwise in a numbered note.
type notes struct {
	rows  []summary.Row
	marks []string // for each cell, the number of its note, or ""
}

const claimRow summary.Topic = "Claim"

// conditions returns those of a pass. With two axes, a cell has no room for its claim, which then comes first.
func (t *Table) conditions(c Cell) []summary.Row {
	if len(t.Axes) == 1 {
		return c.Summary.Covered()
	}
	return append([]summary.Row{{Topic: claimRow, Statements: []summary.Statement{{Text: c.Claim.Short()}}}}, c.Summary.Covered()...)
}

func hasRow(rows []summary.Row, row summary.Row) bool {
	return slices.ContainsFunc(rows, func(other summary.Row) bool {
		return other.Topic == row.Topic && slices.Equal(other.Statements, row.Statements)
	})
}

// sharedConditions returns the rows that every pass has.
func (t *Table) sharedConditions() (shared []summary.Row) {
	isFirst := true
	for _, c := range t.Cells {
		if !c.Verdict.passes() {
			continue
		}
		own := t.conditions(c)
		if isFirst {
			shared, isFirst = slices.Clone(own), false
		}
		shared = slices.DeleteFunc(shared, func(row summary.Row) bool { return !hasRow(own, row) })
	}
	return shared
}

func (t *Table) notes() notes {
	shared, marks := t.sharedConditions(), make([]string, len(t.Cells))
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
		marks[i] = string(numbered[k].Topic)
	}
	return notes{append(shared, numbered...), marks}
}

// ownStatements returns the conditions of a pass that are not shared, or the reason why a cell has no verdict.
func (t *Table) ownStatements(c Cell, shared []summary.Row) (list []summary.Statement) {
	if remark := c.explanation(); remark != "" {
		return []summary.Statement{{Text: remark}}
	}
	if !c.Verdict.passes() {
		return nil
	}
	for _, row := range t.conditions(c) {
		if !hasRow(shared, row) {
			list = append(list, summary.Statement{Text: string(row.Topic) + ": " + joined(row)})
		}
	}
	return list
}

// joined returns the statements of a row as one phrase.
func joined(row summary.Row) string {
	var texts []string
	for _, statement := range row.Statements {
		texts = append(texts, strings.TrimSuffix(statement.Text, "."))
	}
	return strings.Join(texts, "; ")
}

func (c Cell) explanation() string { return cmp.Or(c.Remark, c.Reason) }
