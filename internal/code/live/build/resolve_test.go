package build

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestResolve(t *testing.T) {
	t.Setenv("GOWORK", "off")
	root, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for _, dir := range []string{"store/cmd/client", "store/cmd/server", "store/test/client", "test/client", "test/sub"} {
		if err := os.MkdirAll(filepath.Join(root, dir), 0o700); err != nil {
			t.Fatal(err)
		}
		writeFile(t, filepath.Join(root, dir, "main.go"), "package main\nfunc main() {}\n")
	}
	for _, module := range []string{"store", "test"} {
		writeFile(t, filepath.Join(root, module, "go.mod"), "module example.com/"+module+"\n")
	}
	for _, c := range []struct{ home, dir, packages, program, want string }{
		{"test", "store/cmd", "", "client", "test/client"},
		{"test", "store/cmd", "./...", "client", "test/client"},
		{"test", "store/cmd", "./client", "client", "store/cmd/client"},
		{"test", "store/cmd", "", "server", "store/cmd/server"},
		{"store/test", "store/cmd", "", "client", "store/test/client"},
		{"test/sub", "store/cmd", "", "client", "could be store/cmd/client or test/client"},
	} {
		o := Options{Home: filepath.Join(root, c.home), Dir: filepath.Join(root, c.dir), Packages: strings.Fields(c.packages)}
		b := &builder{Options: o, ctx: t.Context(), command: "go"}
		mains, err := b.findMains(linux)
		if err != nil {
			t.Fatal(err)
		}
		var got string
		if _, main, err := b.resolve(mains, filepath.Join(o.Home, c.program+".wasm")); err != nil {
			got, _, _ = strings.Cut(err.Error(), "\n")
		} else if main != nil {
			got = main.Dir
		}
		got = filepath.ToSlash(strings.ReplaceAll(got, root+string(filepath.Separator), ""))
		if strings.TrimPrefix(got, "the program client ") != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
