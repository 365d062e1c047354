package fuzz

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"strings"

	"molly/node/trace"
)

// Shard is the result of a range of runs. It can be encoded as JSON; its contents are not stable.
type Shard struct {
	// A segment ends at each kept violation, so that Merge can stop at the same run as Run.
	Segments []*segment
}

type segment struct {
	First          int
	Result         *Result // without traces and errors
	Shapes         map[uint64]int
	Nondeterminism string
	Kept           *Violation // of the last run; it is not in Result.Violations
	Trace          string     // of Kept
}

// RunShard is Run for the runs from first to end-1. It ignores Runs, MinEvents and Stop.
func (c *Campaign) RunShard(ctx context.Context, first, end int) (*Result, *Shard, error) {
	if first < 0 || end <= first {
		return nil, nil, fmt.Errorf("invalid range of runs [%d, %d)", first, end)
	}
	part, s := *c, &Shard{}
	part.Runs, part.MinEvents, part.Stop = end-first, 0, nil
	r, err := part.runFrom(ctx, first, s)
	if err != nil {
		return r, nil, err
	}
	return r, s, nil
}

func (s *Shard) add(o outcome, kept bool) (err error) {
	if n := len(s.Segments); n == 0 || s.Segments[n-1].Kept != nil {
		r := newResult()
		s.Segments = append(s.Segments, &segment{First: o.run, Result: r, Shapes: r.shapes})
	}
	g := s.Segments[len(s.Segments)-1]
	if o.nondeterminism != nil {
		g.Nondeterminism, o.nondeterminism = cmp.Or(g.Nondeterminism, o.nondeterminism.Error()), nil
	}
	if o.violation != nil {
		v := *o.violation
		o.violation = &v
		if kept {
			var text strings.Builder
			err = v.Trace.Write(&text)
			g.Kept, g.Trace, o.violation = &v, text.String(), nil
		}
		v.Trace = nil
	}
	g.Result.add(o, false)
	return err
}

// Merge combines consecutive shards into the result of Run. It calls Keep, and needs no System.
func (c *Campaign) Merge(shards iter.Seq2[*Shard, error]) (*Result, error) {
	r := newResult()
	for s, err := range shards {
		if err != nil {
			return nil, err
		}
		for _, g := range s.Segments {
			kept, err := r.merge(g, c.All)
			if kept != nil && c.Keep != nil {
				err = c.Keep(*kept)
			}
			if err != nil {
				return nil, err
			}
			r.Ended = c.ending(r)
			if r.Ended != "" {
				c.checkCoverage(r)
				return r, nil
			}
		}
	}
	return nil, fmt.Errorf("the shards lack run %d", r.Runs)
}

// merge is add for a segment.
func (r *Result) merge(g *segment, all bool) (kept *Violation, err error) {
	if g == nil || g.First != r.Runs || g.Result == nil || g.Result.Coverage == nil {
		return nil, fmt.Errorf("the shards lack run %d", r.Runs)
	}
	next := g.Result
	r.Runs += next.Runs
	r.Events += next.Events
	r.LossStreak = max(r.LossStreak, next.LossStreak)
	r.Coverage.Merge(next.Coverage)
	r.addUndecided(next.Undecided)
	if r.Nondeterminism == nil && g.Nondeterminism != "" {
		r.Nondeterminism = errors.New(g.Nondeterminism)
	}
	for kind, n := range next.Did {
		r.Did[kind] += n
	}
	for shape, run := range g.Shapes {
		r.addShape(shape, run)
	}
	if r.Broken == 0 {
		r.FirstBroken, r.WhyBroken = next.FirstBroken, next.WhyBroken
	}
	r.Broken += next.Broken
	for _, v := range next.Violations {
		if v == nil || r.find(v.Fingerprint) == nil {
			return nil, fmt.Errorf("the shards lack the trace of a violation before run %d", r.Runs)
		}
		r.find(v.Fingerprint).Count += v.Count
	}
	if g.Kept == nil {
		return nil, nil
	}
	v := *g.Kept
	if v.Trace, err = trace.Read(strings.NewReader(g.Trace)); err != nil {
		return nil, fmt.Errorf("trace of run %d: %w", v.Run, err)
	}
	return r.addViolation(&v, all), nil
}
