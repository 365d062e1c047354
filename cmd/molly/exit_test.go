package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"molly/eval"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/sweep"
	"molly/verify"
)

// An interrupt ends a search cleanly, with its own code.
func TestInterrupt(t *testing.T) {
	tier.Slow(t, "starts many processes")
	if testing.Short() {
		t.Skip("takes two seconds")
	}
	late := filepath.Join(t.TempDir(), "late.ded") // an early scenario of the enumeration violates it
	program := `// molly: eot=12 eff=11 nodes=a,b,c
say("a", "b")@10; got(M)@async :- say(N, M), N != ""; pre(M) :- say(_, M)@10; post(M) :- got(M)@11;`
	if err := os.WriteFile(late, []byte(program), 0o666); err != nil {
		t.Fatal(err)
	}
	for i, c := range []struct {
		args []string
		want string
	}{
		{[]string{"verify", "delivery/ack", "--eot", "8", "--eff", "7", "--strategy", "exhaustive"}, "inconclusive: "},
		{[]string{"verify", "delivery/ack", "--eot", "8", "--eff", "7", "--strategy", "exhaustive", "--json"}, `"reason":"interrupted"`},
		{[]string{"verify", late, "--strategy", "exhaustive"}, "counterexample: "},
		{[]string{"explore", "agreement/paxos", "--eot", "4"}, "undecided: "},
		{[]string{"explore", "agreement/paxos", "--eot", "4", "--lockstep", "--json"}, `"reason":"interrupted"`},
		{[]string{"explore", "commit/2pc", "--eot", "6", "--budget", "1000000000"}, "search for a shorter violation: interrupted"},
		{[]string{"fuzz", "raft", "--runs", "1000000"}, "undecided: "},
		{[]string{"fuzz", "lock", "--bug", "any-unlock", "--runs", "1000000", "--until", "0", "--json"}, `"ended":"interrupted"`},
		{[]string{"fuzz", "lock", "--bug", "any-unlock", "--time", "1h", "--until", "0"}, "two hold the lock"},
	} {
		for j, signal := range []os.Signal{os.Interrupt, syscall.SIGTERM} {
			if volume.Reduced() && i%2 != j {
				continue // both signals cancel the same context
			}
			problem := patiently(func(patience time.Duration) string { return interrupted(t, patience, signal, c.want, c.args) })
			if problem != "" {
				t.Errorf("%v: %v %s", c.args, signal, problem)
			}
		}
	}
}

// patiently retries with longer delays, because a slow machine may take longer to start the work that
// is to be interrupted.
func patiently(try func(patience time.Duration) (problem string)) (problem string) {
	for _, patience := range []time.Duration{150 * time.Millisecond, time.Second, 5 * time.Second} {
		if problem = try(patience); problem == "" {
			return ""
		}
	}
	return problem
}

// interrupted signals a command twice, as a shell and a wrapper would. It describes an unacceptable
// exit, or returns "".
func interrupted(t *testing.T, patience time.Duration, signal os.Signal, want string, args []string) string {
	t.Helper()
	cmd := exec.Command("molly", args...)
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	time.Sleep(patience)
	for range 2 {
		if err := cmd.Process.Signal(signal); err != nil {
			t.Fatal(err)
		}
	}
	_ = cmd.Wait() // the exit status is checked below
	if code := cmd.ProcessState.ExitCode(); code != exitInterrupted {
		return fmt.Sprintf("ends with %d, want %d\n%s", code, exitInterrupted, stderr.String())
	}
	out := stdout.String()
	if !strings.Contains(out, want) || !strings.Contains(out, "interrupted") || strings.Contains(out, "certified") {
		return "prints\n" + out
	}
	return ""
}

// An interrupt also ends the wait for a program from standard input.
func TestInterruptedInput(t *testing.T) {
	if testing.Short() {
		t.Skip("takes a moment")
	}
	waiting(t, "check", "-")
}

// waiting interrupts a command that is blocked on standard input.
func waiting(t *testing.T, args ...string) {
	t.Helper()
	cmd := exec.Command("molly", args...)
	stdin, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	// This is more than a pipe holds, so the command is reading when the write returns.
	if _, err := stdin.Write([]byte(strings.Repeat("\n", 1<<20+1))); err != nil {
		t.Errorf("writing to molly %v: %v", args, err)
	}
	if err := cmd.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	_ = cmd.Wait() // the exit status is checked below
	if code := cmd.ProcessState.ExitCode(); code != exitInterrupted {
		t.Errorf("molly %v after an interrupt: got exit code %d, want %d", args, code, exitInterrupted)
	}
}

