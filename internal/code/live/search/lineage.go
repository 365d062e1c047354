package search

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"molly/history"
	"molly/internal/code/live"
	"molly/internal/code/live/workload"
)

const (
	lineageUpdates = 3
	fallbackRuns   = 5
)

// Lineage is lineage-driven fault injection. It observes how a few updates reach each node, and
// injects the smallest set of faults that breaks every path seen so far. Faults end at
// o.Plan.TimeLimit.
func (e *Engine) Lineage(ctx context.Context, c live.Config, o Options) (*Result, error) {
	r := &Result{}
	defer r.checkCoverage()
	if !workload.Find(c.Workload).Converges || c.Cluster != "" || c.OpenFlow() {
		return r, fmt.Errorf("--strategy ldfi needs --bin and a broadcast, g-set or counter workload")
	}
	c.Idle = 0 // the rate does not apply
	updates := lineageInputs(c, o.Plan.TimeLimit)
	h := newHypotheses(c, updates, o.Plan.TimeLimit, o.Crash)
	var inputs []live.Input
	for faults := []live.Input(nil); !r.Exhausted; {
		if r.Runs == o.Runs {
			r.Gap = cmp.Or(r.Gap, fmt.Sprintf("hypotheses remain after --runs %d", o.Runs))
			return r, nil
		}
		inputs = slices.Concat(faults, updates)
		live.SortInputs(inputs)
		t, err := e.try(ctx, c, o, inputs, e.runner(ctx, inputs), r)
		if err != nil || r.decided(o) {
			return r, err
		}
		if t.Truncated {
			r.Gap = cmp.Or(r.Gap, "the run has too many messages to record its lineage: "+
				"lower --time-limit or --nodes")
			return r, nil
		}
		h.observe(t)
		if faults, err = h.next(ctx); err != nil {
			return r, err
		}
		r.Exhausted = faults == nil
	}
	if !h.opaque && c.Exact() && !c.Simulate {
		return r, nil
	}
	if !h.opaque { // the last run was not known to be the last
		c.Linger = true
		_, err := e.try(ctx, c, o, inputs, e.runner(ctx, inputs), r)
		return r, err
	}
	r.Notes = append(r.Notes, "The values are not visible in the messages. Lineage used happens-before, "+
		"which can stop early, so random runs followed.")
	o.Runs = min(o.Runs, r.Runs+fallbackRuns)
	return r, e.random(ctx, c, o, r)
}

// lineageInputs returns early updates at different nodes.
func lineageInputs(c live.Config, limit time.Duration) (inputs []live.Input) {
	random := rand.New(rand.NewPCG(c.Seed, 0))
	nodes := random.Perm(c.Nodes)
	for len(inputs) < lineageUpdates {
		id := len(inputs) + 1
		op := workload.Find(c.Workload).Generator(random, workload.Mix{}).Next(id)
		if op.F != history.Read && string(op.Value) != "0" { // no read would miss a delta of 0
			inputs = append(inputs, live.Input{
				ID: id, At: limit / 50 * time.Duration(id), Op: &op,
				Client: id % c.Clients, Node: nodes[id%c.Nodes],
			})
		}
	}
	return inputs
}
