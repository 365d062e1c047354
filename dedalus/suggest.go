package dedalus

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
)

// Suggestions finds clauses that a shorter language form can replace. They have the severity
// Suggestion, and [Program.Findings] does not include them.
func (p *Program) Suggestions() (list Diagnostics) {
	d := p.program
	suggest := func(at datalog.Position, id datalog.RelID, format string, args ...any) {
		s := p.warning(at, d.Relations[id].Name, Suggestion.String(), fmt.Sprintf(format, args...), "")
		s.Severity = Suggestion
		list = append(list, s)
	}
	written := p.writtenRules()
	list = p.handlerSuggestions(written)
	compound := compoundHeads(written)
	for i := range d.Rules {
		r := &d.Rules[i]
		head := d.Relations[r.Head.Relation]
		if (head.For != "" && head.Purpose != datalog.StoredHelper) || r.Generated() || compound[r.Pos] || d.Timed(r) {
			continue
		}
		id := r.Head.Relation
		if head.For != "" {
			id, _ = d.Lookup(head.For)
		}
		name, key := d.Relations[id].Name, d.Relations[id].Key
		switch {
		case len(key) == 1 && initializes(d, r, id):
			suggest(r.Pos, id, "to give every node an initial value, add `default %s` to the declaration of %s", constantColumns(r), name)
		case key == nil && keepsUnless(d, r):
			suggest(r.Pos, id, "to keep tuples until something removes them, declare `persistent %s;` and write `delete %[1]s(…)@next :- …;`", name)
		case key != nil && improves(r, id, key) != "" && !keepsBest(d, name) && movesOneWay(d, id):
			suggest(r.Pos, id, "to keep only the best value, declare `persistent %s(…, %s<V>);` and remove the comparison", name, improves(r, id, key))
		case onlyCompared(d, r):
			suggest(r.Pos, id, "%s is only compared; a premise such as `count<M : vote(N, M)> >= 2` needs no relation, and can be 0", name)
		}
	}
	if nodes := p.settings.Nodes; len(nodes) > 2 {
		for _, facts := range [][]datalog.Fact{d.Facts, d.Lasting} {
			for _, f := range atAllNodes(facts, nodes) {
				suggest(f.Pos, f.Relation, "this fact is stated at every node; write `*` in its first column instead")
			}
		}
	}
	return p.InOrder(list)
}

// initializes recognizes p(N, 0) :- boot(N), and the same with notin p(N, _).
func initializes(d *datalog.Program, r *datalog.Rule, id datalog.RelID) bool {
	return constantColumns(r) != "" && r.Body[0].Kind == datalog.Positive && r.Body[0].Atom.Relation == d.Boot &&
		r.Body[0].Atom.Args[0].Kind == datalog.Variable && !slices.ContainsFunc(r.Body[1:], func(l datalog.Literal) bool {
		return l.Kind != datalog.Negative || (l.Atom.Relation != id && d.Relations[l.Atom.Relation].For == "")
	})
}

// constantColumns formats the columns of a head after the first, if they are all constants.
func constantColumns(r *datalog.Rule) string {
	var values []string
	for _, column := range r.Head.Args[1:] {
		if column.Term.Kind != datalog.Constant {
			return ""
		}
		values = append(values, column.Term.Value.String())
	}
	if len(values) > 1 {
		return "(" + strings.Join(values, ", ") + ")"
	}
	return strings.Join(values, "")
}

// keepsUnless recognizes p(X)@next :- p(X), notin q(…), with any number of negated premises.
func keepsUnless(d *datalog.Program, r *datalog.Rule) bool {
	first := r.Body[0]
	return r.Timing == datalog.Inductive && len(r.Body) > 1 && first.Kind == datalog.Positive && first.Atom.Relation == r.Head.Relation &&
		slices.EqualFunc(r.Head.Args, first.Atom.Args, func(h datalog.HeadTerm, t datalog.Term) bool {
			return h.Aggregate == datalog.NoAggregate && t.Kind == datalog.Variable && h.Term == t
		}) && !slices.ContainsFunc(r.Body[1:], func(l datalog.Literal) bool {
		return l.Kind != datalog.Negative || d.Relations[l.Atom.Relation].For != ""
	})
}

// keepsBest reports whether a relation has a max or min column.
func keepsBest(d *datalog.Program, name string) bool {
	return slices.ContainsFunc(d.Relations, func(h datalog.Relation) bool { return h.For == name && h.Purpose == datalog.BeatenHelper })
}

