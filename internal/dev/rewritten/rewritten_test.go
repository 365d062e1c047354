package rewritten

import (
	"maps"
	"path/filepath"
	"slices"
	"testing"

	"molly"
	"molly/dedalus/syntax"
	"molly/internal/dev/tier"
	"molly/verify"
)

var models = []string{
	"apply_conf", "async_commit", "late_endtxn", "ledger_fence",
	"observed_ts", "stale_isr", "tcc", "zab_sync",
}

var directories = map[string]string{"original": "../testdata/bugs", "rewritten": "testdata/rewritten"}

var verdicts = map[string]verify.Kind{"bug": verify.Counterexample, "fixed": verify.Certified}

// specs returns the expected verdict of each spec, such as tcc_bug, and the sorted names.
func specs() (want map[string]verify.Kind, names []string) {
	want = map[string]verify.Kind{}
	for _, model := range models {
		for suffix, verdict := range verdicts {
			want[model+"_"+suffix] = verdict
		}
	}
	return want, slices.Sorted(maps.Keys(want))
}

func load(t testing.TB, version, spec string) *molly.Program {
	t.Helper()
	p, err := molly.Load(t.Context(), filepath.Join(directories[version], spec+".ded"))
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func verdict(t testing.TB, p *molly.Program, search molly.Search) *verify.Verdict {
	t.Helper()
	q, err := p.Question(molly.Options{})
	if err != nil {
		t.Fatal(err)
	}
	v, err := q.Verify(t.Context(), search)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// countRules counts the clauses that have a body, including those of invariants and included files.
func countRules(p *molly.Program) int {
	rules := 0
	for _, source := range p.Sources() {
		for _, clause := range syntax.Parse(source.Name, source.Text).Clauses {
			if clause.Tree().Body != nil {
				rules++
			}
		}
	}
	return rules
}

func TestSameVerdictsWithFewerRules(t *testing.T) {
	tier.Slow(t, "solves large problems")
	want, names := specs()
	for _, spec := range names {
		t.Run(spec, func(t *testing.T) {
			original, rewritten := load(t, "original", spec), load(t, "rewritten", spec)
			if len(rewritten.Warnings) > 0 {
				t.Errorf("warnings: %v", rewritten.Warnings)
			}
			for _, p := range []*molly.Program{original, rewritten} {
				v := verdict(t, p, molly.Search{NoMinimize: true})
				if v.Kind != want[spec] || v.Vacuous {
					t.Errorf("%s: got %s (vacuous: %v), want %s", p.Name(), v.Kind, v.Vacuous, want[spec])
				}
			}
			before, after := countRules(original), countRules(rewritten)
			t.Logf("%d rules instead of %d", after, before)
			if 3*after > 2*before {
				t.Errorf("%d rules are more than two thirds of %d", after, before)
			}
		})
	}
}
