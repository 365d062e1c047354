package verify

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// maxNearMisses limits the similar tuples that are listed for a missing tuple.
const maxNearMisses = 3

// similarTuples has the smallest tuples that match each pattern with one wildcard. A run can lack
// thousands of tuples, too many to compare each with all that hold.
type similarTuples map[string][][]datalog.Value

func newSimilarTuples(tuples [][]datalog.Value) similarTuples {
	s := similarTuples{}
	for _, tuple := range slices.SortedFunc(slices.Values(tuples), datalog.CompareTuples) {
		for column := 1; column < len(tuple); column++ {
			if key := withWildcard(tuple, column); len(s[key]) < maxNearMisses {
				s[key] = append(s[key], tuple)
			}
		}
	}
	return s
}

func withWildcard(tuple []datalog.Value, column int) string {
	pattern := slices.Clone(tuple)
	pattern[column] = datalog.Value{}
	return datalog.FormatArgs(pattern)
}

// nearMisses lists the tuples that differ from a missing tuple in exactly one column, other than the
// first. Differences further right come first, because the left columns are more often keys.
func (s similarTuples) nearMisses(missing []datalog.Value) (list [][]datalog.Value) {
	for column := len(missing) - 1; column > 0 && len(s) > 0; column-- {
		list = append(list, s[withWildcard(missing, column)]...)
	}
	return list[:min(len(list), maxNearMisses)]
}

// unrequired lists the tuples of a relation at EOT that the invariant does not require in a run.
func (j *checker) unrequired(run *eval.Run, relation datalog.RelID) (list [][]datalog.Value) {
	for _, f := range run.At(relation, j.eot) {
		if held := run.Fact(f); !j.requires(run, held) {
			list = append(list, held.Args)
		}
	}
	return list
}

// requires reports whether the invariant requires a fact at EOT in this run.
func (j *checker) requires(run *eval.Run, f datalog.Fact) bool {
	if j.program.HasInvariant() {
		_, holds := run.Find(j.program.Pre, j.eot, f.Args)
		return holds
	}
	name := func(f datalog.Fact) string { return j.program.Relations[f.Relation].Name }
	_, expected := slices.BinarySearchFunc(j.expected, f, func(a, b datalog.Fact) int {
		return cmp.Or(cmp.Compare(name(a), name(b)), a.Compare(b))
	})
	return expected
}
