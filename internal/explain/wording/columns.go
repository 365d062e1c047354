package wording

import (
	"cmp"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// call writes some columns of a tuple, or fills the template of its relation.
func (w Labeler) call(f datalog.Fact, columns []int) string {
	value := func(column int) string { return w.value(f.Args[column]) }
	if t, ok := w.template(f.Relation); ok {
		return t.forPattern(f).Fill(value)
	}
	var known []argument
	all := w.named(f, columns, value)
	for i, column := range columns {
		if !facts.IsAny(f.Args[column]) {
			known = append(known, all[i])
		}
	}
	name := w.Relation(f.Relation)
	switch {
	case known == nil:
		return name
	case slices.ContainsFunc(known, argument.hasCaption): // the wildcards no longer hold a position
		return name + arguments(known)
	case w.isPositional(columns):
		w.Key.add(name + arguments(w.captions(f.Relation, columns)))
	}
	return name + arguments(all)
}

// argument is a written value with the name of its column, if it needs one.
type argument struct{ caption, value string }

func (a argument) hasCaption() bool { return a.caption != "" }

// String writes the value after its name, on one line. An abbreviation needs a sign, as in I=1.
func (a argument) String() string {
	switch {
	case !a.hasCaption():
		return a.value
	case facts.IsWord(a.caption):
		return a.caption + "\u00a0" + a.value
	}
	return a.caption + "=" + a.value
}

func joinArguments(list []argument, separator string) string {
	var texts []string
	for _, a := range list {
		texts = append(texts, a.String())
	}
	return strings.Join(texts, separator)
}

func arguments(list []argument) string {
	if slices.ContainsFunc(list, argument.hasCaption) {
		return "(" + joinArguments(list, ", ") + ")"
	}
	return "(" + joinArguments(list, ",") + ")"
}

// named returns the arguments for some columns of a tuple.
func (w Labeler) named(f datalog.Fact, columns []int, value func(column int) string) (list []argument) {
	for _, column := range columns {
		a := argument{value: value(column)}
		if w.needsCaption(f.Relation, column, columns) && !facts.IsAny(f.Args[column]) {
			a.caption = w.Index.Captions(f.Relation)[column]
		}
		list = append(list, a)
	}
	return list
}

// needsCaption reports whether one of some columns is written with its name. A number always is, unless its
// relation has that name. A word such as c1 or committed explains itself if it is the only one.
func (w Labeler) needsCaption(r datalog.RelID, column int, columns []int) bool {
	relation, caption := w.Run.Program().Relations[r], w.Index.Captions(r)[column]
	isText := func(c int) bool { return relation.Types[c] != datalog.Integer }
	switch {
	case caption == "", w.isPositional(columns):
		return false
	case len(columns) == 1 && strings.HasSuffix("_"+w.Relation(r), "_"+caption):
		return false
	case relation.Columns != nil, !isText(column):
		return true
	}
	hasOtherWord := slices.ContainsFunc(columns, func(c int) bool { return c != column && isText(c) })
	return hasOtherWord && column > 0 && facts.IsWord(caption)
}

// Key collects the names of the columns of the tuples that a [Labeler] writes without them. So it is
// complete once all labels of a figure are written.
type Key struct{ Entries []string }

func (k *Key) add(entry string) {
	if !slices.Contains(k.Entries, entry) {
		k.Entries = append(k.Entries, entry)
	}
}

// captions returns the names of some columns for a key.
func (w Labeler) captions(r datalog.RelID, columns []int) (list []argument) {
	for _, column := range columns {
		list = append(list, argument{value: cmp.Or(w.Index.Captions(r)[column], "_")})
	}
	return list
}

// isPositional reports whether some columns of a tuple are left to the key.
func (w Labeler) isPositional(columns []int) bool { return w.Key != nil && len(columns) > 1 }

// CellKey returns the key for the cells of a table, which never have names.
func (w Labeler) CellKey(relations []datalog.RelID) []string {
	var key Key
	for _, r := range relations {
		columns := w.columnsFrom(r, 1)
		if _, hasTemplate := w.template(r); !hasTemplate && len(columns) > 1 {
			key.add(w.Relation(r) + arguments(w.captions(r, columns)))
		}
	}
	return key.Entries
}
