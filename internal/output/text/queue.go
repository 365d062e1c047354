package text

import (
	"fmt"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/verify"
)

// merge gives the remedy if a counterexample handles two equal messages as one.
func merge(run *eval.Run, m *verify.Merge) string {
	if m == nil {
		return ""
	}
	relation := run.Program().SourceName(m.First.Relation)
	copies := fmt.Sprintf("%s sends %s at times %d and %d",
		m.First.From.Text(), datalog.FormatTuple(relation, m.First.Args), m.First.Sent, m.Second.Sent)
	if m.First.From != m.Second.From {
		copies = fmt.Sprintf("%s and %s both send %s",
			m.First.From.Text(), m.Second.From.Text(), datalog.FormatTuple(relation, m.First.Args))
	}
	if m.Queued {
		return fmt.Sprintf("%s, and the copies merge in the queue at time %d.\n"+
			"To handle both, use --async=reliable, or add a column such as a request ID.\n", copies, m.Time)
	}
	return fmt.Sprintf("%s, and the copies merge into one tuple at time %d.\n"+
		"If each copy must count, declare `queue %s;` or add a column such as a request ID.\n", copies, m.Time, relation)
}
