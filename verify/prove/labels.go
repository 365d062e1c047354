package prove

import (
	"fmt"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/proof/trusted/proofcheck"
	"molly/internal/proof/trusted/translate"
	"molly/provenance"
)

// Certificates identify variables by their names, which can mention helper relations. A printed
// proof uses labels in the terms of the source instead.

// labeledGroups returns the labels of the variables of each latch. No two latches share a label.
func (s *system) labeledGroups() [][]string {
	labels := map[string]string{}
	for _, v := range s.Variables {
		labels[v.Name] = s.model.label(v)
	}
	groups, uses := proofcheck.Groups(s.System), map[string]int{}
	for i, names := range groups {
		var distinct []string
		seen := map[string]bool{}
		for _, name := range names {
			label, known := labels[name]
			if !known {
				label = name
			}
			if !seen[label] {
				seen[label], distinct = true, append(distinct, label)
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

func (m *model) label(v translate.Variable) string {
	if label, known := m.Labels[v.Name]; known {
		return label
	}
	if v.Tuple == nil {
		return v.Name
	}
	f := datalog.Fact{Relation: v.Tuple.Relation, Args: v.Tuple.Args}
	raw := datalog.FormatTuple(m.Program.Relations[f.Relation].Name, f.Args)
	return strings.Replace(v.Name, raw, m.describe(f), 1)
}

// describe returns a tuple, or in brackets the meaning of a helper's tuple.
func (m *model) describe(f datalog.Fact) string {
	if m.IsMark(f.Relation) {
		return fmt.Sprintf("[the old tuples of %s are those below %v]", translate.Quote(f.Args[0].Text()), f.Args[1])
	}
	if r := &m.Program.Relations[f.Relation]; r.Purpose == datalog.CopiesHelper {
		last := len(f.Args) - 1
		name := m.Program.MessageName(f.Relation, f.Args[0], f.Args[1:last])
		return fmt.Sprintf("[at least %v copies of %s are delayed]", f.Args[last], name)
	} else if r.Purpose == datalog.TransitHelper {
		name := m.Program.MessageName(f.Relation, f.Args[0], f.Args[1:])
		return fmt.Sprintf("[%s is in transit at position %v]", name, f.Args[len(f.Args)-1])
	} else if r.Purpose == datalog.PoolHelper && m.Spec.Reliable {
		return "[" + m.Program.MessageName(f.Relation, f.Args[0], f.Args[1:]) + " is delayed]"
	}
	subject, predicate := provenance.Phrase(m.Program, f, true)
	// This refines Phrase, which covers every purpose.
	//exhaustive:ignore
	switch d := m.Program.PartOf(f.Relation); m.Program.Relations[f.Relation].Purpose {
	case datalog.PoolHelper:
		predicate = "was sent by " + translate.Quote(f.Args[0].Text())
	case datalog.OvertookHelper:
		predicate = "has let " + m.Program.SourceName(f.Relation) +
			" from " + translate.Quote(f.Args[1].Text()) + " overtake"
	case datalog.LatestHelper:
		predicate = "last received the messages that " + translate.Quote(f.Args[1].Text()) +
			" sent at time " + f.Args[2].String()
	case datalog.HistoryHelper: // unlike the pool, it has the messages of a crashed node
		predicate = "was produced by " + translate.Quote(f.Args[0].Text())
		if d != nil {
			predicate += " with " + datalog.FormatTuple(m.Program.SourceName(d.Header), f.Args[1:][:len(d.Shared)])
		}
	}
	envelope := f.Args[len(m.Program.Payload(f.Relation, f.Args)):]
	if stamped := len(envelope) > 1 && envelope[1].Number() > 0; stamped && m.RanksStamps() {
		subject += ", at position " + envelope[1].String() + ","
	} else if stamped {
		subject += ", sent at time " + envelope[1].String() + ","
	}
	if d := m.Program.PartOf(f.Relation); len(envelope) > 2 {
		predicate += " with " + datalog.FormatTuple(m.Program.SourceName(d.Header), append(f.Args[:1:1], envelope[2:]...))
	}
	if predicate == "" {
		return subject
	}
	return "[" + subject + " " + predicate + "]"
}

// labelSeen labels the variable that records a match of a pattern, which can lack columns.
func (m *model) labelSeen(name string, relation datalog.RelID, pattern []datalog.Value) {
	args := make([]datalog.Value, m.Program.Relations[relation].Arity())
	copy(args, pattern)
	m.Labels[name] = "[seen " + m.describe(datalog.Fact{Relation: relation, Args: args}) + "]"
}
