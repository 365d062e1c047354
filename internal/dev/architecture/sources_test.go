package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

// source is a Go file of any module in the repository.
type source struct {
	name   string // relative to the root, with slashes
	syntax *ast.File
}

// positions locates the nodes of all sources.
var positions = token.NewFileSet()

var parseSources = sync.OnceValues(func() (list []source, err error) {
	const root = "../../../"
	err = filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err == nil && slices.Contains([]string{"testdata", "node_modules"}, d.Name()) {
			return filepath.SkipDir
		}
		if err != nil || !strings.HasSuffix(path, ".go") {
			return err
		}
		file, err := parser.ParseFile(positions, path, nil, parser.SkipObjectResolution)
		list = append(list, source{strings.TrimPrefix(filepath.ToSlash(path), root), file})
		return err
	})
	return list, err
})

func allSources(t *testing.T) []source {
	t.Helper()
	list, err := parseSources()
	if err != nil || len(list) < 1000 {
		t.Fatalf("parsed %d files: %v", len(list), err)
	}
	return list
}
