package datalog_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"molly/dedalus/datalog"
)

// randomDependencies returns a small random dependency graph, which may have parallel edges.
func randomDependencies(r *rand.Rand) (relations int, deps []datalog.Dependency) {
	relations = 1 + r.IntN(7)
	for i := range r.IntN(16) {
		deps = append(deps, datalog.Dependency{
			Head: datalog.RelID(r.IntN(relations)), Body: datalog.RelID(r.IntN(relations)),
			Strict: r.IntN(3) == 0, Rule: i, Pos: datalog.Position{File: "t", Line: i + 1, Column: 1},
		})
	}
	return relations, deps
}

// reaches reports whether one relation depends transitively on another.
func reaches(deps []datalog.Dependency, from, to datalog.RelID) bool {
	seen := []datalog.RelID{from}
	for i := 0; i < len(seen); i++ {
		for _, d := range deps {
			if d.Head == seen[i] && !slices.Contains(seen, d.Body) {
				seen = append(seen, d.Body)
			}
		}
	}
	return slices.Contains(seen, to)
}

// The reported cycles name exactly the strict dependencies that lie on a cycle. No cycle is
// redundant, and removing the named dependencies leaves no error.
func TestCyclesCoverStrictDependencies(t *testing.T) {
	several := 0
	for seed := range uint64(5000) {
		relations, deps := randomDependencies(rand.New(rand.NewPCG(seed, 0)))
		_, found := datalog.Stratify(relations, deps)
		named := map[datalog.Dependency]int{}
		for _, e := range found {
			if !e.Cycle[0].Strict {
				t.Fatalf("seed %d: a cycle does not begin with what is strict: %v", seed, e.Cycle)
			}
			for i, d := range e.Cycle {
				if d.Body != e.Cycle[(i+1)%len(e.Cycle)].Head {
					t.Fatalf("seed %d: this is no cycle: %v", seed, e.Cycle)
				}
				if d.Strict {
					named[d]++
				}
			}
		}
		for _, e := range found {
			if !slices.ContainsFunc(e.Cycle, func(d datalog.Dependency) bool { return named[d] == 1 }) {
				t.Fatalf("seed %d: a needless cycle: %v", seed, e.Cycle)
			}
		}
		var rest []datalog.Dependency
		for _, d := range deps {
			if faulty := d.Strict && reaches(deps, d.Body, d.Head); faulty != (named[d] > 0) {
				t.Fatalf("seed %d: %v is to be named: %v; named %d times", seed, d, faulty, named[d])
			}
			if named[d] == 0 {
				rest = append(rest, d)
			}
		}
		if _, left := datalog.Stratify(relations, rest); len(left) > 0 {
			t.Fatalf("seed %d: %v is reported only when the others are mended", seed, left[0].Cycle)
		}
		if len(found) > 1 {
			several++
		}
	}
	if several < 500 {
		t.Errorf("only %d of the graphs have several cycles", several)
	}
}
