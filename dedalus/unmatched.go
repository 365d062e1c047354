package dedalus

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/datalog"
	"molly/dedalus/internal/report"
)

// unmatchedStrings warns about premises that compare a column with a string that it never holds.
func (p *Program) unmatchedStrings(nodes []string) (list Diagnostics) {
	if len(nodes) == 0 {
		nodes = nil
	}
	for _, m := range p.loaded.UnmatchedStrings(nodes) {
		reported := func(d Diagnostic) bool { return d.Pos == m.Pos && d.Code == report.CodeMisspelled }
		if slices.ContainsFunc(p.warnings, reported) {
			continue
		}
		name := p.loaded.Relations[m.Relation].Name
		switch {
		case m.Wanted == everyNode:
			list = append(list, p.warning(m.Pos, name, report.CodeMisspelled, m.Text, "to match any value, write `_`"))
		case m.Meant != "":
			list = append(list, p.warning(m.Pos, name, report.CodeMisspelled, m.Text, fmt.Sprintf("did you mean %q?", m.Meant)))
		case !m.Negated && !p.switchedOff(m, nodes): // a negated test may be a precaution
			list = append(list, p.warning(m.Pos, name, report.CodeNoMatch, m.Text, "it can hold only "+quoteSome(m.Held)))
		}
	}
	return list
}

// switchedOff reports whether another value of a named constant could make a premise match.
func (p *Program) switchedOff(m datalog.UnmatchedString, nodes []string) bool {
	return slices.ContainsFunc(p.constants, func(k Constant) bool {
		text := k.Value.Text()
		return k.Value.Type() == datalog.Text &&
			(text == m.Wanted || slices.Contains(m.Held, text) && !slices.Contains(nodes, text))
	})
}

func quoteSome(list []string) string {
	const shown = 8
	var quoted []string
	for _, s := range list[:min(len(list), shown)] {
		quoted = append(quoted, strconv.Quote(s))
	}
	if len(list) > shown {
		quoted = append(quoted, "…")
	}
	return strings.Join(quoted, ", ")
}
