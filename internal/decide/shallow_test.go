package decide_test

import (
	"regexp"
	"testing"

	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/output/summary"
)

// A rule that the search for safety reaches must not be reported as out of reach of every search.
func TestShallowNamesTheSearch(t *testing.T) {
	const spec = `// molly: nodes=a,b
		persistent log, gap, old, seq(N, K) key(N) default 0;
		seq(N, K + 1)@next :- seq(N, K);
		log("b", K)@async :- seq("a", K), K < 16;
		gap(N)@next :- seq(N, 15), log(N, 0), notin log(N, 13);
		old(N)@next :- seq(N, 5000);
		never("early", N) :- (gap(N) or old(N)), seq(N, K), K < 15;
		waits(N) :- seq(N, 0);
		transient waits;`
	for work, want := range map[meter.Work]string{
		1: `^2 rules cannot fire in such short runs: gap \(spec.ded:5\), old \(spec.ded:6\)$`,
		meter.Second / 10: `^1 rule cannot fire in any finished search: old \(spec.ded:6\); ` +
			`1 more rule cannot fire in the search for progress \(\d+ rounds, .*\): gap \(spec.ded:5\)$`,
	} {
		a, err := decide.AssessFirstDepth(t.Context(), problemOf(t, spec), work)
		if err != nil {
			t.Fatal(err)
		}
		if got := summary.Shallow(a); !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("with the work %d for safety: got %q, want a match of %q", work, got, want)
		}
	}
}
