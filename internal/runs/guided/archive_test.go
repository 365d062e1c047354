package guided

import (
	"math/rand/v2"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/dev/tier"
	"molly/internal/runs/rounds"
)

func TestAbstractionIgnoresOnlyNamesAndGaps(t *testing.T) {
	hash := func(facts string) uint64 {
		source, problems := dedalus.ParseString("votes.ded", "persistent vote;"+facts)
		if problems.HasErrors() {
			t.Fatal(problems)
		}
		e, err := rounds.New(source.Datalog(), []string{"a", "b"}, failure.Spec{EOT: 2})
		if err != nil {
			t.Fatal(err)
		}
		state, a := e.Start(), newAbstraction(e, nil)
		if err := e.Advance(state, &rounds.Script{}); err != nil {
			t.Fatal(err)
		}
		a.load(state)
		key, _ := a.hash([]int{0})
		return key
	}
	original := hash(`vote("a", 1, "x")@1; vote("b", 2, "y")@1;`)
	for facts, same := range map[string]bool{
		`vote("b", 4, "z")@1; vote("a", 9, "x")@1;`: true,
		`vote("a", 1, "x")@1; vote("b", 2, "x")@1;`: false,
		`vote("a", 1, "x")@1; vote("a", 2, "y")@1;`: false,
		`vote("a", 2, "x")@1; vote("b", 2, "y")@1;`: false,
	} {
		if (hash(facts) == original) != same {
			t.Errorf("%s: the same hash is %v", facts, !same)
		}
	}
}

func TestFullViewStaysBoundedAndTakesSmallerStates(t *testing.T) {
	a := newViews(&abstraction{}, rand.New(rand.NewPCG(1, 2)))
	v := a.lanes[0][0]
	for key := range uint64(3 * v.capacity) {
		a.enter(v, cell{key: key, size: 2 + int32(key%7)})
	}
	if a.enter(v, cell{key: 1 << 40, size: 1}) == nil || len(v.cells) != v.capacity || len(v.index) != v.capacity {
		t.Errorf("the view has %d cells and %d keys, or rejects the smallest state", len(v.cells), len(v.index))
	}
}

func TestSearchStartsAfreshWhenValuesAccumulate(t *testing.T) {
	tier.Slow(t, "many runs")
	source, problems := dedalus.ParseString("hash.ded", `
		persistent hash(N, H) key(N) default 1;
		may stir(N) :- hash(N, _);
		hash(N, (H * 48271 + K) % 2147483647)@next :- hash(N, H), (stir(N), K == 1 or notin stir(N), K == 0);
		never(N) :- hash(N, H), H < 0;`)
	if problems.HasErrors() {
		t.Fatal(problems)
	}
	o := Options{Spec: failure.Spec{EOT: 96}, Nodes: []string{"a", "b"}}
	s, err := newSearch(source.Datalog(), o, 0, maxMembers)
	if err != nil {
		t.Fatal(err)
	}
	first := s.engine
	for i := 0; i < 100 && s.engine == first; i++ {
		ctx, cancel := meter.WithLimit(t.Context(), meter.Second/10)
		s.Next(ctx)
		cancel()
	}
	// The last run before the restart can exceed the member's part.
	if s.engine == first || s.full() || first.Values() > 2*maxValues/maxMembers {
		t.Errorf("the search has kept %d values", s.archive.usage().values)
	}
}
