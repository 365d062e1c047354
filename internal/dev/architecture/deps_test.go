package architecture

import (
	"os/exec"
	"strings"
	"testing"
)

// Dependencies must have a permissive licence, need no Graphviz and add no start-up time. svgo has
// another licence, go-graphviz is slow to initialize, and gonum is slow to compile.
func TestLinked(t *testing.T) {
	out, err := exec.Command("go", "list", "-deps", "molly/cmd/molly").Output()
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(out), "molly/viz/svg\n") {
		t.Fatalf("this is no list of what molly links:\n%s", out)
	}
	for _, bad := range []string{"svgo", "go-graphviz", "gonum.org", "jepsen-io"} {
		if strings.Contains(string(out), bad) {
			t.Errorf("molly links %s", bad)
		}
	}
}
