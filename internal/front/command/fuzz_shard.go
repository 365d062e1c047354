package command

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"time"

	"molly/dedalus/datalog"
	"molly/explore/fuzz"
	"molly/internal/front/shardfile"
	"molly/node"
)

type fuzzSettings struct {
	Target []string
	System string
	Nodes  []string
	Plan   fuzz.Plan
	Seed   uint64 `json:",string"`
	Until  int
	All    bool
}

type fuzzShard struct {
	fuzz.Shard
	Elapsed, First time.Duration
	Mark           string
	Source         datalog.Position
}

// beginFuzzShard makes f run only its shard.
func (s *Set) beginFuzzShard(f *FuzzFlags, t *Target) error {
	o, err := f.options(t.Subject)
	if err != nil {
		return err
	}
	if o.Time > 0 || (f.shard.Of > 0 && f.fuzz.Runs == 0) {
		return errors.New("shards divide a fixed number of runs: set --runs, and not --time")
	}
	f.fuzz.engine = func(ctx context.Context, c *fuzz.Campaign, found *Found) (*fuzz.Result, error) {
		begin := time.Now()
		first, end := f.shard.Range(o.Runs)
		r, part, err := c.RunShard(ctx, first, end)
		if err != nil {
			return r, err
		}
		mark := campaignMark(t.Subject, o)
		return r, f.shard.Finish(fuzzShard{*part, time.Since(begin), found.first, mark, t.Source})
	}
	c := shardfile.Campaign{Command: "fuzz", Runs: o.Runs, Versions: t.versions()}
	settings := fuzzSettings{t.Words, t.System.Name, t.System.Nodes, o.Plan, o.Seed, o.Until, o.All}
	return f.shard.Begin(s.Tool, c, settings)
}

func (s *Set) mergeFuzz(m *Merge) error {
	var c fuzzSettings
	var head fuzzShard
	_, err := shardfile.Read(m.Paths[0], &head)
	if err := cmp.Or(err, m.Allow("json format save junit"), json.Unmarshal(m.Settings, &c)); err != nil {
		return err
	}
	var elapsed, first time.Duration
	o := Fuzz{Plan: c.Plan, Seed: c.Seed, Runs: m.Runs, Until: c.Until, All: c.All, Save: m.Save}
	o.mark, s.About.Source = slug(head.Mark), head.Source
	o.engine = func(ctx context.Context, c *fuzz.Campaign, _ *Found) (*fuzz.Result, error) {
		return c.Merge(func(yield func(*fuzz.Shard, error) bool) {
			for part, err := range shardfile.Results[fuzzShard](m.Set) {
				if first == 0 && part.First > 0 {
					first = elapsed + part.First
				}
				elapsed += part.Elapsed
				if !yield(&part.Shard, cmp.Or(err, context.Cause(ctx))) {
					return
				}
			}
		})
	}
	t := &Target{System: &node.System{Name: c.System, Nodes: c.Nodes}, Words: c.Target}
	found, err := t.Fuzz(s.Context(), o)
	if found == nil || s.Context().Err() != nil {
		return cmp.Or(err, context.Cause(s.Context()))
	}
	found.Elapsed, found.first = elapsed, first
	if m.JUnit != "" {
		err = cmp.Or(err, found.junit(m.JUnit))
	}
	return cmp.Or(s.printFuzz(t, found), s.printed(fuzzOutcome(found, err)))
}
