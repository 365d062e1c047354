package process

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"molly/internal/base/textfile"
)

// Process holds the streams and the context of one invocation of a command.
type Process struct {
	Name   string // the prefix of messages on standard error
	Stdin  io.Reader
	Stdout io.Writer
	Stderr io.Writer
	// Out buffers the result until the command ends or calls Flush.
	Out bytes.Buffer
	// Backstop holds the settled result and the incomplete output.
	Backstop *Backstop

	ctx     context.Context
	streams *streams
	atEnd   []func()
}

// New returns a process that has not started. If standard input is a file, reads from it return
// when the context ends.
func New(name string, stdin io.Reader, stdout, stderr io.Writer) *Process {
	return &Process{
		Name: name, Stdin: stdin, Stdout: stdout, Stderr: stderr, Backstop: NewBackstop(), ctx: context.Background(),
		streams: &streams{interrupt: func() {}},
	}
}

// Context ends at the first interrupt, or when a resource limit is exceeded.
func (p *Process) Context() context.Context { return p.ctx }

// Run runs a command and returns its exit code. If the command becomes overdue, it returns the code
// of abandoned instead.
func (p *Process) Run(command func(context.Context) (code int), abandoned func(cause error) (code int)) int {
	ctx, stop := Interruptible(p.ctx)
	defer stop()
	return p.Supervise(ctx, command, abandoned)
}

// Supervise is Run for callers that handle signals themselves and cancel ctx.
func (p *Process) Supervise(ctx context.Context, command func(context.Context) int, abandoned func(error) int) int {
	ctx, p.streams.interrupt = context.WithCancel(ctx)
	p.ctx = ctx
	if f, ok := p.Stdin.(*os.File); ok {
		p.Stdin = PatientReader{Context: ctx, Reader: f}
	}
	p.Backstop.Watch(ctx)
	ended := make(chan int, 1)
	go func() {
		defer func() {
			for _, f := range p.atEnd {
				f()
			}
		}()
		growStack(0)
		ended <- command(ctx)
	}()
	select {
	case code := <-ended:
		return code
	case <-p.Backstop.Overdue():
		return abandoned(p.Backstop.Cause())
	}
}

// growStack enlarges the goroutine's stack while it is still empty. Growing it step by step during
// a short command takes several percent of its time.
//
//go:noinline
func growStack(i int) byte {
	var frame [48 << 10]byte
	return frame[i]
}

// Within returns a process for a part of the command, such as one round of --watch. It has its own
// context and output buffer, and shares the backstop and the streams.
func (p *Process) Within(ctx context.Context) *Process {
	return &Process{
		Name: p.Name, Stdin: p.Stdin, Stdout: p.Stdout, Stderr: p.Stderr, Backstop: p.Backstop, ctx: ctx, streams: p.streams,
	}
}

// Bound applies the command's --timeout and --max-memory to the process. The error is a *FlagError.
func (p *Process) Bound(c *cobra.Command) error {
	stop, err := Bound(c)
	p.atEnd = append(p.atEnd, stop)
	p.ctx = c.Context()
	if in, ok := p.Stdin.(PatientReader); ok {
		p.Stdin = PatientReader{Context: p.ctx, Reader: in.Reader}
	}
	p.Backstop.Watch(p.ctx)
	return err
}

// Settle moves the buffered output to the backstop, as a result with an exit code. The command must
// print that result again if it finishes.
func (p *Process) Settle(code int) {
	p.Backstop.Settle(bytes.Clone(p.Out.Bytes()), code)
	p.Out.Reset()
}

// Printf appends to the buffered output.
func (p *Process) Printf(format string, args ...any) { fmt.Fprintf(&p.Out, format, args...) }

// ReadFile reads a file, or standard input if name is "-". The content is limited in size but not
// decoded. The error is the file's or the context's.
func (p *Process) ReadFile(name string) ([]byte, error) {
	switch {
	case name != "-":
		return textfile.ReadFileRaw(name, textfile.MaxSize)
	case p.Stdin == nil:
		return nil, nil
	}
	content, err := textfile.ReadRaw(p.Stdin, textfile.MaxSize)
	if ended := context.Cause(p.ctx); err != nil && ended != nil {
		return nil, ended
	}
	return content, err
}
