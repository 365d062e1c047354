package repro

import (
	"context"
	"fmt"
	"math"

	"molly/failure"
	"molly/sweep"
	"molly/verify"
	"molly/viz/plot"
	"molly/viz/scene"
)

// maxBreakingEOT bounds the sweep for a counterexample if the paper's failure model has none.
const maxBreakingEOT = 14

// Figure12 measures how many executions the random, LDFI and symbolic strategies need to find a
// counterexample. On an error, the figure has the results so far.
func Figure12(ctx context.Context, o Options) (*Figure, error) {
	f := &Figure{Name: "figure12", Title: "Figure 12: programs with a counterexample"}
	f.Table.Head = []string{"program", "specification", "rules (paper: lines)", "combinations (paper)",
		"random: executions (paper)", "spread", "random: s (paper)", "ldfi: executions (paper)", "ldfi: s (paper)", "symbolic: executions", "symbolic: s"}
	chart := plot.Rows{
		Title: "Executions until a counterexample is found", X: plot.Axis{Label: "executions", Log: true},
		Marks: []string{"random, paper (mean)", "random, here (mean)", "Molly, paper", "ldfi, here"},
	}
	for _, p := range figure12 {
		row, err := o.broken(ctx, p)
		if err != nil {
			f.Plots = []Plot{{"figure12", chart.Draw(scene.Style{})}}
			return f, err
		}
		f.Table.Rows = append(f.Table.Rows, row.cells)
		f.Notes = append(f.Notes, row.notes...)
		f.Searched = append(f.Searched, Searched{p.name, row.spec})
		chart.Rows = append(chart.Rows, plot.RowOf{Name: p.name, Numbers: []float64{p.random.executions, row.random, p.ldfi.executions, row.ldfi}})
	}
	f.Plots = []Plot{{"figure12", chart.Draw(scene.Style{})}}
	return f, nil
}

// row is a row of Figure 12.
type row struct {
	spec         failure.Spec
	cells        []string
	notes        []string
	random, ldfi float64 // executions; NaN if no counterexample was found
}

func (o Options) broken(ctx context.Context, p broken) (*row, error) {
	o.progress("Figure 12: %s", p.name)
	b, err := o.load(p.name)
	if err != nil {
		return nil, err
	}
	r := &row{random: math.NaN(), ldfi: math.NaN()}
	spec := p.spec
	symbolic, err := b.search(ctx, spec, verify.Options{})
	if err != nil {
		return nil, err
	}
	if symbolic.Kind == verify.Certified {
		larger, err := b.breaking(ctx, spec.Crashes)
		if err != nil {
			return nil, err
		}
		if larger == nil {
			r.notes = append(r.notes, fmt.Sprintf("%s: %v is certified here, and a sweep up to EOT %d finds no counterexample.", p.name, spec, maxBreakingEOT))
		} else {
			r.notes = append(r.notes, fmt.Sprintf("%s: the paper's %v is certified here; a sweep first finds a counterexample at %v.", p.name, spec, *larger))
			spec = *larger
			if symbolic, err = b.search(ctx, spec, verify.Options{}); err != nil {
				return nil, err
			}
		}
	}
	ldfi, err := b.search(ctx, spec, verify.Options{Strategy: verify.LDFI})
	if err != nil {
		return nil, err
	}
	random, err := b.random(ctx, spec)
	if err != nil {
		return nil, err
	}
	executions, spread, time := "none", "", "–"
	if len(random.Executions) > 0 {
		mean, least, most := random.Mean()
		executions, spread, time = fmt.Sprintf("%.2f", mean), fmt.Sprintf("%d…%d", least, most), seconds(random.Seconds)
		r.random = mean
		if n := len(random.Executions); n < random.Seeds {
			spread += fmt.Sprintf(", %d of %d seeds finished", n, random.Seeds)
		}
	}
	if symbolic.Kind == verify.Counterexample {
		r.notes = append(r.notes, fmt.Sprintf("%s: the counterexample is %v.", p.name, symbolic.Scenario))
	}
	if ldfi.Kind == verify.Counterexample {
		r.ldfi = float64(ldfi.Executions)
	}
	r.spec = spec
	specText := spec.String()
	if spec != p.spec {
		specText += fmt.Sprintf(" (%v)", p.spec)
	}
	r.cells = []string{
		p.name, specText, fmt.Sprintf("%d (%d)", b.rules(), p.lines),
		fmt.Sprintf("%s (%s)", scientific(b.combinations(spec)), p.combinations),
		fmt.Sprintf("%s (%s)", executions, short(p.random.executions)), spread, fmt.Sprintf("%s (%s)", time, short(p.random.seconds)),
		fmt.Sprintf("%s (%s)", ldfi.text(), short(p.ldfi.executions)), fmt.Sprintf("%s (%s)", seconds(ldfi.Seconds), short(p.ldfi.seconds)),
		symbolic.text(), seconds(symbolic.Seconds),
	}
	return r, nil
}

// text formats the number of executions, and the verdict unless it is a counterexample.
func (s Search) text() string {
	text := fmt.Sprint(s.Executions)
	switch {
	case s.Stopped != "":
		text += ", incomplete"
	case s.NoneFound:
		text += ", none found"
	case s.Kind == verify.Certified:
		text += ", certified"
	}
	return text
}

// breaking returns the first failure model of a sweep that has a counterexample, or nil.
func (b *bench) breaking(ctx context.Context, crashes int) (*failure.Spec, error) {
	path, err := b.path(ctx, maxBreakingEOT, crashes)
	if err != nil || path.Minimal == nil {
		return nil, err
	}
	return &path.Minimal.Spec, nil
}

// path runs a sweep for at most Options.For. Exceeding a resource limit is not an error.
func (b *bench) path(ctx context.Context, maxEOT, crashes int) (*sweep.Path, error) {
	s, err := sweep.New(b.program.Datalog(), sweep.Options{
		MaxEOT: maxEOT, MinCrashes: crashes, MaxCrashes: crashes, Verify: verify.Options{Nodes: b.nodes},
	})
	if err != nil {
		return nil, err
	}
	limited, cancel := context.WithTimeout(ctx, b.options.For)
	defer cancel()
	p := s.Path(limited, crashes, nil)
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	if p.Err != nil && !sweep.IsBound(p.Err) {
		return nil, p.Err
	}
	return p, nil
}
