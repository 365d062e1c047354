package architecture

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestWorkflowRunsEveryStepOnce(t *testing.T) {
	steps := func(file, pattern string) (list []string) {
		text, err := os.ReadFile("../../../" + file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range regexp.MustCompile(pattern).FindAllSubmatch(text, -1) {
			list = append(list, strings.Fields(string(match[1]))...)
		}
		slices.Sort(list)
		return list
	}
	local := steps(".ci/run", `(?m)^(?:common|all)=\((.*)\)$`)
	hosted := steps(".github/workflows/ci.yml", `(?m)^ +- ([a-z ]+)$`)
	if len(local) == 0 || !slices.Equal(local, hosted) {
		t.Errorf(".ci/run all has the steps %v, but the workflow has %v", local, hosted)
	}
}

// actions/setup-go installs exactly the version in go.mod if that has a patch number, and prefers the
// runner's cached version unless check-latest is set.
func TestWorkflowsUseTheLatestPatchOfGo(t *testing.T) {
	read := func(file string) string {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	release := regexp.MustCompile(`(?m)^go (\d+\.\d+)`).FindStringSubmatch(read("../../../go.mod"))[1]
	latest := regexp.MustCompile(`go-version: (stable|"` + regexp.QuoteMeta(release) + `".*\n +check-latest: true)`)
	for _, dir := range []string{".github/workflows", "examples/ci"} {
		files, _ := filepath.Glob("../../../" + dir + "/*.yml")
		if len(files) == 0 {
			t.Errorf("%s has no workflows", dir)
		}
		for _, file := range files {
			text := read(file)
			got, want := len(latest.FindAllString(text, -1)), strings.Count(text, "actions/setup-go")
			if got != want {
				t.Errorf("%s: %d steps select the latest patch of Go %s, want %d", file, got, release, want)
			}
		}
	}
}
