package main

import (
	"cmp"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"molly/internal/decide"
	"molly/internal/front/process"
	"molly/internal/front/terminal"
	"molly/internal/front/verification"
	"molly/internal/output/sample"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/verify"
	"molly/verify/coverage"
)

type coverageFlags struct {
	searchFlags
	extraRounds   int
	effort        int
	brief, strict bool
	verbose       bool
	page          pageFlag
}

func (t *tool) coverageCommand() *cobra.Command {
	var f coverageFlags
	c := specCommand("coverage FILE…",
		"Show that a certified spec can fail, by deleting rules and premises", &f, t.coverage)
	f.register(c)
	flags := c.Flags()
	flags.IntVar(&f.extraRounds, "extra-rounds", coverage.DefaultExtraRounds,
		"with EOT and EFF, verify surviving mutants again with `N` more rounds (0: do not)")
	flags.BoolVar(&f.brief, "brief", false, "omit the annotated source")
	flags.BoolVar(&f.verbose, "verbose", false, "list every guard that has an attack and, for a large spec, the undecided ones")
	flags.IntVar(&f.effort, "effort", decide.DefaultEffort, "without EOT or EFF, divide the effort `N` of molly verify among the mutants")
	flags.BoolVar(&f.strict, "strict", false, "exit with code 3 if a mutant fails only at larger bounds")
	f.page.register(c, "the result")
	return c
}

func (t *tool) coverage(c *cobra.Command, f *coverageFlags, files []string) error {
	defer relaxCollectorForMutants()()
	if f.extraRounds < 0 || f.extraRounds > 1000 {
		return usageError("--extra-rounds %d: must be between 0 and 1000", f.extraRounds)
	}
	if err := f.page.validate(); err != nil {
		return err
	}
	f.choose = byVerifying(coverage.Choosing(f.effort))
	e, err := f.begin(t, c, files)
	if err != nil {
		return err
	}
	start, p := time.Now(), terminal.NewProgress(t.Stderr, 0)
	o := coverage.Options{ExtraRounds: cmp.Or(f.extraRounds, -1), Effort: f.effort}
	o.Progress = func(phase string, done, total int) { phases(p)(phase, done, total) }
	detail := text.CoverageDetail{Brief: f.brief, Verbose: f.verbose}
	if !f.sources.json {
		o.Interim = func(r *coverage.Result) {
			p.End()
			detail.Printed = text.FirstGuards(&t.Out, t.style, e.Subject(), r, f.verbose)
			_ = t.Flush() // the rest of the output fails likewise
			p = terminal.NewProgress(t.Stderr, 0)
		}
	}
	r, limit := e.Coverage(c.Context(), o)
	p.End()
	if r == nil || (limit != nil && classify(limit).Code == exitInternal) {
		return e.failed(limit)
	}
	e.warn(r.Verdict.Warnings)
	if f.sources.json {
		out := wire.NewSpecCoverage(r)
		out.AcceptedDoubts = e.Datalog().AcceptedDoubts
		out.Warnings, out.Elapsed = wire.Diagnostics(e.warnings), wire.Seconds(time.Since(start))
		err = wire.Encode(&t.Out, out)
	} else {
		e.Show(e.warnings)
		err = text.Coverage(&t.Out, t.style, e.Subject(), r, detail)
	}
	shown, cancel := process.Late(c.Context())
	defer cancel()
	f.page.coverage, f.page.cachedOnly = r, limit != nil
	result := verification.Result{Verdict: r.Verdict, Choice: e.Choice, Question: e.Question}
	if err := cmp.Or(err, f.page.write(shown, e, f.options, result, &sample.Log{Limit: f.page.limit})); err != nil {
		return err
	}
	switch {
	case r.Verdict.Kind == verify.Counterexample:
		return ended(exitCounterexample)
	case limit != nil:
		return limit
	case r.Inconclusive() != "", f.strict && r.BoundsTooSmall():
		return ended(exitInconclusive)
	}
	return nil
}

// phases shows the progress of an analysis that processes mutants in phases.
func phases(p *terminal.Progress) func(phase string, done, total int) {
	return func(phase string, done, total int) { p.Say(fmt.Sprintf("%s: %d of %d", phase, done, total)) }
}
