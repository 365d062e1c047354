package bugs

import (
	"testing"

	"molly"
)

// The faulty version of each model has a counterexample, and the fixed version is certified.
func TestVerdicts(t *testing.T) {
	for _, name := range []string{"dup_vote", "ledger_fence", "redlock", "stale_nack", "stale_vote"} {
		for version, want := range map[string]string{"_bug.ded": "counterexample", "_fixed.ded": "certified"} {
			p, err := molly.Sources{}.Load(t.Context(), name+version)
			if err != nil {
				t.Fatal(err)
			}
			q, err := p.Question(molly.Options{})
			if err != nil {
				t.Fatal(err)
			}
			if v, err := q.Verify(t.Context(), molly.Search{NoMinimize: true}); err != nil || string(v.Kind) != want {
				t.Errorf("%s%s: got %v, %v; want %s", name, version, v, err, want)
			}
		}
	}
}
