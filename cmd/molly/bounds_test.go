package main

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"molly/internal/dev/tier"
)

var (
	everyBound = flag.Bool("bounds", false, "TestBounds: all hard inputs and commands, and print a table")
	onlyBound  = flag.String("bound", "", "TestBounds: only commands that have this text in them, or in the name of their input")
)

// allowed is the CPU time that a command may use after its deadline.
const allowed = time.Second

// starved is the CPU time below which the machine must have been busy with other work.
const starved = 200 * time.Millisecond

// allowedWithBackstop replaces allowed if the backstop may end a command, because the backstop
// itself waits for most of a second before it prints the result.
const allowedWithBackstop = 2 * time.Second

// Each command stops within a second of its --timeout or an interrupt, without the backstop, unless
// its input is marked as relying on it. Each input is very hard in one phase. The test measures CPU
// time after the deadline, because the machine may be busy.
func TestBounds(t *testing.T) {
	tier.Second(t, "solves large problems")
	if runtime.GOOS != "linux" {
		t.Skip("reads /proc")
	}
	limit := 250 * time.Millisecond
	if *everyBound {
		limit = 1500 * time.Millisecond
	}
	for _, h := range hardInputs() {
		commands := h.command
		if !*everyBound && *onlyBound == "" {
			if !h.quick {
				continue
			}
			commands = commands[:2]
		}
		program := filepath.Join(t.TempDir(), "hard.ded")
		if h.source != "" {
			if err := os.WriteFile(program, []byte(h.source), 0o666); err != nil {
				t.Fatal(err)
			}
		} else if h.flags != "" {
			program = filepath.Join("testdata", h.flags)
		}
		for i, command := range commands {
			if *onlyBound != "" && !strings.Contains(command, *onlyBound) && !strings.Contains(h.name, *onlyBound) {
				continue
			}
			for _, signal := range []bool{false, true} {
				if !*everyBound && *onlyBound == "" && signal != (i > 0) {
					continue // both cancel the same context, so commands alternate between them
				}
				e := boundedEnd(t, program, command, limit, signal)
				hasResult := e.code == exitOK || e.code == exitCounterexample
				prompt := min(e.after, e.wall) <= allowed
				if signal && !e.early && hasResult && prompt {
					// The signal may have come just as the command finished. One that mishandles
					// the signal does so at an earlier time too.
					e = boundedEnd(t, program, command, limit/2, signal)
				}
				if h.backstop && !*everyBound && e.usedBackstop() {
					// A fast machine has already reached the phase that relies on the backstop.
					e = boundedEnd(t, program, command, limit/2, signal)
				}
				how := "--timeout"
				if signal {
					how = "SIGINT"
				}
				if *everyBound {
					fmt.Printf("| %s | %s | %s | %s |\n", h.name, strings.ReplaceAll(command, "|", "\\|"), how, e)
				}
				if problem := e.problem(h, signal, *everyBound); problem != "" {
					t.Errorf("%s: molly %s, %s: %s (%s)\n%s", h.name, command, how, problem, e, e.stderr)
				}
			}
		}
	}
}

// end describes how a command exited.
type end struct {
	early  bool // it exited before the deadline
	code   int
	used   time.Duration // CPU time before the deadline
	after  time.Duration // CPU time after the deadline
	wall   time.Duration // wall-clock time after the deadline
	stderr string
}

func (e end) String() string {
	if e.early {
		return fmt.Sprintf("ended by itself | code %d", e.code)
	}
	return fmt.Sprintf("%.2f s, %.2f s by the clock | code %d", e.after.Seconds(), e.wall.Seconds(), e.code)
}

func (e end) usedBackstop() bool {
	return strings.Contains(e.stderr, "did not stop") && e.after > starved
}

// problem describes an unacceptable exit, or returns "". full is set for the run with -bounds. The
// short deadline of the other run falls before the phases that rely on the backstop.
func (e end) problem(h hard, signal, full bool) string {
	mayUseBackstop, limit := full && h.backstop, allowed
	if mayUseBackstop {
		limit = allowedWithBackstop
	}
	want := []int{exitInconclusive, exitCounterexample, exitOK}
	if signal {
		want = []int{exitInterrupted}
	}
	switch {
	case e.early && full && !h.ends && e.code != exitInconclusive: // report ends its search early
		return "it is not hard"
	case e.early:
		return "" // a fast machine
	case e.usedBackstop() && !mayUseBackstop:
		return "the backstop ended it"
	case e.code < 0 && e.used < starved:
		return "" // the signal handler was not installed yet
	case min(e.after, e.wall) > limit: // several cores, or a busy machine
		return "time limit exceeded"
	case !slices.Contains(want, e.code):
		return fmt.Sprintf("the code is not in %v", want)
	}
	return ""
}

