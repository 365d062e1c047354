package child

import (
	"io"
	"os/exec"
	"testing"
	"time"
)

func TestBusy(t *testing.T) {
	group, err := NewGroup()
	if err != nil {
		t.Fatal(err)
	}
	defer group.Close()
	for script, want := range map[string]bool{
		"read a; read b":                      false,
		"exec sleep 600":                      true, // the line stays in the pipe
		"read a; (while :; do :; done); exit": true, // a descendant runs
	} {
		cmd := exec.Command("sh", "-c", script)
		stdin, _ := cmd.StdinPipe()
		p, err := group.Start(cmd)
		if err != nil {
			t.Fatal(err)
		}
		io.WriteString(stdin, "line\n")
		for streak, start := 0, time.Now(); streak < 20; time.Sleep(5 * time.Millisecond) {
			streak++
			if p.Busy(stdin) != want {
				streak = 0
			}
			if time.Since(start) > time.Minute {
				t.Fatalf("%s: Busy does not stay %v", script, want)
			}
		}
		p.Kill()
	}
}
