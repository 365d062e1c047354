// Package presence over-approximates the rounds in which each relation can be non-empty, for any
// faults and inputs. It treats all comparisons and negations as true.
package presence

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// A Table records the relations that can be non-empty in each round.
//
// Invariant: rows[t] has a flag per relation for 1 ≤ t < len(rows). The last row repeats up to time
// end.
type Table struct {
	program *datalog.Program
	rows    [][]bool
	end     int
}

// recent is the number of relations that a fact is compared with, so that a large table has one entry.
const recent = 8

// Of over-approximates the rounds, up to EOT, in which each relation can be non-empty. It
// does not cover delay and duplication. The inputs may include those of may rules.
func Of(p *datalog.Program, inputs []datalog.Input, spec failure.Spec) *Table {
	end := spec.EOT
	x := &Table{program: p, rows: [][]bool{make([]bool, len(p.Relations))}, end: end}
	given := slices.Repeat([]bool{true}, len(p.Relations)) // undefined relations count as non-empty
	last := 1                                              // the last time that the program mentions
	facts := map[int][]datalog.RelID{}                     // the relations that have a fact or an input at each time
	lasting := make([]int, len(p.Relations))               // by relation: the first time of an open-ended fact or input, or 0
	state := func(r datalog.RelID, t int) {
		if list := facts[t]; !slices.Contains(list[max(0, len(list)-recent):], r) {
			facts[t] = append(list, r)
		}
		given[r] = false
		last = max(last, t)
	}
	for _, f := range p.Facts {
		state(f.Relation, f.Time)
	}
	for _, f := range p.Lasting {
		state(f.Relation, f.Time)
		if first := lasting[f.Relation]; first == 0 || f.Time < first {
			lasting[f.Relation] = f.Time
		}
	}
	for _, in := range inputs {
		for _, t := range in.Times {
			state(in.Relation, t)
		}
		if first := lasting[in.Relation]; in.Open && (first == 0 || in.Times[0] < first) {
			lasting[in.Relation] = in.Times[0]
		}
	}
	for i := range p.Rules {
		given[p.Rules[i].Head.Relation] = false
		for _, l := range p.Rules[i].Body {
			last = max(last, l.Atom.At)
		}
	}
	derived := make([]bool, len(p.Relations)) // only deductive rules derive it
	if spec.Pauses > 0 || spec.Restarts > 0 {
		last = max(last, spec.EFF+1)
		for r := range derived {
			_, transient := p.TransientOrigin(datalog.RelID(r))
			derived[r] = !transient
		}
	}
	for t := 1; t <= end; t++ {
		row := slices.Clone(given)
		for _, r := range facts[t] {
			row[r] = true
		}
		for r, first := range lasting {
			row[r] = row[r] || (first > 0 && first <= t)
		}
		for i := range p.Rules {
			if r := &p.Rules[i]; r.Timing != datalog.Deductive && t > 1 && x.fires(r, t-1) {
				row[r.Head.Relation] = true
			}
		}
		for r, held := range x.rows[t-1] {
			// A pause holds back facts, messages and state. An outage holds back stable state.
			frozen := spec.Pauses > 0 && t <= spec.EFF+1 && !derived[r]
			stored := spec.Restarts > 0 && t <= spec.EFF && slices.Contains(p.Stable, datalog.RelID(r))
			row[r] = row[r] || (held && (frozen || stored))
		}
		x.rows = append(x.rows, row)
		for again := true; again; {
			again = false
			for i := range p.Rules {
				if r := &p.Rules[i]; r.Timing == datalog.Deductive && !row[r.Head.Relation] && x.fires(r, t) {
					row[r.Head.Relation], again = true, true
				}
			}
		}
		if t > last && slices.Equal(row, x.rows[t-1]) {
			break
		}
	}
	return x
}

// Holds reports whether a relation can be non-empty at a time.
func (x *Table) Holds(r datalog.RelID, t int) bool { return x.rows[min(t, len(x.rows)-1)][r] }

// fires reports whether a rule's positive premises can hold together at a time.
func (x *Table) fires(r *datalog.Rule, t int) bool {
	for _, l := range r.Body {
		if a := l.Atom; l.Kind == datalog.Positive && (a.At > t || !x.Holds(a.Relation, cmp.Or(a.At, t))) {
			return false
		}
	}
	return true
}

// Times returns the first and last computed round in which a relation can be non-empty, or zeros.
func (x *Table) Times(r datalog.RelID) (first, last int) {
	for t := 1; t < len(x.rows); t++ {
		if x.rows[t][r] {
			if first == 0 {
				first = t
			}
			last = t
		}
	}
	return first, last
}

// Since returns the first time at which a premise can hold, or 0.
func (x *Table) Since(a datalog.Atom) int {
	if a.At == 0 {
		first, _ := x.Times(a.Relation)
		return first
	}
	if a.At > x.end || !x.Holds(a.Relation, a.At) {
		return 0
	}
	return a.At
}

// Separate reports whether each premise of a rule can hold at some time, but never all at once.
func (x *Table) Separate(r *datalog.Rule) bool {
	for _, l := range r.Body {
		if l.Kind == datalog.Positive && x.Since(l.Atom) == 0 {
			return false
		}
	}
	return x.NeverFires(r)
}

// NeverFires reports whether a rule's positive premises hold together at no time.
func (x *Table) NeverFires(r *datalog.Rule) bool {
	for t := 1; t < len(x.rows); t++ {
		if x.fires(r, t) {
			return false
		}
	}
	return true
}

// Rounds returns the number of computed rounds. If it is less than EOT, the last round repeats.
func (x *Table) Rounds() int { return len(x.rows) - 1 }
