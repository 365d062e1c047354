package lock

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"molly/explore/fuzz"
	"molly/internal/dev/tier"
	"molly/node/nodetest"
)

// Every Go block of docs/nodes.md is an excerpt of compiled code, ignoring comments and spacing.
func TestPage(t *testing.T) {
	read := func(name string) string {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		return regexp.MustCompile(`(\s|// .*)+`).ReplaceAllString(string(text), " ")
	}
	source := read("lock.go") + read("../../host/example_test.go")
	blocks := regexp.MustCompile("```go (.*?)```").FindAllStringSubmatch(read("../../../docs/nodes.md"), -1)
	if len(blocks) == 0 {
		t.Fatal("docs/nodes.md has no Go blocks")
	}
	for _, block := range blocks {
		if !strings.Contains(source, block[1]) {
			t.Errorf("docs/nodes.md shows code that is not in the sample: %s", block[1])
		}
	}
}

func TestReplays(t *testing.T) {
	tier.Slow(t, "runs many campaigns")
	nodetest.Replays(t, System(Options{}), fuzz.Faults(200), 40)
}
