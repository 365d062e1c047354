package target_test

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"molly/internal/front/target"
	"molly/node"
)

// Every sample opens with and without each of its bugs, and rejects unknown bugs.
func TestSamples(t *testing.T) {
	for _, s := range target.Samples() {
		for _, bugs := range append([]target.Bug{{}}, s.Bugs...) {
			o := target.Options{FIFO: true}
			if bugs.Name != "" {
				o.Bugs = []string{bugs.Name}
			}
			x, err := target.Open(t.Context(), []string{s.Name}, o)
			if err != nil {
				t.Fatal(err)
			}
			if x.System.Name != s.Name || x.System.Order != node.FIFO {
				t.Errorf("%s is %s, %v", s.Name, x.System.Name, x.System.Order)
			}
			w, err := node.Begin(x.System)
			if err != nil {
				t.Fatal(err)
			}
			w.Close()
			x.Close()
		}
		if _, err := target.Open(t.Context(), []string{s.Name}, target.Options{Bugs: []string{"none-such"}}); err == nil || !strings.Contains(err.Error(), "--bug none-such: unknown bug") {
			t.Errorf("%s: %v", s.Name, err)
		}
	}
}

func TestFlagsOfSamples(t *testing.T) {
	for _, c := range []struct {
		args []string
		o    target.Options
		want string
	}{
		{[]string{"lock"}, target.Options{Nodes: []string{"a"}}, "remove --nodes"},
		{[]string{"raft"}, target.Options{Nodes: []string{"0"}}, "between 1 and 100"},
		{[]string{"raft"}, target.Options{Members: 9}, "the number of nodes, 3"},
		{[]string{"delivery/simple"}, target.Options{Bugs: []string{"race"}}, "apply only to samples"},
	} {
		if _, err := target.Open(t.Context(), c.args, c.o); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%v: %v, want %s", c.args, err, c.want)
		}
	}
}

var update = flag.Bool("update", false, "rewrite the table of docs/protocols.md")

// docs/protocols.md lists the samples, with their bugs.
func TestPage(t *testing.T) {
	var table strings.Builder
	table.WriteString("| Sample | Bug | Description |\n|---|---|---|\n")
	for _, s := range target.Samples() {
		fmt.Fprintf(&table, "| `%s` | | %s |\n", s.Name, s.About)
		for _, b := range s.Bugs {
			fmt.Fprintf(&table, "| | `%s` | %s |\n", b.Name, b.About)
		}
	}
	const file = "../../../docs/protocols.md"
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	block := regexp.MustCompile("(?s)<!-- samples -->\n.*?<!-- end -->")
	got := block.ReplaceAllLiteralString(string(page), "<!-- samples -->\n"+table.String()+"<!-- end -->")
	switch {
	case !block.Match(page):
		t.Error("docs/protocols.md has no table of the samples")
	case got == string(page):
	case *update:
		if err := os.WriteFile(file, []byte(got), 0o666); err != nil {
			t.Fatal(err)
		}
	default:
		t.Error("docs/protocols.md does not list the samples; go test ./internal/front/target -update rewrites its table")
	}
}
