package verify

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/eval"
)

// maxNearMisses limits the similar tuples that are listed for a missing tuple.
const maxNearMisses = 3

// nearMisses lists the tuples at EOT that differ from a missing tuple in exactly one column, other
// than the first, and that the invariant does not require. Differences further right come first,
// because the left columns are more often keys.
func (j *checker) nearMisses(run *eval.Run, missing datalog.Fact) [][]datalog.Value {
	type candidate struct {
		column int
		tuple  []datalog.Value
	}
	var found []candidate
	for _, f := range run.At(missing.Relation, missing.Time) {
		held := run.Fact(f)
		if column := otherColumn(missing.Args, held.Args); column > 0 && !j.requires(run, held) {
			found = append(found, candidate{column, held.Args})
		}
	}
	slices.SortFunc(found, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(b.column, a.column), datalog.CompareTuples(a.tuple, b.tuple))
	})
	var list [][]datalog.Value
	for _, c := range found[:min(len(found), maxNearMisses)] {
		list = append(list, c.tuple)
	}
	return list
}

// otherColumn returns the only column in which two tuples differ, or -1.
func otherColumn(a, b []datalog.Value) int {
	column := -1
	for i := range a {
		if a[i] != b[i] {
			if column >= 0 {
				return -1
			}
			column = i
		}
	}
	return column
}

// requires reports whether the invariant requires a fact at EOT in this run.
func (j *checker) requires(run *eval.Run, f datalog.Fact) bool {
	if j.program.HasInvariant() {
		_, holds := run.Find(j.program.Pre, j.eot, f.Args)
		return holds
	}
	return slices.ContainsFunc(j.expected, f.Equal)
}
