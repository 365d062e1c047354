package engine

import "testing"

func TestMainIncludesTheOthers(t *testing.T) {
	for name, c := range map[string]struct {
		files map[string]string
		want  string
	}{
		"chain":      {map[string]string{"a.ded": "", "b.ded": `include "a.ded";`, "c.ded": `include "b.ded";`}, "c.ded"},
		"with error": {map[string]string{"a.ded": "p(", "b.ded": `include "a.ded";`}, "b.ded"},
		"unrelated":  {map[string]string{"0.ded": "", "a.ded": "", "b.ded": `include "delivery/simple.ded";`}, "a.ded"},
	} {
		if got := call[string](t, &Engine{}, "main", Project{Main: "a.ded", Files: c.files}); got != c.want {
			t.Errorf("%s: the main file is %s, want %s", name, got, c.want)
		}
	}
}
