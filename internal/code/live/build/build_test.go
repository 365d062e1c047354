package build

import (
	"cmp"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// newPackage writes a package, and returns it with a builder that has no go command.
func newPackage(t *testing.T, path string, files map[string]string) (*builder, *goPackage) {
	p := &goPackage{ImportPath: path, Dir: t.TempDir()}
	for name, text := range files {
		writeFile(t, filepath.Join(p.Dir, name), text)
	}
	b := &builder{ctx: t.Context(), work: t.TempDir(), overlay: overlay{texts: map[string]string{}}}
	b.goEnv.GOMODCACHE = filepath.Join(b.work, "cache")
	return b, p
}

func writeFile(t *testing.T, file, text string) {
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestOverlaySelectsTheFilesForLinux(t *testing.T) {
	b, p := newPackage(t, "app", map[string]string{
		"a.go": "package a", "a_linux.go": "package a", "a_wasip1.go": "package a",
		"native.go": "//go:build !wasm\n\npackage a",
	})
	if err := cmp.Or(b.selectFiles(p, b.platforms(p)[0]), b.overlay.write(b.overlayFile())); err != nil {
		t.Fatal(err)
	}
	var written struct{ Replace map[string]string }
	text, err := os.ReadFile(b.overlayFile())
	if err := cmp.Or(err, json.Unmarshal(text, &written)); err != nil {
		t.Fatal(err)
	}
	got := map[string]string{}
	for file, replacement := range written.Replace {
		text, _ := os.ReadFile(replacement) // a hidden file has no replacement
		got[filepath.Base(file)] = string(text)
	}
	want := map[string]string{"a_wasip1.go": "", "native.go": "//\n\npackage a"}
	if !maps.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSupplementReplacesFunctionsAndKeepsLineNumbers(t *testing.T) {
	const kept, added = "func (T) call() {}\nfunc other() {}", "\npackage a\nfunc call() {}"
	b, p := newPackage(t, "a", map[string]string{"a.go": "package a\n//go:noescape\nfunc call()\n" + kept})
	if err := b.overlay.supplement(p.Dir, []string{"a.go"}, "//go:build ignore"+added); err != nil {
		t.Fatal(err)
	}
	want := map[string]string{
		filepath.Join(p.Dir, "a.go"):         "package a\n\nfunc _() { panic(0) }\n" + kept,
		filepath.Join(p.Dir, supplementName): added,
	}
	if !maps.Equal(b.overlay.texts, want) {
		t.Errorf("got %q, want %q", b.overlay.texts, want)
	}
}

func TestModuleIsCurrentUntilAnInputChanges(t *testing.T) {
	for name, change := range map[string]func(*builder, *goPackage){
		"flags":    func(b *builder, _ *goPackage) { b.userFlags = []string{"-tags=x"} },
		"build ID": func(_ *builder, p *goPackage) { p.BuildID = "new" },
		"edit":     func(_ *builder, p *goPackage) { writeFile(t, filepath.Join(p.Dir, "a.go"), "") },
		"new file": func(_ *builder, p *goPackage) { writeFile(t, filepath.Join(p.Dir, "b.go"), "") },
	} {
		const emptyModule = "\x00asm\x01\x00\x00\x00"
		b, p := newPackage(t, "app", map[string]string{"a.go": "package main", "linked": emptyModule})
		p.GoFiles = []string{"a.go"}
		file, packages := filepath.Join(p.Dir, "bin", "app.wasm"), []*goPackage{p}
		err := b.writeModule(filepath.Join(p.Dir, "linked"), p, packages, file)
		if err != nil || !b.isCurrent(file, packages) {
			t.Fatalf("a new module is not current: %v", err)
		}
		change(b, p)
		if b.isCurrent(file, packages) {
			t.Errorf("%s: the module is still current", name)
		}
	}
}

func TestDiagnosisNamesCgoAndItsImporter(t *testing.T) {
	b, p := newPackage(t, "sqlite", map[string]string{"c.go": "package sqlite\nimport \"C\""})
	p.DepOnly = true
	packages := []*goPackage{p, {ImportPath: "other"}, {ImportPath: "app", Imports: []string{"sqlite"}}}
	var warning string
	b.Warn = func(text string) { warning += text }
	if err := b.diagnose(packages); err != nil || !strings.HasPrefix(warning, "sqlite uses cgo") {
		t.Errorf("with a fallback: error %v and warning %q", err, warning)
	}
	p.Error = &struct{ Pos, Err string }{Err: "# sqlite\nundefined: open"}
	const want = "package sqlite uses cgo, which the simulator cannot run:\n" +
		"  undefined: open\n  imported by app"
	if err := b.diagnose(packages); err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}
