//go:build !unix

package child

import (
	"errors"
	"os"
	"os/exec"
)

func isolate(*exec.Cmd) {}

func kill(p *os.Process) { _ = p.Kill() } // it may have exited

// Pause returns an error: this platform cannot suspend processes.
func (*Process) Pause(bool) error { return errors.New("--nemesis pause requires Linux or macOS") }

// Without process groups, only Group.Close cleans up.
type janitor struct{}

func startJanitor(string) (*janitor, error) { return &janitor{}, nil }
func (*janitor) watch([]int)                {}
func (*janitor) stop()                      {}
