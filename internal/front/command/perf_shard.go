package command

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"molly/explore/perf"
	"molly/internal/front/shardfile"
	"molly/internal/output/perfview"
	"molly/node"
	"molly/node/trace"
)

// perfEngine is perf.Analyze or one of its variants for shards.
type perfEngine func(context.Context, *node.System, perf.Options) (*perf.Result, error)

func (s *Set) perfShard(f *perfFlags, t *Target, o perf.Options) error {
	switch {
	case o.Trains():
		return errors.New("all shards need the same handler durations: " +
			"pass --train 0, or --model with the model.json that perf --save writes")
	case f.saveBaseline != "":
		return errors.New("pass --all to the shards, and --save-baseline to merge")
	case o.Baseline != nil:
		o.Runs = len(o.Baseline.Seconds)
	}
	o.Header.Options = t.Words
	c := shardfile.Campaign{Command: "perf", Runs: o.Runs, Versions: t.versions()}
	if err := f.shard.Begin(s.Tool, c, o); err != nil {
		return err
	}
	if f.shard.Dir != "" {
		o.Effort = -1 // merge diagnoses the worst run of all shards
	}
	first, end := f.shard.Range(o.Runs)
	return s.runPerf(f, t, o, func(ctx context.Context, system *node.System, o perf.Options) (*perf.Result, error) {
		r, part, err := perf.AnalyzeShard(ctx, system, o, first, end)
		if err == nil {
			err = f.shard.Finish(part)
		}
		return r, err
	})
}

func (s *Set) mergePerf(m *Merge) error {
	var o perf.Options
	err := cmp.Or(m.Allow("json save report save-baseline draw width"), json.Unmarshal(m.Settings, &o))
	switch {
	case err != nil:
		return err
	case m.saveBaseline != "" && !o.All && o.Baseline == nil:
		return errors.New("--save-baseline requires shards that ran with --all")
	case m.Save != "" && m.report != "":
		return errors.New("--save and --report are mutually exclusive")
	}
	t, err := s.openRecorded(m.Paths[0], &trace.Trace{Header: o.Header}, nil, m.exec)
	if err != nil {
		return err
	}
	defer t.Close()
	local := t.versions()
	for _, name := range slices.Sorted(maps.Keys(m.Versions)) {
		if local[name] != m.Versions[name] {
			return fmt.Errorf("the diagnosis needs the target that the shards ran, but %s differs", name)
		}
	}
	f := &perfFlags{
		json: m.JSON, save: m.Save, report: m.report, saveBaseline: m.saveBaseline,
		draw: m.Draw, plot: perfview.PlotNames()[0],
	}
	return s.runPerf(f, t, o, func(ctx context.Context, system *node.System, o perf.Options) (*perf.Result, error) {
		return perf.Merge(ctx, system, o, shardfile.Results[perf.Shard](m.Set))
	})
}
