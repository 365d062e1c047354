//go:build !unix

package process

import "os/exec"

// ownGroup does nothing, because this platform has no process groups.
func ownGroup(*exec.Cmd) {}

// endGroup kills a process.
func endGroup(cmd *exec.Cmd) {
	_ = cmd.Process.Kill() // it may have exited already
}
