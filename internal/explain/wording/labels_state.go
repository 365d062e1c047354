package wording

import (
	"slices"
	"strings"

	"molly/datalog"
	"molly/internal/explain/facts"
	"molly/internal/explain/story"
)

// longestReplacement is the most characters for which an ordinary change shows the old values.
const longestReplacement = 28

// replacement writes a tuple with the old and the new value of each column that changes.
func (w Labeler) replacement(old, now datalog.Fact) string {
	if t, ok := w.template(now.Relation); ok {
		return t.Fill(func(column int) string {
			if old.Args[column] == now.Args[column] {
				return w.value(now.Args[column])
			}
			return w.value(old.Args[column]) + "→" + w.value(now.Args[column])
		})
	}
	name := w.Relation(now.Relation)
	if key, values := w.keyed(now); values != nil {
		return key + ": " + w.columnValues(now.Relation, values, func(column int) string {
			if old.Args[column] == now.Args[column] {
				return w.value(now.Args[column])
			}
			return w.value(old.Args[column]) + "→" + w.value(now.Args[column])
		})
	}
	if len(now.Args) == 2 {
		return name + ": " + w.value(old.Args[1]) + "→" + w.value(now.Args[1])
	}
	var columns []string
	declared := w.Run.Program().Relations[now.Relation].Columns
	for i := 1; i < len(now.Args); i++ {
		text := w.value(now.Args[i])
		if old.Args[i] != now.Args[i] {
			text = w.value(old.Args[i]) + "→" + text
			if declared != nil {
				text = declared[i] + "\u00a0" + text
			}
		}
		columns = append(columns, text)
	}
	return name + "(" + strings.Join(columns, ", ") + ")"
}

// Changes writes the changes of one relation in one step of a node.
func (w Labeler) Changes(steps []*story.Step) string {
	var parts []string
	removes := false
	for _, s := range steps {
		text := w.Stored(s.Tuple, s.Node)
		if s.Change().Discarded && !w.Index.Stored[s.Tuple.Relation] {
			text = w.Word("loses the waiting ", "−") + w.Payload(s.Tuple)
		} else if s.Change().Discarded {
			text = w.Word("loses the write of ", "−") + text
		} else if s.Kind == story.Loss {
			text = "−" + w.Tuple(s.Tuple, s.Node)
			if slices.ContainsFunc(steps,
				func(g *story.Step) bool { return g.Kind == story.Gain && facts.Covers(g.Tuple, s.Tuple) }) {
				text = w.Word("then ", "") + text
			}
		} else if w.needsOld(s) {
			text = w.replacement(*s.Change().Old, s.Tuple)
		} else if removes && text == w.Tuple(s.Tuple, s.Node) { // otherwise the minus would seem to cover it
			text = "+" + text
		}
		removes = removes || s.Kind == story.Loss
		for i, count := range s.Change().Counts {
			text += [...]string{w.Word(" by ", " ← "), w.Word(" and ", ", ")}[min(i, 1)] + w.Tuple(count, s.Node)
		}
		parts = append(parts, text+w.More(s))
	}
	return JoinLabels(asSets(parts, smallestSet))
}

// JoinLabels joins the labels of changes. Commas would be ambiguous after the values of a keyed relation.
func JoinLabels(labels []string) string {
	if slices.ContainsFunc(labels, func(label string) bool { return strings.Contains(label, ": ") }) {
		return strings.Join(labels, "; ")
	}
	return strings.Join(labels, ", ")
}

// needsOld reports whether the label of a change has the old values. Without them, both tuples of a
// relation without a key would seem to hold. A lineage, which lacks the earlier state, has them if they fit.
func (w Labeler) needsOld(s *story.Step) bool {
	if s.Change().Old == nil || s.Tuple.Args[0] != datalog.String(s.Node) {
		return false
	}
	if _, values := w.keyed(s.Tuple); values == nil {
		return true
	}
	return !w.Charted &&
		(w.IsMarked(s) || s.Conflict ||
			len([]rune(w.replacement(*s.Change().Old, s.Tuple))) <= longestReplacement)
}

// Stored writes a stored tuple of a node. That of a keyed relation reads "name(key): values".
func (w Labeler) Stored(f datalog.Fact, node string) string {
	key, values := w.keyed(f)
	if _, ok := w.template(f.Relation); ok || values == nil || f.Args[0] != datalog.String(node) {
		return w.Tuple(f, node)
	}
	return key + ": " +
		w.columnValues(f.Relation, values, func(column int) string { return w.value(f.Args[column]) })
}

// keyed writes the name and key of a tuple, and lists its other columns. It has none if the relation has no key.
func (w Labeler) keyed(f datalog.Fact) (key string, values []int) {
	declared := w.Run.Program().Relations[f.Relation].Key
	var columns []datalog.Value
	for _, column := range w.columnsFrom(f.Relation, 1) {
		if slices.Contains(declared, column) {
			columns = append(columns, f.Args[column])
		} else if declared != nil {
			values = append(values, column)
		}
	}
	if columns == nil {
		return w.Relation(f.Relation), values
	}
	return w.Relation(f.Relation) + "(" + w.Values(columns) + ")", values
}

// columnValues joins the values of some columns, with their declared names if there are several that fit.
func (w Labeler) columnValues(r datalog.RelID, columns []int, value func(column int) string) string {
	var list []string
	for _, column := range columns {
		text := value(column)
		if len(columns) > 1 && w.namesColumns(r, w.columnsFrom(r, 1)) {
			text = w.Run.Program().Relations[r].Columns[column] + "\u00a0" + text
		}
		list = append(list, text)
	}
	return strings.Join(list, ", ")
}

// Start writes the initial state of the shown relations at some nodes, or returns "".
func (w Labeler) Start(nodes []string) string {
	var tuples []string
	for _, s := range w.Steps {
		if !w.StartsWith(s) || !slices.Contains(nodes, s.Node) {
			continue
		}
		var holders []string
		for _, node := range w.Run.Nodes() {
			same := facts.Unlocated(s.Tuple)
			same.Args[0] = datalog.String(node)
			if slices.Contains(nodes, node) && w.Index.Has(same) {
				holders = append(holders, w.Name(node))
			}
		}
		text := w.Stored(s.Tuple, s.Node)
		if holders != nil {
			text += w.Word(" at ", " @ ") + strings.Join(holders, ", ")
		}
		if !slices.Contains(tuples, text) {
			tuples = append(tuples, text)
		}
	}
	if tuples == nil {
		return ""
	}
	return w.Word("Initially ", "1: ") + strings.Join(tuples, "; ")
}

// Initially writes the first state of a node, with one text for each relation that is not omitted.
func (w Labeler) Initially(node string, omitted []string) (texts []string) {
	tuples := w.FirstState(node, omitted)
	for i, f := range tuples {
		text := w.Stored(f, node)
		if last := len(texts) - 1; i > 0 && tuples[i-1].Relation == f.Relation {
			texts[last] = JoinLabels([]string{texts[last], text})
		} else {
			texts = append(texts, text)
		}
	}
	return texts
}
