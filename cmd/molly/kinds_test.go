package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"molly/internal/dev/tier"
)

// requestSpec retries its request unless Bug is 1. One lost message then violates every kind of invariant.
const requestSpec = `// molly: %s nodes=c,s
// expect: → certified
const Bug = %d;
persistent pending, done;
pending("c")@1;
req("s", C)@async :- pending(C), now(C, T), (Bug == 0 or T == 1);
ack(C)@async :- req(_, C);
// lint:ignore unread only one kind of property reads done
delete pending(C)@next, done(C)@next :- ack(C);
%s
`

// kindExamples has a property for each kind in internal/spec/implies, and for each keyword of an invariant.
var kindExamples = map[string]string{
	"never": "tried(C)@next :- pending(C), now(C, T), (Bug == 0 or T == 1);\n" +
		"never(C) :- pending(C), now(C, T), T > 3, notin tried(C);",
	"post":      `pre(C) :- member(C, C), C == "c"; post(C) :- done(C);`,
	"default":   "",
	"transient": "transient pending;",
	"within":    "transient pending within 3;",
}

// verdictCommands lists the commands that report a verdict. Each has the exit code, and a pattern for the
// output, for a spec that holds and for one that is violated. A command can read an earlier one's file.
var verdictCommands = []struct{ command, holds, violated string }{
	{"verify SPEC --certificate DIR/c", "0 certified:|proved:", "1 counterexample"},
	{"check-certificate DIR/c SPEC", "0 valid: .*(no admissible faults|in every run)", "0 c,s,1"},
	{"verify SPEC --strategy exhaustive --json", `0 "certified"`, `1 "counterexample"`},
	{"verify SPEC --strategy ldfi", "0 certified:|proved:", "1 counterexample"},
	{"prove SPEC", "0 proved", "1 counterexample"},
	{"test SPEC", "0 it holds", "1 found counterexample"},
	{"run SPEC --omit c:s:1", "0 ", "1 violated"},
	{"explain SPEC --omit c:s:1", "0 ", "1 "},
	{"count SPEC --eot 6 --eff 2", "0 certified", "0 : 2 of"},
	{"sweep SPEC --grid --max-eot 6 --crashes 0", `0  6  \+\+`, `0  6  \+x`},
	{"tolerance SPEC --require loss", "0 proved", "1 breaks"},
	{"coverage SPEC --brief", "0 covered", "1 "},
	{"repair SPEC --kinds once", "0 certified", "3 "},
	{"report SPEC -o DIR/report", "0 certified|proved", "0 counterexample"},
	{"draw SPEC --counterexample -o DIR/run.svg", "2 no counterexample", "0 "},
}

func TestEveryKindInEveryCommand(t *testing.T) {
	tier.Slow(t, "runs many commands")
	for kind, property := range kindExamples {
		for bug := range 2 {
			t.Run(fmt.Sprint(kind, "/Bug=", bug), func(t *testing.T) {
				runVerdictCommands(t, "eot=6 eff=2", bug, property)
				runVerdictCommands(t, "", bug, property)
			})
		}
	}
}

func runVerdictCommands(t *testing.T, bounds string, bug int, property string) {
	dir := t.TempDir()
	spec := filepath.Join(dir, "spec.ded")
	if err := os.WriteFile(spec, fmt.Appendf(nil, requestSpec, bounds, bug, property), 0o666); err != nil {
		t.Fatal(err)
	}
	for _, c := range verdictCommands {
		args := strings.Fields(c.command)
		for i := range args {
			args[i] = strings.NewReplacer("SPEC", spec, "DIR", dir).Replace(args[i])
		}
		var out strings.Builder
		code := run(args, strings.NewReader(""), &out, &out)
		wantCode, want, _ := strings.Cut([]string{c.holds, c.violated}[bug], " ")
		if args[0] == "sweep" && bug == 1 && strings.Contains(property, "never(") { // a violation of never fails a grid
			wantCode = "1"
		}
		if strconv.Itoa(code) != wantCode || !regexp.MustCompile(want).MatchString(out.String()) {
			t.Errorf("%q: molly %s: want exit code %s and %q, got %d:\n%s", bounds, c.command, wantCode, want, code, &out)
		}
	}
}

// A new kind of invariant fails this test until it has an example, which every command must then handle.
func TestEveryKindHasAnExample(t *testing.T) {
	for file, declaration := range map[string]string{
		"../../dedalus/datalog/property.go":   `PropertyKind = "(\w+)"`,
		"../../internal/spec/implies/kind.go": `Kind\{Name: "(\w+)"`,
	} {
		source, err := os.ReadFile(file)
		kinds := regexp.MustCompile(declaration).FindAllStringSubmatch(string(source), -1)
		if len(kinds) == 0 {
			t.Fatalf("%s declares no kind: %v", file, err)
		}
		for _, kind := range kinds {
			if _, found := kindExamples[kind[1]]; !found && kind[1] != "sometimes" { // a claim has no violation
				t.Errorf("kindExamples lacks %s", kind[1])
			}
		}
	}
}
