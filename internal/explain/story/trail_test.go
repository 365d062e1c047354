package story

import (
	"math/rand/v2"
	"slices"
	"testing"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

func TestTrailsAgreeWithLists(t *testing.T) {
	r := rand.New(rand.NewPCG(181, 3))
	for range 50 {
		trails, lists := []*trail{nil}, [][]firing{nil}
		for range 40 {
			i, k := r.IntN(len(trails)), r.IntN(len(trails))
			got, want := trails[i].join(trails[k]), slices.Clone(lists[i])
			for _, f := range lists[k] {
				if !slices.ContainsFunc(want, func(known firing) bool { return known.tuple.Equal(f.tuple) }) {
					want = append(want, f)
				}
			}
			rule := &datalog.Rule{ID: 20 * r.IntN(10)}
			if r.IntN(2) == 0 {
				f := firing{tuple: datalog.Fact{Relation: datalog.RelID(rule.ID), Time: r.IntN(2)}, bindings: []facts.Binding{{Rule: rule}}}
				got, want = got.with(f), append(want, f)
			}
			same := func(a, b firing) bool { return a.bindings[0].Rule == b.bindings[0].Rule }
			passes := slices.ContainsFunc(want, func(f firing) bool { return f.bindings[0].Rule.ID == rule.ID })
			if !slices.EqualFunc(got.list(), want, same) || got.passes(rule) != passes {
				t.Fatalf("the trail is %v, want %v", got.list(), want)
			}
			trails, lists = append(trails, got), append(lists, want)
		}
	}
}
