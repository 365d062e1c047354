package dedalus

import (
	"slices"

	"molly/datalog"
)

// Named never rules can have different columns. The relation then has only the column of the name, and
// each rule keeps its other columns for reports.

// namesEveryNever reports whether the first column of never only names independent invariants.
func (ch *checker) namesEveryNever() bool {
	if !ch.hasNever() || ch.byName[neverName].reads != nil || ch.schemas[neverName] != nil || ch.declared[neverName] != nil {
		return false
	}
	rules := 0
	for _, c := range ch.clauses {
		named := len(c.cols) > 0 && c.cols[0].value.Type() == datalog.Text
		if c.name == neverName && named && !c.fact && !c.may && c.timing == datalog.Deductive && !c.chooses() {
			rules++
		}
	}
	return rules == len(ch.byName[neverName].defs)
}

// typeNever unifies the columns of the heads of named never rules, or abridges them if they differ.
func (ch *checker) typeNever(heads [][]side) {
	r := ch.byName[neverName]
	known := make([]datalog.Type, r.columns)
	for _, head := range heads {
		ch.abridgesNever = ch.abridgesNever || len(head) != r.columns
		for i, s := range head[:min(len(head), r.columns)] {
			typ := s.typ
			if s.known {
				typ = ch.types.typeOf(s.node)
			}
			if known[i] == datalog.Unknown {
				known[i] = typ
			}
			ch.abridgesNever = ch.abridgesNever || typ != datalog.Unknown && typ != known[i]
		}
	}
	if ch.abridgesNever {
		r.columns, r.types = 1, r.types[:1]
	}
	for _, head := range heads {
		for i, s := range head[:r.columns] {
			ch.unify(side{node: r.types[i], known: true, relation: neverName, column: i}, s, s.at)
		}
	}
}

// abridge leaves only the name in the head of a never rule.
func abridge(r *datalog.Rule) {
	r.Head.Args, r.Head.Omitted = slices.Clip(r.Head.Args[:1]), r.Head.Args[1:]
	for _, column := range r.Head.Omitted {
		if t := column.Term; t.Kind == datalog.Expression { // it can still divide by zero, or overflow
			r.Body = append(r.Body, datalog.Literal{Kind: datalog.Comparison, Op: datalog.Equal, Left: t, Right: t, Pos: r.Pos})
		}
	}
}
