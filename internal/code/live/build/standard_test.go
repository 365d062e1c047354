package build

import (
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// parseAtomic parses and type-checks package sync/atomic, as the go command sees it through an overlay.
// It returns the exported functions and methods.
func parseAtomic(t *testing.T, o overlay) map[string]*ast.FuncDecl {
	dir, set := filepath.Join(build.Default.GOROOT, "src/sync/atomic"), token.NewFileSet()
	declarations := map[string]*ast.FuncDecl{}
	var files []*ast.File
	for _, name := range new(builder).sourceFiles(dir, webAssembly) {
		if !isGo(name) {
			continue
		}
		text, _ := o.read(filepath.Join(dir, name))
		file, err := parser.ParseFile(set, name, text, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
		for _, d := range file.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && f.Name.IsExported() {
				receiver := ""
				if f.Recv != nil {
					receiver = types.ExprString(f.Recv.List[0].Type) + "."
				}
				declarations[receiver+f.Name.Name] = f
			}
		}
	}
	config := types.Config{Importer: importer(func(string) *types.Package { return types.Unsafe })}
	if _, err := config.Check("sync/atomic", set, files, nil); err != nil {
		t.Fatal(err)
	}
	return declarations
}

func TestEveryAtomicUpdateIsAPreemptionPoint(t *testing.T) {
	o := overlay{texts: map[string]string{}}
	if err := o.editStandardLibrary(build.Default.GOROOT); err != nil {
		t.Fatal(err)
	}
	edited, updates := parseAtomic(t, o), 0
	for name, f := range parseAtomic(t, overlay{}) {
		if strings.HasPrefix(f.Name.Name, "Load") || strings.HasPrefix(name, "*noCopy.") {
			continue
		}
		updates++
		first := ""
		if f := edited[name]; f != nil && f.Body != nil {
			if statement, ok := f.Body.List[0].(*ast.ExprStmt); ok {
				first = types.ExprString(statement.X)
			}
		}
		if first != "preemptionPoint()" {
			t.Errorf("%s does not begin with a preemption point", name)
		}
	}
	if updates < 72 {
		t.Errorf("found only %d functions and methods", updates)
	}
}

// The manual must name each public package whose files are not those of Linux.
func TestManualListsTheStandardPackagesThatDiffer(t *testing.T) {
	manual, err := os.ReadFile("../../../../docs/internals/kernel.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(manual), "## Differences from Linux")
	b, root, differing := &builder{}, filepath.Join(build.Default.GOROOT, "src"), 0
	err = fs.WalkDir(os.DirFS(root), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() {
			return err
		}
		if slices.Contains([]string{"cmd", "internal", "testdata", "vendor"}, entry.Name()) {
			return fs.SkipDir
		}
		p := &goPackage{ImportPath: path, Dir: filepath.Join(root, path), Standard: true}
		files := func(target platform) []string {
			return slices.DeleteFunc(b.sourceFiles(p.Dir, target), func(name string) bool { return !isGo(name) })
		}
		if native := files(linux); len(native) > 0 && !slices.Equal(native, files(b.platforms(p)[0])) {
			differing++
			if !strings.Contains(section, "`"+path+"`") {
				t.Errorf("package %s uses its files for WebAssembly: add it to linuxStandard or to the manual", path)
			}
		}
		return nil
	})
	if err != nil || differing == 0 {
		t.Errorf("%d packages differ, and the error is %v", differing, err)
	}
}
