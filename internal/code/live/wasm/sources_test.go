package wasm

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestStale(t *testing.T) {
	write := func(name, text string) {
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct{ write, remove, want string }{
		{write: "lib/a.go", want: "a.go has changed"},
		{write: "lib/new_linux.go", want: "new_linux.go has been added"},
		{write: "lib/static/deep/new.txt", want: "new.txt has been added"},
		{remove: "lib/b.go", want: "b.go has been removed"},
		{remove: "lib/static/page.txt", want: "page.txt has been removed"},
		{write: "lib/new_test.go"}, {write: "lib/.swap.go"}, {write: "lib/notes.txt"},
		{write: "lib/static/.hidden"}, {write: "lib/other/x.go"},
		{remove: "lib"}, // a copy of the module
	} {
		t.Chdir(t.TempDir())
		for _, name := range []string{"lib/a.go", "lib/b.go", "lib/static/page.txt"} {
			write(name, "old")
		}
		var m Manifest
		m.AddPattern("app", "lib", GoSources)
		m.AddPattern("app", "lib", "static")
		if c.write != "" {
			write(c.write, "new")
		} else if err := os.RemoveAll(c.remove); err != nil {
			t.Fatal(err)
		}
		if got := m.Stale("app/app.wasm"); !strings.Contains(got, c.want) || (c.want == "" && got != "") {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
