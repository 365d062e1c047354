package architecture

import (
	"os"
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
