//go:build unix

package main

import (
	"bufio"
	"errors"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"molly/internal/base/atomicfile"
	"molly/internal/dev/tier"
	"molly/internal/front/cli"
	"molly/node/trace"
)

// However fuzz ends, its nodes and their directories go with it.
func TestSignalsLeaveNoNodes(t *testing.T) {
	tier.Slow(t, "starts many processes")
	for _, sent := range []syscall.Signal{syscall.SIGHUP, syscall.SIGKILL} {
		if signal.Ignored(sent) { // as under nohup; molly inherits that
			continue
		}
		t.Chdir(t.TempDir())
		// The node ignores the end of its input, and holds a pipe open while it lives.
		const script = "read -r request; exec 3>alive; echo started >&3; exec sleep 120"
		if err := errors.Join(syscall.Mkfifo("alive", 0o600), os.WriteFile("node.sh", []byte(script), 0o666)); err != nil {
			t.Fatal(err)
		}
		temporary := t.TempDir()
		cmd := exec.Command("molly", "fuzz", "--process", "a=sh node.sh", "--answer", "2m", "-j", "1")
		cmd.Env = append(os.Environ(), "TMPDIR="+temporary)
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		alive, err := os.Open("alive")
		if err != nil {
			t.Fatal(err)
		}
		defer alive.Close()
		if _, err := bufio.NewReader(alive).ReadString('\n'); err != nil {
			t.Fatal(err)
		}
		if err := cmd.Process.Signal(sent); err != nil {
			t.Fatal(err)
		}
		_ = cmd.Wait() // the signal makes it fail
		if code := cmd.ProcessState.ExitCode(); sent == syscall.SIGHUP && code != exitInterrupted {
			t.Errorf("%v: the code is %d", sent, code)
		}
		deadline := time.Now().Add(time.Minute)
		_ = alive.SetReadDeadline(deadline) // macOS has none for named pipes
		if _, err := io.ReadAll(alive); err != nil {
			t.Errorf("%v: the node still runs: %v", sent, err)
		}
		for left, _ := os.ReadDir(temporary); len(left) > 0; left, _ = os.ReadDir(temporary) {
			if time.Now().After(deadline) {
				t.Fatalf("%v: %s is left behind", sent, left[0].Name())
			}
			time.Sleep(10 * time.Millisecond)
		}
	}
}

// A minimization that is killed leaves a shorter trace with the same violation.
func TestKilledMinimizeLeavesATrace(t *testing.T) {
	tier.Slow(t, "starts many processes")
	t.Chdir(t.TempDir())
	run(words("fuzz lock --bug any-unlock --save found --seed 4"), nil, io.Discard, io.Discard)
	found, _ := filepath.Glob("found/*.trace")
	if len(found) == 0 {
		t.Fatal("fuzz saved no trace")
	}
	cmd := exec.Command("molly", "minimize", found[0], "-o", "short.trace", "--runs", "1000000000")
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	deadline := time.Now().Add(time.Minute)
	for atomicfile.Stored("short.trace") == nil && time.Now().Before(deadline) {
		time.Sleep(10 * time.Millisecond)
	}
	if err := cmd.Process.Kill(); err != nil || cmd.Wait() == nil {
		t.Fatalf("minimize was not killed: %v", err)
	}
	long, errLong := trace.ReadFile(found[0])
	short, errShort := trace.ReadFile("short.trace")
	if err := errors.Join(errLong, errShort); err != nil {
		t.Fatal(err)
	}
	if len(short.Records) >= len(long.Records) {
		t.Errorf("the saved trace has %d of %d events", len(short.Records), len(long.Records))
	}
	var stdout strings.Builder
	run(words("replay short.trace"), nil, &stdout, io.Discard)
	if !strings.Contains(stdout.String(), "as recorded") {
		t.Errorf("the saved trace does not replay:\n%s", stdout.String())
	}
}

// A closed pipe ends a command without an error message, but not without the warning of a stale file.
func TestClosedPipe(t *testing.T) {
	t.Chdir(t.TempDir())
	if code := run(words("verify delivery/retry --trace run.trace"), nil, io.Discard, io.Discard); code != exitCounterexample {
		t.Fatalf("the code is %d", code)
	}
	closed, stdout, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	closed.Close()
	defer stdout.Close()
	var stderr strings.Builder
	cmd := exec.Command("molly", words("verify delivery/simple --trace run.trace")...)
	cmd.Stdout, cmd.Stderr = stdout, &stderr
	_ = cmd.Run() // see the exit code
	const want = "molly: warning: --trace run.trace was not updated and is from an earlier run\n"
	if code := cmd.ProcessState.ExitCode(); code != cli.ClosedPipe || !strings.HasSuffix(stderr.String(), want) {
		t.Errorf("the code is %d, with %q", code, stderr.String())
	}
	server := exec.Command("molly", "mcp")
	server.Stdin, server.Stdout = strings.NewReader(`{"jsonrpc":"2.0","id":1,"method":"ping"}`+"\n"), stdout
	if err := server.Run(); server.ProcessState.ExitCode() != cli.ClosedPipe {
		t.Errorf("molly mcp ends with %v", err)
	}
}
