package main

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"molly"
	"molly/internal/front/flagvalue"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/provenance"
	"molly/verify"
)

type hazardFlags struct {
	searchFlags
	negation provenance.Negation
	limit    int
}

func (t *tool) hazardCommand() *cobra.Command {
	var f hazardFlags
	c := specCommand("hazard FILE…", "Derive candidate faults from lineage and test them", &f, t.hazard)
	f.register(c)
	flagvalue.Choose(c, &f.negation, "negation", "how the formula treats negation", provenance.ParseNegation, "exact", "ignore", "conservative")
	flags := c.Flags()
	flags.IntVar(&f.limit, "limit", 0, "stop after `N` candidates")
	flags.IntVar(&f.options.MaxExecutions, "max-executions", 0, "run at most `N` executions")
	return c
}

func (t *tool) hazard(c *cobra.Command, f *hazardFlags, files []string) error {
	e, err := f.begin(t, c, files)
	if err != nil {
		return err
	}
	p := newProgress(t, f.options)
	found, err := e.Hazard(t.Context(), molly.HazardOptions{
		Negation: f.negation, Limit: f.limit, MaxExecutions: f.options.MaxExecutions, Progress: p.Tell,
	})
	p.End()
	if found == nil {
		return e.failed(err)
	}
	var doubts verify.Doubts
	if found.Complete && found.Number(verify.FateConfirmed) == 0 {
		if doubts, err = e.doubts(t.Context()); err != nil {
			return e.failed(err)
		}
	}
	e.warn(found.Warnings)
	var written error
	if f.sources.json {
		out := wire.NewHazard(e.Datalog(), found)
		out.AcceptedDoubts = e.Datalog().AcceptedDoubts
		out.Warnings = wire.Diagnostics(e.warnings)
		written = wire.Encode(&t.Out, out)
	} else {
		e.Show(e.warnings)
		written = text.Hazard(&t.Out, t.style, e.Subject(), found)
	}
	switch {
	case written != nil:
		return written
	case errors.Is(err, context.Canceled):
		return ended(exitInterrupted)
	case found.Number(verify.FateConfirmed) > 0:
		return ended(exitCounterexample)
	case !found.Complete:
		return ended(exitInconclusive)
	}
	return e.passed(doubts)
}
