package check_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/history"
	"molly/internal/code/live/check"
	"molly/internal/dev/volume"
)

// sequence parses operations that do not overlap, such as "write 1; cas [1,2] unknown; read 1; final 2".
func sequence(text string) (all, final ops) {
	for i, step := range strings.Split(text, ";") {
		words := append(strings.Fields(step), string(history.OK))
		op := history.Operation{
			Client: fmt.Sprint("n", len(final)), F: words[0], Key: "1", Input: history.Value(words[1]),
			Output: history.Null, Outcome: history.Type(words[2]), Call: 2*i + 1, Return: 2*i + 2,
		}
		if op.F == history.Read || op.F == "final" {
			op.F, op.Input, op.Output = history.Read, history.Null, op.Input
		}
		if words[0] == "final" {
			final = append(final, op)
		}
		all = append(all, op)
	}
	return all, final
}

func kindOf(a *check.Anomaly) string {
	if a == nil {
		return ""
	}
	return a.Kind
}

func accepting(kinds ...string) *check.Acceptance {
	return &check.Acceptance{Kinds: kinds, Settled: true}
}

func TestStaleReadExcusesNothingElse(t *testing.T) {
	for _, c := range []struct {
		history, kind string
		stale         int
	}{
		{"write 1; read 1; final 1", "", 0},
		{"write 1; write 2; read 1; read null; final 2", "", 2},
		{"write 1; write 2 unknown; read 2; read 1; final 2", "", 1},
		{"write 1; write 2; read 1; final 1; final 1", check.LostWrite, 0},
		{"write 1; final null", check.LostWrite, 0},
		{"write 1; write 2 unknown; read 2; final 1", check.LostWrite, 0},
		{"write 1; write 2; final 2; final 1", check.Diverged, 0},
		{"write 1; write 2; cas [1,3]; final 3", "nonlinearizable", 0},
		{"write 1; cas [1,2]; cas [1,3]; write 4; final 4", "nonlinearizable", 0},
		{"write 1; read 9; final 1", "nonlinearizable", 0},
		{"write 1; write 2 fail; read 2; final 1", "nonlinearizable", 0},
		{"read 1; write 1; final 1", "nonlinearizable", 0},
		{"write 1; cas [7,2] unknown; read 2; write 3; final 3", "nonlinearizable", 0},
	} {
		all, final := sequence(c.history)
		accepted := accepting(check.StaleRead)
		a, err := check.StaleRegisters(all, final, accepted)
		if err != nil || kindOf(a) != c.kind || (a == nil && accepted.Counts[check.StaleRead] != c.stale) {
			t.Errorf("%s: got %v, %v and the counts %v", c.history, a, err, accepted.Counts)
		}
		a, _ = check.StaleRegisters(all, final, accepting(check.StaleRead, check.Diverged))
		if kindOf(a) != strings.TrimPrefix(c.kind, check.Diverged) {
			t.Errorf("%s: with diverged accepted, got %v", c.history, a)
		}
	}
}

// explainsStale tries every order of the updates and the current reads. Each other read needs a state that
// the order reaches without an operation that began after the read had completed.
func explainsStale(h, current ops) bool {
	isRead := func(op history.Operation) bool { return op.F == history.Read }
	return anyOrder(nil, append(slices.DeleteFunc(slices.Clone(h), isRead), current...), func(order ops) bool {
		states := []history.Value{history.Null}
		for _, op := range order {
			next, legal := history.Register().Step(states[len(states)-1], op)
			if !legal {
				return false
			}
			states = append(states, next)
		}
		for _, read := range h {
			past := slices.IndexFunc(order, func(op history.Operation) bool { return op.Call > read.Return })
			if past < 0 {
				past = len(order)
			}
			if isRead(read) && read.Outcome == history.OK && !slices.Contains(states[:past+1], read.Output) {
				return false
			}
		}
		return inRealTime(order)
	})
}

