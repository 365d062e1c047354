package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"molly/internal/base/shell"
	"molly/internal/front/process"
)

// The exit codes. docs/cli.md has the same table.
const (
	OK           = 0   // the property holds, or the command succeeded
	Violation    = 1   // a counterexample, a failed expectation or a replay mismatch
	Usage        = 2   // invalid command line or input, or unwritable output
	Inconclusive = 3   // no verdict, for example because a resource limit was exceeded
	Internal     = 70  // a bug in the tool
	Interrupted  = 130 // Ctrl-C
	ClosedPipe   = 141 // the reader of standard output has exited; a shell reports SIGPIPE so
)

// Outcome is an error that carries an exit code.
type Outcome struct {
	Code int
	Text string // for standard error; empty if standard output already has the result
}

// Exit returns an outcome with a code and a message.
func Exit(code int, text string) *Outcome { return &Outcome{code, text} }

func (o *Outcome) Error() string { return o.Text }

// OrNil returns nil for success without a message.
func (o *Outcome) OrNil() error {
	if o.Code == OK && o.Text == "" {
		return nil
	}
	return o
}

// Usagef returns an error with the exit code [Usage].
func Usagef(format string, args ...any) error { return Exit(Usage, fmt.Sprintf(format, args...)) }

// Classify maps an error to its exit code and message.
func Classify(err error) *Outcome {
	var o *Outcome
	var invalid *process.FlagError
	switch {
	case err == nil:
		return Exit(OK, "")
	case errors.As(err, &o):
		return o
	case errors.As(err, &invalid):
		return Exit(Usage, fmt.Sprintf("--%s %s: %v", invalid.Flag, shell.Quote(invalid.Value), invalid.Err))
	case isClosedStdout(err):
		return Exit(ClosedPipe, "")
	case process.IsMemory(err):
		return Exit(Inconclusive, err.Error()+"\nRaise the limit with --max-memory")
	case errors.Is(err, context.Canceled):
		return Exit(Interrupted, "interrupted")
	case errors.Is(err, context.DeadlineExceeded):
		return Exit(Inconclusive, "timed out")
	}
	return Exit(Usage, err.Error())
}

// isClosedStdout reports whether an unbuffered write, such as a server's response, has found standard
// output closed. The closed pipe of a node is an ordinary error.
func isClosedStdout(err error) bool {
	failed, ok := errors.AsType[*fs.PathError](err)
	return ok && failed.Path == os.Stdout.Name() && process.IsClosedPipe(failed)
}

// Partial is the outcome of a batch that a resource limit or an interrupt stopped early.
func Partial(why error, done int, all string) *Outcome {
	end := Classify(why)
	said, _, _ := strings.Cut(end.Text, "\n")
	end.Text = fmt.Sprintf("%s after %d of %s", said, done, all)
	if process.IsMemory(why) {
		end.Text += "\nReduce parallelism with -j, or raise the limit with --max-memory"
	}
	return end
}
