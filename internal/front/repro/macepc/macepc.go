// Package macepc repeats the experiments of the MacePC paper (Killian et al., FSE 2010) on the
// overlay samples.
package macepc

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"molly/explore/perf"
	"molly/internal/front/repro"
	"molly/internal/front/target"
	"molly/internal/output/perfview"
	"molly/node/sample/pastry"
	"molly/viz/scene"
)

// variant is a sample, with or without a bug, and the paper's result for it.
type variant struct{ system, bug, paper string }

func (v variant) String() string { return strings.TrimSpace(v.system + " " + v.bug) }

var (
	buggy = []variant{
		{"randtree", "race", "tens of seconds"},
		{"pastry", "silent-eviction", "20 to 100 s, seen in training"},
		{"bamboo", "boundary", "no figure"},
		{"bamboo", "stale-neighbor", "no figure"},
		{"chord", "silent-notify", "tens of seconds"},
		{"bullet", "dropped-diff", "11 s, bound 9.5 s, run 134"},
		{"bullet", "bare-reject", "5.5 s against 2 s, within 10 runs"},
	}
	fixed = []variant{
		{"randtree", "", "under 1 s"}, {"pastry", "", "1.5 to 2 s"}, {"bamboo", "", "at most 1 s"},
		{"chord", "", "under 1 s"}, {"bullet", "", "about 2 s for 2 MB"},
	}
)

type experiment struct {
	ctx      context.Context
	seeds    int
	progress func(string)
}

// Measure runs the experiments with a number of seeds, and calls each when a figure is ready.
func Measure(
	ctx context.Context, seeds int, progress func(string), each func(*repro.Figure),
) (figures []*repro.Figure, err error) {
	x := experiment{ctx, seeds, progress}
	for _, measure := range []func() (*repro.Figure, error){x.bugs, x.fixes, x.diagnoses, x.pastry} {
		f, err := measure()
		if err != nil {
			return nil, err
		}
		each(f)
		figures = append(figures, f)
	}
	return figures, nil
}

func (x experiment) analyze(v variant, o perf.Options) (*perf.Result, error) {
	x.progress(fmt.Sprintf("%v, seed %d", v, o.Seed))
	t, err := target.Open(x.ctx, []string{v.system}, target.Options{Bugs: strings.Fields(v.bug)})
	if err != nil {
		return nil, err
	}
	defer t.Close()
	return perf.Analyze(x.ctx, t.System, o)
}

func newFigure(name, title string, head ...string) *repro.Figure {
	return &repro.Figure{Name: "macepc-" + name, Title: title, Table: repro.Table{Head: head}}
}

func addRow(f *repro.Figure, cells ...any) {
	var row []string
	for _, cell := range cells {
		if d, ok := cell.(time.Duration); ok {
			cell = perfview.Duration(d)
		}
		row = append(row, fmt.Sprint(cell))
	}
	f.Table.Rows = append(f.Table.Rows, row)
}

func (x experiment) bugs() (*repro.Figure, error) {
	return x.detection("bugs", "Bugs found", buggy, func(r *perf.Result) bool { return r.Anomalies > 0 })
}

func (x experiment) fixes() (*repro.Figure, error) {
	return x.detection("fixes", "Fixed systems that pass", fixed, (*perf.Result).Passed)
}

// detection counts the seeds that give the expected result under each rule.
func (x experiment) detection(
	name, title string, variants []variant, expected func(*perf.Result) bool,
) (*repro.Figure, error) {
	f := newFigure(name, title, "system", "default rule", "paper's rule", "anomalous runs", "median", "slowest", "paper")
	for _, v := range variants {
		var ours, theirs int
		var all perf.Result
		for i := range x.seeds {
			o := perf.Options{Seed: uint64(i + 1), Effort: -1}
			r, err := x.analyze(v, o)
			if err != nil {
				return nil, err
			}
			if expected(r) {
				ours++
			}
			all.Times, all.Anomalies = append(all.Times, r.Times...), all.Anomalies+r.Anomalies
			o.IQR, o.Model = true, r.Model
			if r, err = x.analyze(v, o); err != nil {
				return nil, err
			}
			if expected(r) {
				theirs++
			}
		}
		addRow(f, v, share(ours, x.seeds), share(theirs, x.seeds), share(all.Anomalies, len(all.Times)),
			all.Quantile(0.5), all.Quantile(1), v.paper)
	}
	return f, nil
}