func TestStaleRegistersAgainstBruteForce(t *testing.T) {
	outcomes := map[string]int{}
	for seed := range volume.Of(4000, 100_000) {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		h := randomOps(r)
		some := func() history.Value { return []history.Value{history.Null, "0", "1", "1"}[r.IntN(4)] }
		for i := range h {
			h[i].Call, h[i].Return = h[i].Call+1, h[i].Return+1 // as in a history, from 1
			switch r.IntN(5) {
			case 0, 1:
				h[i].F, h[i].Output = history.Read, some()
			case 2:
				h[i].F, h[i].Input = history.CAS, value([]int{r.IntN(2), r.IntN(3)})
			default:
				h[i].F, h[i].Input = history.Write, value(r.IntN(2))
			}
		}
		final := slices.Concat(finalRead(nil), finalRead(nil))
		final[0].Output, final[1].Output, final[1].Call, final[1].Return = some(), some(), 97, 100
		h = append(h, final[1], final[0])
		want := check.LostWrite
		switch {
		case explainsStale(h, final):
			want = ""
		case !explainsStale(h, nil):
			want = "nonlinearizable"
		case explainsStale(h, final[:1]) || explainsStale(h, final[1:]):
			want = check.Diverged
		}
		accepted := accepting(check.StaleRead)
		a, err := check.StaleRegisters(h, final, accepted)
		if err != nil || kindOf(a) != want {
			t.Fatalf("seed %d: got %v, %v, want %q in %v", seed, a, err, want, h)
		}
		strict, _ := check.Registers(h)
		if a == nil && (strict != nil) != (accepted.Counts[check.StaleRead] > 0) {
			t.Fatalf("seed %d: counted %v, but the strict checker found %v in %v", seed, accepted.Counts, strict, h)
		}
		if a == nil && strict != nil {
			want = check.StaleRead
		}
		outcomes[want]++
	}
	if len(outcomes) < 5 || slices.Min(slices.Collect(maps.Values(outcomes))) < 20 {
		t.Errorf("the histories are one-sided: %v", outcomes)
	}
}

// Each history has several anomalies. Under every set of accepted kinds, the checker must report one
// of the others, or else count them all.
func TestAcceptedKindsAreIndependent(t *testing.T) {
	op := func(call int, f, input, output string) history.Operation {
		return history.Operation{
			Client: "n0", F: f, Key: "1", Input: history.Value(input), Output: history.Value(output),
			Outcome: history.OK, Call: 2 * call, Return: 2*call + 1,
		}
	}
	set := ops{op(1, "add", "1", "null"), op(2, "add", "2", "null"), op(3, "read", "null", "[1,1]")}
	log := ops{
		op(1, "send", "10", "3"), op(2, "send", "11", "0"), op(3, "send", "12", "1"),
		op(4, "poll", `{"1":0}`, `{"1":[[3,10],[4,10]]}`), op(5, "list_committed_offsets", `["1"]`, `{"1":1}`),
	}
	for _, c := range []struct {
		counts map[string]int
		check  func(*check.Acceptance) *check.Anomaly
	}{
		{
			map[string]int{"duplicate-value": 1, check.LostValue: 1},
			func(accepted *check.Acceptance) *check.Anomaly { return check.Set(set, set[2:], accepted) },
		},
		{
			map[string]int{"nonmonotonic-send": 1, "duplicate-value": 1, "poll-skip": 2, "uncommitted-offset": 1},
			func(accepted *check.Acceptance) *check.Anomaly { return check.Logs(log, accepted) },
		},
	} {
		kinds := slices.Sorted(maps.Keys(c.counts))
		for subset := range 1 << len(kinds) {
			accepted := accepting()
			for i, kind := range kinds {
				if subset>>i&1 == 1 {
					accepted.Kinds = append(accepted.Kinds, kind)
				}
			}
			a := c.check(accepted)
			if len(accepted.Kinds) < len(kinds) && (c.counts[kindOf(a)] == 0 || accepted.Has(a.Kind)) {
				t.Errorf("accepting %v: got %v", accepted.Kinds, a)
			}
			if len(accepted.Kinds) == len(kinds) && (a != nil || !maps.Equal(accepted.Counts, c.counts)) {
				t.Errorf("accepting all: got %v and %v", a, accepted.Counts)
			}
		}
	}
	lagging := &check.Acceptance{Kinds: []string{"duplicate-value", check.LostValue}}
	if a := check.Set(set, set[2:], lagging); kindOf(a) != check.LostValue {
		t.Errorf("a value counts as lost before the nodes have settled: %v", a)
	}
}
