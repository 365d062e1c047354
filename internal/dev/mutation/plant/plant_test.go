package main

import (
	"context"
	"fmt"
	"go/ast"
	"go/importer"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
)

// sample finds the mutants of the sample.
func sample(t *testing.T) []*mutant {
	t.Helper()
	dir := t.TempDir()
	text, err := os.ReadFile("testdata/sample.go.txt")
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "sample.go"), text, 0o600); err != nil {
		t.Fatal(err)
	}
	set := token.NewFileSet()
	f, err := readSource(set, dir, "sample.go")
	if err != nil {
		t.Fatal(err)
	}
	info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}}
	config := types.Config{Importer: sharedImporter}
	pkg, err := config.Check("sample", set, []*ast.File{f.tree}, info)
	if err != nil {
		t.Fatal(err)
	}
	return choose(mutants(f, info, pkg), options{perFile: 1000, seed: 1})
}

// changes lists the mutations of a line.
func changes(list []*mutant, line string) []string {
	var out []string
	for _, m := range list {
		if m.was == line {
			out = append(out, m.change())
		}
	}
	slices.Sort(out)
	return out
}

// Each kind of line has the expected mutants.
func TestOperators(t *testing.T) {
	list := sample(t)
	for line, want := range map[string][]string{
		"if a < b {":                  {"if a <= b {", "if a >= b {"},
		"if a+1 <= b {":               {"if a+0 <= b {", "if a+1 < b {", "if a+1 > b {", "if a+2 <= b {", "if a-1 <= b {"},
		"if a > b-limit {":            {"if a <= b-limit {", "if a > b+limit {", "if a >= b-limit {"},
		"n++":                         {"(removed)", "n--"},
		"n += 10":                     {"(removed)", "n += 11", "n -= 10"},
		"n = n * 2":                   {"(removed)", "n = n * 3"},
		"return x && !y || z != true": {"return !y || z != true", "return x && !y", "return x && !y && z != true", "return x && !y || z != false", "return x && !y || z == true", "return x && y || z != true", "return x || !y || z != true", "return x || z != true", "return z != true"},
		"return s[:1]":                {"(removed)", "return s[1:1]", "return s[:0]", "return s[:2]"},
		"continue":                    {"(removed)"},
		"break":                       {"(removed)"},
		"if found := strings.Contains(s, \"1\"); found {": {"if found := strings.Contains(s, \"1\"); !(found) {"},
		"return s": nil,
		"return max(size(i), min(s, 2), size(start)-3)": {"return max(size(i), max(s, 2), size(start)-3)", "return max(size(i), min(s, 2), size(start)+3)", "return max(size(i), min(s, 2), size(start)-4)", "return max(size(i), min(s, 3), size(start)-3)", "return min(size(i), min(s, 2), size(start)-3)"},
		"const limit = 3":     nil,
		"var start = 2":       {"var start = 3"},
		"n += uint64(i) << 2": {"(removed)", "n -= uint64(i) << 2"},
	} {
		got := changes(list, line)
		slices.Sort(want)
		if slices.Contains(got, "return x") { // x && (…): two mutations give the same text
			got = slices.DeleteFunc(got, func(s string) bool { return s == "return x" })
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s\n got %q\nwant %q", line, got, want)
		}
	}
}

// A mutant that is selected at run time behaves like its source edit. With no mutant selected, the
// program behaves like the original.
func TestSelectedIsWritten(t *testing.T) {
	tier.Second(t, "builds programs")
	list := sample(t)
	dir := t.TempDir()
	write := func(name, text string) {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	source := list[0].file
	lines := strings.Split(string(source.src), "\n")
	var edits []edit
	main, cases := "package main\n\nimport (\n\t\"fmt\"\n\t\"os\"\n\tall \"x/sample\"\n", ""
	written := map[int]bool{}
	for i, m := range list {
		edits = append(edits, m.edits(strconv.Itoa(m.id))...)
		if i%volume.Of(4, 1) != 0 || m.file.set == nil || strings.TrimSpace(lines[m.line-1]) != m.was {
			continue
		}
		changed := slices.Clone(lines)
		changed[m.line-1] = m.is
		if !compiles(strings.Join(changed, "\n")) { // without it, a variable may be unused
			continue
		}
		written[m.id] = true
		write(fmt.Sprintf("v%d/v.go", m.id), strings.Join(changed, "\n"))
		main += fmt.Sprintf("\tv%d \"x/v%d\"\n", m.id, m.id)
		cases += fmt.Sprintf("\tcase \"%d\":\n\t\tfmt.Print(v%d.All())\n", m.id, m.id)
	}
	write("v0/v.go", string(source.src))
	main += "\tv0 \"x/v0\"\n)\n\nfunc main() {\n\tswitch os.Args[1] {\n\tcase \"all\":\n\t\tfmt.Print(all.All())\n\tcase \"0\":\n\t\tfmt.Print(v0.All())\n" + cases + "\t}\n}\n"
	write("main.go", main)
	write("go.mod", "module x\n\ngo 1.26\n")
	write("sample/sample.go", string(apply(source.src, edits)))
	reached := filepath.Join(dir, "reached")
	write("sample/selector.go", string(selector("sample", dir, list)))
	build := exec.Command("go", "build", "-ldflags=-s", "-o", "x", ".")
	build.Dir = dir
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 4*time.Minute) // all of these mutants terminate
	defer cancel()
	run := func(which string, id int) string {
		write("selection", strconv.Itoa(id))
		out, err := exec.CommandContext(ctx, filepath.Join(dir, "x"), which).CombinedOutput()
		if err != nil {
			return "crash: " + string(out[:min(len(out), 60)])
		}
		return string(out)
	}
	plain := run("0", 0)
	if got := run("all", 0); got != plain {
		t.Errorf("with none selected: %s\nwant %s", got, plain)
	}
	differ := 0
	for _, m := range list {
		if !written[m.id] {
			continue
		}
		got, want := run("all", m.id), run(strconv.Itoa(m.id), 0)
		if got != want {
			t.Errorf("%v\nselected: %s\nwritten:  %s", m, got, want)
		}
		if want != plain {
			differ++
		}
	}
	if len(written) < volume.Of(15, 60) || differ < volume.Of(12, 50) {
		t.Errorf("%d of %d written, %d of them differ", len(written), len(list), differ)
	}
	write("reached", "")
	run("all", 0)
	seen, err := os.ReadFile(reached)
	if err != nil || strings.Count(string(seen), "\n") < len(list)*8/10 {
		t.Errorf("reached: %d of %d, %v", strings.Count(string(seen), "\n"), len(list), err)
	}
}

