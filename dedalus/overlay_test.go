package dedalus_test

import (
	"path/filepath"
	"testing"

	"molly/dedalus"
)

// The overlay replaces command-line files, included files and missing files, under any path.
func TestOverlay(t *testing.T) {
	dir := write(t, map[string]string{
		"main.ded":     `include "sub/part.ded"; main("x")@1;`,
		"sub/part.ded": `part("x")@1;`,
	})
	dir, err := filepath.EvalSymlinks(dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
	overlay := map[string]string{
		filepath.Join(dir, "sub", "part.ded"): `unsaved("x")@1; include "new.ded";`,
		filepath.Join(dir, "sub", "new.ded"):  `new("x")@1;`,
	}
	l := dedalus.Loader{Overlay: overlay}
	for _, name := range []string{"main.ded", "./sub/../main.ded", filepath.Join(dir, "main.ded")} {
		if got := facts(mustLoad(t, l, name)); got != "unsaved new main" {
			t.Errorf("%s: %s", name, got)
		}
	}
	if got := facts(mustLoad(t, l, "sub/new.ded")); got != "new" {
		t.Error(got)
	}
	if got := facts(mustLoad(t, dedalus.Loader{}, "main.ded")); got != "part main" {
		t.Error("without the overlay:", got)
	}
}
