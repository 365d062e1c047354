package dedalus_test

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
)

// The manual lists each code under the heading of its kind.
func TestCodesAgreeWithTheManual(t *testing.T) {
	text, err := os.ReadFile("../docs/lint.md")
	if err != nil {
		t.Fatal(err)
	}
	var part string
	parts := map[string]string{}
	for line := range strings.Lines(string(text)) {
		if heading, ok := strings.CutPrefix(strings.TrimSpace(line), "## "); ok {
			part = heading
		} else if code, ok := strings.CutPrefix(strings.TrimSpace(line), "### "); ok {
			parts[code] = part
		}
	}
	for _, c := range dedalus.Codes() {
		warning := parts[c.Name] == "Warnings" || (parts[c.Name] == "Command diagnostics" && c.Name != "32-bits")
		// Mismatched types of pre and post are only a warning.
		if (c.Severity == dedalus.Warning) != warning || c.Warns() != (warning || c.Name == "invariant") || parts[c.Name] == "" {
			t.Errorf("%+v is listed under %q", c, parts[c.Name])
		}
	}
}

func TestBuiltinProperties(t *testing.T) {
	uses := map[string]string{
		"crash": "crash(N, _, _)", "outage": "outage(N, _, _, _)", "paused": "paused(N)", "boot": "boot(N)",
		"member": "member(N, _)", "now": "now(N, _)", "localtime": "localtime(N, _)",
	}
	if len(dedalus.Builtins()) != len(uses) {
		t.Errorf("the built-ins are %v", dedalus.Builtins())
	}
	for _, b := range dedalus.Builtins() {
		rules := fmt.Sprintf("p(\"a\")@1;\nq(N)@next :- p(N), %s;\nnever(N) :- q(N);", uses[b.Name])
		_, found := dedalus.ParseString("p.ded", rules)
		observerOnly := b.Name == "crash" || b.Name == "outage" || b.Name == "paused"
		if slices.Contains(briefly(found), "remote-read:2") != observerOnly {
			t.Errorf("a protocol rule that reads %s gives %v", b.Name, found)
		}
		_, found = dedalus.ParseString("p.ded", "// molly: language=1\n"+rules)
		if isNew := slices.Contains(briefly(found), "undefined:3"); isNew != b.Free || b.Free != (b.Name != "crash") {
			t.Errorf("%+v in version 1 gives %v", b, found)
		}
	}
}

func TestSelectAndReload(t *testing.T) {
	const text = `const K = 1;
const Name = "x";
include "rules.ded";
p("a", K, Name)@1;`
	const rules = `never("one", N) :- p(N, 1, _);
never("two", N) :- p(N, 2, _);`
	t.Chdir(write(t, map[string]string{"main.ded": text, "rules.ded": rules}))
	whole := mustLoad(t, dedalus.Loader{Constants: map[string]string{"K": "5"}}, "main.ded")
	if same, err := whole.Select(); same != whole || err != nil {
		t.Errorf("selecting nothing gives %v, %v", same, err)
	}
	if _, err := whole.Select("three"); err == nil {
		t.Error("an unknown invariant is selected")
	}
	p, err := whole.Select("two")
	if err != nil || !slices.Equal(p.Selected(), []string{"two"}) || whole.Selected() != nil {
		t.Fatalf("selected %v, %v", p.Selected(), err)
	}
	reload := func(text, rules string) (*dedalus.Program, dedalus.Diagnostics) {
		return p.Reload(t.Context(), []*syntax.File{syntax.Parse("main.ded", text), syntax.Parse("rules.ded", rules)})
	}
	q, found := reload(strings.Replace(text, `"x"`, `"y"`, 1), rules)
	if q == nil {
		t.Fatal(found)
	}
	d := q.Datalog()
	if got := fmt.Sprintln(d.FormatFact(d.Facts[0]), len(d.Invariants()), len(q.Sources()), q.Constants()); got != `p("a", 5, "y")@1 1 2 [{K 5 true 0} {Name "y" false 0}]`+"\n" {
		t.Errorf("after reloading: %s", got)
	}
	if q, found := reload(text, strings.Replace(rules, "two", "other", 1)); q != nil || !slices.Contains(briefly(found), "invariant:0") {
		t.Errorf("without the selected invariant: %v", found)
	}
	if q, found := reload(text+"p(", rules); q != nil || !found.HasErrors() {
		t.Errorf("with a syntax error: %v", found)
	}
}

