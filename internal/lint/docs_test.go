package lint_test

import (
	"context"
	"os"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/lint"
)

// sections maps each code in docs/lint.md to the programs before and after each of its diffs.
func sections(t *testing.T) map[string][]string {
	t.Helper()
	page, err := os.ReadFile("../../docs/lint.md")
	if err != nil {
		t.Fatal(err)
	}
	found := map[string][]string{}
	for _, section := range strings.Split(string(page), "\n### ")[1:] {
		code, text, _ := strings.Cut(section, "\n")
		text, _, _ = strings.Cut(text, "\n# ")
		if _, twice := found[code]; twice {
			t.Errorf("docs/lint.md has two sections on %s", code)
		}
		found[code] = []string{}
		for _, block := range strings.Split(text, "\n```diff\n")[1:] {
			diff, _, _ := strings.Cut(block, "```")
			found[code] = append(found[code], without(diff, '+'), without(diff, '-'))
		}
	}
	return found
}

// without returns one side of a diff by dropping the lines that have the given marker.
func without(diff string, marker byte) string {
	var side strings.Builder
	for line := range strings.Lines(diff) {
		if line[0] != marker {
			side.WriteString(line[1:])
		}
	}
	return side.String()
}

// codesOf lints a program and returns its distinct codes, sorted, and its diagnostics.
func codesOf(t *testing.T, text string) ([]string, dedalus.Diagnostics) {
	t.Helper()
	p, found := dedalus.ParseString("t.ded", text)
	if p != nil {
		var err error
		if found, err = lint.Program(context.Background(), p); err != nil {
			t.Fatal(err)
		}
	}
	var list []string
	for _, d := range found {
		list = append(list, d.Code)
	}
	slices.Sort(list)
	return slices.Compact(list), found
}

// Codes and sections correspond one to one. A section's faulty program has only that finding, and
// its fixed program has none.
func TestPage(t *testing.T) {
	// A program text alone cannot trigger these codes.
	outside := []string{"32-bits", "encoding", "file", "given-up", "included-faults", "inferred-nodes", "late-message", "observe", "second-opinion", "stale-figure", "two-headers", "unfinished"}
	page := sections(t)
	for _, c := range dedalus.Codes() {
		programs, there := page[c.Name]
		if !there {
			t.Errorf("docs/lint.md has no section on %s", c.Name)
			continue
		}
		delete(page, c.Name)
		if slices.Contains(outside, c.Name) {
			continue
		}
		if len(programs) == 0 {
			t.Errorf("%s has no example", c.Name)
		}
		for pair := range slices.Chunk(programs, 2) {
			checkExample(t, c.Name, pair[0], pair[1])
		}
	}
	for code := range page {
		t.Errorf("docs/lint.md has a section on %s, which is no code", code)
	}
}

func checkExample(t *testing.T, name, wrong, right string) {
	t.Helper()
	got, found := codesOf(t, wrong)
	if !slices.Equal(got, []string{name}) {
		t.Errorf("the wrong program of %s has %v\n%v", name, got, found)
	}
	fragment := len(found.Errors()) > 0 // the example of an error needs no invariant
	got, found = codesOf(t, right)
	for _, code := range got {
		if !fragment || (code != "unjudged" && code != "unread") {
			t.Errorf("the right program of %s has %s\n%v", name, code, found)
		}
	}
}
