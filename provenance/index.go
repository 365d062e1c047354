package provenance

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// A graph asks for the tuples that match a pattern about once per goal. The indexes of this file keep
// that from scanning a relation each time.

// longestScan is the most tuples that are always searched without an index.
const longestScan = 16

// tupleIndex finds the items of a list by their tuples.
type tupleIndex[T any] struct {
	items []T
	args  func(T) []datalog.Value
	// groups has the items by the bound columns of a pattern, and then by its values. The inner map is
	// nil after the first search, because an index pays only from the second.
	groups map[string]map[string][]T
}

// matching returns the items that match a pattern, in their order. The caller must not change the list.
func (x *tupleIndex[T]) matching(pattern []datalog.Value) []T {
	if x == nil {
		return nil
	} else if len(x.items) <= longestScan {
		return x.scan(pattern)
	}
	columns := projection(pattern, slices.Repeat([]datalog.Value{datalog.Int(0)}, len(pattern)))
	groups, searched := x.groups[columns]
	if !searched {
		x.groups[columns] = nil
		return x.scan(pattern)
	}
	if groups == nil {
		groups = map[string][]T{}
		for _, item := range x.items {
			key := projection(pattern, x.args(item))
			groups[key] = append(groups[key], item)
		}
		x.groups[columns] = groups
	}
	return groups[datalog.FormatArgs(pattern)]
}

func (x *tupleIndex[T]) scan(pattern []datalog.Value) (list []T) {
	for _, item := range x.items {
		if matches(pattern, x.args(item)) {
			list = append(list, item)
		}
	}
	return list
}

// projection writes a tuple with the wildcards of a pattern.
func projection(pattern, args []datalog.Value) string {
	kept := make([]datalog.Value, len(pattern))
	for i, v := range pattern[:min(len(pattern), len(args))] {
		if v.Type() != datalog.Unknown {
			kept[i] = args[i]
		}
	}
	return datalog.FormatArgs(kept)
}

// clauseIndex has the positions in one of a program's lists, by relation.
type clauseIndex []*tupleIndex[int]

func indexClauses(relations, clauses int, tuple func(int) (datalog.RelID, []datalog.Value)) clauseIndex {
	index := make(clauseIndex, relations)
	args := func(i int) []datalog.Value {
		_, args := tuple(i)
		return args
	}
	for i := range clauses {
		r, _ := tuple(i)
		if index[r] == nil {
			index[r] = &tupleIndex[int]{args: args, groups: map[string]map[string][]int{}}
		}
		index[r].items = append(index[r].items, i)
	}
	return index
}

// matching returns the positions of the clauses that match a pattern at any time.
func (x clauseIndex) matching(pattern datalog.Fact) []int {
	return x[pattern.Relation].matching(pattern.Args)
}

// programIndex finds the facts, inputs and rules of a program.
type programIndex struct {
	facts, lasting, inputs clauseIndex
	rules                  [][]*datalog.Rule // by head
}

func indexProgram(p *datalog.Program) programIndex {
	n := len(p.Relations)
	ofFacts := func(list []datalog.Fact) clauseIndex {
		return indexClauses(n, len(list), func(i int) (datalog.RelID, []datalog.Value) { return list[i].Relation, list[i].Args })
	}
	x := programIndex{facts: ofFacts(p.Facts), lasting: ofFacts(p.Lasting), rules: make([][]*datalog.Rule, n)}
	x.inputs = indexClauses(n, len(p.Inputs), func(i int) (datalog.RelID, []datalog.Value) {
		return p.Inputs[i].Relation, p.Inputs[i].Args
	})
	for i := range p.Rules {
		head := p.Rules[i].Head.Relation
		x.rules[head] = append(x.rules[head], &p.Rules[i])
	}
	return x
}

// table is a relation at one time, in a run or in the space.
type table struct {
	lineage  *eval.Lineage
	relation datalog.RelID
	time     int
}

// matching is the function [matching] with an index for each large table.
func (b *builder) matching(l *eval.Lineage, r datalog.RelID, time int, pattern []datalog.Value) []eval.FactID {
	all, key := l.At(r, time), table{l, r, time}
	if len(all) <= longestScan || !isPattern(pattern) {
		return matching(l, r, time, pattern)
	}
	if b.tables[key] == nil {
		b.tables[key] = &tupleIndex[eval.FactID]{items: all, args: l.Args, groups: map[string]map[string][]eval.FactID{}}
	}
	return sortedFacts(l, b.tables[key].matching(pattern))
}