func compiles(text string) bool {
	set := token.NewFileSet()
	dir, err := os.MkdirTemp("", "compiles-")
	if err != nil {
		return false
	}
	defer os.RemoveAll(dir)
	if os.WriteFile(filepath.Join(dir, "x.go"), []byte(text), 0o600) != nil {
		return false
	}
	f, err := readSource(set, dir, "x.go")
	if err != nil {
		return false
	}
	config := types.Config{Importer: sharedImporter}
	_, err = config.Check("x", set, []*ast.File{f.tree}, nil)
	return err == nil
}

var sharedImporter = importer.ForCompiler(token.NewFileSet(), "source", nil)

// Mutant keys are unique, and sampling does not depend on line numbers.
func TestChoice(t *testing.T) {
	all := sample(t)
	keys := map[string]bool{}
	for _, m := range all {
		if keys[m.key()] {
			t.Errorf("two mutants are called %s", m.key())
		}
		keys[m.key()] = true
		m.line += 100
	}
	some, again := choose(slices.Clone(all), options{perFile: 10, seed: 1}), choose(slices.Clone(all), options{perFile: 10, seed: 1})
	if len(some) != 10 || fmt.Sprint(some) != fmt.Sprint(again) {
		t.Errorf("%v\n%v", some, again)
	}
	if fmt.Sprint(choose(slices.Clone(all), options{perFile: 10, seed: 2})) == fmt.Sprint(some) {
		t.Error("another seed chooses the same")
	}
	if got := choose(all, options{perFile: 1, sample: 10, seed: 1}); fmt.Sprint(got) != fmt.Sprint(some) {
		t.Errorf("a sample of 10 from one file: got %v, want %v", got, some)
	}
}

