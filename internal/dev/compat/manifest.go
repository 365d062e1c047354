// Package compat tests that the stored files of earlier releases still open.
package compat

import (
	"context"
	"fmt"
	"iter"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

// caseTimeout only stops a hung case; it is not a speed target.
const caseTimeout = 5 * time.Minute

// accidental matches failures that could produce the expected exit code by accident.
var accidental = regexp.MustCompile(`fatal error:|SIGSEGV|unknown flag|unknown command`)

// RunManifest runs the cases in dir/manifest.tsv with the molly on PATH, each in a copy of dir.
//
// A case has three tab-separated fields: the accepted exit codes ("1" or "1|2"), a substring of
// the output ("-" for any), and molly's arguments or "$ " followed by a shell command.
func RunManifest(t *testing.T, dir string) {
	path := filepath.Join(dir, "manifest.tsv")
	for number, line := range lines(t, path) {
		fields := strings.Split(line, "\t")
		if len(fields) != 3 {
			t.Fatalf("%s:%d: got %d tab-separated fields, want 3", path, number, len(fields))
		}
		t.Run(fmt.Sprint("line", number), func(t *testing.T) {
			t.Parallel()
			codes, want, command := fields[0], fields[1], fields[2]
			code, out := runCase(t, dir, command)
			if !slices.Contains(strings.Split(codes, "|"), strconv.Itoa(code)) ||
				(want != "-" && !strings.Contains(out, want)) || accidental.MatchString(out) {
				t.Errorf("%s:%d: %s\nwant exit code %s and %q, got exit code %d and:\n%.2000s",
					path, number, command, codes, want, code, out)
			}
		})
	}
}

func runCase(t *testing.T, dir, command string) (code int, output string) {
	command, shell := strings.CutPrefix(command, "$ ")
	if !shell {
		command = "molly " + command
	}
	args := strings.Fields(command)
	if shell || strings.ContainsAny(command, `'"\$*<>|;&`) {
		args = []string{"bash", "-c", command}
	}
	for _, tool := range []string{"bash", "python3"} {
		if args[0] != tool && !strings.Contains(command, tool) {
			continue
		}
		if _, err := exec.LookPath(tool); err != nil {
			t.Skipf("%s is not installed", tool)
		}
	}
	ctx, cancel := context.WithTimeout(t.Context(), caseTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, args[0], args[1:]...)
	cmd.Dir, cmd.WaitDelay = t.TempDir(), 10*time.Second
	if err := os.CopyFS(cmd.Dir, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return cmd.ProcessState.ExitCode(), string(out)
}

// lines yields the numbered lines of a file, except blank lines and # comments.
func lines(t *testing.T, path string) iter.Seq2[int, string] {
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return func(yield func(int, string) bool) {
		for i, line := range strings.Split(string(text), "\n") {
			if strings.TrimSpace(line) != "" && line[0] != '#' && !yield(i+1, line) {
				return
			}
		}
	}
}
