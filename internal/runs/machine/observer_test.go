package machine

import (
	"math/rand/v2"
	"slices"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
)

const ghostSpec = `
persistent p, q;
p("a", 0, 0)@1;
q("a", 0)@1;
ghost joined, absent, shifted, nested;
joined(N, X, Y) :- p(N, X, _), q(N, Y);
absent(N, X) :- q(N, X), notin p(N, X, _);
shifted(N, X) :- q(N, X), p(N, X + 1, X);
nested(N, X) :- joined(N, X, X), notin absent(N, X);
never("all") :- nested(_, X), shifted(_, X);
`

// An observer that evaluates only changes has the same tuples as one that evaluates whole rules.
func TestIncrementalGhostsAgreeWithFullEvaluation(t *testing.T) {
	source, problems := dedalus.ParseString("spec.ded", ghostSpec)
	if source == nil {
		t.Fatal(problems.Errors())
	}
	p, _ := source.Datalog().Lookup("p")
	q, _ := source.Datalog().Lookup("q")
	spec, err := Compile(source.Datalog(), []string{"a", "b", "c"}, Mapping{State: []datalog.RelID{p, q}})
	if err != nil {
		t.Fatal(err)
	}
	incremental := spec.observer.incremental
	if len(incremental) != 4 {
		t.Fatalf("%d rules are incremental, want 4", len(incremental))
	}
	m := New(spec)
	evaluate := func(o *Observer, variants map[*rule][]variant) database {
		spec.observer.incremental = variants
		if err := o.Evaluate(func(int, []datalog.Value) {}); err != nil {
			t.Fatal(err)
		}
		return o.db[:spec.delta]
	}
	for seed := range uint64(100) {
		r := rand.New(rand.NewPCG(seed, 0))
		fast, full := m.NewObserver(), m.NewObserver()
		for event := range 20 {
			node := r.IntN(len(spec.Nodes))
			view := []*Set{randomSet(m, r, node, 3), randomSet(m, r, node, 2)}
			if old := fast.views[node]; old != nil {
				unchanged := r.IntN(len(view))
				view[unchanged] = old[unchanged]
			}
			up := r.IntN(8) > 0
			fast.ShowCode(node, view, Time{}, up)
			full.ShowCode(node, view, Time{}, up)
			clear(full.merged)
			for _, view := range full.views {
				for i, s := range view {
					full.merged[i] = m.Union(full.merged[i], s)
				}
			}
			if !slices.Equal(evaluate(fast, incremental), evaluate(full, nil)) {
				t.Fatalf("seed %d: the observers differ after event %d", seed, event)
			}
		}
	}
}

func randomSet(m *Machine, r *rand.Rand, node, arity int) *Set {
	tuples := make([][]datalog.Value, r.IntN(5))
	for i := range tuples {
		tuples[i] = []datalog.Value{datalog.String(m.Nodes[node])}
		for range arity - 1 {
			tuples[i] = append(tuples[i], datalog.Int(r.Int64N(3)))
		}
	}
	return m.SetOf(tuples...)
}
