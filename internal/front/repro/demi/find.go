package demi

import (
	"context"
	"fmt"

	"molly/explore/fuzz"
	"molly/internal/front/target"
	"molly/node"
	"molly/node/trace"
)

// long holds the failing traces of a bug that are to be minimized.
type long struct {
	system *node.System
	traces []*trace.Trace // by seed, from 1
}

// maxRuns bounds the fuzz runs per seed.
const maxRuns = 100_000

// find returns, for each seed, the first failing run with enough deliveries. Raft's workload has
// only client requests, as in the paper (App. D).
func (o Options) find(ctx context.Context, b bug) (*long, error) {
	options := target.Options{Bugs: []string{b.name}, FIFO: b.fifo}
	if b.nodes != "" {
		options.Nodes = []string{b.nodes}
	}
	t, err := target.Open(ctx, []string{b.sample}, options)
	if err != nil {
		return nil, err
	}
	plan := t.Plan
	if b.sample == "raft" {
		plan.Commands, plan.Events = plan.Commands[:1], 2500
	}
	l := &long{system: t.System}
	for seed := range uint64(o.Seeds) {
		found, err := first(ctx, t.System, plan, seed+1, b)
		if err != nil {
			return nil, err
		}
		l.traces = append(l.traces, found)
	}
	return l, nil
}

func first(ctx context.Context, s *node.System, plan fuzz.Plan, seed uint64, b bug) (*trace.Trace, error) {
	for run := range maxRuns {
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		w, err := node.Begin(s)
		if err != nil {
			return nil, err
		}
		plan.Run(w, fuzz.Random(seed, run))
		var found *trace.Trace
		if w.Violation() != nil && deliveries(w) >= b.deliveries {
			found = trace.Of(w, trace.Header{})
		}
		w.Close()
		if found != nil {
			return found, nil
		}
	}
	return nil, fmt.Errorf("%v: seed %d found no violation after at least %d deliveries in %d runs", b, seed, b.deliveries, maxRuns)
}

func deliveries(w *node.World) (n int) {
	for _, e := range w.Events() {
		if e.Kind == node.Deliver {
			n++
		}
	}
	return n
}

func sizeOf(t *trace.Trace) size {
	s := size{events: len(t.Records)}
	for i := range t.Records {
		if t.Records[i].Do.External() {
			s.externals++
		}
	}
	return s
}
