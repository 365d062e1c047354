package translate

import (
	"molly/dedalus/datalog"
	"molly/failure"
)

// A certificate identifies a variable by its name. This file records what else a search or a printed proof needs to
// know of a variable that is not a tuple.

// Subject identifies a variable by parts that a symmetry can rename. Only args has node names.
type Subject struct {
	Kind string
	Args []datalog.Value
}

// about records the subject of a variable that is not a tuple, and returns its name.
func (m *Model) about(name, kind string, args ...datalog.Value) string {
	m.Subjects[name] = Subject{"[" + kind + "]", args}
	return name
}

// labelBudget labels the variables that count the faults of an input's kind.
func (m *Model) labelBudget(b *budget, in datalog.Input) {
	counted := "uses of " + m.Program.SourceName(in.Relation)
	if in.Fault.Kind == failure.Pause {
		counted = "pauses"
	} else if in.Fault.Kind == failure.Offset {
		counted = "initial clock offsets of " + Quote(in.Fault.Node)
	}
	for n := 1; n < len(b.atLeast); n++ {
		m.Labels[b.variable(n)] = (&budget{name: counted}).variable(n)
	}
}