func TestEquivalentList(t *testing.T) {
	q, err := readEquivalent(equivalentList)
	if err != nil {
		t.Fatal(err)
	}
	for key := range q {
		parts := strings.Split(key, " | ")
		text, err := os.ReadFile(filepath.Join("../../../..", parts[0]))
		if err != nil {
			t.Error(err)
			continue
		}
		flat := strings.Join(strings.Fields(string(text)), " ")
		if !strings.Contains(flat, parts[2]) {
			t.Errorf("not in %s: %s", parts[0], parts[2])
		}
	}
	for text, want := range map[string]string{
		"a | b | c\n\twhy":                  "want \"file | function",
		"a | b | c | d\n":                   "no reason",
		"a | b | c | d\n\tx\na | b | c | d": "twice",
		"\tx":                               "want",
	} {
		if _, err := readEquivalent(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestTable(t *testing.T) {
	list := sample(t)
	equivalents := map[string]string{list[2].key(): "why", list[3].key(): "why"}
	notes, r := "", row{name: "sample"}
	for i, result := range []string{killed, survived, survived, killed, invalid, killed} {
		notes += r.count(list[i], entry{Result: result, By: "x.TestY"}, equivalents)
	}
	if r != (row{"sample", 5, 3, 1}) || r.score() != "75.0 %" || strings.Count(notes, "\n\t- ") != 3 {
		t.Errorf("%+v %s %q", r, r.score(), notes)
	}
	text := table{r, {"other", 3, 3, 0}, {"none", 1, 0, 1}}.String()
	for _, want := range []string{"| sample | 5 | 3 | 1 | 75.0 % |\n", "| other | 3 | 3 | 0 | 100.0 % |\n", "| none | 1 | 0 | 1 | – |\n", "| **all** | 9 | 6 | 2 | 85.7 % |\n"} {
		if !strings.Contains(text, want) {
			t.Errorf("%s\nlacks %s", text, want)
		}
	}
}

func TestMinimumKillRate(t *testing.T) {
	for _, c := range []struct {
		name    string
		scores  table
		minRate int
		want    string
	}{
		{"at the minimum", table{{"a", 200, 160, 0}}, 80, "<nil>"},
		{"below it", table{{"a", 200, 159, 0}}, 80, "41 mutants survive: the kill rate is 79.5 %, below 80 %"},
		{"one weak package", table{{"a", 190, 170, 0}, {"b", 10, 0, 0}}, 80, "<nil>"},
		{"only equivalent survivors", table{{"a", 10, 7, 3}}, 100, "<nil>"},
		{"one survivor", table{{"a", 5000, 4999, 0}}, 100, "1 mutants survive: the kill rate is 99.9 %, below 100 %"},
		{"no mutants", table{{name: "a"}}, 80, "no mutant was tested"},
	} {
		if got := fmt.Sprint(c.scores.check(c.minRate)); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

// A journal can be read back, and the last entry of a key wins.
func TestJournal(t *testing.T) {
	path, m := filepath.Join(t.TempDir(), "journal"), sample(t)[0]
	for i, want := range []string{survived, killed} {
		j, err := openJournal(path)
		if err != nil {
			t.Fatal(err)
		}
		if len(j.known) != min(i, 1) {
			t.Errorf("%d entries", len(j.known))
		}
		if err := j.add(m, want, ""); err != nil {
			t.Fatal(err)
		}
		j.close()
	}
	j, err := openJournal(path)
	if err != nil || j.known[m.key()].Result != killed {
		t.Errorf("%+v, %v", j, err)
	}
	j.close()
}

// Bisection kills exactly the mutants that make a test fail alone, in a package's own tests and in
// those of an importer. A test that always fails kills nothing.
func TestKills(t *testing.T) {
	tier.Second(t, "builds programs")
	dir := t.TempDir()
	t.Chdir(dir)
	files := fstest.MapFS{
		"go.mod": {Data: []byte("module molly\n\ngo 1.26\n")},
		"a/a.go": {Data: []byte("package a\nfunc Own() int { return 5 }\nfunc Other() int { return 6 }\nfunc Unchecked() int { return 7 }")},
		"a/a_test.go": {Data: []byte(`package a; import "testing"
			func TestOwn(t *testing.T) { if Unchecked(); Own() != 5 { t.Fail() } }
			func TestBroken(t *testing.T) { Unchecked(); t.Fail() }`)},
		"b/b_test.go": {Data: []byte(`package b; import ("testing"; "molly/a")
			func TestOther(t *testing.T) { t.Run("x", func(t *testing.T) { if a.Unchecked(); a.Other() != 6 { t.Fail() } }) }`)},
	}
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	o := options{sample: 3, journal: "journal", minRate: 67}
	if err := run(t.Context(), o, []string{"a"}); err == nil || !strings.HasPrefix(err.Error(), "1 mutants survive") {
		t.Fatal(err)
	}
	o.minRate = 66
	if err := run(t.Context(), o, []string{"a"}); err != nil {
		t.Errorf("two kills of three at a minimum of 66 %%: %v", err)
	}
	journal, _ := os.ReadFile("journal")
	if !regexp.MustCompile(`Own.*"killed","by":"a.TestOwn"}\n.*Other.*"killed","by":"b.TestOther/x"}\n.*Unchecked.*"survived"}`).Match(journal) {
		t.Errorf("%s", journal)
	}
}

func TestSamplePerPackage(t *testing.T) {
	all := sample(t)
	for i, m := range all {
		m.file = &source{name: []string{"root.go", "a/x.go", "a/y.go"}[i%3]}
	}
	counts := map[string]int{}
	for _, m := range choose(all, options{perFile: 1, perPackage: 5}) {
		counts[m.file.dir()]++
	}
	if counts[below(modulePath)] != 5 || counts["a"] != 5 {
		t.Errorf("got %v, want 5 mutants per package", counts)
	}
}

func TestPatterns(t *testing.T) {
	m := &module{packages: map[string]*goPackage{"a/tests": {}}}
	for _, name := range []string{".", "a", "a/b", "ab", "internal/dev/tier"} {
		m.packages[name] = &goPackage{GoFiles: []string{"x.go"}}
	}
	for patterns, want := range map[string]string{
		"./...":             ". a a/b ab",
		"a/... a/b":         "a a/b",
		"internal/dev/tier": "internal/dev/tier",
		"a unknown":         "",
	} {
		got, err := m.matching(strings.Fields(patterns))
		if strings.Join(got, " ") != want || (err != nil) != (want == "") {
			t.Errorf("%s: got %v, %v; want %q", patterns, got, err, want)
		}
	}
}
