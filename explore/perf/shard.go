package perf

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"time"

	"molly/node"
)

// Shard is the result of a range of runs. It can be encoded as JSON; its contents are not stable.
type Shard struct{ Runs []summary }

// summary has the parts of an outcome that the search reads.
type summary struct {
	Run, Events int
	Ending      Ending
	Time, Noise time.Duration
	Vacuous     bool
	Coverage    *node.Coverage
	Types       []typeSummary
}

type typeSummary struct {
	Label                    string
	Count, Rearmed, Canceled int
	Defaulted                bool
	Tallies                  []tallySummary
}

type tallySummary struct {
	Origin, Sends string
	Count         int
}

// Trains reports whether an analysis measures handler durations, which makes it nondeterministic.
func (o Options) Trains() bool { return o.Train >= 0 && o.Model.Handlers["*"] == nil }

// AnalyzeShard is Analyze for the runs from first to end-1. It also repeats the runs from which
// the bound is learned, so that all shards use the same bound.
func AnalyzeShard(ctx context.Context, s *node.System, o Options, first, end int) (*Result, *Shard, error) {
	if o.Trains() || first < 0 || end <= first {
		return nil, nil, errors.New("a shard needs fixed handler durations and at least one run")
	}
	shard := &Shard{}
	r, err := analyzeFrom(ctx, s, o, func(a *analysis, visit func(plan, *outcome) bool) {
		a.skipped = max(0, first-a.options.Learn)
		a.runs(max(end-a.skipped, a.options.Learn), a.searchPlan, func(p plan, o *outcome) bool {
			if run := a.runNumber(a.result.Runs); first <= run && run < end {
				shard.Runs = append(shard.Runs, o.summarize(run))
			}
			return visit(p, o)
		})
	})
	if err != nil {
		return r, nil, err
	}
	return r, shard, nil
}

// Merge is Analyze with the search read from consecutive shards. It simulates only the diagnosis.
func Merge(ctx context.Context, s *node.System, o Options, shards iter.Seq2[*Shard, error]) (*Result, error) {
	return analyzeFrom(ctx, s, o, func(a *analysis, visit func(plan, *outcome) bool) {
		if a.err == nil {
			a.err = a.readShards(shards, visit)
		}
	})
}

func (a *analysis) readShards(shards iter.Seq2[*Shard, error], visit func(plan, *outcome) bool) error {
	r := a.result
	for shard, err := range shards {
		if err != nil {
			return err
		}
		for _, s := range shard.Runs {
			if s.Run != r.Runs || s.Coverage == nil {
				return fmt.Errorf("the shards lack run %d", r.Runs)
			}
			r.Simulations++
			r.Events += s.Events
			if !visit(a.searchPlan(s.Run), s.outcome()) || r.Runs == a.options.Runs {
				return nil
			}
		}
	}
	return fmt.Errorf("the shards lack run %d", r.Runs)
}

func (o *outcome) summarize(run int) summary {
	s := summary{run, o.events, o.ending, o.time, o.noise, o.vacuous, o.coverage, nil}
	for _, t := range o.types {
		sum := typeSummary{t.label, t.count, t.rearmed, t.canceled, t.defaulted, nil}
		if run < maxSamples {
			for _, x := range t.tallies {
				f := t.feature(x)
				sum.Tallies = append(sum.Tallies, tallySummary{f.origin, f.sends, x.count})
			}
		}
		s.Types = append(s.Types, sum)
	}
	return s
}

func (s summary) outcome() *outcome {
	o := &outcome{
		ending: s.Ending, time: s.Time, noise: s.Noise, events: s.Events, vacuous: s.Vacuous,
		coverage: s.Coverage, types: map[typeKey]*eventType{},
	}
	for _, sum := range s.Types {
		t := &eventType{
			label: sum.Label, count: sum.Count,
			rearmed: sum.Rearmed, canceled: sum.Canceled, defaulted: sum.Defaulted,
		}
		for _, x := range sum.Tallies {
			origin, sends := &eventType{label: x.Origin}, &eventType{name: x.Sends}
			t.tallies = append(t.tallies, tally{origin: origin, sends: sends, count: x.Count})
		}
		o.types[typeKey{name: t.label}] = t
	}
	return o
}
