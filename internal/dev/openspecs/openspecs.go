// Package openspecs reads the project's specs without their bounds, for tests and benchmarks.
package openspecs

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

var (
	directive   = regexp.MustCompile(`(?m)^// *molly:.*`)
	givenBounds = regexp.MustCompile(` eot=\d+| eff=[1-9]\d*`) // eff=0 is part of the failure model
)

func withoutBounds(directive []byte) []byte {
	rest := givenBounds.ReplaceAll(directive, nil)
	if !slices.Contains(rest, '=') {
		return nil
	}
	return rest
}

// Read returns the Dedalus files in some subdirectories of root, and the names of those that have a
// directive. The others are only included.
func Read(t testing.TB, root string, dirs ...string) (files fstest.MapFS, specs []string) {
	t.Helper()
	project := os.DirFS(root)
	files = fstest.MapFS{}
	add := func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".ded") {
			return err
		}
		text, err := fs.ReadFile(project, name)
		name = strings.TrimPrefix(name, "protocols/") // the name under which a bundled spec is included
		files[name] = &fstest.MapFile{Data: directive.ReplaceAllFunc(text, withoutBounds)}
		if directive.Match(text) {
			specs = append(specs, name)
		}
		return err
	}
	for _, dir := range dirs {
		if err := fs.WalkDir(project, dir, add); err != nil {
			t.Fatal(err)
		}
	}
	return files, specs
}