func share(n, of int) string { return fmt.Sprintf("%d of %d", n, of) }

func (x experiment) diagnoses() (*repro.Figure, error) {
	f := newFigure("diagnoses", "Diagnoses", "system", "divergence at event", "runs to find it",
		"longest wait", "race", "strongest correlation")
	for _, v := range buggy {
		r, err := x.analyze(v, perf.Options{Seed: 1})
		if err != nil {
			return nil, err
		}
		if r.Verdict != perf.Slow || r.Divergence == nil || len(r.Correlations) == 0 {
			f.Notes = append(f.Notes, fmt.Sprintf("%v: no diagnosis; the verdict is %s.", v, r.Verdict))
			continue
		}
		events, race, c := r.Slow.Trace.Records, "none found", r.Correlations[0]
		if r.Race != nil {
			race = events[r.Race.First].Type + " before " + events[r.Race.Second].Type
		}
		addRow(f, v, share(r.Divergence.Event, len(events)), r.Divergence.Runs, r.Slow.Path[0].Activity,
			race, fmt.Sprintf("%s (%+.2f)", c.Event, c.R))
	}
	return f, nil
}

func (x experiment) pastry() (*repro.Figure, error) {
	f := newFigure("pastry", "Pastry before and after the fix", "handlers", "runs by multiple of 20 s",
		"largest offset", "median", "fixed", "speedup")
	addRow(f, "paper", "22 of 40 above 50 s", "", "about 60 s", "1.5 to 2 s", "about 50×")
	f.Notes = []string{"The samples are reimplementations with different workloads, and Bullet' sends a smaller " +
		"file, so absolute times differ from the paper's; see `molly help reproduction-macepc`."}
	for _, handlers := range []struct {
		name  string
		train int
	}{{"trained", perf.DefaultTrain}, {"1 to 10 ms", -1}} {
		o := perf.Options{Seed: 1, Train: handlers.train, Runs: 40, All: true, Effort: -1}
		before, err := x.analyze(variant{system: "pastry", bug: "silent-eviction"}, o)
		if err != nil {
			return nil, err
		}
		after, err := x.analyze(variant{system: "pastry"}, o)
		if err != nil {
			return nil, err
		}
		histogram, offset := clusters(before.Times)
		slow, fast := before.Quantile(0.5), after.Quantile(0.5)
		addRow(f, handlers.name, histogram, offset, slow, fast, fmt.Sprintf("%.0f×", float64(slow)/float64(fast)))
		if handlers.train > 0 {
			plot := perfview.Distribution(f.Title,
				perfview.Cumulative("with the bug", before.Times), perfview.Cumulative("fixed", after.Times))
			f.Plots = []repro.Plot{{Name: f.Name, Scene: plot.Draw(scene.Style{})}}
		}
	}
	return f, nil
}

// clusters groups times by the nearest multiple of the maintenance period.
func clusters(times []time.Duration) (histogram string, largestOffset time.Duration) {
	counts := map[time.Duration]int{}
	for _, t := range times {
		nearest := t.Round(pastry.Maintenance)
		counts[nearest]++
		largestOffset = max(largestOffset, (t - nearest).Abs())
	}
	var parts []string
	for _, t := range slices.Sorted(maps.Keys(counts)) {
		parts = append(parts, fmt.Sprintf("%d at %g s", counts[t], t.Seconds()))
	}
	return strings.Join(parts, ", "), largestOffset
}
