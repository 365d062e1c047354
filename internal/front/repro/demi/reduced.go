package demi

import (
	"context"
	"time"

	"molly/explore/reduce"
	"molly/explore/schedule"
	"molly/node"
	"molly/node/trace"
)

// reduced is the result of one minimization.
type reduced struct {
	size
	*reduce.Result
	cpu time.Duration
}

// The paper's methods only remove events; they do not shrink payloads (§3.2.1).
const removalStages = reduce.Provenance | reduce.Externals | reduce.Internals

// paperLevels are the matching levels of the paper's STSSched, preceded by the stricter Identity.
var paperLevels = []schedule.Level{schedule.Identity, schedule.Bytes, schedule.Masked}

// schedules bounds the executions of TFB for each set of events.
const schedules = 20

// method is a named configuration of the minimizer.
type method struct {
	name    string
	options reduce.Options
}

// methods returns the paper's methods.
func (o Options) methods() []method {
	return []method{
		{"STSSched", reduce.Options{Stages: removalStages, Levels: paperLevels, Executions: o.Executions}},
		{"TFB", reduce.Options{Stages: removalStages, Levels: schedule.Levels(), Schedules: schedules, Executions: o.Executions}},
		{"NoDiverge", reduce.Options{Stages: removalStages, Levels: paperLevels, NoDiverge: true, Executions: o.Executions}},
	}
}

func (m method) reduce(ctx context.Context, s *node.System, t *trace.Trace) (*reduced, error) {
	begin := cpuTime()
	r, err := reduce.Reduce(ctx, s, t, m.options)
	if err == nil {
		err = ctx.Err()
	}
	if err != nil {
		return nil, err
	}
	return &reduced{sizeAfter(r.Stages[len(r.Stages)-1]), r, cpuTime() - begin}, nil
}

func sizeAfter(s reduce.Stage) size { return size{s.Events, s.Externals} }

// ours holds the results of Molly's own minimizer.
type ours struct {
	initial, provenance size
	local               *reduced // 1-minimal, without random or exhaustive search
	end                 *reduced // with all stages
}

// everything minimizes a trace without searches, and then with all stages.
func everything(ctx context.Context, s *node.System, t *trace.Trace) (*ours, error) {
	// On long traces, random search starts before a local minimum, so that needs a separate run.
	local, err := method{options: reduce.Options{Stages: removalStages | reduce.Contents}}.reduce(ctx, s, t)
	if err != nil {
		return nil, err
	}
	end, err := method{}.reduce(ctx, s, t)
	if err != nil {
		return nil, err
	}
	m := &ours{initial: sizeAfter(end.Stages[0]), local: local, end: end}
	m.provenance = m.initial
	if second := end.Stages[1]; second.Name == "provenance" {
		m.provenance = sizeAfter(second)
	}
	return m, nil
}
