package repro

import (
	"context"
	"errors"
	"fmt"

	"molly/sweep"
	"molly/verify"
	"molly/viz/plot"
	"molly/viz/scene"
)

// maxSweepEOT bounds the sweeps of Figure 13.
const maxSweepEOT = 400

// boundsMiss notes the mistakes that the paper's bounds do not expose.
var boundsMiss = map[string]string{
	"agreement/paxos": "agreement/paxos: the paper's ⟨7,6,1⟩ also certifies a proposer that proposes its own value " +
		"although another was accepted; ⟨8,7,1⟩ refutes it (see molly coverage).",
}

// Figure13 measures the programs without a counterexample: the executions that LDFI needs to
// certify the paper's failure model (as published, with width 2, and with negation ignored), and
// the bounds that a sweep reaches within Options.For. On an error, the figure has the results so
// far.
func Figure13(ctx context.Context, o Options) (*Figure, error) {
	f := &Figure{Name: "figure13", Title: "Figure 13: programs without a counterexample"}
	f.Table.Head = []string{"program", "specification", "rules (paper: lines)", "combinations (paper)", "verdict",
		"ldfi: executions (paper)", "ldfi: s", "negation ignored: executions (paper)", "s", "ldfi, width 2: executions", "s", "symbolic: s", fmt.Sprintf("sweep result after %s", o.For),
		"ratio to the paper's EFF",
		"stopped by"}
	chart := plot.Rows{
		Title: "Bounds reached by a sweep", X: plot.Axis{Label: "certified EFF", Log: true},
		Marks: []string{"paper, in 120 s", fmt.Sprintf("here, in %s", o.For)},
	}
	draw := func() { f.Plots = []Plot{{"figure13", chart.Draw(scene.Style{})}} }
	defer draw()
	for _, p := range figure13 {
		o.progress("Figure 13: %s", p.name)
		b, err := o.load(p.name)
		if err != nil {
			return f, err
		}
		symbolic, err := b.search(ctx, p.spec, verify.Options{})
		if err != nil {
			return f, err
		}
		ldfi, err := b.search(ctx, p.spec, verify.Options{Strategy: verify.LDFI})
		if err != nil {
			return f, err
		}
		wide, err := b.search(ctx, p.spec, verify.Options{Strategy: verify.LDFI, Width: 2})
		if err != nil {
			return f, err
		}
		ignoring, err := b.search(ctx, p.spec, verify.Options{Strategy: verify.LDFI, IgnoreNegation: true})
		if err != nil {
			return f, err
		}
		path, err := b.path(ctx, maxSweepEOT, p.spec.Crashes)
		if err != nil {
			return f, err
		}
		verdict := string(symbolic.Kind)
		if symbolic.Kind == verify.Counterexample {
			verdict += " " + symbolic.Scenario.String()
		}
		reached, times, eff := "nothing", "–", 0
		if path.Largest != nil {
			eff = path.Largest.Spec.EFF
			reached, times = path.Largest.Spec.String(), fmt.Sprintf("%.1f", float64(eff)/float64(p.spec.EFF))
		}
		f.Table.Rows = append(f.Table.Rows, []string{
			p.name, p.spec.String(), fmt.Sprintf("%d (%d)", b.rules(), p.lines),
			fmt.Sprintf("%s (%s)", scientific(b.combinations(p.spec)), p.combinations), verdict,
			fmt.Sprintf("%s (%d)", ldfi.text(), p.executions), seconds(ldfi.Seconds),
			fmt.Sprintf("%s (%d)", ignoring.text(), p.executions), seconds(ignoring.Seconds), wide.text(), seconds(wide.Seconds), seconds(symbolic.Seconds),
			reached, times, stopReason(path),
		})
		if note := boundsMiss[p.name]; note != "" {
			f.Notes = append(f.Notes, note)
		}
		f.Searched = append(f.Searched, Searched{p.name, p.spec})
		chart.Rows = append(chart.Rows, plot.RowOf{Name: p.name, Numbers: []float64{float64(p.spec.EFF), float64(eff)}})
	}
	return f, nil
}

// stopReason describes why a sweep ended.
func stopReason(p *sweep.Path) string {
	switch {
	case errors.Is(p.Err, context.DeadlineExceeded):
		return "time limit"
	case p.Err != nil:
		return p.Err.Error()
	case p.Ending == sweep.Broken:
		return fmt.Sprintf("a counterexample at %v, %v", p.Minimal.Spec, p.Minimal.Scenario)
	case p.Ending == sweep.Certified:
		return fmt.Sprintf("maximum EOT %d", maxSweepEOT)
	}
	return string(p.Ending)
}