func TestComments(t *testing.T) {
	const text = "// first\r\np(\"// no\")@1; /* block */ //second\n"
	want := []dedalus.Comment{
		{datalog.Position{File: "p.ded", Line: 1, Column: 1}, " first", "// first"},
		{datalog.Position{File: "p.ded", Line: 2, Column: 27}, "second", `p("// no")@1; /* block */ //second`},
	}
	if got := dedalus.Comments(t.Context(), "p.ded", text); !slices.Equal(got, want) {
		t.Errorf("got %v", got)
	}
	if got := dedalus.CommentsOf(syntax.Parse("p.ded", syntax.Decode(text))); !slices.Equal(got, want) {
		t.Errorf("from the syntax tree: %v", got)
	}
	if got := dedalus.Comments(t.Context(), "p.ded", "// \xff"); got != nil {
		t.Errorf("not UTF-8: %v", got)
	}
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	if got := dedalus.Comments(canceled, "p.ded", strings.Repeat("// many\n", 200)); len(got) == 200 {
		t.Error("cancellation is ignored")
	}
}

func TestMisspelledDirectives(t *testing.T) {
	for text, want := range map[string]bool{
		" molly: eot=3": false, "molly eot=3": true, "  Molly: eot=3": true, " MOLLY EOT=3": true,
		" molly :eot=3": true, " moly: eot=3": true, " mollyfile: eot=3": true, " moly eot=3 eff=2": true,
		" moly eot=3": false, " moly eot=3 is enough": false, " Molly checks eot=3": false, " Molly: eot": false,
		" Molly: speed=3": false, " Molly:": false, " other: eot=3": false, ": eot=3": false, "molly": false,
	} {
		if got := (dedalus.Comment{Text: text}).Misspelled(); got != want {
			t.Errorf("%q: got %v", text, got)
		}
	}
	always := func(string) bool { return true }
	if first, ok := dedalus.Resembles("X: y", "x", always, always); first != "X" || !ok {
		t.Errorf("a keyword of one letter gives %q, %v", first, ok)
	}
}

func TestSettingLength(t *testing.T) {
	for text, want := range map[string]string{
		"": "", "a": "a", "a b": "a", "eot=3 eff=2": "eot=3", "nodes=a, b ,c eot=3": "nodes=a, b ,c",
		"nodes=a, eff=2": "nodes=a,", "nodes=a, -> certified": "nodes=a,", "nodes=a, → certified": "nodes=a,",
	} {
		if got := text[:dedalus.SettingLength(text)]; got != want {
			t.Errorf("the first setting of %q is %q, want %q", text, got, want)
		}
	}
}

func TestDirectable(t *testing.T) {
	for nodes, want := range map[string]bool{"a": true, "a|n1": true, "a|b c": false, "a|b\tc": false, "a,b": false} {
		if got := dedalus.Directable(strings.Split(nodes, "|")); got != want {
			t.Errorf("%q: got %v", nodes, got)
		}
	}
	if dedalus.Directable(nil) {
		t.Error("a directive cannot have an empty node list")
	}
}

func TestBoundsNeedBothSettings(t *testing.T) {
	for _, c := range []struct {
		settings dedalus.Settings
		eot, eff int
	}{{dedalus.Settings{}, 0, 0}, {dedalus.Settings{EOT: new(4)}, 0, 0}, {dedalus.Settings{EFF: new(2)}, 0, 0}, {dedalus.Settings{EOT: new(4), EFF: new(2)}, 4, 2}} {
		if eot, eff := c.settings.Bounds(); eot != c.eot || eff != c.eff {
			t.Errorf("%v: got %d and %d", c.settings, eot, eff)
		}
	}
}

func TestExcerpts(t *testing.T) {
	const lineLimit = 160
	long := strings.Repeat("x", lineLimit)
	for _, c := range []struct {
		line          string
		column, width int
		text, caret   string
	}{
		{"a世b", 2, 1, "a世b", " ^"},
		{"a世b", 2, 2, "a世b", " ^~~"},
		{"a世b", 1, 2, "a世b", "^~~"},
		{"a世b", 3, 0, "a世b", "   ^"},
		{"a\x01\x7f\u200b b", 6, 1, "a\uFFFD\uFFFD\uFFFD b", "     ^"},
		{"ab", 9, 1, "ab", "  ^"},
		{long, 1, 1, long, "^"},
		{long + "y", 1, 1, long + "…", "^"},
		{"y" + long, lineLimit + 1, 1, "…" + long, strings.Repeat(" ", lineLimit) + "^"},
	} {
		at := datalog.Position{Line: 1, Column: c.column}
		_, got, _ := strings.Cut(dedalus.Diagnostic{Pos: at, Line: c.line, Width: c.width}.String(), "\n")
		if want := "    " + c.text + "\n    " + c.caret + "\n"; got != want {
			t.Errorf("%q at %d+%d:\n%swant:\n%s", c.line, c.column, c.width, got, want)
		}
	}
}

