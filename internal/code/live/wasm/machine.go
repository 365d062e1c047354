package wasm

import (
	"context"
	"fmt"
	"io"
	"time"

	"molly/internal/code/live"
)

// Machine is an instance that a scheduler advances in steps.
type Machine struct {
	*instance
	node    int
	outputs []live.Output
	written int // bytes of outputs
}

// Start creates the machine of a node. It first runs in its first step.
func (p *Program) Start(ctx context.Context, c live.Config, node int, seed uint64, log io.Writer) *Machine {
	m := &Machine{node: node}
	log = io.MultiWriter(log, c.LogWriter(node, m.emit))
	stdout := &live.Lines{Node: node, Kind: live.Stdout, Emit: m.emit}
	m.instance = p.instantiate(ctx, Process{
		Args: append([]string{"node"}, c.Command[1:]...), Seed: [2]uint64{c.Seed, seed},
		Stdout: stdout, Stderr: log,
	})
	return m
}

// Spawn creates a machine for a process of a node. If its Stdout is nil, the steps return the lines.
func (p *Program) Spawn(ctx context.Context, node int, process Process) *Machine {
	m := &Machine{node: node}
	if process.Stdout == nil {
		process.Stdout = &live.Lines{Node: node, Kind: live.Stdout, Emit: m.emit}
	}
	m.instance = p.instantiate(ctx, process)
	return m
}

// Wake makes a machine that waits for its sockets poll them again.
func (m *Machine) Wake() {
	if m.polling {
		m.wake = 0
	}
}

func (m *Machine) emit(out live.Output) {
	m.written += len(out.Data)
	if m.written > live.MaxBacklog {
		m.abort(fmt.Errorf("floods the network: it wrote %d MiB without blocking", live.MaxBacklog>>20))
		return
	}
	m.outputs = append(m.outputs, out)
}

// Send queues a line of input.
func (m *Machine) Send(line []byte) error {
	if len(m.input) > live.MaxBacklog {
		return live.ErrBacklog
	}
	m.input = append(append(m.input, line...), '\n')
	return nil
}

// Due returns when the machine can next make progress, or Never.
func (m *Machine) Due() time.Duration {
	if m.reading && len(m.input) > 0 {
		return 0
	}
	return m.wake
}

// Step runs the machine at a virtual time until it blocks, and returns its output.
func (m *Machine) Step(now time.Duration) []live.Output {
	m.now, m.outputs, m.written, m.burned = now, nil, 0, 0
	_, running := m.resume()
	if m.err != nil {
		m.Close()
		return []live.Output{{Node: m.node, Kind: live.Broken, Data: []byte(m.err.Error())}}
	}
	if !running {
		m.Close()
		return append(m.outputs, live.Output{Node: m.node, Kind: live.Exited, Data: []byte(m.status)})
	}
	return m.outputs
}

// Work returns the loop iterations since the machine was last idle, if its latest step has left it
// idle or ended it. Otherwise it returns 0, so the sum over all steps counts each iteration once.
func (m *Machine) Work() uint64 { return m.burned }

// Aborted reports whether the machine has exceeded a limit of Molly, as opposed to breaking the protocol.
func (m *Machine) Aborted() bool { return m.err != nil }

// OutOfMemory reports whether the system has refused the machine memory.
func (m *Machine) OutOfMemory() bool { return m.memory.err != nil }

// Close releases the instance. It is never due again.
func (m *Machine) Close() {
	m.stop()
	m.wake, m.reading, m.polling = Never, false, false
}
