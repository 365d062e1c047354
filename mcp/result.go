package mcp

import (
	"context"
	"errors"
	"strings"

	"molly"
	"molly/dedalus"
	"molly/internal/output/text"
	"molly/verify"
)

// programError is an evaluation error together with the program's diagnostics.
type programError struct {
	found dedalus.Diagnostics
	err   error
}

func (e *programError) Error() string {
	return rendered(e.found) + e.err.Error()
}

// userError rewrites an error as a message for the client.
func userError(err error) error {
	if load, ok := errors.AsType[*molly.LoadError](err); ok {
		return errors.New(rendered(load.Diagnostics))
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return errors.New("timed out before there was a result\nReduce eot or the number of nodes, or increase timeout (in seconds)")
	}
	return errors.New(text.SettingError(err))
}

// withDiagnostics adds the source position and the program's warnings to a *verify.ProgramError. It
// returns other errors unchanged.
func withDiagnostics(q *molly.Question, warnings dedalus.Diagnostics, err error) error {
	if overflow, ok := errors.AsType[*verify.ProgramError](err); ok {
		return &programError{append(warnings, text.Overflow(q.Program.Program, overflow)), errors.New("the program has no result under " + q.Spec.String())}
	}
	return err
}

// rendered formats diagnostics as text, followed by a blank line if there are any.
func rendered(list dedalus.Diagnostics) string {
	var b strings.Builder
	_ = list.Render(&b) // writing to a Builder cannot fail
	if b.Len() > 0 {
		b.WriteString("\n")
	}
	return b.String()
}
