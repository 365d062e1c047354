package wasm

import (
	"context"
	"slices"
	"time"

	"molly/internal/code/live"
)

type backend struct {
	ctx     context.Context
	program *Program
	config  live.Config
	now     time.Duration
	work    uint64
	nodes   []node
	outputs []live.Output

	outOfMemory bool
}

type node struct {
	*Machine // nil before the first start
	starts   uint64
	paused   bool
	log      live.Tail
}

// Open is a live.Opener.
func (p *Program) Open(ctx context.Context, c live.Config) (live.Backend, error) {
	return &backend{ctx: ctx, program: p, config: c, nodes: make([]node, c.Nodes)}, nil
}

func (b *backend) Start(i int) error {
	n := &b.nodes[i]
	n.starts++
	n.Machine, n.paused = b.program.Start(b.ctx, b.config, i, uint64(i)<<32|n.starts, &n.log), false
	return nil
}

func (b *backend) Kill(i int) {
	b.nodes[i].Close()
	b.outputs = slices.DeleteFunc(b.outputs, func(out live.Output) bool { return out.Node == i })
}

func (b *backend) Pause(i int, paused bool) error {
	b.nodes[i].paused = paused
	return nil
}

func (b *backend) Send(i int, line []byte) error { return b.nodes[i].Send(line) }

func (b *backend) Next(deadline time.Duration) (live.Output, bool) {
	for len(b.outputs) == 0 {
		next, at := -1, deadline
		for i := range b.nodes {
			if n := &b.nodes[i]; n.Machine != nil && !n.paused && n.Due() < at {
				next, at = i, n.Due()
			}
		}
		b.now = max(b.now, at)
		if next < 0 || b.ctx.Err() != nil {
			return live.Output{}, false
		}
		b.outputs = b.nodes[next].Step(b.now)
		b.work += b.nodes[next].Work()
		b.outOfMemory = b.outOfMemory || b.nodes[next].OutOfMemory()
	}
	out := b.outputs[0]
	b.outputs = b.outputs[1:]
	return out, true
}

func (b *backend) Now() time.Duration { return b.now }

// Work implements live.WorkMeter.
func (b *backend) Work() uint64 { return b.work }

// OutOfMemory implements live.MemoryUser.
func (b *backend) OutOfMemory() bool { return b.outOfMemory }

func (b *backend) Stderr(i int) string {
	if hint := b.program.Hint(); hint != "" {
		return b.nodes[i].log.String() + "\n  hint: " + hint
	}
	return b.nodes[i].log.String()
}

func (b *backend) Close() {
	for i := range b.nodes {
		if m := b.nodes[i].Machine; m != nil {
			m.Close()
		}
	}
}
