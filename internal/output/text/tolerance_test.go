package text_test

import (
	"regexp"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/decide/tolerance"
	"molly/internal/output/text"
	"molly/verify"
)

const sendOnce = `ask("a", "b")@1;
got(To)@async :- ask(From, To);
got(N)@next :- got(N);
pre(To) :- ask(_, To)@1;
post(N) :- got(N);`

// A row's command must use the failure model of that row, or it does not reproduce the violation.
func TestTolerance(t *testing.T) {
	g := &golden{T: t}
	s := g.written(sendOnce, failure.Spec{EOT: 3}, "a", "b")
	source, _ := dedalus.ParseString("test.ded", sendOnce)
	search := verify.Options{Spec: s.Spec, Nodes: s.Nodes}
	result, err := tolerance.Analyze(t.Context(), source, search, tolerance.Options{RowTime: -1})
	g.do(err)
	table := text.Tolerated{Subject: s, Table: result}
	g.title("one spec")
	g.do(text.Tolerance(g, text.Style{}, []text.Tolerated{table}))
	g.title("a comparison with a table without rows")
	empty := text.Tolerated{Subject: s, Table: &tolerance.Result{Spec: s.Spec}}
	g.do(text.Tolerance(g, text.Style{}, []text.Tolerated{table, empty}))
	g.compare("tolerance", "Tolerance tables: text.Tolerance.")
}

// A paper prints no comments, so a table's conditions must be in what LaTeX typesets.
func TestToleranceLaTeXTypesetsTheLimits(t *testing.T) {
	const counting = sendOnce + `const Max = 3; n("a", 0)@1; persistent n; n(N, K + 1)@next :- n(N, K), K < Max;`
	s := (&golden{T: t}).written(counting, failure.Spec{EOT: 3}, "a", "b")
	source, _ := dedalus.ParseString("test.ded", counting)
	search := verify.Options{Spec: s.Spec, Nodes: s.Nodes}
	result, err := tolerance.Analyze(t.Context(), source, search, tolerance.Options{RowTime: -1})
	if err != nil {
		t.Fatal(err)
	}
	table := text.Tolerated{Subject: s, Table: result}
	for _, specs := range [][]text.Tolerated{{table}, {table, table}} {
		var out strings.Builder
		if err := text.ToleranceLaTeX(&out, specs); err != nil {
			t.Fatal(err)
		}
		if !regexp.MustCompile(`(?m)^[^%].* larger limits than Max=3`).MatchString(out.String()) {
			t.Errorf("the table of %d specs does not typeset Max=3:\n%s", len(specs), &out)
		}
	}
}
