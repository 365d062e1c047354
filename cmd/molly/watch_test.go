package main

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"molly/internal/dev/tier"
	"molly/internal/dev/workclock"
	"molly/internal/front/process"
)

// molly watch reports each kind of file change.
func TestWatch(t *testing.T) {
	tier.Slow(t, "starts many processes")
	if testing.Short() {
		t.Skip("takes two seconds")
	}
	folder := t.TempDir()
	file, part := filepath.Join(folder, "lock.ded"), filepath.Join(folder, "part.ded")
	working := boundedTemplate("lock") + "include \"part.ded\";\n"
	failing := strings.Replace(working, "eff=4 crashes=0", "eff=4 crashes=1", 1)
	put(t, part, "// nothing yet\n")
	put(t, file, working)

	w := startWatch(t, folder, "lock.ded", "--report", "page", "--draw", "run.svg")
	w.sees(t, "certified: ", "ok    lock.ded  2 expectations", "Watching lock.ded, part.ded. Press Ctrl-C to stop.")
	if page, err := os.ReadFile(filepath.Join(folder, "page", "index.html")); err != nil || !strings.Contains(string(page), "certified") {
		t.Errorf("no page of a certificate: %v", err)
	}

	put(t, file, failing)
	w.sees(t, "--- changed: lock.ded", "counterexample: ", "--- FAIL: lock.ded:9 ⟨6,4,1⟩ → certified",
		"changed\n  before  certified under ⟨6,4,0⟩\n  now     counterexample {C(server,2)} under ⟨6,4,1⟩\n")
	for _, name := range []string{"run.svg", "page/index.html"} {
		if text, err := os.ReadFile(filepath.Join(folder, name)); err != nil || !strings.Contains(string(text), "server") {
			t.Errorf("no %s of the counterexample: %v", name, err)
		}
	}

	// Save an included file by renaming a new one over it, as editors do.
	put(t, part+".new", "never(C, C, X) :- result(C, X);\n")
	if err := os.Rename(part+".new", part); err != nil {
		t.Fatal(err)
	}
	w.sees(t, "--- changed: part.ded", "  before  counterexample {C(server,2)} under ⟨6,4,1⟩\n  now     counterexample {} under ⟨6,4,1⟩\n")

	// An error is reported, and the watch continues.
	put(t, part, "never(C, C :- result(C, _);\n")
	w.sees(t, "part.ded:1:12: error: ", "no verdict: 1 error\n  previous verdict: counterexample {} under ⟨6,4,1⟩\n")
	if err := os.Remove(part); err != nil {
		t.Fatal(err)
	}
	w.sees(t, "cannot find \"part.ded\"", "no verdict: 1 error")
	put(t, part, "")
	w.sees(t, "  now     counterexample {C(server,2)} under ⟨6,4,1⟩\n")

	// A save silently cancels a running search.
	put(t, file, joins)
	w.sees(t, "--- changed: lock.ded")
	time.Sleep(200 * time.Millisecond)
	put(t, file, failing)
	w.sees(t, "--- changed: lock.ded", "unchanged: counterexample {C(server,2)} under ⟨6,4,1⟩\n")
	if all := w.text(); strings.Contains(all, "inconclusive: ") || strings.Contains(all, "interrupted") || strings.Contains(all, "\x1b") {
		t.Errorf("it said\n%s", all)
	}
	w.interrupt(t)
}

// watch takes the flags of verify. A timeout ends the search, but not the watch.
func TestWatchBound(t *testing.T) {
	t.Chdir(t.TempDir())
	// Expectations are checked in parallel, and a virtual clock stops while a goroutine waits for a lock.
	quick := strings.ReplaceAll(boundedTemplate("a"), "// expect:", "// //")
	synctest.Test(t, func(t *testing.T) {
		put(t, "a.ded", joins)
		w, stop := watchInProcess(t, "a.ded", "--timeout", "200ms", "--crashes", "0")
		defer stop()
		w.sees(t, "inconclusive: ", "Watching a.ded.")
		put(t, "a.ded", quick)
		w.sees(t, "--- changed: a.ded", "changed\n  before  inconclusive under ⟨6,3,0⟩: timed out\n  now     certified under ⟨6,4,0⟩\n")
	})
}

// After an edit, the previous counterexample is replayed before the search begins.
func TestWatchPrintsAPreliminaryResult(t *testing.T) {
	t.Chdir(t.TempDir())
	const flawed = `// molly: nodes=a,b
		persistent told;
		told("b")@async :- boot("a");
		waits("b") :- member("b", "b"), notin told("b");
		transient waits;`
	synctest.Test(t, func(t *testing.T) {
		put(t, "a.ded", flawed)
		w, stop := watchInProcess(t, "a.ded")
		defer stop()
		w.sees(t, "counterexample: ", "Watching a.ded.")
		put(t, "a.ded", flawed+" // a comment")
		w.sees(t, `preliminary: the previous counterexample violates "waits"`, "\ncounterexample: ", "unchanged: ")
		put(t, "a.ded", flawed+` told("b")@async :- member("a", "a") every 9;`)
		w.sees(t, "preliminary: the previous counterexample no longer violates", "\nproved: ", "  now     proved for all run lengths, recovers in 9 rounds\n")
	})
}

