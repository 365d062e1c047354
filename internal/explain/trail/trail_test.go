package trail

import (
	"math/rand/v2"
	"slices"
	"testing"

	"molly/dedalus/datalog"
)

type firing struct {
	rule  *datalog.Rule
	tuple datalog.Fact
}

func TestTrailsAgreeWithLists(t *testing.T) {
	r := rand.New(rand.NewPCG(181, 3))
	for range 50 {
		trails, lists := []*Trail[firing]{nil}, [][]firing{nil}
		for range 40 {
			i, k := r.IntN(len(trails)), r.IntN(len(trails))
			got, want := trails[i].Join(trails[k]), slices.Clone(lists[i])
			for _, f := range lists[k] {
				if !slices.ContainsFunc(want, func(known firing) bool { return known.tuple.Equal(f.tuple) }) {
					want = append(want, f)
				}
			}
			rule := &datalog.Rule{ID: 20 * r.IntN(10)}
			if r.IntN(2) == 0 {
				f := firing{tuple: datalog.Fact{Relation: datalog.RelID(rule.ID), Time: r.IntN(2)}, rule: rule}
				got, want = got.With(f, rule, f.tuple), append(want, f)
			}
			same := func(a, b firing) bool { return a.rule == b.rule }
			passes := slices.ContainsFunc(want, func(f firing) bool { return f.rule.ID == rule.ID })
			if !slices.EqualFunc(got.List(), want, same) || got.Passes(rule) != passes {
				t.Fatalf("the trail is %v, want %v", got.List(), want)
			}
			trails, lists = append(trails, got), append(lists, want)
		}
	}
}
