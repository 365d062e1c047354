package workload

import (
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"molly/history"
	"molly/internal/code/live/check"
)

func generate(workload string, m Mix) (ops []Op) {
	g := Find(workload).Generator(rand.New(rand.NewPCG(1, 0)), m)
	for id := range 300 {
		ops = append(ops, g.Next(id+1))
	}
	return ops
}

func TestCounterDeltas(t *testing.T) {
	for workload, want := range map[string][]int{
		"g-counter":  {0, 1, 2, 3, 4},
		"pn-counter": {-5, -4, -3, -2, -1, 0, 1, 2, 3, 4},
	} {
		deltas := map[int]bool{}
		for _, op := range generate(workload, Mix{}) {
			if op.F == "add" {
				deltas[check.Decode[int](history.Value(op.Value))] = true
			}
		}
		if got := slices.Sorted(maps.Keys(deltas)); !slices.Equal(got, want) {
			t.Errorf("%s: got %v", workload, got)
		}
	}
}

func TestZeros(t *testing.T) {
	for _, c := range []struct{ workload, pattern string }{
		{"broadcast", `^broadcast 0$`},
		{"g-set", `^add 0$`},
		{"lin-kv", `^write 0 `},
		{"lin-kv", `^write \d+ 0$`},
		{"lin-kv", `^cas \d+ \[0,`},
		{"lin-kv", `^cas .*,0\]$`},
		{"kafka", `^send 0 `},
		{"txn-rw-register", `"w",0,`},
		{"txn-list-append", `"append",0,`},
	} {
		pattern := regexp.MustCompile(c.pattern)
		matches := func(op Op) bool { return pattern.MatchString(op.String()) }
		for _, m := range []Mix{{}, {Zeros: true}, {Zeros: true, KeyCount: 10, Skewed: true}} {
			if found := slices.ContainsFunc(generate(c.workload, m), matches); found != m.Zeros {
				t.Errorf("%s with %+v: %s occurs: %v", c.workload, m, c.pattern, found)
			}
		}
	}
}

func TestCASOfMissingKey(t *testing.T) {
	for _, m := range []Mix{{}, {Zeros: true}, {Zeros: true, NoCAS: true}} {
		written := map[string]bool{}
		var missing []string
		for _, op := range generate("lin-kv", m) {
			if op.F == history.CAS && !written[op.KeyName()] {
				missing = append(missing, op.String())
			}
			written[op.KeyName()] = written[op.KeyName()] || op.F == history.Write
		}
		if (missing != nil) != (m.Zeros && !m.NoCAS) {
			t.Errorf("%+v: got %q", m, strings.Join(missing, "; "))
		}
	}
}
