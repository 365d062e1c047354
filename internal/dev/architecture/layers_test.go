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

// parts lists the directory trees from the lowest to the highest. A package belongs to the longest
// match, and may import its own part and earlier ones. "." is only the root.
var parts = []string{
	"internal/base",

	// The engine for specs.
	"failure", "protocols", "dedalus", "eval", "internal/spec", "internal/bdd", "hazard", "internal/facts", "provenance",
	"internal/proof/trusted", "internal/legacy", "verify", "internal/runs", "internal/explain", "internal/proof", "verify/prove",
	"internal/decide", "internal/warn", "internal/decide/doubt", "internal/decide/tolerance", "internal/decide/mutate", "internal/decide/attack",
	"sweep", "verify/coverage", "verify/expect", "verify/repair", "internal/lint",

	// The engine for code.
	"history", "sim", "node", "explore", "node/session", "node/script", "node/nodetest", "node/sample", "internal/code",

	// Output.
	"viz", "internal/output", "export",

	// Front ends.
	"docs", ".", "internal/front", "node/host", "node/etcdraft", "mcp", "cmd", "cluster", "examples",

	"internal/dev",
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

// partOf returns the index of a package's part, or -1.
func partOf(pkg string) int {
	found := -1
	for i, directory := range parts {
		if within(pkg, directory) && (found < 0 || len(directory) > len(parts[found])) {
			found = i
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

// layerViolations returns the packages without a part and the upward imports.
func layerViolations(graph map[string][]string) (found []string) {
	for pkg, imports := range graph {
		from := partOf(pkg)
		if from < 0 {
			found = append(found, pkg+" belongs to no part")
			continue
		}
		for _, imported := range imports {
			if partOf(imported) > from {
				found = append(found, pkg+" imports "+imported+", which is in a higher part")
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
	internal, err := os.ReadDir("../..")
	if err != nil {
		t.Fatal(err)
	}
	for prefix, list := range map[string][]fs.DirEntry{"": entries, "internal/": internal} {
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
		"verify":               {"provenance", "verify/prove"},
	})
	want := []string{
		"eval imports viz/scene, which is in a higher part",
		"internal/base/shell imports failure, which is in a higher part",
		"internal/output/text imports internal/front/cli, which is in a higher part",
		"newcomer belongs to no part",
		"verify imports verify/prove, which is in a higher part",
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
