package wording

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// SamePayload reports whether two messages agree in all that [Labeler.Payload] shows of them.
func (w Labeler) SamePayload(a, b datalog.Fact) bool {
	return w.shown(a, w.payloadColumns(a.Relation)).equal(w.shown(b, w.payloadColumns(b.Relation)))
}

// SameTuple reports whether two tuples or patterns agree in all that [Labeler.Tuple] shows of them.
func (w Labeler) SameTuple(a, b datalog.Fact, node string) bool {
	bothOwn := isOwn(a, node) && isOwn(b, node)
	if !bothOwn && a.Args[0] != b.Args[0] {
		return false
	}
	return w.shown(a, w.columnsFrom(a.Relation, 1)).equal(w.shown(b, w.columnsFrom(b.Relation, 1)))
}

// isOwn reports whether the label of a tuple at a node needs no location.
func isOwn(f datalog.Fact, node string) bool {
	return facts.IsAny(f.Args[0]) || f.Args[0] == datalog.String(node)
}

// content is the part of a tuple that a label shows. The author can give one name to several
// relations or values, which then count as equal.
type content struct {
	form   []string // the name of the relation, or the texts of its template
	values []datalog.Value
}

func (c content) equal(other content) bool {
	return slices.Equal(c.form, other.form) && slices.Equal(c.values, other.values)
}

// shown returns the content of some columns of a tuple, or of those that its template selects.
func (w Labeler) shown(f datalog.Fact, columns []int) content {
	c := content{form: []string{w.Relation(f.Relation)}}
	if t, ok := w.template(f.Relation); ok {
		c.form, columns = t.Texts, t.Columns
	}
	for _, column := range columns {
		c.values = append(c.values, w.renamed(f.Args[column]))
	}
	return c
}

// renamed returns the author's name for a value, or else the value.
func (w Labeler) renamed(v datalog.Value) datalog.Value {
	name := v.String()
	if v.Type() == datalog.Text {
		name = v.Text()
	}
	if label := w.Labels[name]; label != "" && !facts.IsAny(v) {
		return datalog.String(label)
	}
	return v
}
