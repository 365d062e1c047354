package main

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"molly"

	"github.com/spf13/cobra"

	"molly/failure"
	"molly/internal/base/within"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/internal/front/verification"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/provenance"
)

type explainFlags struct {
	scenarioFlags
	depth int
	full  bool
	path  traceFlags
}

// defaultDepth is the default for --depth.
const defaultDepth = 100

func (t *tool) explainCommand() *cobra.Command {
	var f explainFlags
	c := specCommand("explain FILE… ['TUPLE@TIME' …]",
		"Explain why a tuple does or does not hold in a run", &f, t.explain)
	f.register(c)
	f.sources.registerWithout(c)
	f.sources.registerJSON(c)
	c.Flags().IntVar(&f.depth, "depth", 0, "limit the explanation to `N` levels (default 100)")
	c.Flags().BoolVar(&f.full, "full", false, "show every derivation and every failed premise")
	f.path.register(c, "the execution")
	return c
}

func (t *tool) explain(c *cobra.Command, f *explainFlags, args []string) error {
	files, asked := flagvalue.SplitTuples(args)
	if len(files) == 0 {
		return c.Args(c, nil) // reports the missing file
	}
	f.rounds = verification.LastTime(asked...)
	f.ofTuple = len(asked) > 0
	e, err := f.begin(t, c, files)
	if err != nil {
		return err
	}
	scenario, err := f.scenario(e)
	if err != nil {
		return err
	}
	goals := make([]provenance.Goal, len(asked))
	for i, tuple := range asked {
		if goals[i], err = e.Goal(tuple); err != nil {
			if strings.Contains(tuple, "(") {
				return err
			}
			return usageError("%v\nIt is not a file either: %s", err, text.Quote(tuple))
		}
	}
	e.single = true
	x, err := e.execute(t.Context(), scenario)
	if err != nil {
		return err
	}
	late, cancel := process.Late(t.Context())
	defer cancel()
	graph, cut, err := e.lineage(t.Context(), scenario, goals)
	if err != nil {
		return err
	}
	if f.sources.json {
		out := wire.NewExplain(e.Spec, e.Nodes, scenario, graph)
		out.Warnings = wire.Diagnostics(e.warnings)
		ctx := t.Context()
		if cut != nil {
			ctx = context.WithoutCancel(ctx) // the timeout has already expired
		}
		err = wire.EncodeUntil(ctx, &t.Out, out)
	} else {
		e.Show(e.warnings)
		violated := x.Violated
		if len(goals) > 0 {
			violated = nil
		}
		var out string
		out, err = within.Context(late, func() string { // a whole tree can take seconds to print
			var b strings.Builder
			options := provenance.TextOptions{Depth: cmp.Or(f.depth, defaultDepth)}
			_ = t.style.Explanation(&b, e.Subject(), graph, violated, f.full, options) // a Builder cannot fail
			return b.String()
		})
		fmt.Fprint(&t.Out, out)
	}
	if err == nil {
		err = f.path.follow(e, &scenario)
	}
	switch {
	case err != nil:
		return err
	case cut != nil:
		o := classify(cut)
		o.Text += "\nThis explanation is based on this run only; other executions were not evaluated."
		return o
	case len(goals) == 0 && len(graph.Roots) > 0:
		return ended(exitCounterexample) // a violation was printed
	}
	return nil
}

// lineage explains the goals, or else the run's violations. If a resource limit stops the
// evaluation of all executions, it returns the cause as cut and explains from this run alone.
func (e *session) lineage(ctx context.Context, sc failure.Scenario, goals []provenance.Goal) (g *molly.Explanation, cut, err error) {
	// The backstop counts from an interrupt, so the grace period must include the time that the evaluation takes to stop.
	late, cancel := process.Late(ctx)
	defer cancel()
	g, err = e.Explain(ctx, sc, goals...)
	if cut = context.Cause(ctx); cut == nil || err == nil {
		return g, nil, err
	}
	g, err = e.ExplainKnown(late, sc, goals...)
	return g, cut, err
}
