package verify

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"molly/dedalus/datalog"
)

func TestNearMissesAgreeWithComparingAll(t *testing.T) {
	for seed := range uint64(200) {
		r := rand.New(rand.NewPCG(seed, 0))
		var all [][]datalog.Value
		for n := range int64(54) {
			all = append(all, []datalog.Value{datalog.Int(n / 27), datalog.Int(n / 9 % 3), datalog.Int(n % 9)})
		}
		r.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		missing, held := all[0], all[1:1+r.IntN(30)]
		var want [][]datalog.Value
		for _, column := range []int{2, 1} {
			for _, tuple := range slices.SortedFunc(slices.Values(held), datalog.CompareTuples) {
				if tuple[0] == missing[0] && tuple[3-column] == missing[3-column] && len(want) < maxNearMisses {
					want = append(want, tuple)
				}
			}
		}
		if got := newSimilarTuples(held).nearMisses(missing); !reflect.DeepEqual(got, want) {
			t.Errorf("%v among %v: got %v, want %v", missing, held, got, want)
		}
	}
}