// A pass stands after a new comment, and the included files stay watched.
func TestWatchSkipsAChangeOfComments(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		quick := strings.ReplaceAll(boundedTemplate("a"), "// expect:", "// //") + "include \"part.ded\";\n"
		put(t, "part.ded", "// nothing yet\n")
		put(t, "a.ded", quick)
		w, stop := watchInProcess(t, "a.ded", "--look-further=no")
		defer stop()
		w.sees(t, "certified: ", "Watching a.ded, part.ded.")
		put(t, "a.ded", quick+"// a comment\n")
		w.sees(t, "--- changed: a.ded\nonly comments have changed", "unchanged: certified under ⟨6,4,0⟩\n")
		put(t, "part.ded", "never(C, C, X) :- result(C, X);\n")
		w.sees(t, "--- changed: part.ded", "counterexample: ")
		if n := strings.Count(w.text(), "certified: "); n != 1 {
			t.Errorf("the pass is printed %d times:\n%s", n, w.text())
		}
	})
}

// watch follows each path that the loader has tried, even if the spec does not load.
func TestWatchFollowsTheLoader(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.Mkdir("lib", 0o777); err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		put(t, "a.ded", `// molly: nodes=a eot=2 eff=0
			include "limits.ded";
			never("early") :- now("a", T), T < First;`)
		w, stop := watchInProcess(t, "a.ded", "-I", "lib")
		defer stop()
		w.sees(t, `cannot find "limits.ded"`, "Watching a.ded.")
		put(t, "lib/limits.ded", "")
		w.sees(t, "--- changed: ", "a.ded:3:", "error: ")
		put(t, "lib/limits.ded", "const First = 2;")
		w.sees(t, "--- changed: ", "counterexample: ")
		put(t, "limits.ded", "const First = 1;") // it hides the file in lib
		w.sees(t, "--- changed: limits.ded", "  before  counterexample")
	})
}

// watchInProcess starts molly watch on a virtual clock.
func watchInProcess(t *testing.T, args ...string) (w *watched, stop func()) {
	ctx, interrupt := context.WithCancel(workclock.Context(t))
	w = &watched{}
	tool := newTool(process.New("molly", nil, w, w))
	tool.args = append([]string{"watch"}, args...)
	execute := func(context.Context) int { return tool.Execute(tool.rootCommand(), tool.args, classify) }
	ended := make(chan int, 1)
	go func() { ended <- tool.Supervise(ctx, execute, tool.Abandon) }()
	return w, func() {
		interrupt()
		if code := <-ended; code != exitInterrupted {
			t.Errorf("molly watch after an interrupt: got exit code %d, want %d", code, exitInterrupted)
		}
	}
}

func put(t *testing.T, file, text string) {
	t.Helper()
	if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

// watched is a running molly watch.
type watched struct {
	*exec.Cmd // nil if it runs in this process
	lock      sync.Mutex
	out       strings.Builder // stdout and stderr
	seen      int             // offset in out
}

func (w *watched) Write(p []byte) (int, error) {
	w.lock.Lock()
	defer w.lock.Unlock()
	return w.out.Write(p)
}

func (w *watched) text() string {
	w.lock.Lock()
	defer w.lock.Unlock()
	return w.out.String()
}

func startWatch(t *testing.T, folder string, args ...string) *watched {
	t.Helper()
	w := &watched{Cmd: exec.Command("molly", append([]string{"watch"}, args...)...)}
	w.Dir, w.Stdout, w.Stderr = folder, w, w
	if err := w.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = w.Process.Kill() }) // in case it is still running
	return w
}

// sees waits for the texts to appear, in order, in new output.
func (w *watched) sees(t *testing.T, list ...string) {
	t.Helper()
	for _, text := range list {
		for begin := time.Now(); ; time.Sleep(5 * time.Millisecond) {
			rest := w.text()[w.seen:]
			if i := strings.Index(rest, text); i >= 0 {
				w.seen += i + len(text)
				break
			}
			if time.Since(begin) > time.Minute {
				t.Fatalf("molly watch printed\n%s\nwant %q", rest, text)
			}
		}
	}
}

// interrupt stops the process and checks its exit code.
func (w *watched) interrupt(t *testing.T) {
	t.Helper()
	if err := w.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	_ = w.Wait() // the exit status is checked below
	if code := w.ProcessState.ExitCode(); code != exitInterrupted {
		t.Errorf("the exit code is %d, want %d", code, exitInterrupted)
	}
}
