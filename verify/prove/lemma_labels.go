package prove

import (
	"fmt"
	"strings"

	"molly/datalog"
	"molly/internal/induction/lemmas"
	"molly/internal/induction/sentset"
)

// labelPattern writes a pattern in the terms of the source, such as [vote("a", >=2) was sent].
func (m *model) labelPattern(f lemmas.Form) string {
	var columns []string
	for i, v := range f.Args {
		columns = append(columns, v.String())
		if i == f.Bounded && f.Op != datalog.Equal {
			columns[i] = f.Op.String() + columns[i]
		}
	}
	last := len(columns) - 1
	node := func(column int) string {
		if f.Args[column].Type() == datalog.Unknown {
			return "some node"
		}
		return strings.Trim(columns[column], `"`)
	}
	// The tuples of a counter are its values up to the current one.
	atLeast := func(first int64) int64 {
		if f.Bounded == last && f.Op == datalog.LessEqual {
			return first
		}
		return max(f.Args[last].Number(), first)
	}
	tuple := func(end int) string {
		first := 0
		if point := m.source.Relations[f.Relation].Choice; point != nil && point.Sent {
			first = 1
		}
		return m.source.SourceName(f.Relation) + "(" + strings.Join(columns[first:end], ", ") + ")"
	}
	switch f.Kind {
	case sentset.Sent:
		return strings.Replace(fmt.Sprintf("[%s was sent by %s]", tuple(last), node(last)), " by some node]", "]", 1)
	case sentset.Due:
		return strings.Replace(fmt.Sprintf("[%s from %s is due in %s rounds]", tuple(last-1), node(last-1), columns[last]),
			"is due in _ rounds]", "is in flight]", 1)
	case sentset.Time:
		return fmt.Sprintf("[time at %s >= %d]", node(0), atLeast(2))
	case sentset.Running:
		return "[" + node(0) + " has booted]"
	case sentset.WasDown:
		return "[" + node(0) + " is down]"
	case sentset.Uses:
		return fmt.Sprintf("[uses of %s at %s >= %d]", tuple(last), node(0), atLeast(1))
	case sentset.Faults:
		return fmt.Sprintf("[uses of %s at %s >= %d]", m.source.SourceName(f.Relation), node(0), atLeast(1))
	case sentset.Outages:
		return fmt.Sprintf("[outages of %s >= %d]", node(0), atLeast(1))
	}
	if purpose := m.source.Relations[f.Relation].Purpose; purpose == "" || purpose == datalog.StoredHelper {
		return tuple(len(columns))
	}
	label := m.describe(datalog.Fact{Relation: f.Relation, Args: f.Args})
	if f.Op != datalog.Equal {
		label += fmt.Sprintf("[with %s for %v]", columns[f.Bounded], f.Args[f.Bounded])
	}
	return label
}
