package provenance

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/dedalus/datalog"
	"molly/failure"
)

func TestIndexAgreesWithScan(t *testing.T) {
	r := rand.New(rand.NewPCG(181, 2))
	values := []datalog.Value{{}, datalog.Int(0), datalog.Int(1), datalog.String("1"), datalog.String("_"), datalog.String("0, 1")}
	tuple := func(from int) (args []datalog.Value) {
		for range 3 {
			args = append(args, values[from+r.IntN(len(values)-from)])
		}
		return args
	}
	for range 20 {
		tuples := make([][]datalog.Value, 1+r.IntN(100))
		for i := range tuples {
			tuples[i] = tuple(1)
		}
		x := indexClauses(1, len(tuples), func(i int) (datalog.RelID, []datalog.Value) { return 0, tuples[i] })[0]
		for range 100 {
			pattern := tuple(0)[:2+r.IntN(2)] // a message lacks the envelope of its queue
			if got, want := x.matching(pattern), x.scan(pattern); !slices.Equal(got, want) {
				t.Fatalf("%v matches %v, want %v", pattern, got, want)
			}
		}
	}
}

func TestBriefShortensOnlyLargeAggregates(t *testing.T) {
	for rows, want := range map[int]string{30: "counts N = \"a\", X = 29\n", 500: "└─ and 492 more bindings\n"} {
		var source strings.Builder
		source.WriteString("total(N, count<X>) :- row(N, X);\n")
		for i := range rows {
			fmt.Fprintf(&source, "row(\"a\", %d)@1;\n", i)
		}
		g := instance{source.String(), []string{"a"}, failure.Spec{EOT: 1}}.why(t, `total("a", _)@1`)
		text, all := g.Reason().Brief(40, TextOptions{}, nil)
		if all || !strings.Contains(text, want) || strings.Count(text, "\n") > 80 {
			t.Errorf("%d rows: want an incomplete text with %q, got\n%s", rows, want, text)
		}
		if n := strings.Count(g.Text(TextOptions{}), "counts "); n != rows {
			t.Errorf("the whole text has %d of %d bindings", n, rows)
		}
	}
}
