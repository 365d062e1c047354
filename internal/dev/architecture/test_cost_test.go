package architecture

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// listed is a package in the output of go list -test.
type listed struct {
	ImportPath, ForTest, Dir string
	GoFiles, Deps            []string
}

// testCost counts the lines of source that go test ./... builds.
type testCost struct {
	source int
	// again has, by tested package, the lines of its dependents that are compiled a second time. That happens if it
	// has in-package tests, and its external tests import those dependents.
	again  map[string]int
	linked int // in all test binaries
}

func costOf(packages []listed, linesOf func(listed) int) testCost {
	cost, lines := testCost{again: map[string]int{}}, map[string]int{}
	for _, p := range packages { // each follows its dependencies
		name, _, _ := strings.Cut(p.ImportPath, " ")
		switch {
		case strings.HasSuffix(name, ".test"):
			for _, dependency := range p.Deps {
				cost.linked += lines[dependency]
			}
			continue
		case !within(name, "molly"):
			continue
		}
		lines[p.ImportPath] = linesOf(p)
		if p.ForTest == "" {
			cost.source += lines[p.ImportPath]
		} else if strings.TrimSuffix(name, "_test") != p.ForTest {
			cost.again[p.ForTest] += lines[p.ImportPath]
		}
	}
	return cost
}

// These limits keep the CPU time of go test ./... in proportion to that of a build; see docs/internals/testing.md.
func TestTestsBuildLittle(t *testing.T) {
	out, err := exec.Command("go", "list", "-test", "-deps", "-json=ImportPath,ForTest,Dir,GoFiles,Deps", "molly/...").Output()
	if err != nil {
		t.Fatal(err)
	}
	var packages []listed
	for decoder := json.NewDecoder(bytes.NewReader(out)); decoder.More(); {
		var p listed
		if err := decoder.Decode(&p); err != nil {
			t.Fatal(err)
		}
		packages = append(packages, p)
	}
	cost := costOf(packages, func(p listed) (lines int) {
		for _, name := range p.GoFiles {
			text, err := os.ReadFile(filepath.Join(p.Dir, name))
			if err != nil {
				t.Fatal(err)
			}
			lines += bytes.Count(text, []byte("\n"))
		}
		return lines
	})
	again := 0
	for _, lines := range cost.again {
		again += lines
	}
	t.Logf("%d lines of source, %d compiled again, %d linked", cost.source, again, cost.linked)
	if again == 0 || again > cost.source/8 {
		t.Errorf("tests compile %d of %d lines again; move the tests that import dependents to a crosscheck package: %v",
			again, cost.source, cost.again)
	}
	if cost.linked == 0 || cost.linked > 45*cost.source {
		t.Errorf("test binaries link each line %d times; move small tests that import molly to internal/dev/crosscheck",
			cost.linked/cost.source)
	}
}

func TestCostOfAnExternalTestThatImportsADependent(t *testing.T) {
	cost := costOf([]listed{
		{ImportPath: "fmt"},
		{ImportPath: "molly/low"},
		{ImportPath: "molly/high"},
		{ImportPath: "molly/low [molly/low.test]", ForTest: "molly/low"},
		{ImportPath: "molly/high [molly/low.test]", ForTest: "molly/low"},
		{ImportPath: "molly/low_test [molly/low.test]", ForTest: "molly/low"},
		{ImportPath: "molly/low.test", Deps: []string{"fmt", "molly/low [molly/low.test]", "molly/high [molly/low.test]"}},
	}, func(listed) int { return 10 })
	if cost.source != 20 || cost.again["molly/low"] != 10 || cost.linked != 20 {
		t.Errorf("got %+v", cost)
	}
}
