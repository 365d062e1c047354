package interleave

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
	"molly/internal/proof/trusted/serial"
)

// systemOf returns nil if a program has no system.
func systemOf(t *testing.T, source string) *serial.System {
	t.Helper()
	p, problems := dedalus.Loader{}.ParseString("test.ded", source)
	if p == nil {
		t.Fatal(problems)
	}
	s, err := p.Setting(dedalus.Settings{EOT: new(1), EFF: new(0)})
	if err != nil {
		t.Fatal(err)
	}
	s.Spec.EOT = 0
	rewritten, err := p.Datalog().WithFaults(s.Nodes, s.Spec)
	if err != nil {
		t.Fatal(err)
	}
	system, _ := serial.Reduce(rewritten, serial.Options{Nodes: s.Nodes, Spec: s.Spec})
	return system
}

// reachable returns the combinations of local states, and the number of states. It ignores violations, and
// returns nil if there are many states.
func reachable(t *testing.T, system *serial.System, dropDead bool) (locals map[string]bool, states int) {
	s, err := New(system, nil)
	if err != nil {
		t.Fatal(err)
	}
	if !dropDead {
		s.dead.queues = slices.Repeat([]int{several}, len(s.Nodes))
	}
	ctx, cancel := meter.WithLimit(t.Context(), meter.Second/50)
	defer cancel()
	s.explore(ctx, func(int32, Mask) (stop bool) { return false })
	if s.err != nil {
		return nil, 0
	}
	locals = map[string]bool{}
	for i := range int32(s.states.count) {
		var text strings.Builder
		for _, id := range s.states.at(i)[:len(s.Nodes)] {
			for _, set := range s.sets.items[s.locals[s.configs[id].local].sets] {
				fmt.Fprint(&text, s.machine.Tuples(set))
			}
			text.WriteString(";")
		}
		locals[text.String()] = true
	}
	return locals, s.states.count
}

func TestDroppingDeadMessagesKeepsLocalStates(t *testing.T) {
	want, reduced := volume.Tiered(4, 15, 500), 0
	for seed := 0; reduced < want; seed++ {
		if seed > 50*want {
			t.Fatalf("only %d programs have dead messages", reduced)
		}
		source := randprog.Messaging(rand.New(rand.NewPCG(7, uint64(seed))))
		if strings.Contains(source, "fifo") || !strings.Contains(source, "queue m, n;") {
			continue
		}
		system := systemOf(t, source)
		if system == nil {
			continue
		}
		all, many := reachable(t, system, false)
		kept, few := reachable(t, system, true)
		if all == nil || kept == nil {
			continue
		}
		if !maps.Equal(all, kept) {
			t.Fatalf("seed %d: %d combinations of local states instead of %d\n%s", seed, len(kept), len(all), source)
		}
		if few < many {
			reduced++
		}
	}
}

// The message m has no effect until b has counted to 3, which the search learns after it has dropped m.
func TestAMessageThatSeemsDeadIsRestored(t *testing.T) {
	s, err := New(systemOf(t, `// molly: crashes=0 nodes=a,b async=reliable pauses=any
		queue m;
		persistent ticks(N, K) key(N) default 0;
		m("b")@async :- boot("a");
		ticks("b", K + 1)@next :- ticks("b", K), K < 3;
		never("late") :- m(N), ticks(N, 3), notin paused(N);`), nil)
	if err != nil {
		t.Fatal(err)
	}
	if r, err := s.Run(t.Context()); err != nil || r.Violation == nil {
		t.Errorf("got %+v, %v; want a violation", r, err)
	}
}

func TestVectors(t *testing.T) {
	table := vectors{width: 2}
	const n = 3*pageSize + 1
	for pass := range 2 {
		for i := range int32(n) {
			v := []int32{i % 7, -i}
			if id, added := table.add(v); id != i || added != (pass == 0) || !slices.Equal(table.at(id), v) {
				t.Fatalf("pass %d: %v has the number %d, and is new: %t", pass, v, id, added)
			}
		}
	}
}

// Each step copies a growing set. If that were free, the memory would grow with the square of the work.
func TestWorkBoundsMemory(t *testing.T) {
	s, err := New(systemOf(t, `// molly: nodes=a async=reliable
		persistent log;
		put("a", 0)@async :- boot("a");
		put(N, K + 1)@async, log(N, K)@next :- put(N, K);
		never(N) :- put(N, K), log(N, K);`), nil)
	if err != nil {
		t.Fatal(err)
	}
	const work, bytesPerUnit = meter.Second / 20, 32
	ctx, cancel := meter.WithLimit(t.Context(), work)
	defer cancel()
	if _, err := s.Run(ctx); err == nil || meter.Work(s.size()) > bytesPerUnit*work {
		t.Errorf("%d bytes after %d units of work: %v", s.size(), work, err)
	}
}