// One interrupt also stops a command that cannot observe it, such as one blocked on a write.
func TestInterruptedWrite(t *testing.T) {
	tier.Slow(t, "starts many processes")
	if testing.Short() {
		t.Skip("takes two seconds")
	}
	long := filepath.Join(t.TempDir(), "long.ded")
	program := `// molly: eot=40000 eff=0 nodes=a
p("a", "b")@1; p(N, X)@next :- p(N, X);`
	if err := os.WriteFile(long, []byte(program), 0o666); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("molly", "run", long, "--json")
	stdout, err := cmd.StdoutPipe() // buffers 64 kB
	if err != nil {
		t.Fatal(err)
	}
	defer stdout.Close()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	if _, err := io.ReadFull(stdout, make([]byte, 1)); err != nil { // it has begun to write
		t.Fatal(err)
	}
	signals := 0
	ended := make(chan struct{})
	go func() {
		_, _ = cmd.Process.Wait() // the exit status is checked below
		close(ended)
	}()
	for running := true; running && signals < 5; {
		if err := cmd.Process.Signal(os.Interrupt); err != nil {
			t.Fatal(err)
		}
		signals++
		select {
		case <-ended:
			running = false
		case <-time.After(30 * time.Second): // allow for a busy machine
		}
	}
	if signals != 1 {
		t.Errorf("%d interrupts end it, want 1", signals)
	}
}

// A terminal gets colour and a progress bar that is erased afterwards. NO_COLOR disables colour.
func TestTerminal(t *testing.T) {
	tier.Slow(t, "starts many processes")
	if testing.Short() {
		t.Skip("takes a second")
	}
	if _, err := exec.LookPath("script"); err != nil {
		t.Skip("there is no script(1) to make a terminal")
	}
	terminal := func(command string, env ...string) string {
		cmd := exec.Command("script", "-qec", "stty cols 100 rows 30; "+command, "/dev/null")
		cmd.Env = append(append(os.Environ(), "TERM=xterm", "NO_COLOR=", "GOMAXPROCS=1"), env...)
		out, _ := cmd.CombinedOutput() // script passes on the command's exit code
		return string(out)
	}
	out := terminal("molly verify delivery/ack --eot 8 --eff 7 --strategy exhaustive --timeout 1200ms")
	if bar := regexp.MustCompile(`executions, [0-9.]+ s `); !bar.MatchString(out) || !strings.Contains(out, "\x1b[J\x1b[33;1minconclusive\x1b[0m") {
		t.Errorf("no bar, or one that stays, or no colour:\n%q", out)
	}
	out = terminal("molly run delivery/simple", "NO_COLOR=1")
	if strings.Contains(out, "\x1b") || !strings.Contains(out, "│") {
		t.Errorf("colour in spite of NO_COLOR, or no boxes:\n%q", out)
	}
	out = terminal("molly run delivery/simple", "TERM=dumb")
	if strings.Contains(out, "\x1b") || strings.Contains(out, "│") {
		t.Errorf("too much for a dumb terminal:\n%q", out)
	}
}

// A panic is reported as an internal error.
func TestPanic(t *testing.T) {
	var stdout, stderr bytes.Buffer
	code := run([]string{"verify", "-", "--eot", "1", "--eff", "0"}, panicking{}, &stdout, &stderr)
	if code != exitInternal || !strings.Contains(stderr.String(), "Please report it") || stdout.Len() > 0 {
		t.Errorf("code %d\n%s%s", code, stdout.String(), stderr.String())
	}
}

type panicking struct{}

func (panicking) Read([]byte) (int, error) { panic("a planted bug") }

// Counterexamples are printed as they are found.
func TestListStreams(t *testing.T) {
	for _, more := range []string{"--group", "--json", "--strategy=ldfi"} {
		var w writes
		var stderr bytes.Buffer
		code := run([]string{"verify", "delivery/classic", "--crashes", "1", "--all", more}, nil, &w, &stderr)
		if code != exitCounterexample || w.n < 4 {
			t.Errorf("%s: code %d, %d writes: %s", more, code, w.n, stderr.String())
		}
	}
	var stderr bytes.Buffer
	if code := run([]string{"verify", "delivery/classic", "--all"}, nil, full{}, &stderr); code != exitUsage {
		t.Errorf("a full disk: code %d: %s", code, stderr.String())
	}
}

