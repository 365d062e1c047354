//go:build unix

package livecmd

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/stdio"
	"molly/internal/code/live/workload"
)

func TestPauseAndKill(t *testing.T) {
	c, read := broadcast("correct", 2), &workload.Op{F: "read"}
	c.InitTimeout, c.RequestTimeout = time.Hour, time.Hour
	const ms = time.Millisecond
	tr, err := live.Run(t.Context(), stdio.Open, c, []live.Input{
		{ID: 1, Fault: live.Kill, Until: 50 * ms},
		{ID: 2, Fault: live.Pause, Node: 1, Until: 50 * ms},
		{ID: 3, At: 10 * ms, Op: read},                     // fails
		{ID: 4, At: 10 * ms, Op: read, Node: 1, Client: 1}, // waits for the resumption
		{ID: 5, At: 51 * ms, Op: read},                     // waits for the restart
	}, nil)
	if err != nil || tr.Violation != nil || tr.Stats.OK != 2 || tr.Stats.Failed != 1 {
		t.Errorf("%+v, %v", tr, err)
	}
}

// The node and its child hold a FIFO open, so EOF shows that both have exited.
func TestNothingOutlivesMolly(t *testing.T) {
	for _, signal := range []os.Signal{syscall.SIGINT, syscall.SIGKILL} {
		fifo, tmp := filepath.Join(t.TempDir(), "fifo"), t.TempDir()
		if err := syscall.Mkfifo(fifo, 0o600); err != nil {
			t.Fatal(err)
		}
		molly := exec.Command(os.Args[0], "molly", "live", "-w", "echo", "--nodes", "1", "--init-timeout", "1h",
			"--bin", "sh", "--", "-c", `read init; exec 3>"$0"; sleep 3600 & echo >&3; wait`, fifo)
		molly.Env = append(os.Environ(), "TMPDIR="+tmp)
		if err := molly.Start(); err != nil {
			t.Fatal(err)
		}
		pipe, err := os.Open(fifo)
		if err != nil {
			t.Fatal(err)
		}
		defer pipe.Close()
		dirs := func() int {
			entries, _ := os.ReadDir(tmp)
			return len(entries)
		}
		if !bufio.NewScanner(pipe).Scan() || dirs() != 1 {
			t.Error("the node did not start")
		}
		molly.Process.Signal(signal)
		molly.Wait()
		deadline := time.Now().Add(3 * time.Minute)
		pipe.SetDeadline(deadline)
		if _, err := io.ReadAll(pipe); err != nil {
			t.Errorf("%v: a process survives: %v", signal, err)
		}
		for ; dirs() > 0; time.Sleep(10 * time.Millisecond) {
			if time.Now().After(deadline) {
				t.Fatalf("%v: the directory survives", signal)
			}
		}
	}
}
