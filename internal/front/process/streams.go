package process

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"sync/atomic"
	"syscall"
)

// streams is the state of the output streams, which a process shares with its parts.
type streams struct {
	unwritable error  // the first write error of Stdout; the lock of the backstop guards it
	interrupt  func() // cancels the command
	escape     atomic.Pointer[func([]byte) []byte]
}

// IsClosedPipe reports whether the error of a write means that the reader has exited.
func IsClosedPipe(err error) bool { return errors.Is(err, syscall.EPIPE) }

// Flush writes the buffered output now. A closed pipe interrupts the command.
func (p *Process) Flush() error {
	return p.Backstop.Write(func() error {
		s := p.streams
		if s.unwritable == nil {
			_, s.unwritable = p.Escaped(p.Stdout).Write(p.Out.Bytes())
		}
		if IsClosedPipe(s.unwritable) {
			s.interrupt()
		}
		p.Out.Reset()
		return s.unwritable
	})
}

// Complain writes a message to standard error.
func (p *Process) Complain(text string) {
	fmt.Fprintf(p.Escaped(p.Stderr), "%s: %s\n", p.Name, strings.TrimRight(text, "\n"))
}

// EscapeWith applies a function to all later results and messages.
func (p *Process) EscapeWith(escape func([]byte) []byte) { p.streams.escape.Store(&escape) }

// Escaped returns a writer that applies the function of [Process.EscapeWith], if there is one.
func (p *Process) Escaped(w io.Writer) io.Writer {
	if escape := p.streams.escape.Load(); escape != nil {
		return escapingWriter{w, *escape}
	}
	return w
}

type escapingWriter struct {
	to     io.Writer
	escape func([]byte) []byte
}

func (w escapingWriter) Write(text []byte) (int, error) {
	if _, err := w.to.Write(w.escape(text)); err != nil {
		return 0, err
	}
	return len(text), nil
}
