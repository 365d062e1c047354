package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"molly/internal/base/shell"
	"molly/internal/code/live/child"
	"molly/internal/dev/volume"
)

// patience bounds every wait. No test depends on the speed of the machine otherwise.
var patience = time.Duration(volume.Of(5, 50)) * time.Minute

// TestMain puts molly on PATH, and the test binary as molly-cluster.
func TestMain(m *testing.M) {
	if filepath.Base(os.Args[0]) == "molly-cluster" {
		main()
	}
	dir := must(os.MkdirTemp("", "molly-cluster-test-"))
	defer os.RemoveAll(dir)
	if out, err := exec.Command("go", "build", "-C", "../../..", "-o", dir, "./cmd/molly").CombinedOutput(); err != nil {
		panic(string(out))
	}
	check(os.Symlink(must(os.Executable()), filepath.Join(dir, "molly-cluster")))
	os.Setenv("PATH", dir+string(os.PathListSeparator)+os.Getenv("PATH"))
	for _, name := range []string{"ADDRESS", "NAMESPACE", "API_KEY"} {
		os.Unsetenv("TEMPORAL_" + name)
	}
	m.Run()
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

// fixture runs commands in a temporary directory, against its own server.
type fixture struct {
	testing.TB
	group  *child.Group
	server devServer
}

func newFixture(t testing.TB) *fixture {
	if _, err := exec.LookPath("temporal"); err != nil {
		t.Skip(err)
	}
	f := &fixture{TB: t, group: must(child.NewGroup())}
	t.Cleanup(f.group.Close)
	return f
}

func (f *fixture) path(name string) string { return filepath.Join(f.group.Dir, name) }

func (f *fixture) write(name, text string) { check(os.WriteFile(f.path(name), []byte(text), 0o600)) }

func (f *fixture) serve() *fixture {
	check(f.server.start(f.Context(), f.group, "--db-filename", f.path("temporal.db")))
	return f
}

type started struct {
	*child.Process
	f              *fixture
	stdout, stderr *os.File
}

func (f *fixture) start(format string, args ...any) *started {
	words, dir := must(shell.Split(fmt.Sprintf(format, args...))), f.group.Dir
	s := &started{f: f, stdout: must(os.CreateTemp(dir, "")), stderr: must(os.CreateTemp(dir, ""))}
	defer s.stdout.Close()
	defer s.stderr.Close()
	cmd := exec.Command(words[0], words[1:]...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = dir, s.stdout, s.stderr
	cmd.Env = append(os.Environ(), "TEMPORAL_ADDRESS="+f.server.address, "TMPDIR="+dir)
	s.Process = must(f.group.Start(cmd))
	return s
}

func read(path string) string { return string(must(os.ReadFile(path))) }

// expect waits for an exit code and returns standard output without wall-clock times.
func (s *started) expect(code int, texts ...string) string {
	s.f.Helper()
	s.f.await("an exit", func() bool { return s.State() != nil })
	out := read(s.stdout.Name())
	all := out + read(s.stderr.Name())
	if s.State().ExitCode() != code {
		s.f.Fatalf("%v, want %d\n%s", s.State(), code, all)
	}
	for _, text := range texts {
		if !strings.Contains(all, text) {
			s.f.Errorf("no %q in\n%s", text, all)
		}
	}
	return regexp.MustCompile(`"elapsed_s":[^,}]*`).ReplaceAllString(out, "")
}

func (f *fixture) await(what string, condition func() bool) {
	f.Helper()
	for begin := time.Now(); !condition(); time.Sleep(10 * time.Millisecond) {
		if time.Since(begin) > patience {
			f.Fatal("timed out waiting for " + what)
		}
	}
}

func (f *fixture) equal(got, want string) {
	f.Helper()
	if got != want {
		f.Errorf("got\n%.3000s\nwant\n%.3000s", got, want)
	}
}

// take removes a directory and returns the names and contents of its files.
func (f *fixture) take(dir string) string {
	var text strings.Builder
	for _, path := range must(filepath.Glob(f.path(dir + "/*"))) {
		text.WriteString(path + read(path))
	}
	check(os.RemoveAll(f.path(dir)))
	return text.String()
}
