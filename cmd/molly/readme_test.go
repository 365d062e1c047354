package main

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"molly/internal/dev/tier"
	"molly/internal/front/cli"
	"molly/verify"
)

// These tests run the console blocks of the documentation and check its tables and links.

func readPage(t *testing.T, name string) string {
	t.Helper()
	page, err := os.ReadFile(filepath.Join("../..", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(page)
}

// docPages lists the documentation files, relative to the repository root.
func docPages(t *testing.T) []string {
	t.Helper()
	names, err := fs.Glob(os.DirFS("../.."), "docs/*.md")
	if err != nil || len(names) == 0 {
		t.Fatalf("no pages found: %v", err)
	}
	internals, err := fs.Glob(os.DirFS("../.."), "docs/internals/*.md")
	if err != nil {
		t.Fatal(err)
	}
	return append(append(names, internals...), "README.md", "CONTRIBUTING.md", "CHANGELOG.md")
}

var (
	console    = regexp.MustCompile("(?s)```console\n(.*?)```")
	namedBlock = regexp.MustCompile("(?s)```(?:dedalus\n//|(?:step|python)\n#) (\\S+\\.(?:ded|step|py))\n.*?```")
)

// Each console block matches the real output. A program or script block whose first line names a file
// is first written to that file.
func TestSessions(t *testing.T) {
	tier.Slow(t, "starts many processes")
	for _, name := range docPages(t) {
		// The fuzzing tutorial needs a Go module and has its own test.
		if name == "docs/tutorial-fuzz.md" || !console.MatchString(readPage(t, name)) {
			continue
		}
		t.Run(name, func(t *testing.T) {
			page := readPage(t, name)
			path, err := filepath.Abs(filepath.Join("../..", name))
			if err != nil {
				t.Fatal(err)
			}
			folder := t.TempDir()
			if err := os.CopyFS(filepath.Join(folder, "protocols"), os.DirFS("../../protocols")); err != nil {
				t.Fatal(err)
			}
			if strings.Contains(page, "```python") {
				preparePython(t, folder)
			}
			writePrograms(t, page, folder)
			t.Chdir(folder)
			got := console.ReplaceAllStringFunc(page, func(block string) string {
				shown := console.FindStringSubmatch(block)[1]
				printed := screened(t, shown)
				if showsOutput(shown, printed) {
					return block // keep the documented timings
				}
				t.Logf("shown:\n%s\nprinted:\n%s", shown, printed)
				return "```console\n" + printed + "```"
			})
			switch {
			case got == page:
			case *update:
				if err := os.WriteFile(path, []byte(got), 0o666); err != nil {
					t.Fatal(err)
				}
			default:
				t.Errorf("%s does not show what molly prints; go test ./cmd/molly -update rewrites it", name)
			}
		})
	}
}

// slowNote matches the notes that prove prints after some seconds, and so only on some machines.
var slowNote = regexp.MustCompile(`(?m)^note: .*\n(?:  hint: (?:Ctrl-C or --timeout ends it|lemmas, which suit).*\n)+`)

// showsOutput reports whether a console block matches the real output, apart from timings.
// A line "…" stands for one or more lines.
func showsOutput(shown, printed string) bool {
	untimed := func(s string) string { return speed.ReplaceAllString(settle(slowNote.ReplaceAllString(s, "")), "-") }
	pattern := strings.ReplaceAll(regexp.QuoteMeta(untimed(shown)), "\n…\n", `\n(?:.*\n)+`)
	return regexp.MustCompile("^" + pattern + "$").MatchString(untimed(printed))
}

func TestShowsOutput(t *testing.T) {
	const printed = "$ molly\na\nb\nc 0.123 s\n"
	for shown, want := range map[string]bool{
		"$ molly\n…\nc 0.456 s\n": true,
		"$ molly\na\n…\n":         true,
		"$ molly\na\n":            false,
		"$ molly\nb\n…\n":         false,
		"$ molly\n…\na\n…\n":      false,
	} {
		if got := showsOutput(shown, printed); got != want {
			t.Errorf("showsOutput(%q) = %v, want %v", shown, got, want)
		}
	}
}

// preparePython copies the process samples into dir, or skips the test if Python is missing.
func preparePython(t *testing.T, dir string) {
	t.Helper()
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("python3 is not installed")
	}
	if err := os.CopyFS(dir, os.DirFS("../../examples/nodes")); err != nil {
		t.Fatal(err)
	}
}

// expandTraces expands arguments such as dir/*.trace, as a shell would.
func expandTraces(args []string) (expanded []string) {
	for _, arg := range args {
		if files, _ := filepath.Glob(arg); len(files) > 0 && strings.HasSuffix(arg, "*.trace") {
			expanded = append(expanded, files...)
		} else {
			expanded = append(expanded, arg)
		}
	}
	return expanded
}

// writePrograms writes the files that a page shows into a directory.
func writePrograms(t *testing.T, page, folder string) {
	t.Helper()
	for _, m := range namedBlock.FindAllStringSubmatch(page, -1) {
		_, text, _ := strings.Cut(strings.TrimSuffix(m[0], "```"), "\n")
		if err := os.WriteFile(filepath.Join(folder, m[1]), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
}

// screened runs the commands of a session and returns what a terminal would show.
func screened(t *testing.T, session string) string {
	t.Helper()
	var screen bytes.Buffer
	last := 0
	for line := range strings.Lines(session) {
		command, isCommand := strings.CutPrefix(line, "$ ")
		if !isCommand {
			if screen.Len() == 0 {
				t.Fatalf("a session begins with %q", line)
			}
			continue
		}
		screen.WriteString(line)
		last = pipeline(t, strings.TrimSpace(command), last, &screen)
	}
	return screen.String()
}

// pipeline runs a shell pipeline and returns the exit code of its last command. Recorded output in
// testdata/clingo replaces clingo, which may not be installed; package asp tests the real solver.
func pipeline(t *testing.T, command string, last int, screen *bytes.Buffer) int {
	t.Helper()
	if command == "echo $?" {
		fmt.Fprintln(screen, last)
		return 0
	}
	var stdin io.Reader
	stages := strings.Split(command, " | ")
	for i, stage := range stages {
		stdout := screen
		if i < len(stages)-1 {
			stdout = &bytes.Buffer{}
		}
		args := expandTraces(words(stage))
		switch {
		case args[0] == "molly":
			last = run(args[1:], stdin, stdout, screen)
		case stage == "clingo":
			stdout.WriteString(recordedClingo)
		case strings.HasPrefix(stage, "go run ./cmd/molly "):
			// go run prints a failed program's exit status, and exits with 1 itself.
			if last = run(args[3:], stdin, stdout, screen); last != 0 {
				fmt.Fprintf(screen, "exit status %d\n", last)
				last = 1
			}
		case strings.HasPrefix(stage, "go run . "): // a program in this directory
			cmd := exec.Command("go", args[1:]...)
			cmd.Stdin, cmd.Stdout, cmd.Stderr = stdin, stdout, screen
			_ = cmd.Run() // a failure shows in the output and exit code
			last = cmd.ProcessState.ExitCode()
		default:
			t.Fatalf("a session has the command %q", stage)
		}
		stdin = stdout
	}
	return last
}

// recordedClingo is clingo's output for molly compile --to asp delivery/simple.
//
//go:embed testdata/clingo/simple.out
var recordedClingo string

// The tutorial's summary table has the right verdicts.
func TestTutorialVerdicts(t *testing.T) {
	page := readPage(t, "docs/tutorial.md")
	score := rows(t, page, "| Program | ⟨EOT,EFF,Crashes⟩ | Verdict |")
	if len(score) < 6 {
		t.Fatalf("only %d rows", len(score))
	}
	folder := t.TempDir()
	writePrograms(t, page, folder)
	t.Chdir(folder)
	for _, row := range score {
		var eot, eff, crashes int
		if _, err := fmt.Sscanf(row[1], "⟨%d,%d,%d⟩", &eot, &eff, &crashes); err != nil {
			t.Fatal(err)
		}
		var stdout, stderr bytes.Buffer
		run(append([]string{
			"verify", "--strategy", "ldfi", "--json",
			"--eot", strconv.Itoa(eot), "--eff", strconv.Itoa(eff), "--crashes", strconv.Itoa(crashes),
		}, strings.Fields(row[0])...), nil, &stdout, &stderr)
		var got struct {
			Verdict string
			Vacuous bool
		}
		if err := json.Unmarshal(stdout.Bytes(), &got); err != nil {
			t.Fatalf("%v: %v %s", row, err, stderr.String())
		}
		if got.Verdict != row[2] || got.Vacuous {
			t.Errorf("%v: molly says %+v", row, got)
		}
	}
}

// rows returns the cells of a page's table that has the given header, without the
// back quotes.
func rows(t *testing.T, page, header string) [][]string {
	t.Helper()
	_, rest, found := strings.Cut(page, "\n"+header+"\n")
	if !found {
		t.Fatalf("no table %q", header)
	}
	var list [][]string
	for line := range strings.Lines(rest) {
		if !strings.HasPrefix(line, "|") {
			break
		}
		if strings.HasPrefix(line, "|---") {
			continue
		}
		cells := strings.Split(strings.Trim(strings.TrimSpace(line), "|"), "|")
		for i := range cells {
			cells[i] = strings.ReplaceAll(strings.TrimSpace(cells[i]), "`", "")
		}
		list = append(list, cells)
	}
	return list
}

// The command-line reference lists every exit code.
func TestDocumentedExitCodes(t *testing.T) {
	want := []int{exitOK, exitCounterexample, exitUsage, exitInconclusive, exitInternal, exitInterrupted, cli.ClosedPipe}
	var got []string
	for _, row := range rows(t, readPage(t, "docs/cli.md"), "| Code | Meaning |") {
		got = append(got, row[0])
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("docs/cli.md lists exit codes %v, want %v", got, want)
	}
}

// The command reference is generated from the help.
func TestDocumentedCommands(t *testing.T) {
	root := (&tool{}).rootCommand()
	root.InitDefaultHelpCmd()
	var tables strings.Builder
	for _, g := range commandGroups {
		fmt.Fprintf(&tables, "\n### %s\n\n| Command | Purpose |\n|---|---|\n", g.title)
		for name := range strings.FieldsSeq(g.commands) {
			fmt.Fprintf(&tables, "| `molly %s` | %s |\n", name, findCommand(root, name).Short)
		}
	}
	checkGenerated(t, "docs/cli.md", "commands", tables.String())
}

// checkGenerated compares a generated section of a page with its text, or rewrites it under -update.
func checkGenerated(t *testing.T, name, section, text string) {
	t.Helper()
	page, start := readPage(t, name), "<!-- "+section+" -->\n"
	before, rest, _ := strings.Cut(page, start)
	_, after, _ := strings.Cut(rest, "<!-- end -->")
	want := before + start + text + "<!-- end -->" + after
	switch {
	case page == want:
	case *update:
		err := os.WriteFile(filepath.Join("../..", name), []byte(want), 0o666)
		if err != nil {
			t.Fatal(err)
		}
	default:
		t.Errorf("%s lists other %s; go test ./cmd/molly -run %s -update rewrites it", name, section, t.Name())
	}
}

// The verification guide lists every strategy.
func TestDocumentedStrategies(t *testing.T) {
	seen := map[string]bool{}
	for _, row := range rows(t, readPage(t, "docs/checking.md"), "| Strategy | Method | Use |") {
		if _, err := verify.ParseStrategy(row[0]); err != nil {
			t.Error(err)
		}
		seen[row[0]] = true
	}
	for s := verify.Symbolic; s <= verify.IC3; s++ {
		if !seen[s.String()] {
			t.Errorf("the strategy %v is not in the table", s)
		}
	}
}

// The jobs of .ci/nightly name packages, tests and flags that exist.
func TestNightlyCommands(t *testing.T) {
	hunts := regexp.MustCompile(`(?m)^[a-z-]+ *\| *\d+ *\| *(once|random) *\| (.*)$`).FindAllStringSubmatch(readPage(t, ".ci/nightly"), -1)
	if len(hunts) < 10 {
		t.Fatalf("only %d hunts", len(hunts))
	}
	for _, h := range hunts {
		command := h[2]
		if h[1] == "random" {
			part := strings.SplitN(command, " ", 3)
			command = "go test " + part[0] + " -run " + part[1] + " -seed 1 " + part[2]
		}
		if strings.HasPrefix(command, "go test ") {
			testCommand(t, command)
		}
	}
}

// testCommand checks that a go test command names existing packages, tests and flags.
func testCommand(t *testing.T, command string) {
	t.Helper()
	pattern := regexp.MustCompile(`^-(run|fuzz)$`)
	own := regexp.MustCompile(`^-(seed|seeds|programs|hunt|library|tasks|executions|control|plant|bounds|update)$`)
	args := words(command)
	var source string
	for _, a := range args {
		if !strings.HasPrefix(a, "./") || a == "./..." {
			continue
		}
		files, err := filepath.Glob(filepath.Join("../..", a, "*_test.go"))
		if err != nil || len(files) == 0 {
			t.Errorf("%s: no tests in %s", command, a)
		}
		for _, f := range files {
			text, err := os.ReadFile(f)
			if err != nil {
				t.Fatal(err)
			}
			source += string(text)
		}
	}
	for i, a := range args {
		exists := func(test string) bool { return strings.Contains(source, "func "+strings.TrimSuffix(test, "$")+"(") }
		switch {
		case pattern.MatchString(a) && args[i+1] != "^$" && args[i+1] != "." && !exists(args[i+1]):
			t.Errorf("%s: there is no %s", command, args[i+1])
		case own.MatchString(a) && !strings.Contains(source, `("`+a[1:]+`"`):
			t.Errorf("%s: there is no flag %s", command, a)
		}
	}
}

// The tests that docs/internals/testing.md names exist.
func TestNamedTests(t *testing.T) {
	var sources strings.Builder
	for _, room := range []string{
		"internal/bdd", "eval", "hazard", "provenance/internal/crosscheck", "verify/internal/symmetry",
		"verify", "verify/prove", "internal/proof/search/interleave",
		"internal/proof/trusted/translate", "internal/proof/validate",
		"provenance", "internal/explain/story", "internal/explain/trail", "internal/spec/obligation",
		"eval/internal/mutex", "internal/dev/sugar",
		"internal/dev/laws", "explore", "node/session", "dedalus", "eval/circuit", "internal/base/cdcl",
		"internal/decide/tolerance", "internal/facts/linear", "internal/explain/support",
		"internal/decide", "internal/warn", "internal/runs/guided", "internal/runs/machine", "history", "cmd/molly",
	} {
		files, err := filepath.Glob(filepath.Join("../..", room, "*_test.go"))
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range files {
			text, err := os.ReadFile(f)
			if err != nil {
				t.Fatal(err)
			}
			sources.Write(text)
		}
	}
	for _, row := range rows(t, readPage(t, "docs/internals/testing.md"), "| Component | Compared with | Tests |") {
		for _, name := range regexp.MustCompile(`\bTest\w+`).FindAllString(row[2], -1) {
			if !strings.Contains(sources.String(), "func "+name+"(") {
				t.Errorf("testing.md names %s, but there is no such test", name)
			}
		}
	}
}

// The number of executions that ldfi needs does not depend on the solver.
func TestExecutionCounts(t *testing.T) {
	table := [][]string{
		{"simple", "⟨4,2,0⟩", "counterexample", "2"},
		{"retry", "⟨4,2,1⟩", "counterexample", "3"},
		{"retry", "⟨6,3,0⟩", "certified", "1"},
		{"classic", "⟨5,3,0⟩", "counterexample", "2"},
		{"classic", "⟨6,0,2⟩", "certified", "2"},
		{"redun", "⟨6,3,1⟩", "certified", "4"},
		{"redun", "⟨11,10,1⟩", "certified", "11"},
		{"ack", "⟨6,3,1⟩", "certified", "6"},
		{"ack", "⟨8,7,1⟩", "certified", "37"},
	}
	for _, row := range table {
		var eot, eff, crashes int
		if _, err := fmt.Sscanf(row[1], "⟨%d,%d,%d⟩", &eot, &eff, &crashes); err != nil {
			t.Fatal(err)
		}
		for _, solver := range []string{"gini", "gophersat"} {
			var stdout, stderr bytes.Buffer
			run([]string{
				"verify", "delivery/" + row[0], "--strategy", "ldfi", "--solver", solver, "--json",
				"--eot", strconv.Itoa(eot), "--eff", strconv.Itoa(eff), "--crashes", strconv.Itoa(crashes),
			}, nil, &stdout, &stderr)
			var got struct {
				Verdict    string
				Executions int
			}
			if err := json.Unmarshal(stdout.Bytes(), &got); err != nil {
				t.Fatalf("%v: %v %s", row, err, stderr.String())
			}
			if got.Verdict != row[2] || strconv.Itoa(got.Executions) != row[3] {
				t.Errorf("%s %s with %s: %s after %d executions, want %s after %s",
					row[0], row[1], solver, got.Verdict, got.Executions, row[2], row[3])
			}
		}
	}
}
