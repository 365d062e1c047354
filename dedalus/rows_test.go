package dedalus_test

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"molly/dedalus"
)

// fullFacts repeats the constant in rows.go.
const fullFacts = 100

// manyFacts returns n facts, interleaved with rules, in the form that Program.String prints.
func manyFacts(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "f%d(\"a\\n\", %d)@%d;\n", i%2, n/2-i, 1+i%3)
		if i == n/2 {
			b.WriteString("never(N) :- f0(N, X), f1(N, X);\n")
		}
	}
	return b.String()
}

func TestRowsKeepValuesOrderAndPositions(t *testing.T) {
	const n = 6 * fullFacts
	text := manyFacts(n)
	p, found := dedalus.ParseString("p.ded", text)
	if len(found) > 0 || p.String() != text {
		t.Fatalf("the program changed; diagnostics: %v", found)
	}
	late := p.Horizon(2)
	if len(late) != n/3 || late[len(late)-1].Pos.String() != "p.ded:601:17" {
		t.Errorf("got %d horizon warnings, the last being %v", len(late), late[len(late)-1])
	}
}

func TestErrorsAfterManyFacts(t *testing.T) {
	for fact, code := range map[string]string{
		`f0("a", "b")@1;`: "type", `f0("a")@1;`: "arity", `f0("a", 1)@0;`: "time",
		`f0("a", X)@1;`: "fact", `f0("a", 1 + 1)@1;`: "fact", `f0("\q", 1)@1;`: "escape",
		`f0("a", 99999999999999999999)@1;`: "integer", `f0("a", 1);`: "fact-time",
	} {
		_, found := dedalus.ParseString("p.ded", manyFacts(6*fullFacts)+fact)
		if len(found) != 1 || found[0].Code != code || found[0].Line != fact {
			t.Errorf("%s: got %v, want one %s error", fact, found, code)
		}
	}
}

// A fact keeps its values, its row and its place in the program. Any garbage would raise the peak memory.
func TestRowsAllocateLittle(t *testing.T) {
	allocated := func(n int) uint64 {
		text := strings.Repeat(`edge("a", 1, 2)@1;`+"\n", n)
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		dedalus.ParseString("p.ded", text)
		runtime.ReadMemStats(&after)
		return after.TotalAlloc - before.TotalAlloc
	}
	const n = 20_000
	allocated(1) // builds the parser
	if each := allocated(n) / n; each > 320 {
		t.Errorf("a fact allocates %d bytes", each)
	}
}

func BenchmarkLoadFacts(b *testing.B) {
	for _, n := range []int{100_000, 1_000_000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			text := manyFacts(n)
			b.ReportAllocs()
			for b.Loop() {
				if p, found := dedalus.ParseString("p.ded", text); p == nil {
					b.Fatal(found)
				}
			}
		})
	}
}
