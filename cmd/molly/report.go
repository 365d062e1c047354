package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"molly"
	"molly/dedalus"
	"molly/internal/base/atomicfile"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/internal/front/terminal"
	"molly/internal/front/verification"
	"molly/internal/output/prototype"
	pages "molly/internal/output/report"
	"molly/internal/output/sample"
	"molly/internal/output/text"
	"molly/verify"
	"molly/verify/coverage"
)

type reportFlags struct {
	searchFlags
	dir       string
	limit     int
	effort    int
	prototype bool
	against   againstFlag
	proof     proofFlag
}

func (t *tool) reportCommand() *cobra.Command {
	var f reportFlags
	c := specCommand("report FILE…", "Write an interactive HTML report", &f, t.report)
	flags := c.Flags()
	flags.StringVarP(&f.dir, "output", "o", "", "write the report to `dir`")
	cli.Writes(flags, "output", cli.ReportDirectory)
	flags.IntVar(&f.limit, "limit", molly.DefaultReported, "show at most `N` executions")
	flags.IntVar(&f.effort, "effort", decide.DefaultEffort, "search with the effort `N` of molly verify")
	flagvalue.Among(c, &f.prototype, "format",
		"output format: an HTML page, or the file layout of the Molly prototype", []string{"html", "molly"}, false, true)
	f.against.register(c)
	f.proof.register(c)
	f.registerSearch(c)
	f.registerStrategy(c, "show one counterexample from each group of symmetric counterexamples")
	completeDirectory(c, "output")
	return c
}

func (t *tool) report(c *cobra.Command, f *reportFlags, files []string) error {
	if f.dir == "" {
		return usageError("no output directory: use -o DIR")
	}
	page := pageFlag{dir: f.dir, limit: f.limit, name: "-o", prototype: f.prototype}
	if err := page.validate(); err != nil {
		return err
	}
	ctx := c.Context()
	how := molly.ChooseOptions{Effort: f.effort, Seed: f.options.Seed, Recovery: recoveryFor(c), Prompt: true}
	if err := f.checkProofFlag(); err != nil {
		return err
	}
	f.choose = func(t *tool, p *molly.Program, o molly.Options) (_ *molly.Question, err error) {
		if how.Stored, err = f.proof.load(t, f.sources, p, o, atLeastSafety); err != nil {
			return nil, err
		}
		return f.against.loadAndVerify(f.sources, how)(t, p, o)
	}
	e, err := f.begin(t, c, files) // also validates --limit
	if err != nil {
		return err
	}
	if f.prototype && f.against.given() {
		return usageError("--against cannot be combined with --format molly")
	}
	page.against = f.against.program
	f.options.All = true
	if err := f.checkListing(); err != nil {
		return usageError("%v", err)
	}
	f.warnUnused(c, e)
	log := &sample.Log{Strategy: f.options.Strategy, Limit: f.limit}
	var result verification.Result
	v, searchErr := log.Search(ctx, f.options, func(ctx context.Context, o verify.Options) (*verify.Verdict, error) {
		// A solver that could not minimize one counterexample would not list them all.
		o.All = e.Choice == nil || e.Choice.Verdict.Complete
		f.options.All = o.All
		result = e.verify(ctx, o)
		return result.Verdict, result.Err
	})
	if v == nil {
		return e.failed(searchErr)
	}
	if e.Choice.NoBounds() != nil { // the page has what is known of each invariant
		searchErr = cmp.Or(context.Cause(ctx), e.Choice.NoBounds())
	}
	if errors.Is(searchErr, context.Canceled) {
		return cli.Exit(exitInterrupted, fmt.Sprintf("interrupted after %s: no report was written", numeral.Count(v.Executions, "execution")))
	}
	e.warn(v.Warnings)
	f.against.noteUnused(e, v)
	page.cachedOnly = process.IsBound(searchErr)
	result.Verdict = v
	if searchErr == nil {
		result.Further = e.searchFurther(ctx, result)
	}
	shown, cancel := process.Late(ctx)
	defer cancel()
	if err := page.write(shown, e, f.options, result, log); err != nil {
		if cause := context.Cause(ctx); cause != nil {
			return cause
		}
		return err
	}
	e.Show(e.warnings)
	written := text.Written{
		Folder: f.dir, File: "index.html", Result: page.written, Choice: e.Choice, Stated: page.stated,
	}
	if f.prototype {
		written.File = "runs.json"
	}
	if page.written.Cut != nil {
		written.Cut = classify(page.written.Cut).Text
	}
	if searchErr != nil {
		written.Early = v.Reason
	}
	if err := text.Report(&e.Out, written); err != nil {
		return err
	}
	refutedPastLimit := len(v.Findings) > 0 && decide.TooLarge(searchErr)
	if (searchErr != nil && !refutedPastLimit) || page.written.Cut != nil || v.Inconclusive() != "" {
		return ended(exitInconclusive)
	}
	return nil
}