// writes counts the calls of Write.
type writes struct{ n int }

func (w *writes) Write(p []byte) (int, error) {
	if len(p) > 0 {
		w.n++
	}
	return len(p), nil
}

// A command fails if it cannot write its result.
func TestFullDisk(t *testing.T) {
	var stderr bytes.Buffer
	code := run([]string{"verify", "delivery/ack"}, nil, full{}, &stderr)
	if code != exitUsage || !strings.Contains(stderr.String(), "cannot write the result: no space") {
		t.Errorf("code %d: %s", code, stderr.String())
	}
}

type full struct{}

func (full) Write([]byte) (int, error) { return 0, errors.New("no space") }

// Each kind of error maps to its exit code.
func TestClassify(t *testing.T) {
	for _, c := range []struct {
		err  error
		code int
	}{
		{nil, exitOK},
		{ended(exitCounterexample), exitCounterexample},
		{usageError("no"), exitUsage},
		{io.ErrUnexpectedEOF, exitUsage},
		{&sweep.WriteError{Err: syscall.ENOSPC}, exitUsage},
		{&os.PathError{Op: "write", Path: "|1", Err: syscall.EPIPE}, exitUsage},
		{fmt.Errorf("further up: %w", &verify.InternalError{Text: "contradiction"}), exitInternal},
		{&eval.LimitError{What: "facts", Rule: -1}, exitInconclusive},
		{context.DeadlineExceeded, exitInconclusive},
		{fmt.Errorf("further up: %w", context.Canceled), exitInterrupted},
	} {
		if got := classify(c.err); got.Code != c.code || (c.code > 1) != (got.Text != "") {
			t.Errorf("%v: code %d with %q, want %d", c.err, got.Code, got.Text, c.code)
		}
	}
}

// The debugger exits cleanly on an interrupt, and when its terminal closes. Its child
// processes exit with it.
func TestDebuggerEnds(t *testing.T) {
	tier.Slow(t, "starts many processes")
	python, err := exec.LookPath("python3")
	if err != nil {
		t.Skip("python3 is not installed: no process is debugged")
	}
	for _, c := range []struct {
		signal syscall.Signal
		code   int
	}{{syscall.SIGINT, exitOK}, {syscall.SIGHUP, exitOK}} {
		if signal.Ignored(c.signal) { // as under nohup; the debugger inherits that
			continue
		}
		file := filepath.Join(t.TempDir(), "pid")
		node := filepath.Join(t.TempDir(), "node.py")
		text := "import os, sys\nopen(" + strconv.Quote(file) + ", 'w').write(str(os.getpid()))\n" +
			"for line in sys.stdin: print('{\"msgtype\":\"response\"}', flush=True)\n"
		if err := os.WriteFile(node, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		cmd := exec.Command("molly", "debug", "--process", "a="+python+" "+node, "--browser=false")
		stdout, err := cmd.StdoutPipe()
		if err != nil {
			t.Fatal(err)
		}
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		line, err := bufio.NewReader(stdout).ReadString('\n')
		if err != nil || !strings.Contains(line, "http://127.0.0.1:") {
			t.Fatalf("%q, %v", line, err)
		}
		if err := cmd.Process.Signal(c.signal); err != nil {
			t.Fatal(err)
		}
		ended := make(chan struct{})
		go func() { _ = cmd.Wait(); close(ended) }()
		select {
		case <-ended:
		case <-time.After(time.Minute):
			_ = cmd.Process.Kill()
			t.Fatalf("%v does not end the debugger", c.signal)
		}
		if code := cmd.ProcessState.ExitCode(); code != c.code {
			t.Errorf("%v: the code is %d, want %d", c.signal, code, c.code)
		}
		pid, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		n, err := strconv.Atoi(string(pid))
		if err != nil {
			t.Fatal(err)
		}
		p, err := os.FindProcess(n)
		if err != nil {
			t.Fatal(err)
		}
		gone := false
		for begin := time.Now(); time.Since(begin) < time.Minute; {
			if gone = p.Signal(syscall.Signal(0)) != nil; gone {
				break
			}
			time.Sleep(25 * time.Millisecond)
		}
		if !gone {
			t.Errorf("%v: the process goes on without the debugger", c.signal)
		}
	}
}
