package theorem

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"sync"
)

// Molly runs a command line and returns its exit code. The command times out after some work,
// in the units of --effort.
type Molly func(args []string, units float64, stdout, stderr io.Writer) int

// Binary returns the command line of an executable file, such as an earlier release.
func Binary(path string) Molly {
	const secondsPerUnit = 8 // a unit takes up to two CPU seconds, and the machine may be busy
	return func(args []string, units float64, stdout, stderr io.Writer) int {
		args = append(slices.Clip(args), fmt.Sprintf("--timeout=%.1fs", units*secondsPerUnit))
		command := exec.Command(path, args...)
		command.Stdout, command.Stderr = stdout, stderr
		if err := command.Run(); err != nil && !errors.As(err, new(*exec.ExitError)) {
			fmt.Fprintln(stderr, err)
		}
		return command.ProcessState.ExitCode()
	}
}

// The exit codes that are no internal error.
const (
	exitPass = iota
	exitViolation
	exitInvalid
	exitInconclusive
)

// output has a lock, because a command that overruns its timeout still writes after it has returned.
type output struct {
	lock sync.Mutex
	text bytes.Buffer
}

func (o *output) Write(p []byte) (int, error) {
	o.lock.Lock()
	defer o.lock.Unlock()
	return o.text.Write(p)
}

func (o *output) String() string {
	o.lock.Lock()
	defer o.lock.Unlock()
	return o.text.String()
}
