package crosscheck

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"molly"
	"molly/internal/dev/tier"
	"molly/provenance"
)

// The golden files hold the cause, the timeline and the explanation of each counterexample.
func TestExplanationsMatchGoldenFiles(t *testing.T) {
	tier.Slow(t, "checks the whole library")
	causes, _ := filepath.Glob("testdata/causes/*.ded")
	bugs, _ := filepath.Glob("../../../examples/bugs/*_bug.ded")
	for _, path := range append(causes, bugs...) {
		name := strings.TrimSuffix(filepath.Base(path), ".ded")
		t.Run(name, func(t *testing.T) {
			got, golden := explanations(t, path), filepath.Join("testdata", "explanations", name+".txt")
			if *update {
				if err := os.WriteFile(golden, []byte(got), 0o666); err != nil {
					t.Fatal(err)
				}
			}
			want, err := os.ReadFile(golden)
			if diff := cmp.Diff(string(want), got); err != nil || diff != "" {
				t.Errorf("%v (-want +got):\n%s", err, diff)
			}
		})
	}
}

func explanations(t *testing.T, path string) string {
	p, err := molly.LoadFS(t.Context(), os.DirFS(filepath.Dir(path)), filepath.Base(path))
	if err != nil {
		t.Fatal(err)
	}
	q, err := p.Choose(t.Context(), molly.Options{}, molly.ChooseOptions{})
	if err != nil {
		t.Fatal(err)
	}
	v, err := q.Verify(t.Context(), molly.Search{})
	if err != nil {
		t.Fatal(err)
	}
	why, err := q.Explained(t.Context(), v)
	if err != nil {
		t.Fatal(err)
	}
	summarized, err := q.Summarized(t.Context(), v)
	if err != nil {
		t.Fatal(err)
	}
	s := summarized.Cause
	tree, _ := why.Reason.Brief(60, provenance.TextOptions{}, why.Cause.Affected())
	return strings.Join([]string{v.Findings[0].Scenario.String(), s.Text(), s.Timeline(), tree}, "\n")
}
