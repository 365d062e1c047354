package prove

import (
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/failure"
	"molly/provenance"
)

// Certificates identify variables by their names, which can mention helper relations. A printed
// proof uses labels in the terms of the source instead.

// labeledGroups returns the labels of the variables of each latch. No two latches share a label.
func (s *system) labeledGroups() [][]string {
	labels := map[string]string{}
	for _, v := range s.variables {
		labels[v.name] = s.label(v)
	}
	groups, uses := s.groups(), map[string]int{}
	for i, names := range groups {
		var distinct []string
		for _, name := range names {
			label, known := labels[name]
			if !known {
				label = name
			}
			if !slices.Contains(distinct, label) {
				distinct = append(distinct, label)
			}
		}
		for j, label := range distinct {
			uses[label]++
			if uses[label] > 1 {
				distinct[j] = fmt.Sprintf("%s#%d", label, uses[label])
			}
		}
		groups[i] = distinct
	}
	return groups
}

func (m *model) label(v variable) string {
	if label, known := m.labels[v.name]; known {
		return label
	}
	if v.tuple == nil {
		return v.name
	}
	f := datalog.Fact{Relation: v.tuple.Relation, Args: v.tuple.Args}
	raw := datalog.FormatTuple(m.program.Relations[f.Relation].Name, f.Args)
	return strings.Replace(v.name, raw, m.describe(f), 1)
}

// describe returns a tuple, or in brackets the meaning of a helper's tuple.
func (m *model) describe(f datalog.Fact) string {
	if m.isMark(f.Relation) {
		return fmt.Sprintf("[the old tuples of %s are those below %v]", quote(f.Args[0].Text()), f.Args[1])
	}
	if r := &m.program.Relations[f.Relation]; r.Purpose == datalog.CopiesHelper {
		last := len(f.Args) - 1
		return fmt.Sprintf("[at least %v copies of %s are delayed]", f.Args[last], m.program.MessageName(f.Relation, f.Args[0], f.Args[1:last]))
	} else if r.Purpose == datalog.TransitHelper {
		name := m.program.MessageName(f.Relation, f.Args[0], f.Args[1:])
		return fmt.Sprintf("[%s is in transit at position %v]", name, f.Args[len(f.Args)-1])
	} else if r.Purpose == datalog.PoolHelper && m.Spec.Reliable {
		return "[" + m.program.MessageName(f.Relation, f.Args[0], f.Args[1:]) + " is delayed]"
	}
	subject, predicate := provenance.Phrase(m.program, f, true)
	// This refines Phrase, which covers every purpose.
	//exhaustive:ignore
	switch d := m.program.PartOf(f.Relation); m.program.Relations[f.Relation].Purpose {
	case datalog.PoolHelper:
		predicate = "was sent by " + quote(f.Args[0].Text())
	case datalog.OvertookHelper:
		predicate = "has let " + m.program.SourceName(f.Relation) + " from " + quote(f.Args[1].Text()) + " overtake"
	case datalog.LatestHelper:
		predicate = "last received the messages that " + quote(f.Args[1].Text()) + " sent at time " + f.Args[2].String()
	case datalog.HistoryHelper: // unlike the pool, it has the messages of a crashed node
		predicate = "was produced by " + quote(f.Args[0].Text())
		if d != nil {
			predicate += " with " + datalog.FormatTuple(m.program.SourceName(d.Header), f.Args[1:][:len(d.Shared)])
		}
	}
	envelope := f.Args[len(m.program.Payload(f.Relation, f.Args)):]
	if stamped := len(envelope) > 1 && envelope[1].Number() > 0; stamped && m.ranksStamps() {
		subject += ", at position " + envelope[1].String() + ","
	} else if stamped {
		subject += ", sent at time " + envelope[1].String() + ","
	}
	if d := m.program.PartOf(f.Relation); len(envelope) > 2 {
		predicate += " with " + datalog.FormatTuple(m.program.SourceName(d.Header), append(f.Args[:1:1], envelope[2:]...))
	}
	if predicate == "" {
		return subject
	}
	return "[" + subject + " " + predicate + "]"
}

// labelSeen labels the variable that records a match of a pattern, which can lack columns.
func (m *model) labelSeen(name string, relation datalog.RelID, pattern []datalog.Value) {
	args := make([]datalog.Value, m.program.Relations[relation].Arity())
	copy(args, pattern)
	m.labels[name] = "[seen " + m.describe(datalog.Fact{Relation: relation, Args: args}) + "]"
}

// labelBudget labels the variables that count the faults of an input's kind.
func (m *model) labelBudget(b *budget, in datalog.Input) {
	counted := "uses of " + m.program.SourceName(in.Relation)
	if in.Fault.Kind == failure.Pause {
		counted = "pauses"
	} else if in.Fault.Kind == failure.Offset {
		counted = "initial clock offsets of " + quote(in.Fault.Node)
	}
	for n := 1; n < len(b.atLeast); n++ {
		m.labels[b.variable(n)] = (&budget{name: counted}).variable(n)
	}
}