// Each limit accepts the largest allowed program and rejects the next one.
func TestSizeLimits(t *testing.T) {
	const maxOperators, maxRangeFacts, maxSyntaxErrors = 1000, 1_000_000, 100
	sum := func(operators int) string { return "q(N, X" + strings.Repeat(" + 1", operators) + ") :- p(N, X);\n" }
	const fact = "p(\"a\", 1)@1;\n"
	// The unbound variable stops the check before the ranges are expanded.
	ranges := strings.Repeat("p(\"a\", 1)@2..100001;\n", maxRangeFacts/dedalus.LargestEOT) + "q(N, Y) :- p(N, _);\n"
	for _, c := range []struct{ name, text, want string }{
		{"most operators", fact + sum(maxOperators) + sum(maxOperators), "[]"},
		{"too many operators", fact + sum(maxOperators+1), "[syntax:2]"},
		{"latest time", "p(\"a\")@1000000000;", "[]"},
		{"too late a fact", "p(\"a\")@9223372036854775807;", "[time:1]"},
		{"too late an input", "may p(\"a\")@9223372036854775806..9223372036854775807;", "[time:1]"},
		{"too late an end", "p(\"a\")@1000000000..1000000001;", "[time:1]"},
		{"too late a premise", fact + "q(N) :- p(N, _), p(N, 1)@1000000001;", "[time:2]"},
		{"most range facts", ranges, "[unbound:11]"},
		{"too many range facts", ranges + "p(\"a\", 1)@2..2;\np(\"a\", 1)@2..3;", "[unbound:11 time:12]"},
	} {
		if _, found := dedalus.ParseString("p.ded", c.text); fmt.Sprint(briefly(found.Errors())) != c.want {
			t.Errorf("%s: got %v, want %s", c.name, briefly(found.Errors()), c.want)
		}
	}
	garbage := strings.Repeat("p(;\n", maxSyntaxErrors+5)
	_, loaded := dedalus.ParseString("p.ded", garbage)
	for _, found := range []dedalus.Diagnostics{loaded, dedalus.Malformed("p.ded", garbage)} {
		if len(found) != maxSyntaxErrors+1 || found[maxSyntaxErrors].Code != "given-up" {
			t.Errorf("garbage gives %v", briefly(found))
		}
	}
	if _, found := dedalus.ParseString("p.ded", "// molly:"+strings.Repeat(" x", 2*maxSyntaxErrors)); len(found) != maxSyntaxErrors {
		t.Errorf("a long directive gives %d errors", len(found))
	}
}

// Facts after the first hundred are stored as rows, which must not change their meaning.
func TestClausesAfterManyFacts(t *testing.T) {
	many := func(relation string) string {
		var b strings.Builder
		for i := range fullFacts + 2 {
			fmt.Fprintf(&b, "%s(\"a\", %d)@2;\n", relation, i)
		}
		return b.String()
	}
	for _, c := range []struct{ last, want string }{
		{`f("a", 1)@1..2;`, "facts 104, inputs 0"},
		{`f("a", 1)@1..;`, "facts 102, inputs 0"},
		{`may f("a", -1)@1;`, "facts 102, inputs 1"},
		{`f("a", 1)@-1;`, "[time:103]"},
		{`f("a", 1)@1 :- f("a", 2);`, "[time:103]"},
		{`f("a", 1)@1 up to 2 times;`, "[may:103]"},
		{`fault f("a", 1)@1;`, "[may:103]"},
		{`delete f("a", 1)@1;`, "[delete:103]"},
	} {
		p, found := dedalus.ParseString("p.ded", many("f")+c.last)
		got := fmt.Sprint(slices.Compact(briefly(found.Errors())))
		if p != nil {
			got = fmt.Sprintf("facts %d, inputs %d", len(p.Datalog().Facts), len(p.Datalog().Inputs))
		}
		if got != c.want {
			t.Errorf("%s: got %s, want %s", c.last, got, c.want)
		}
	}
	// The facts of keyed and ghost relations are rewritten, so each must be a clause again.
	for _, declaration := range []string{"persistent g(N, K) key(N);", "ghost g;"} {
		p, found := dedalus.ParseString("p.ded", declaration+"\n"+many("g")+many("f")+many("g")+"never(N) :- f(N, X), g(N, X);")
		if p == nil {
			t.Fatal(found)
		}
		d, plain, rewritten := p.Datalog(), 0, 0
		for _, f := range d.Facts {
			if name := d.Relations[f.Relation].Name; name == "f" && f.Time == 2 {
				plain++
			} else if name != "g" && f.Time == 2 {
				rewritten++
			}
		}
		if plain != fullFacts+2 || rewritten != 2*(fullFacts+2) {
			t.Errorf("%s %d plain and %d rewritten facts", declaration, plain, rewritten)
		}
	}
}
