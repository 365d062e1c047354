package crosscheck

import (
	"path/filepath"
	"strings"
	"testing"

	"molly"
	"molly/internal/dev/volume"
	"molly/verify"
)

// The faulty version of each model in examples/bugs has a counterexample, and the fixed version is certified.
func TestVerdictsOfBugExamples(t *testing.T) {
	cores, _ := filepath.Glob("../../../examples/bugs/*.core.ded")
	if len(cores) == 0 {
		t.Fatal("no models")
	}
	grades := map[string]verify.Grade{"_bug.ded": verify.GradeViolated, "_fixed.ded": verify.GradePass}
	for _, core := range volume.Sample(4, cores) {
		name := strings.TrimSuffix(core, ".core.ded")
		for version, want := range grades {
			p, err := molly.Sources{}.Load(t.Context(), name+version)
			if err != nil {
				t.Fatal(err)
			}
			q, err := p.Choose(t.Context(), molly.Options{}, molly.ChooseOptions{})
			if err != nil {
				t.Fatal(err)
			}
			if v, err := q.Verify(t.Context(), molly.Search{NoMinimize: true}); err != nil || v.Grade() != want {
				t.Errorf("%s%s: got %v, %v; want grade %v", name, version, v, err, want)
			}
		}
	}
}
