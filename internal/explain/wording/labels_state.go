package wording

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/explain/story"
	"molly/internal/facts"
)

// longestReplacement is the most characters for which an ordinary change shows the old values.
const longestReplacement = 28

// replacement writes a tuple with the old and the new value of each column that changes.
func (w Labeler) replacement(old, now datalog.Fact) string {
	value := func(column int) string {
		if old.Args[column] == now.Args[column] {
			return w.value(now.Args[column])
		}
		return w.value(old.Args[column]) + "→" + w.value(now.Args[column])
	}
	if t, ok := w.template(now.Relation); ok {
		return t.Fill(value)
	}
	if len(now.Args) == 2 {
		return w.Relation(now.Relation) + ": " + value(1)
	}
	if w.valueColumns(now.Relation) != nil {
		return w.keyed(now, value)
	}
	name, columns := w.Relation(now.Relation), w.columnsFrom(now.Relation, 1)
	if w.isPositional(columns) {
		w.Key.add(name + arguments(w.captions(now.Relation, columns)))
	}
	return name + "(" + joinArguments(w.named(now, columns, value), ", ") + ")"
}

// Changes writes the changes of one relation in one step of a node, or all that the node forgets.
func (w Labeler) Changes(steps []*story.Step) string {
	var parts []string
	removes := false
	for i, s := range steps {
		text := w.Stored(s.Tuple, s.Node)
		if s.Change().Discarded && !w.Index.Stored[s.Tuple.Relation] {
			text = w.Word("loses the waiting ", "−") + w.Payload(s.Tuple)
		} else if w.Index.Forgets(s) && i > 0 && w.Index.Forgets(steps[i-1]) {
			text = w.Word("", "−") + text
		} else if w.Index.Forgets(s) {
			text = w.Word("forgets ", "−") + text
		} else if s.Kind == story.Loss && s.Conflict && w.Paneled {
			text = w.Word("no longer ", "−") + w.Tuple(s.Tuple, s.Node)
		} else if s.Kind == story.Loss && w.Paneled {
			text = w.Word("removes ", "−") + w.Tuple(s.Tuple, s.Node)
		} else if s.Kind == story.Loss {
			text = "−" + w.Tuple(s.Tuple, s.Node)
			if slices.ContainsFunc(steps,
				func(g *story.Step) bool { return g.Kind == story.Gain && facts.Covers(g.Tuple, s.Tuple) }) {
				text = w.Word("then ", "") + text
			}
		} else if w.needsOld(s) {
			text = w.replacement(*s.Change().Old, s.Tuple)
		} else if removes && w.AddsBareTuple(s) { // otherwise the minus would seem to cover it
			text = "+" + text
		}
		if w.IsClosure() && s.Change().Discarded && w.Index.Forgets(s) { // it never holds, so no box has the write
			text += w.Word(fmt.Sprint(" (written in round\u00a0", s.Time-1, ")"), "")
		}
		removes = removes || s.Kind == story.Loss
		for i, count := range s.Change().Counts {
			if w.Paneled || w.IsClosure() { // it draws the counted messages
				break
			}
			text += [...]string{w.Word(" by ", " ← "), w.Word(" and ", ", ")}[min(i, 1)] + w.Tuple(count, s.Node)
		}
		parts = append(parts, text+w.More(s))
	}
	return JoinLabels(asSets(parts, smallestSet))
}

// AddsBareTuple reports whether the label of a step is a new tuple without any mark of a change.
// After a removal, such a label needs a plus sign.
func (w Labeler) AddsBareTuple(s *story.Step) bool {
	switch {
	case s.Kind != story.Gain, w.Index.Forgets(s), s.Change().Discarded:
		return false
	case !w.needsOld(s):
		return !w.isKeyed(s.Tuple, s.Node)
	}
	// A template can omit the columns that change.
	_, hasTemplate := w.template(s.Tuple.Relation)
	return hasTemplate && w.SameTuple(*s.Change().Old, s.Tuple, s.Node)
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
	if w.valueColumns(s.Tuple.Relation) == nil {
		return true
	}
	w.Key = &Key{} // the names must not displace the old values
	isShort := len(slices.DeleteFunc([]rune(w.replacement(*s.Change().Old, s.Tuple)), isInvisible)) <= longestReplacement
	return w.SkipsOld(s) || (!w.Charted && (w.IsMarked(s) || s.Conflict || isShort))
}

// Stored writes a stored tuple of a node. That of a keyed relation reads "name(key): values".
func (w Labeler) Stored(f datalog.Fact, node string) string {
	if !w.isKeyed(f, node) {
		return w.Tuple(f, node)
	}
	return w.keyed(f, func(column int) string { return w.value(f.Args[column]) })
}

// isKeyed reports whether [Labeler.Stored] sets the key of a tuple apart from its values.
func (w Labeler) isKeyed(f datalog.Fact, node string) bool {
	_, hasTemplate := w.template(f.Relation)
	return !hasTemplate && w.valueColumns(f.Relation) != nil && f.Args[0] == datalog.String(node)
}

// valueColumns lists the columns outside the key of a relation. It has none if the relation has no key.
func (w Labeler) valueColumns(r datalog.RelID) (columns []int) {
	key := w.Run.Program().Relations[r].Key
	for _, column := range w.columnsFrom(r, 1) {
		if key != nil && !slices.Contains(key, column) {
			columns = append(columns, column)
		}
	}
	return columns
}

// keyed writes a tuple of a keyed relation, given the text of each column.
func (w Labeler) keyed(f datalog.Fact, value func(column int) string) string {
	columns := w.columnsFrom(f.Relation, 1)
	if len(columns) == 1 { // the relation names its only value
		return w.Relation(f.Relation) + ": " + value(1)
	}
	if w.isPositional(columns) {
		w.Key.add(w.joinKeyed(f.Relation, w.captions(f.Relation, columns)))
	}
	list := w.named(f, columns, value)
	values := w.valueColumns(f.Relation)
	if len(columns) == 2 && len(values) == 1 && !w.isPositional(columns) { // the colon sets the two apart
		for i, column := range columns {
			if w.Run.Program().Relations[f.Relation].Types[column] != datalog.Integer {
				list[i] = w.named(f, []int{column}, value)[0]
			}
		}
	}
	return w.joinKeyed(f.Relation, list)
}

// joinKeyed joins the arguments for the columns after the location as "name(key): values".
func (w Labeler) joinKeyed(r datalog.RelID, list []argument) string {
	var key, values []argument
	for i, a := range list {
		if slices.Contains(w.valueColumns(r), i+1) {
			values = append(values, a)
		} else {
			key = append(key, a)
		}
	}
	name := w.Relation(r)
	if key != nil {
		name += arguments(key)
	}
	return name + ": " + joinArguments(values, ", ")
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

// HasMinus reports whether the label of a step in a chart has the sign of a removal.
func (w Labeler) HasMinus(s *story.Step) bool {
	return s.Kind == story.Loss && !s.Change().Discarded && !w.Index.Forgets(s)
}
