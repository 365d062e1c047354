//go:build unix

package child

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
)

func isolate(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }

func kill(p *os.Process) { _ = syscall.Kill(-p.Pid, syscall.SIGKILL) } // the group may be gone

// Pause suspends or resumes the process.
func (p *Process) Pause(paused bool) error {
	signal := syscall.SIGCONT
	if paused {
		signal = syscall.SIGSTOP
	}
	if p.State() != nil {
		return nil
	}
	if err := syscall.Kill(-p.ID(), signal); !errors.Is(err, syscall.ESRCH) {
		return err
	}
	return nil
}

// A janitor is a shell that cleans up when its input ends, which happens even if Molly is killed.
// Each line of its input replaces the list of process groups. A nil janitor does nothing.
type janitor struct {
	cmd   *exec.Cmd
	input io.WriteCloser
}

const janitorScript = `groups=
while read -r line; do groups=$line; done
for group in $groups; do kill -s KILL -- "-$group"; done
[ ! -d "$1" ] || rm -rf -- "$1" || { sleep 1; rm -rf -- "$1"; }`

func startJanitor(dir string) (*janitor, error) {
	cmd := exec.Command("/bin/sh", "-c", janitorScript, "molly-janitor", dir)
	isolate(cmd)
	input, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	if err = cmd.Start(); errors.Is(err, os.ErrNotExist) {
		return nil, nil // a container may have no shell, and its processes end with it
	}
	return &janitor{cmd, input}, err
}

func (j *janitor) watch(ids []int) {
	if j != nil {
		fmt.Fprintln(j.input, strings.Trim(fmt.Sprint(ids), "[]"))
	}
}

func (j *janitor) stop() {
	if j == nil {
		return
	}
	j.input.Close()
	_ = j.cmd.Wait() // nothing else could clean up
}
