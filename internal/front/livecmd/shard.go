package livecmd

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"molly/internal/code/live"
	"molly/internal/code/live/cluster"
	"molly/internal/code/live/search"
	"molly/internal/code/simulator"
	"molly/internal/front/cli"
	"molly/internal/front/command"
	"molly/internal/front/shardfile"
)

type shardSettings struct {
	Config           live.Config
	Search           search.Options
	Replays          int
	Peek, NoMinimize bool
}

type shardResult struct {
	Runs     int
	Stats    live.Stats
	RunGap   string
	Failures []shardFailure

	Inconclusive      []search.InconclusiveRun `json:",omitempty"`
	InconclusiveTrace string                   `json:",omitempty"` // of the first of them
}

type shardFailure struct {
	Trace          string
	Seeds          []string
	Original, Runs int
	Lost           int `json:",omitempty"`
	Minimality     search.Minimality
}

// beginShard narrows the search to the seeds of the shard.
func (f *flags) beginShard(t *cli.Tool) error {
	if f.strategy != "random" {
		return errors.New("--strategy ldfi cannot be sharded, because each run depends on the earlier ones")
	}
	files := append([]string{f.config.Cluster}, f.config.Command...)
	if file, err := cluster.Load(f.config.Cluster); err == nil && f.config.Simulate {
		modules, _ := simulator.Modules(file, f.config) // loading them reports the error
		files = append(files, slices.Compact(modules)...)
	}
	c := shardfile.Campaign{Command: "live", Runs: f.search.Runs, Versions: shardfile.VersionsOf(files...)}
	err := f.shard.Begin(t, c, shardSettings{f.config, f.search, f.replays, f.peek, f.noMinimize})
	if err == nil {
		first, end := f.shard.Range(c.Runs)
		f.config.Seed, f.search.Runs = f.config.Seed+uint64(first), end-first
		f.search.Partial = end < c.Runs
		f.search.RunsForFaults = 0 // merge checks the faults of the whole campaign
	}
	return err
}

func (f *flags) finishShard(r *report) error {
	if f.shard.Dir == "" || r.err != nil {
		return nil
	}
	s := shardResult{Runs: r.search.Runs, Stats: r.search.Stats, RunGap: r.search.RunGap}
	s.Inconclusive = r.search.Inconclusive
	if r.undecided != nil {
		text, err := r.undecided.Encode()
		if err != nil {
			return err
		}
		s.InconclusiveTrace = string(text)
	}
	for _, g := range r.groups {
		text, err := g.Encode()
		if err != nil {
			return err
		}
		s.Failures = append(s.Failures, shardFailure{string(text), g.seeds, g.Original, g.Runs, g.Lost, g.Minimality})
	}
	return f.shard.Finish(s)
}

// Merge is the command.Merger of live.
func Merge(t *cli.Tool, m *command.Merge) error {
	var c shardSettings
	err := cmp.Or(m.Allow("json save draw width"), json.Unmarshal(m.Settings, &c), makeDirs("--save", m.Save))
	if err != nil {
		return err
	}
	c.Search.Packets = c.Config.SimulatesServers()
	r := &report{config: c.Config, faults: c.Search.Plan.Faults, strategy: "random", search: &search.Result{}}
	for s, err := range shardfile.Results[shardResult](m.Set) {
		if err != nil {
			return err
		}
		next := &search.Result{Runs: s.Runs, Stats: s.Stats, RunGap: s.RunGap, Inconclusive: s.Inconclusive}
		if r.undecided == nil && s.InconclusiveTrace != "" {
			trace, err := live.Decode([]byte(s.InconclusiveTrace))
			if err != nil {
				return fmt.Errorf("invalid trace of an inconclusive run: %w", err)
			}
			r.undecided = &group{Failure: search.Unminimized(trace)}
		}
		for _, f := range s.Failures {
			trace, err := live.Decode([]byte(f.Trace))
			if err != nil || trace.Violation == nil {
				return errors.Join(fmt.Errorf("invalid trace for seeds %v", f.Seeds), err)
			}
			next.Failures = append(next.Failures, trace)
			failure := &search.Failure{Trace: trace, Original: f.Original, Runs: f.Runs, Minimality: f.Minimality}
			failure.Lost = f.Lost
			r.add(failure, f.Seeds...)
		}
		if !r.search.Merge(next, c.Search) {
			continue
		}
		var unsaved error
		for _, g := range append([]*group{r.undecided}, r.groups...) {
			if g != nil && m.Save != "" {
				unsaved = cmp.Or(unsaved, g.saveIn(m.Save))
			}
		}
		return cmp.Or((&output{json: m.JSON, draw: &m.Draw}).write(t, r), unsaved, r.outcome())
	}
	return fmt.Errorf("the shards have %d of %d runs", r.search.Runs, m.Runs)
}