// improves recognizes p(K, New)@next :- …, p(K, Old), New > Old, and returns "max" or "min".
func improves(r *datalog.Rule, id datalog.RelID, key []int) string {
	last := len(r.Head.Args) - 1
	for _, old := range r.Body {
		if !readsOldValue(r, old, id, key) {
			continue
		}
		for _, l := range r.Body {
			sides := [2]datalog.Term{r.Head.Args[last].Term, old.Atom.Args[last]}
			straight, reversed := [2]datalog.Term{l.Left, l.Right} == sides, [2]datalog.Term{l.Right, l.Left} == sides
			if l.Kind == datalog.Comparison && (straight || reversed) && l.Op.Holds(1) != l.Op.Holds(-1) {
				if l.Op.Holds(1) == straight {
					return "max"
				}
				return "min"
			}
		}
	}
	return ""
}

// readsOldValue reports whether a premise reads the last column of the tuple that its rule replaces.
func readsOldValue(r *datalog.Rule, l datalog.Literal, id datalog.RelID, key []int) bool {
	last := len(r.Head.Args) - 1
	if l.Kind != datalog.Positive || l.Atom.Relation != id || l.Atom.At != 0 {
		return false
	}
	differs := func(column int) bool { return column == last || l.Atom.Args[column] != r.Head.Args[column].Term }
	return r.Timing == datalog.Inductive && len(key) == last && !slices.ContainsFunc(key, differs)
}

// steps recognizes p(K, Old + 1)@next :- …, p(K, Old), and returns "max", or "min" for a decrement.
func steps(r *datalog.Rule, id datalog.RelID, key []int) string {
	last := len(r.Head.Args) - 1
	value := r.Head.Args[last].Term
	if value.Kind != datalog.Expression || value.Right.Kind != datalog.Constant || value.Right.Value.Number() < 0 {
		return ""
	}
	for _, old := range r.Body {
		if readsOldValue(r, old, id, key) && old.Atom.Args[last] == *value.Left {
			return map[datalog.Operator]string{datalog.Add: "max", datalog.Sub: "min"}[value.Op]
		}
	}
	return ""
}

// movesOneWay reports whether all updates of a keyed relation raise its value, or all lower it. A max or
// min column would ignore any other update.
func movesOneWay(d *datalog.Program, id datalog.RelID) bool {
	name, key := d.Relations[id].Name, d.Relations[id].Key
	overwrites := func(f datalog.Fact) bool { return d.SourceName(f.Relation) == name && f.Time > 1 }
	lasts := func(f datalog.Fact) bool { return d.SourceName(f.Relation) == name }
	if slices.ContainsFunc(d.Facts, overwrites) || slices.ContainsFunc(d.Lasting, lasts) {
		return false
	}
	directions := map[string]bool{}
	for i := range d.Rules {
		r := &d.Rules[i]
		head := d.Relations[r.Head.Relation]
		switch {
		case d.SourceName(r.Head.Relation) != name, r.Generated():
		case head.Purpose == datalog.DeleteHelper:
			return false
		case head.For != "" && head.Purpose != datalog.StoredHelper:
		case initializes(d, r, id) && !slices.Contains(d.Stable, id):
		default:
			directions[cmp.Or(improves(r, id, key), steps(r, id, key))] = true
			if aggregate := r.Head.Args[len(r.Head.Args)-1].Aggregate; aggregate != datalog.NoAggregate {
				directions[aggregate.String()] = true
			}
		}
	}
	return len(directions) == 1
}

// onlyCompared recognizes a relation whose last column is a count that one rule reads, only to
// compare it.
func onlyCompared(d *datalog.Program, r *datalog.Rule) bool {
	last, compared := len(r.Head.Args)-1, 0
	if r.Timing != datalog.Deductive || r.Head.Args[last].Aggregate != datalog.Count {
		return false
	}
	readers := map[datalog.Position]bool{}
	for _, reader := range d.Rules {
		for _, l := range reader.Body {
			if l.Kind == datalog.Comparison || l.Atom.Relation != r.Head.Relation || readers[reader.Pos] {
				continue
			}
			readers[reader.Pos] = true
			if count := l.Atom.Args[last]; slices.ContainsFunc(reader.Body, func(c datalog.Literal) bool {
				return c.Kind == datalog.Comparison && (c.Left == count || c.Right == count)
			}) {
				compared++
			}
		}
	}
	return len(readers) == 1 && compared == 1
}

// atAllNodes returns the first of each set of facts that differ only in their node and cover all nodes.
func atAllNodes(facts []datalog.Fact, nodes []string) (list []datalog.Fact) {
	sets := map[string][]datalog.Fact{}
	for _, f := range facts {
		key := fmt.Sprint(f.Relation, f.Args[1:], f.Time)
		known := slices.ContainsFunc(sets[key], func(g datalog.Fact) bool {
			return g.Args[0] == f.Args[0] || g.Pos == f.Pos // a fact at a role stands for several
		})
		if slices.Contains(nodes, f.Args[0].Text()) && !known {
			sets[key] = append(sets[key], f)
			if len(sets[key]) == len(nodes) {
				list = append(list, sets[key][0])
			}
		}
	}
	return list
}
