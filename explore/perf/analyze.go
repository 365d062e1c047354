// Package perf finds latent performance bugs: schedules in which a system reaches its goal much
// later than usual. It simulates nodes in virtual time and explains the slowest run, following
// MacePC (Killian et al., FSE 2010). See docs/searching.md.
package perf

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"

	"molly/node"
	"molly/node/predicate"
)

// analysis is the state of Analyze. After the first error, its methods start no more runs.
type analysis struct {
	simulator
	ctx         context.Context
	options     Options
	result      *Result
	err         error
	phase       string
	coverage    *node.Coverage
	frequencies frequencies
	skipped     int // runs of earlier shards, after the learning runs
}

// Analyze trains the model, searches for an anomalous run and diagnoses it. It does not evaluate
// the system's invariant checkers. If the context ends, it returns the partial result and the cause.
func Analyze(ctx context.Context, s *node.System, o Options) (*Result, error) {
	return analyzeFrom(ctx, s, o, func(a *analysis, visit func(plan, *outcome) bool) {
		a.runs(a.options.Runs, a.searchPlan, visit)
	})
}

// A runSource visits the runs of the search in order, until visit returns false.
type runSource func(a *analysis, visit func(plan, *outcome) bool)

func analyzeFrom(ctx context.Context, s *node.System, o Options, source runSource) (*Result, error) {
	return node.Watch(ctx, s, func(ctx context.Context, s *node.System) (*Result, error) {
		a, err := newAnalysis(ctx, s, o)
		if err != nil {
			return nil, err
		}
		a.train()
		a.checkDeterminism()
		found := a.search(source)
		a.decide(found)
		switch r := a.result; r.Verdict {
		case Passed, Regressed:
			median := a.searchPlan(max(0, slices.Index(r.Times, r.Quantile(0.5))))
			r.Typical = a.export(a.recorded(median), "median run")
		case Slow, Stuck, Violated:
			a.diagnose(found)
		}
		if a.err != nil && ctx.Err() == nil && a.result.Slow == nil {
			return nil, a.err
		}
		return a.result, a.err
	})
}

func newAnalysis(ctx context.Context, s *node.System, o Options) (*analysis, error) {
	if err := o.normalize(s); err != nil {
		return nil, err
	}
	externals, err := o.Model.schedule(s)
	if err := cmp.Or(o.Model.validate(s), err); err != nil {
		return nil, fmt.Errorf("invalid model: %w", err)
	}
	a := &analysis{
		system: s, model: o.Model, externals: externals, horizon: o.Horizon, maxEvents: o.Events,
		ctx: ctx, options: o, coverage: node.NewCoverage(),
		result: &Result{Nodes: s.Nodes, Condition: o.Until, Seed: o.Seed, Model: o.Model},
	}
	if o.Until == "" {
		a.result.Condition, a.result.PerNode = s.Goal.Text, true
	} else if a.until, err = predicate.Parse(o.Until, s.Nodes); err != nil {
		return nil, err
	}
	for _, text := range o.Never {
		holder := node.System{Nodes: s.Nodes}
		if err := predicate.NeverAll(&holder, []string{text}); err != nil {
			return nil, err
		}
		a.invariants = append(a.invariants, holder.Oracle)
	}
	if b := o.Baseline; b != nil && b.Condition != a.result.Condition {
		return nil, fmt.Errorf("the baseline has a different stopping condition: %s", b.Condition)
	}
	return a, nil
}

// seed returns the i-th seed of the current phase.
func (a *analysis) seed(i int) uint64 {
	return max(1, node.Combine(a.options.Seed, node.HashString(a.phase), uint64(i)))
}

// runs simulates n plans concurrently and visits them in order until visit returns false.
// Runs that were started ahead are discarded, so the result does not depend on the parallelism.
func (a *analysis) runs(n int, planOf func(int) plan, visit func(plan, *outcome) bool) {
	type job struct {
		sync.WaitGroup
		plan    plan
		outcome *outcome
		err     error
	}
	var window []*job
	ctx, cancel := context.WithCancel(a.ctx)
	defer func() {
		cancel()
		for _, j := range window {
			j.Wait()
		}
	}()
	for i := 0; i < n && a.err == nil; i++ {
		for len(window) < min(a.system.Parallelism(), n-i) {
			j := &job{plan: planOf(i + len(window))}
			j.Go(func() {
				defer func() {
					if p := recover(); p != nil {
						j.err = fmt.Errorf("panic outside a handler, such as in the goal: %v", p)
					}
				}()
				j.outcome, j.err = a.run(ctx, j.plan)
			})
			window = append(window, j)
		}
		j := window[0]
		window = window[1:]
		j.Wait()
		a.err = j.err
		if a.err != nil {
			return
		}
		a.result.Simulations++
		a.result.Events += j.outcome.events
		if a.options.Progress != nil {
			a.options.Progress(a.phase, a.result.Simulations)
		}
		if !visit(j.plan, j.outcome) {
			return
		}
	}
}

// once simulates one plan. After an error, the outcome is empty.
func (a *analysis) once(p plan) *outcome {
	result := &outcome{}
	a.runs(1, func(int) plan { return p }, func(_ plan, o *outcome) bool {
		result = o
		return false
	})
	return result
}

func (a *analysis) recorded(p plan) *outcome {
	p.record = true
	return a.once(p)
}
