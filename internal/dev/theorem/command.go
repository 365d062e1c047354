package theorem

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"sync"
	"time"
)

// Invocation is one use of the command line.
type Invocation struct {
	Args []string
	// Units is the work after which the command times out, in the units of --effort.
	Units          float64
	Stdin          io.Reader
	Stdout, Stderr io.Writer
}

// Molly runs a command line.
type Molly func(Invocation) (code int, timedOut bool)

// Binary returns the command line of an executable file, such as an earlier release.
func Binary(path string) Molly {
	const secondsPerUnit = 8 // a unit takes up to two CPU seconds, and the machine may be busy
	return func(in Invocation) (int, bool) {
		timeout := time.Duration(in.Units * secondsPerUnit * float64(time.Second))
		args := slices.Clip(in.Args)
		if args[0] != "lsp" { // it has its own timeout for each lens
			args = append(args, fmt.Sprint("--timeout=", timeout))
		}
		command, start := exec.Command(path, args...), time.Now()
		command.Stdin, command.Stdout, command.Stderr = in.Stdin, in.Stdout, in.Stderr
		command.WaitDelay = time.Second // the input of a server that has failed stays open
		if err := command.Run(); err != nil && !errors.As(err, new(*exec.ExitError)) {
			fmt.Fprintln(in.Stderr, err)
		}
		return command.ProcessState.ExitCode(), time.Since(start) >= timeout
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
