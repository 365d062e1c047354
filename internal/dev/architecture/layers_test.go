// Package architecture tests the structure that docs/internals/architecture.md describes.
package architecture

import (
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// A package may import its own layer and lower layers. Base packages import only each other, and
// nothing imports the development tools.
type layer int

const (
	base layer = iota + 1
	engine
	output
	front
	dev
)

func (l layer) String() string {
	return [...]string{"none", "base", "engine", "output", "front", "dev"}[l]
}

// directories assigns directory trees to layers. The longest match wins; "." is only the root.
var directories = map[layer][]string{
	base: {"internal/base"},
	engine: {
		"dedalus", "eval", "failure", "hazard", "protocols", "provenance", "sweep", "verify",
		"explore", "history", "node", "sim",
		"internal/code", "internal/decide", "internal/explain", "internal/legacy", "internal/proof", "internal/runs", "internal/spec",
	},
	output: {"export", "internal/output", "viz"},
	front:  {".", "cluster", "cmd", "docs", "examples", "internal/front", "mcp", "node/etcdraft/cmd", "node/host"},
	dev:    {"internal/dev"},
}

// independent lists packages that cross-check the optimized engine. They must not import it,
// directly or indirectly, or they would inherit its bugs.
var (
	independent = []string{"dedalus/datalog/naive", "internal/proof/trusted/certify", "internal/proof/trusted/serialcheck", "internal/output/asp", "internal/output/souffle"}
	optimized   = []string{"eval", "hazard", "provenance", "internal/runs", "internal/proof/search"}
)

func within(pkg, directory string) bool {
	return pkg == directory || strings.HasPrefix(pkg, directory+"/")
}

func layerOf(pkg string) (found layer) {
	longest := 0
	for l, list := range directories {
		for _, directory := range list {
			if within(pkg, directory) && len(directory) > longest {
				found, longest = l, len(directory)
			}
		}
	}
	return found
}

// importGraph returns the Molly packages that each package's source imports, for all platforms.
func importGraph(t *testing.T) map[string][]string {
	const root = "../../.."
	graph := map[string][]string{}
	err := filepath.WalkDir(root, func(name string, d fs.DirEntry, err error) error {
		if err != nil || name == root {
			return err
		}
		if d.IsDir() && (strings.HasPrefix(d.Name(), ".") || d.Name() == "testdata") {
			return filepath.SkipDir
		}
		if !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return nil
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ImportsOnly)
		if err != nil {
			return err
		}
		pkg := path.Dir(strings.TrimPrefix(filepath.ToSlash(name), root+"/"))
		imports := graph[pkg]
		for _, spec := range file.Imports {
			imported, _ := strconv.Unquote(spec.Path.Value)
			if within(imported, "molly") {
				imports = append(imports, path.Clean("."+strings.TrimPrefix(imported, "molly")))
			}
		}
		slices.Sort(imports)
		graph[pkg] = slices.Compact(imports)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Contains(graph["cmd/molly"], ".") || !slices.Contains(graph["verify"], "eval") {
		t.Fatalf("the import graph is incomplete: %v", graph)
	}
	return graph
}

// layerViolations returns the packages without a layer and the upward imports.
func layerViolations(graph map[string][]string) (found []string) {
	for pkg, imports := range graph {
		from := layerOf(pkg)
		if from == 0 {
			found = append(found, pkg+" belongs to no layer")
			continue
		}
		for _, imported := range imports {
			if to := layerOf(imported); to > from {
				found = append(found, pkg+" ("+from.String()+") imports "+imported+" ("+to.String()+")")
			}
		}
	}
	slices.Sort(found)
	return found
}

func TestLayers(t *testing.T) {
	for _, violation := range layerViolations(importGraph(t)) {
		t.Error(violation)
	}
}

func TestEachPartIsDescribed(t *testing.T) {
	entries, err := os.ReadDir("../../..")
	if err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile("../../../docs/internals/architecture.md")
	if err != nil {
		t.Fatal(err)
	}
	parts, err := os.ReadDir("../..")
	if err != nil {
		t.Fatal(err)
	}
	for prefix, list := range map[string][]fs.DirEntry{"": entries, "internal/": parts} {
		for _, e := range list {
			name := prefix + e.Name()
			hasCode, _ := filepath.Glob(filepath.Join("../../..", name, "*.go")) // the pattern is valid
			if (prefix != "" || hasCode != nil) && !strings.Contains(string(page), "`"+name+"`") {
				t.Errorf("architecture.md does not describe %s", name)
			}
		}
	}
}

func TestLayerViolationsAreFound(t *testing.T) {
	got := layerViolations(map[string][]string{
		"eval":                 {"dedalus/datalog", "viz/scene"},
		"internal/base/shell":  {"failure"},
		"internal/output/text": {"internal/output/ansi", "internal/front/cli"},
		"newcomer":             nil,
	})
	want := []string{
		"eval (engine) imports viz/scene (output)",
		"internal/base/shell (base) imports failure (engine)",
		"internal/output/text (output) imports internal/front/cli (front)",
		"newcomer belongs to no layer",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestCrossChecksAreIndependent(t *testing.T) {
	graph := importGraph(t)
	for _, start := range independent {
		wantNoDependency(t, graph, start, optimized)
	}
}

// trusted has the translations and checkers on which a proof rests.
const trusted = "internal/proof/trusted"

// searches lists the directories with code that guesses, apart from [trusted].
var searches = []string{"hazard", "internal/base/cdcl", "internal/decide", "internal/proof", "internal/runs", "verify"}

// solverInterface links every SAT solver. The checkers select gini, which no prover uses.
const solverInterface = "hazard/solver"

// searchesOf returns the imports by which a package depends on a search.
func searchesOf(graph map[string][]string, start string) (found []string) {
	reached := []string{start}
	for i := 0; i < len(reached); i++ {
		for _, imported := range graph[reached[i]] {
			isSearch := slices.ContainsFunc(searches, func(dir string) bool { return within(imported, dir) })
			switch {
			case imported == solverInterface, slices.Contains(reached, imported):
			case isSearch && !within(imported, trusted):
				found = append(found, reached[i]+" imports "+imported)
			default:
				reached = append(reached, imported)
			}
		}
	}
	return found
}

func TestTrustedCodeImportsNoSearch(t *testing.T) {
	graph := importGraph(t)
	for pkg := range graph {
		if !within(pkg, trusted) {
			continue
		}
		for _, found := range searchesOf(graph, pkg) {
			t.Errorf("%s depends on a search: %s", pkg, found)
		}
	}
	wantNoDependency(t, graph, "internal/proof/trusted/translate", []string{solverInterface})
}

func TestImportedSearchesAreFound(t *testing.T) {
	got := searchesOf(map[string][]string{
		"checker":                      {"internal/proof/trusted/check", "internal/proof/trusted/certify", "internal/proof/search/ic3"},
		"internal/proof/trusted/check": {solverInterface, "internal/proof/search/sample"},
		solverInterface:                {"internal/base/cdcl"},
	}, "checker")
	want := []string{
		"checker imports internal/proof/search/ic3",
		"internal/proof/trusted/check imports internal/proof/search/sample",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func wantNoDependency(t *testing.T, graph map[string][]string, start string, forbidden []string) {
	if len(graph[start]) == 0 {
		t.Errorf("package %s does not exist", start)
	}
	reached := []string{start}
	for i := 0; i < len(reached); i++ {
		for _, imported := range graph[reached[i]] {
			if slices.ContainsFunc(forbidden, func(dir string) bool { return within(imported, dir) }) {
				t.Errorf("%s depends on %s through %s", start, imported, reached[i])
			} else if !slices.Contains(reached, imported) {
				reached = append(reached, imported)
			}
		}
	}
}
