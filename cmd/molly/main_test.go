package main

import (
	"errors"
	"flag"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"molly/internal/dev/chromium"
	"molly/internal/dev/python"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
)

var update = flag.Bool("update", false, "rewrite the expected output in testdata/script and docs/json.md")

func TestMain(m *testing.M) {
	testscript.Main(suite{m}, map[string]func(){"molly": recorded, "locks": locksMain})
}

// suite holds the setup that only the test process needs, not the commands that it starts.
type suite struct{ *testing.M }

func (s suite) Run() int {
	debug.SetGCPercent(400) // the tests allocate a lot and retain little
	python.SkipShim()
	defer chromium.Stop()
	return s.M.Run()
}

// recorded is like main, but also saves JSON output in the directory that MOLLY_RECORD names.
func recorded() {
	folder, args := os.Getenv("MOLLY_RECORD"), os.Args[1:]
	if folder == "" || !slices.Contains(args, "--json") {
		main()
		return
	}
	file, err := os.CreateTemp(folder, args[0]+" *")
	if err != nil {
		panic(err)
	}
	os.Exit(run(args, os.Stdin, io.MultiWriter(os.Stdout, file), os.Stderr))
}

// TestScripts runs the command-line scripts and validates their JSON output against the schema. Each
// script states its purpose in its first line, and finds regression inputs in the directory cases.
func TestScripts(t *testing.T) {
	record := t.TempDir()
	t.Cleanup(func() { judgeRecord(t, record) }) // the scripts run in parallel, and end after this function
	testscript.Run(t, testscript.Params{
		Files:               scripts(t),
		ContinueOnError:     true, // one run then shows every failure
		UpdateScripts:       *update,
		RequireExplicitExec: true,
		RequireUniqueNames:  true,
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"exits":   exits,
			"settled": settled,
			"cut":     cut,
		},
		Condition: func(name string) (bool, error) {
			if name == "long" {
				return !volume.Reduced(), nil
			}
			return false, errors.New("unknown condition " + name)
		},
		Setup: func(e *testscript.Env) error {
			e.Setenv("MOLLY_RECORD", record)
			for _, name := range []string{"GOCOVERDIR", "GOMAXPROCS"} {
				if v, ok := os.LookupEnv(name); ok {
					e.Setenv(name, v)
				}
			}
			return os.CopyFS(filepath.Join(e.WorkDir, "cases"), os.DirFS("testdata/cases"))
		},
	})
}

// firstTier lists the scripts of a plain go test: those of the main commands for specs.
const firstTier = `certified check counterexample defaults determinism diagnostics
	draw_counterexample explain fmt ghost_fact lint overflow run schema silent trivial_beside_violation`

// scripts lists the scripts to run.
func scripts(t *testing.T) []string {
	files, err := filepath.Glob("testdata/script/*.txtar")
	if err != nil {
		t.Fatal(err)
	}
	if tier.RunsSlow() {
		return files
	}
	return slices.DeleteFunc(files, func(file string) bool {
		return !slices.Contains(strings.Fields(firstTier), strings.TrimSuffix(filepath.Base(file), ".txtar"))
	})
}

// judgeRecord validates the recorded output against the schema.
func judgeRecord(t *testing.T, folder string) {
	j := newJudge(t)
	files, err := os.ReadDir(folder)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		text, err := os.ReadFile(filepath.Join(folder, f.Name()))
		if err != nil {
			t.Fatal(err)
		}
		j.judge(t, f.Name(), string(text))
	}
	if all := flag.Lookup("test.run").Value.String() == ""; all && tier.Enabled() && j.printed < 30 {
		t.Errorf("only %d documents were recorded", j.printed)
	}
}

// exits runs a command and compares its exit code with the first argument:
//
//	exits 2 molly verify nothing.ded
func exits(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: exits CODE COMMAND…")
	}
	want, err := strconv.Atoi(args[0])
	ts.Check(err)
	code := 0
	if err := ts.Exec(args[1], args[2:]...); err != nil {
		var exit *exec.ExitError
		if !errors.As(err, &exit) {
			ts.Fatalf("%v", err)
		}
		code = exit.ExitCode()
	}
	if code != want {
		ts.Fatalf("the exit code is %d, want %d", code, want)
	}
}

// settled writes a stream to a file, with elapsed times masked:
//
//	settled stdout got
func settled(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: settled stdout|stderr FILE")
	}
	ts.Check(os.WriteFile(ts.MkAbs(args[1]), []byte(settle(ts.ReadFile(args[0]))), 0o666))
}

var elapsed = regexp.MustCompile(`("elapsed_s":) *[0-9.e-]+|[0-9]+\.[0-9]{3} s\b`)

// settle masks the elapsed times in a text.
func settle(text string) string {
	return elapsed.ReplaceAllStringFunc(text, func(s string) string {
		if s[0] == '"' {
			return `"elapsed_s":0`
		}
		return "T s"
	})
}

// cut removes the last 100 bytes of a file.
func cut(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: cut FILE")
	}
	text := ts.ReadFile(args[0])
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte(text[:len(text)-100]), 0o666))
}