func TestOnlyListedPhasesMayUseTheBackstop(t *testing.T) {
	stopped := func(code int, after time.Duration) end {
		const stderr = "molly: timed out, and the work in progress did not stop"
		return end{code: code, used: time.Second, after: after, wall: after, stderr: stderr}
	}
	const soon = 800 * time.Millisecond
	listed, other := hard{backstop: true}, hard{}
	for _, c := range []struct {
		name         string
		input        hard
		end          end
		signal, full bool
		want         string
	}{
		{"listed", listed, stopped(exitInconclusive, soon), false, true, ""},
		{"listed, interrupted", listed, stopped(exitInterrupted, soon), true, true, ""},
		{"not listed", other, stopped(exitInconclusive, soon), false, true, "the backstop ended it"},
		{"short deadline", listed, stopped(exitInconclusive, soon), false, false, "the backstop ended it"},
		{"wrong code", listed, stopped(exitOK, soon), true, true, "the code is not in [130]"},
		{"killed", listed, stopped(-1, soon), false, true, "the code is not in [3 1 0]"},
		{"too late", listed, stopped(exitInconclusive, 3*time.Second), false, true, "time limit exceeded"},
	} {
		if got := c.end.problem(c.input, c.signal, c.full); got != c.want {
			t.Errorf("%s: got the problem %q, want %q", c.name, got, c.want)
		}
	}
}

// boundedEnd runs a command with a timeout, or interrupts it after that time.
func boundedEnd(t *testing.T, program, command string, limit time.Duration, signal bool) end {
	t.Helper()
	dir := t.TempDir()
	if strings.Contains(command, "test DIR") {
		if err := os.Link(program, filepath.Join(dir, "hard.ded")); err != nil {
			t.Fatal(err)
		}
	}
	var args []string
	for _, a := range splitCommand(command) {
		if a == "FILE" {
			args = append(args, strings.Fields(program)...)
			continue
		}
		args = append(args, strings.ReplaceAll(a, "DIR", dir))
	}
	if !signal {
		args = append(args, "--timeout", limit.String())
	}
	args = append(args, "--max-memory", "3GB")
	cmd := exec.Command("molly", args...)
	if !*everyBound {
		cmd.Env = append(os.Environ(), "GOMAXPROCS=1") // it would otherwise use every core
	}
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	start := time.Now()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	ended := make(chan time.Time, 1)
	go func() {
		_ = cmd.Wait() // the exit status is checked below
		ended <- time.Now()
	}()
	var e end
	var over time.Time
	select {
	case over = <-ended:
		e.early = true
	case <-time.After(time.Until(start.Add(limit))):
		e.used = processorTime(cmd.Process.Pid)
		if signal {
			_ = cmd.Process.Signal(syscall.SIGINT) // it may have just exited
		}
		select {
		case over = <-ended:
		case <-time.After(time.Minute):
			_ = cmd.Process.Kill() // the exit status no longer matters
			over = <-ended
		}
	}
	s := cmd.ProcessState
	e.code, e.stderr = s.ExitCode(), stderr.String()
	e.after, e.wall = s.UserTime()+s.SystemTime()-e.used, over.Sub(start)-limit
	return e
}

// splitCommand splits a command at spaces outside single quotes.
func splitCommand(text string) (list []string) {
	for i, part := range strings.Split(text, "'") {
		if i%2 == 1 {
			list = append(list, part)
		} else {
			list = append(list, strings.Fields(part)...)
		}
	}
	return list
}

// processorTime returns the CPU time that a process has used.
func processorTime(pid int) time.Duration {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return 0 // it has just ended
	}
	fields := strings.Fields(string(text[bytes.LastIndexByte(text, ')')+1:]))
	user, _ := strconv.Atoi(fields[11])
	system, _ := strconv.Atoi(fields[12])
	return time.Duration(user+system) * time.Second / 100 // USER_HZ
}
