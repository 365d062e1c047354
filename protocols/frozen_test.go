package protocols_test

import (
	"io/fs"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"molly/dedalus"
	"molly/internal/dev/volume"
	"molly/protocols"
)

// bundledTexts returns all bundled files by path, including those that are only included.
func bundledTexts(t *testing.T) map[string]string {
	t.Helper()
	paths, err := fs.Glob(protocols.Library(), "*/*.ded")
	if err != nil {
		t.Fatal(err)
	}
	texts := map[string]string{}
	for _, path := range paths {
		texts[path], _ = protocols.Text(path)
	}
	return texts
}

// An identity covers the clauses, with all names, and the directive. The list has no -update, on purpose.
func TestBundledSpecsAreFrozen(t *testing.T) {
	const file = "testdata/frozen.txt"
	pins, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	texts := bundledTexts(t)
	identityOf := func(path string) string { return dedalus.Source{Name: path, Text: texts[path]}.Identity() }
	for line := range strings.Lines(string(pins)) {
		pinned, path, _ := strings.Cut(strings.TrimSpace(line), " ")
		if _, exists := texts[path]; !exists {
			t.Errorf("%s is missing: users include bundled specs, so they cannot be removed or renamed", path)
		} else if got := identityOf(path); got != pinned {
			t.Errorf("%s has the identity %s, want %s.\n"+
				"The rules, names and directive of a bundled spec are frozen, because users extend it and store\n"+
				"certificates for it. Undo the edit: a new property goes in a new file that includes the old one.",
				path, got, pinned)
		}
		delete(texts, path)
	}
	for path := range texts {
		t.Errorf("%s is not frozen yet; add this line to %s:\n%s %s", path, file, identityOf(path), path)
	}
}

// In a copy, every constant is visible everywhere. A difference means that imports.go lacks an entry.
func TestBundledSpecsMeanTheSameAsTheirCopies(t *testing.T) {
	copies := fstest.MapFS{}
	for path, text := range bundledTexts(t) {
		copies[path] = &fstest.MapFile{Data: []byte(text + "// edited\n")}
	}
	for _, spec := range volume.Sample(4, protocols.All()) {
		bundled, problems := loader.LoadShipped(spec.Name)
		copied, _ := dedalus.Loader{Library: copies}.LoadShipped(spec.Name)
		if bundled == nil || copied == nil || bundled.String() != copied.String() {
			t.Errorf("%s differs from its copy, with the diagnostics %v.\n"+
				"List each constant that a file reads from another one in imports.go.", spec.Name, problems)
		}
	}
}
