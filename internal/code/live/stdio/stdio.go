// Package stdio runs each node as a process that exchanges messages on its standard streams.
package stdio

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/awake"
	"molly/internal/code/live/child"
)

// Backend implements live.Backend.
type Backend struct {
	Group *child.Group
	// Command returns the command of a node.
	Command func(node int) (*exec.Cmd, error)

	ctx     context.Context
	cancel  func()
	config  live.Config
	clock   *awake.Clock
	timer   *time.Timer
	outputs chan output
	nodes   []node

	patience atomic.Int64 // of the gates
}

type node struct {
	log live.Tail
	// life ends when the node is killed, which invalidates its pending output.
	life    context.Context
	end     func()
	process *child.Process
	input   *live.Queue
	gate    *gate
	meter   *meter
}

type output struct {
	live.Output
	life context.Context
}

// Open is a live.Opener.
func Open(ctx context.Context, c live.Config) (live.Backend, error) { return New(ctx, c) }

// New returns a backend without running nodes.
func New(ctx context.Context, c live.Config) (*Backend, error) {
	group, err := child.NewGroup()
	if err != nil {
		return nil, err
	}
	b := &Backend{
		Group: group, config: c, timer: time.NewTimer(0),
		outputs: make(chan output, 64), nodes: make([]node, c.Nodes),
		Command: func(int) (*exec.Cmd, error) { return exec.Command(c.Command[0], c.Command[1:]...), nil },
	}
	b.ctx, b.cancel = context.WithCancel(ctx)
	b.clock = awake.NewClock(b.ctx)
	return b, nil
}

// Start implements live.Backend.
func (b *Backend) Start(i int) error {
	cmd, err := b.Command(i)
	if err != nil {
		return err
	}
	n, dir := &b.nodes[i], filepath.Join(b.Group.Dir, live.Name(i))
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	if useShell(cmd) {
		fmt.Fprintf(&n.log, "molly: %s has no #! line, so sh runs it\n", cmd.Args[1])
	}
	n.life, n.end = context.WithCancel(b.ctx)
	cmd.Env = append(cmd.Environ(), "MOLLY_DATA="+dir)
	cmd.Stdout = &live.Lines{Node: i, Kind: live.Stdout, Emit: b.emitter(i)}
	cmd.Stderr = io.MultiWriter(&n.log, b.LogWriter(i))
	stdin, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	if n.process, err = b.Group.Start(cmd); err != nil {
		return err
	}
	process := n.process
	busy := func() bool { return process.Busy(stdin) }
	n.meter = &meter{pipe: stdin}
	n.gate = &gate{life: n.life, pipe: n.meter, busy: busy, patience: &b.patience}
	n.input = live.NewQueue(n.life, n.gate)
	b.ReportExit(i, n.process, "")
	return nil
}

// emitter returns a function that reports output of a started node until the node is killed.
func (b *Backend) emitter(i int) func(live.Output) {
	life := b.nodes[i].life
	return func(out live.Output) {
		select {
		case b.outputs <- output{out, life}:
		case <-life.Done():
		}
	}
}

// LogWriter returns the destination of a started node's log.
func (b *Backend) LogWriter(i int) io.Writer { return b.config.LogWriter(i, b.emitter(i)) }

// ReportExit treats the exit of a process as that of a started node.
func (b *Backend) ReportExit(i int, p *child.Process, prefix string) {
	emit := b.emitter(i)
	go func() {
		<-p.Done
		emit(live.Output{Node: i, Kind: live.Exited, Data: []byte(prefix + p.State().String())})
	}()
}

// Kill implements live.Backend.
func (b *Backend) Kill(i int) {
	b.nodes[i].end()
	b.nodes[i].process.Kill()
}

// Pause implements live.Backend.
func (b *Backend) Pause(i int, paused bool) error {
	b.nodes[i].gate.paused.Store(paused)
	return b.nodes[i].process.Pause(paused)
}

// Serialize implements live.Serializer.
func (b *Backend) Serialize(patience time.Duration) { b.patience.Store(int64(patience)) }

// Runnable implements live.ThreadMeter.
func (b *Backend) Runnable(i int) bool { return b.nodes[i].process.Busy(nil) }

// Send implements live.Backend.
func (b *Backend) Send(i int, line []byte) error { return b.nodes[i].input.Add(line, '\n') }

// Next implements live.Backend.
func (b *Backend) Next(deadline time.Duration) (live.Output, bool) {
	b.timer.Reset(deadline - b.Now())
	for {
		select {
		case out := <-b.outputs:
			if out.life.Err() == nil {
				return out.Output, true
			}
		case <-b.timer.C:
			return live.Output{}, false
		case <-b.ctx.Done():
			return live.Output{}, false
		}
	}
}

// Now implements live.Backend.
func (b *Backend) Now() time.Duration { return b.clock.Now() }

// Stderr implements live.Backend.
func (b *Backend) Stderr(i int) string { return b.nodes[i].log.String() }

// Close implements live.Backend.
func (b *Backend) Close() {
	b.cancel()
	b.Group.Close()
}
