package datalog

import (
	"cmp"
	"iter"
	"slices"
)

// Fact is a tuple of a relation at a time.
type Fact struct {
	Relation RelID
	Args     []Value
	Time     int      // from 1; 0 for a tuple of crash, which holds at every time
	Pos      Position // the source clause; zero for a derived fact
}

// AllFacts yields Facts and then Lasting, without a copy of what can be millions.
func (p *Program) AllFacts() iter.Seq[Fact] {
	return func(yield func(Fact) bool) {
		for _, list := range [][]Fact{p.Facts, p.Lasting} {
			for _, f := range list {
				if !yield(f) {
					return
				}
			}
		}
	}
}

// Compare orders facts by relation, tuple and time, ignoring Pos.
func (f Fact) Compare(g Fact) int {
	return cmp.Or(cmp.Compare(f.Relation, g.Relation), CompareTuples(f.Args, g.Args), cmp.Compare(f.Time, g.Time))
}

// Equal reports whether f and g are the same tuple at the same time.
func (f Fact) Equal(g Fact) bool {
	return f.Relation == g.Relation && f.Time == g.Time && slices.Equal(f.Args, g.Args)
}
