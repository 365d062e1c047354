package main

import (
	"bytes"
	"flag"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/tier"

	"molly/internal/dev/bundled"
)

var wholeTable = flag.Bool("tolerance", false, "check the tolerance table for all protocols")

var toleranceTable = regexp.MustCompile(`(?s)<!-- tolerance -->\n(.*?)<!-- end -->`)

// The tolerance table in docs/protocols.md is what molly tolerance prints. It has a line for each
// protocol, of which only a few cheap ones are checked without -tolerance.
func TestToleranceTable(t *testing.T) {
	tier.Slow(t, "decides whole tables")
	const file = "docs/protocols.md"
	page := readPage(t, file)
	shown := tableLines(toleranceTable.FindStringSubmatch(page)[1])
	var names []string
	for _, p := range bundled.Bounded() {
		names = append(names, p.Name)
	}
	args := []string{"tolerance", "--format", "markdown"}
	if !*wholeTable {
		args = append(args, "--timeout-each", "0", "delivery/simple", "delivery/retry", "delivery/classic",
			"delivery/counter", "replication/append", "replication/wal")
	} else {
		args = append(append(args, "--timeout-each", "90s"), names...)
	}
	var stdout, stderr bytes.Buffer
	if code := run(args, nil, &stdout, &stderr); code != exitCounterexample {
		t.Fatalf("exit code %d: %s", code, stderr.String())
	}
	table, _, _ := strings.Cut(stdout.String(), "\n\n")
	if *update && *wholeTable {
		page = toleranceTable.ReplaceAllLiteralString(page, "<!-- tolerance -->\n"+table+"\n<!-- end -->")
		if err := os.WriteFile("../../"+file, []byte(page), 0o666); err != nil {
			t.Fatal(err)
		}
		return
	}
	for _, name := range names {
		if shown[name] == nil {
			t.Errorf("the tolerance table in %s has no line for %s", file, name)
		}
	}
	for name, printed := range tableLines(table) {
		if !sameEntries(shown[name], printed) {
			t.Errorf("%s shows %q for %s, but molly prints %q", file, shown[name], name, printed)
		}
	}
}

// tableLines returns the cells of a Markdown table by the first cell of their line.
func tableLines(table string) map[string][]string {
	lines := map[string][]string{}
	for line := range strings.Lines(table) {
		cells := strings.Split(strings.Trim(line, "| \n"), " | ")
		lines[cells[0]] = cells[1:]
	}
	return lines
}

// sameEntries compares two lines of a tolerance table. Which rows time out depends on the machine,
// and so do the entries that build on them: the combination, the number of crashes, and proofs that
// a wider row supplies. If a row timed out, the lines must only agree on which of the others hold.
func sameEntries(a, b []string) bool {
	if len(a) != len(b) {
		return false
	}
	if !slices.Contains(a, "undecided") && !slices.Contains(b, "undecided") {
		return slices.Equal(a, b)
	}
	holds := func(entry string) bool {
		return strings.HasPrefix(entry, "proved") || strings.HasPrefix(entry, "certified")
	}
	last := len(a) - 1
	return slices.EqualFunc(a[:last], b[:last], func(x, y string) bool {
		return x == y || x == "undecided" || y == "undecided" || (holds(x) && holds(y))
	})
}

func TestSameEntries(t *testing.T) {
	for _, test := range []struct {
		a, b string
		want bool
	}{
		{"proved stalls proved", "proved stalls proved", true},
		{"proved stalls proved", "certified stalls proved", false},
		{"proved undecided proved", "certified stalls unsafe", true},
		{"proved undecided proved", "unsafe stalls proved", false},
		{"proved undecided", "", false},
	} {
		if got := sameEntries(strings.Fields(test.a), strings.Fields(test.b)); got != test.want {
			t.Errorf("%q and %q: got %v", test.a, test.b, got)
		}
	}
}
