package guided

import (
	"math/rand/v2"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/runs/rounds"
)

// The reference lists the pairs that begin to hold in each state, and keeps their least levels in a map.
func TestPairsSaveExactlyTheStatesWithACheaperPair(t *testing.T) {
	source, problems := dedalus.Loader{}.Load("testdata/multipaxos.ded")
	if source == nil {
		t.Fatal(problems)
	}
	program, random := source.Datalog(), rand.New(rand.NewPCG(1, 2))
	spec := failure.Spec{EOT: 96, EFF: 96, Crashes: 1, Restarts: 1}
	e, err := rounds.New(program, []string{"a", "b", "c"}, spec, program.Never)
	if err != nil {
		t.Fatal(err)
	}
	p := newPairs(newAtoms(e, []datalog.RelID{program.Never}), random)
	type key struct {
		global bool
		x, y   atom
	}
	least := map[key]int{}
	record := func(level int) (cheaper bool) {
		for i := range p.atoms.now {
			list := p.atoms.now[i].appendTo(nil)
			for n, x := range list {
				for _, y := range list[n:] {
					if before := &p.atoms.before[i]; before.has(x) && before.has(y) {
						continue
					}
					k := key{i == len(p.atoms.now)-1, x, y}
					if old, known := least[k]; !known || level < old {
						least[k] = level
						cheaper = true
					}
				}
			}
		}
		return cheaper
	}
	outcomes := map[bool]int{}
	for range 40 {
		state, advance := e.Start(), Disturb(e, random)
		p.resume(&snapshot{state: *state})
		for state.Time < 16 && advance(state) == nil {
			saved := p.offer(state, func() *snapshot { return &snapshot{} }) > 0
			if saved != record(levelOf(state)) {
				t.Fatalf("saved is %v after %v at time %d", saved, state.Faults(), state.Time)
			}
			outcomes[saved]++
		}
	}
	if outcomes[true] < 50 || outcomes[false] < 50 {
		t.Errorf("too few states of one kind: %v", outcomes)
	}
}
