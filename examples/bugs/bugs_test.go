package bugs

import (
	"path/filepath"
	"strings"
	"testing"

	"molly"
)

// The faulty version of each model has a counterexample, and the fixed version is certified.
func TestVerdicts(t *testing.T) {
	cores, _ := filepath.Glob("*.core.ded")
	if len(cores) == 0 {
		t.Fatal("no models")
	}
	for _, core := range cores {
		name := strings.TrimSuffix(core, ".core.ded")
		for version, want := range map[string]string{"_bug.ded": "counterexample", "_fixed.ded": "certified"} {
			p, err := molly.Sources{}.Load(t.Context(), name+version)
			if err != nil {
				t.Fatal(err)
			}
			q, err := p.Choose(t.Context(), molly.Options{}, molly.ChooseOptions{})
			if err != nil {
				t.Fatal(err)
			}
			if v, err := q.Verify(t.Context(), molly.Search{NoMinimize: true}); err != nil || string(v.Kind) != want {
				t.Errorf("%s%s: got %v, %v; want %s", name, version, v, err, want)
			}
		}
	}
}