// checkProofFlag rejects the flags with which a report cannot use --proof.
func (f *reportFlags) checkProofFlag() error {
	switch {
	case f.proof.file == "":
	case f.options.Strategy != verify.Auto:
		return usageError("--proof cannot be combined with --strategy, because it replaces the search")
	case f.proof.isIn(f.dir):
		return usageError("-o %s: the report would replace the directory of --proof; choose another name", quote(f.dir))
	}
	return nil
}

// pageFlag holds the destination of an HTML report: --report, or -o of molly report.
type pageFlag struct {
	name  string
	dir   string
	limit int
	// prototype selects the original prototype's directory layout instead of a page.
	prototype  bool
	cachedOnly bool // a resource limit ended the search, so use only cached evaluations
	written    sample.Result
	stated     text.Stated
	coverage   *coverage.Result // shown on the page, if set
	tolerance  *molly.Tolerance // likewise
	against    *molly.Program   // a fixed spec to compare counterexamples with
}

func (f *pageFlag) register(c *cobra.Command, what string) {
	f.name, f.limit = "--report", molly.DefaultReported
	c.Flags().StringVar(&f.dir, "report", "", "write an HTML report of "+what+" to `dir`")
	cli.Writes(c.Flags(), "report", cli.ReportDirectory)
	completeDirectory(c, "report")
}

// validate checks, before any work is done, that the directory can be written.
func (f *pageFlag) validate() error {
	if f.dir == "" {
		return nil
	}
	layout := pages.Layout
	if f.prototype {
		layout = prototype.Layout
	}
	if err := layout.Check(f.dir); err != nil {
		return usageError("%s %v", f.name, err)
	}
	return nil
}

// watch makes a search log its executions, if a report is requested.
func (f *pageFlag) watch(o *verify.Options) *sample.Log {
	log := &sample.Log{Strategy: o.Strategy, Limit: f.limit}
	if f.dir != "" {
		log.Watch(o)
	}
	return log
}

// search runs a search under the context searching and writes its report under ctx. It does nothing
// if no report is requested.
func (f *pageFlag) search(searching, ctx context.Context, e *session, o verify.Options) error {
	if f.dir == "" {
		return nil
	}
	log := f.watch(&o)
	o.Earliest = true
	r := e.verify(searching, o)
	switch {
	case r.Verdict == nil:
		return e.failed(r.Err)
	case ctx.Err() != nil:
		return context.Cause(ctx)
	}
	return f.write(ctx, e, o, r, log)
}

// write writes the report of a search.
func (f *pageFlag) write(ctx context.Context, e *session, o verify.Options, r verification.Result, log *sample.Log) (err error) {
	if f.dir == "" {
		return nil
	}
	p := terminal.NewProgress(e.Stderr, 0)
	defer p.End()
	defer e.Backstop.Unfinished(nil)
	f.stated = f.state(ctx, e, r)
	f.written, err = e.Report(ctx, f.dir, r.Verdict, molly.ReportOptions{
		Limit: f.limit, Prototype: f.prototype, Log: log, Search: o, Warnings: e.warnings, KnownOnly: f.cachedOnly,
		Progress: func(number, of int) { p.Say(fmt.Sprintf("writing execution %d of %d", number, of)) },
		Large:    e.warnLarge, Begun: e.Backstop.Unfinished, Stated: &f.stated,
		Coverage: f.coverage, Tolerance: f.tolerance, Against: f.against,
	})
	switch {
	case isError[*atomicfile.Refused](err):
		return usageError("%s %v", f.name, err)
	case isError[*verify.ProgramError](err):
		return e.failed(err)
	}
	return err
}

// state returns what verify prints about a result.
func (f *pageFlag) state(ctx context.Context, e *session, r verification.Result) text.Stated {
	if e.Choice != nil && r.Choice == nil { // r lists the counterexamples under bounds that Molly chose
		r = verification.Run(ctx, e.Question, e.warnings, verification.Default())
	}
	var why text.Explained
	if !f.cachedOnly {
		why, _ = e.summarized(ctx, r.Verdict) // the page reports an error when it explains the same run
		r.Lengthen(ctx, &why)
	}
	return text.State(e.Subject(), r.Search, why)
}

// warnLarge warns that a report will be large.
func (e *session) warnLarge(bytes, executions int) {
	e.Show(dedalus.Diagnostics{dedalus.Warned("large-report",
		"the report will take about %d MB for %s; lower --limit to reduce it",
		(bytes+500_000)/1_000_000, numeral.Count(executions, "execution"))})
}
