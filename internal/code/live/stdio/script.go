package stdio

import (
	"bytes"
	"io"
	"os"
	"os/exec"
	"runtime"
)

// useShell makes sh run the program of a command if that is an executable script without a #! line,
// as execvp and Maelstrom do. It reports whether it has changed the command.
func useShell(cmd *exec.Cmd) bool {
	if runtime.GOOS == "windows" || cmd.Dir != "" {
		return false
	}
	if _, err := exec.LookPath(cmd.Path); err != nil {
		return false // the start reports it
	}
	file, err := os.Open(cmd.Path)
	if err != nil {
		return false
	}
	defer file.Close()
	// Every binary format has a zero byte in its header.
	head, err := io.ReadAll(io.LimitReader(file, 256))
	if err != nil || bytes.HasPrefix(head, []byte("#!")) || bytes.Contains(head, []byte{0}) {
		return false
	}
	cmd.Args = append([]string{"sh", cmd.Path}, cmd.Args[1:]...)
	cmd.Path = "/bin/sh"
	return true
}
