//go:build unix

package process

import (
	"os/exec"
	"syscall"
)

// ownGroup gives a process its own process group, so that it does not receive Ctrl-C from the
// terminal and its children can be killed with it.
func ownGroup(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }

// endGroup kills a process and its children.
func endGroup(cmd *exec.Cmd) {
	_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) // it may have exited already
}
