package main

import (
	"cmp"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"molly"
	"molly/internal/bdd"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/verify"
	"molly/viz/view"
)

type countFlags struct {
	searchFlags
	rates    verify.Rates
	curve    flagvalue.Span
	steps    int
	maxNodes int
	plot     cli.DrawFlag
}

func (t *tool) countCommand() *cobra.Command {
	var f countFlags
	c := specCommand("count FILE…", "Count violating scenarios and compute their probability", &f, t.count)
	flagvalue.TwiceRate(c, &f.spec.Wider, &f.rates.Copy,
		"allow message duplication, or set the probability that a delivered message is duplicated")
	f.register(c)
	flags := c.Flags()
	flagvalue.Probability(c, &f.rates.Loss, "loss", "probability that a message is lost (default 0)")
	flagvalue.Probability(c, &f.rates.Crash, "crash",
		"probability that a node crashes in each round (default 0)")
	flagvalue.Probability(c, &f.rates.Late, "late",
		"probability that a message is delayed, given that it is not lost")
	flagvalue.Probability(c, &f.rates.Restart, "restart",
		"probability that a crashed node restarts, if restarts are allowed")
	flags.Var(&f.curve, "curve", "print CSV for a range of loss rates, such as 0.001..0.1")
	flags.IntVar(&f.steps, "steps", 10, "number of logarithmically spaced rates for --curve")
	flags.IntVar(&f.maxNodes, "max-nodes", bdd.DefaultMaxNodes,
		"limit the decision diagram to `N` nodes (70 bytes each)")
	f.plot.Register(c, "the --curve")
	f.plot.RegisterWidth(c)
	flagvalue.Complete(c, "curve")
	return c
}

// check rejects invalid combinations of --curve and its related flags.
func (f *countFlags) check(c *cobra.Command) error {
	switch curve := c.Flags().Changed("curve"); {
	case curve && f.rates.Loss != "":
		return usageError("--curve cannot be combined with --loss: both set the loss rate")
	case !curve && c.Flags().Changed("steps"):
		return usageError("--steps requires --curve")
	case c.Flags().Changed("width") && !f.plot.Requested():
		return usageError("--width requires --draw")
	case !curve && f.plot.Requested():
		return usageError("--draw requires --curve")
	}
	return f.plot.Validate()
}

func (t *tool) count(c *cobra.Command, f *countFlags, files []string) error {
	if err := f.check(c); err != nil {
		return err
	}
	e, err := f.begin(t, c, files)
	if err != nil {
		return err
	}
	if e.Chosen {
		t.Complain("chose " + boundFlags(e.Question) + "; the counts depend on these bounds")
	}
	start := time.Now()
	tally, chances, err := e.count(f)
	elapsed := time.Since(start)
	if isError[*bdd.TooLargeError](err) {
		err = cli.Exit(exitInconclusive, "too large to count: "+err.Error()+"\nRaise the limit with --max-nodes")
	}
	if err != nil {
		return e.failed(err)
	}
	doubts := verify.DoubtsIn(e.Program.Program, e.warnings)
	if verify.Total(tally.Violating).Sign() == 0 {
		if doubts, err = e.doubts(c.Context()); err != nil {
			return e.failed(err)
		}
	}
	if f.plot.Requested() {
		title := fmt.Sprintf("%s under %v, crash probability %s", e.Program.Name(), e.Spec, chances[0].Crash)
		if err := f.plot.Write(&t.Tool, view.Chances(title, chances, f.plot.Style()), ""); err != nil {
			return err
		}
	}
	if f.sources.json {
		out := wire.NewCount(tally, chances)
		out.AcceptedDoubts = e.Datalog().AcceptedDoubts
		out.Warnings, out.Elapsed = wire.Diagnostics(e.warnings), wire.Seconds(elapsed)
		return cmp.Or(wire.Encode(&t.Out, out), e.passed(doubts))
	}
	e.Show(e.warnings)
	if f.curve.String() != "" {
		return cmp.Or(text.Curve(&t.Out, chances), e.passed(doubts))
	}
	subject := e.Subject()
	subject.Doubts = doubts
	return cmp.Or(text.Count(&t.Out, t.style, subject, tally, chances, elapsed), e.passed(doubts))
}

// count counts the violating scenarios and computes their probability at the given rates.
func (e *session) count(f *countFlags) (*verify.Tally, []verify.ChanceAt, error) {
	p := newProgress(e.tool, f.options)
	defer p.End()
	tally, err := e.Count(e.Context(), molly.CountOptions{MaxNodes: f.maxNodes, Progress: p.Tell})
	if err != nil {
		return nil, nil, err
	}
	e.warn(tally.Warnings)
	var losses []string
	switch {
	case f.curve.String() != "":
		losses = f.curve.Rates(f.steps)
	case f.rates != verify.Rates{}:
		losses = []string{f.rates.Loss}
	}
	chances, err := tally.Curve(e.Context(), losses, f.rates)
	return tally, chances, err
}
