package build

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestAssertionNames(t *testing.T) {
	source := func(path, name, text string) *goPackage {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "x.go"), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return &goPackage{ImportPath: path, Name: name, Dir: dir, GoFiles: []string{"x.go"}, Imports: []string{"molly/sim"}}
	}
	main := source("app", "main", `package main

import (
	"fmt"
	"net/http"

	"app/names/v2"
	. "github.com/antithesishq/antithesis-sdk-go/assert"
	s "molly/sim"
)

type label string

const plain, typed = "plain", label("typed")

var server = http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
	s.Always(r.Method == "GET", "nested")
})}

func main() {
	const local = plain + " local"
	s.Always(true, plain, "a detail")
	s.Always(true, (local))
	s.Sometimes(true, string(typed))
	s.Sometimes(true, names.Imported)
	s.Always(true, fmt.Sprint("computed"), "a detail")
	AlwaysLessThan(server.MaxHeaderBytes, 2, "generic", nil)
	AlwaysLessThan[int](1, 2, "instantiated", nil)
	Unreachable("never reached", nil)
	if s := (other{}); true {
		s.Always(true, "shadowed")
	}
}

type other struct{}

func (other) Always(bool, string) {}
`)
	catalog := newCatalog([]*goPackage{
		main, {ImportPath: "molly/sim", Name: "sim", Dir: "../../../../sim", GoFiles: []string{"sim.go"}},
		source("app/names/v2", "names", `package names; import "app/base"; const Imported = base.Prefix + "ported"`),
		source("app/base", "base", `package base; const Prefix = "im"`),
		source(antithesisSDK+"assert", "assert", `package assert
			func AlwaysLessThan[T ~int](left, right T, message string, details map[string]any) {}
			func Unreachable(message string, details map[string]any) {}`),
	})
	want := []string{"nested", "plain", "plain local", "typed", "imported", "generic", "instantiated"}
	if got := catalog.assertions(main); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestProgramName(t *testing.T) {
	for path, want := range map[string]string{
		"anti": "anti", "example.com/kv/cmd/server": "server", "go.etcd.io/etcd/server/v3": "server",
		"example.com/kv/v10": "kv", "example.com/kv/v1": "v1", "example.com/kv/v02": "v02", "v2": "v2",
		"gopkg.in/kv.v2": "kv.v2", "command-line-arguments": "first",
	} {
		p := goPackage{ImportPath: path, Dir: "checkout", GoFiles: []string{"first.go", "second.go"}}
		if got := p.programName(); got != want {
			t.Errorf("%s: got %s, want %s", path, got, want)
		}
	}
}

func TestLibraryIsCurrent(t *testing.T) {
	for importPath, name := range librarySources {
		original := filepath.Join("../../../../sim", name)
		text, err := os.ReadFile(original)
		if err != nil || string(text) != librarySource(importPath) {
			t.Errorf("copy %s to library/%s.txt: %v", original, name, err)
		}
		files, _ := filepath.Glob(filepath.Join(filepath.Dir(original), "*.go"))
		files = slices.DeleteFunc(files, func(file string) bool { return strings.HasSuffix(file, "_test.go") })
		if len(files) != 1 {
			t.Errorf("%s has the files %q, but only one is embedded", importPath, files)
		}
	}
}
