package demi

import (
	"context"
	"fmt"
	"runtime/debug"

	"molly/internal/front/repro"
)

// Options configures the experiments.
type Options struct {
	Seeds      int // traces per bug
	Executions int // limit for each minimization by one of the paper's methods
	// Progress, if not nil, receives the name of each experiment as it starts.
	Progress func(string)
}

func (o Options) progress(format string, args ...any) {
	if o.Progress != nil {
		o.Progress(fmt.Sprintf(format, args...))
	}
}

// measured holds the results for one bug.
type measured struct {
	bug
	ours    []*ours      // by seed
	methods [][]*reduced // by method and seed
	levels  []*reduced   // by level, for the first seed
}

// Measure runs all experiments and passes each figure to report when it is ready. It returns the
// figures in page order. After an error, the figures cover the bugs that were completed.
func Measure(ctx context.Context, o Options, report func(*repro.Figure)) ([]*repro.Figure, error) {
	defer debug.SetGCPercent(debug.SetGCPercent(400)) // executions are garbage at once
	steps := ddmin()
	report(steps)
	smaller, err := o.shrinking(ctx)
	if err != nil {
		return nil, err
	}
	report(smaller)
	var all []*measured
	for _, b := range bugs {
		m, failed := o.measure(ctx, b)
		if failed != nil {
			err = failed
			break
		}
		all = append(all, m)
	}
	if len(all) == 0 {
		return nil, err
	}
	var list []*repro.Figure
	for _, f := range []*repro.Figure{sizes(all), effortOf(all), o.pace(all), levels(all)} {
		report(f)
		list = append(list, f)
	}
	return append(list, smaller, steps), err
}

// measure minimizes the traces of a bug with every method.
func (o Options) measure(ctx context.Context, b bug) (*measured, error) {
	o.progress("%v: looking for %d executions", b, o.Seeds)
	l, err := o.find(ctx, b)
	if err != nil {
		return nil, err
	}
	m := &measured{bug: b, methods: make([][]*reduced, len(o.methods()))}
	// Without masks, traces stay long and minimization is quadratic, so the ablation uses one seed.
	for _, variant := range ablations() {
		o.progress("%v, seed 1: %s", b, variant.name)
		r, err := variant.reduce(ctx, l.system, l.traces[0])
		if err != nil {
			return nil, err
		}
		m.levels = append(m.levels, r)
	}
	for i, t := range l.traces {
		for j, variant := range o.methods() {
			o.progress("%v, seed %d of %d: %s", b, i+1, o.Seeds, variant.name)
			r, err := variant.reduce(ctx, l.system, t)
			if err != nil {
				return nil, err
			}
			m.methods[j] = append(m.methods[j], r)
		}
		o.progress("%v, seed %d of %d: all stages", b, i+1, o.Seeds)
		r, err := everything(ctx, l.system, t)
		if err != nil {
			return nil, err
		}
		m.ours = append(m.ours, r)
	}
	return m, nil
}
