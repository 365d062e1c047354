package main

import (
	"cmp"
	"context"
	"errors"

	"github.com/spf13/cobra"

	"molly"
	"molly/internal/base/numeral"
	"molly/internal/base/worktrace"
	"molly/internal/decide"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/internal/front/terminal"
	"molly/internal/front/verification"
	"molly/internal/front/watch"
	"molly/internal/output/sample"
	"molly/internal/output/text"
	"molly/verify"
)

const strictUsage = "treat a counterexample just beyond the problem, or an unfinished check for a doubt, as inconclusive"

type verifyFlags struct {
	searchFlags
	strict      bool
	allRounds   bool
	effort      int
	further     flagvalue.YesNo
	diagram     bool
	verbose     bool
	certificate certificate
	picture     cli.DrawFlag
	page        pageFlag
	path        traceFlags
	against     againstFlag
	table       tableFlags

	// These are for watch.
	preview func(context.Context, *molly.Program, molly.Options) // precedes the search; may be nil
	found   *report                                              // the result
	// recovery limits the search for the recovery time.
	recovery decide.RecoverySearch
}

func (t *tool) verifyCommand() *cobra.Command {
	var f verifyFlags
	c := specCommand("verify FILE…", "Find a counterexample, or certify that none exists", &f, t.verify)
	f.registerSearch(c)
	t.RegisterFormats(c, &f.sources.json, cli.Text, cli.JSON, cli.SARIF, cli.GitHub, cli.LaTeX)
	t.RegisterWerror(c)
	o := &f.options
	f.registerStrategy(c,
		"with --all, group counterexamples that differ only by renaming symmetric nodes")
	flags := c.Flags()
	flags.BoolVar(&o.All, "all", false, "list all minimal counterexamples, smallest first")
	flagvalue.Choose(c, &o.IgnoreNegation, "negation", "ldfi: treatment of negation", verify.ParseIgnoreNegation, "exact", "ignore")
	flags.BoolVar(&f.strict, "strict", false, strictUsage)
	flags.BoolVar(&f.allRounds, "all-rounds", false,
		"minimize over all rounds, even if a large spec violates never early")
	flags.BoolVar(&o.NoMinimize, "no-minimize", false,
		"report the first counterexample found, without proving it minimal")
	flags.BoolVar(&f.diagram, "diagram", false,
		"print the message diagram even if the output exceeds 40 lines")
	flags.Lookup("diagram").Hidden = true // --verbose includes it
	flags.BoolVar(&f.verbose, "verbose", false,
		"print every step of the cause and the message diagram, or the witnesses and the size of a pass; and the work of each search")
	f.registerReach(c)
	f.table.register(c)
	f.against.register(c)
	f.sources.registerWithout(c)
	f.certificate.register(c)
	f.picture.Register(c, "the counterexample")
	f.picture.RegisterSize(c)
	f.page.register(c, "the result")
	f.path.register(c, "the counterexample")
	return c
}

func (t *tool) verify(c *cobra.Command, f *verifyFlags, files []string) error {
	defer relaxCollector()()
	t.trace = &worktrace.Trace{}
	ctx := t.trace.Attach(c.Context())
	if err := f.checkCombinations(); err != nil {
		return err
	}
	t.Output.Fold = !f.verbose && c.Flags().Lookup("verbose") != nil // watch lacks the flag
	table, err := f.table.request(t, c, f.sources, files)
	if err != nil {
		return err
	} else if table != nil {
		return t.verifyTable(c, f, table)
	}
	how := molly.ChooseOptions{Effort: f.effort, Seed: f.options.Seed, Recovery: f.recovery}
	f.choose = func(t *tool, p *molly.Program, o molly.Options) (*molly.Question, error) {
		if f.preview != nil {
			f.preview(ctx, p, o)
		}
		how := how
		how.Observer = f.observer(t, p)
		if !f.showsWitnesses(p, t.Output.Format) {
			how.AnyWitnesses = true
		}
		return f.against.loadAndVerify(f.sources, how)(t, p, o)
	}
	e, err := f.begin(t, c, files)
	if err != nil {
		return err
	}
	if err := f.resolve(c, e); err != nil {
		return err
	}
	r := f.newReport(e, t.Output.Format)
	log := f.page.watch(&r.options)
	r.outcome = e.verify(ctx, r.options)
	r.verdict = r.outcome.Verdict
	if r.verdict == nil {
		return e.failed(r.outcome.Err)
	}
	if f.strict {
		r.further(ctx)
		r.outcome.MakeStrict(ctx)
	}
	f.found = r
	e.warnings = r.outcome.Warnings
	f.against.noteUnused(e, r.verdict)
	if errors.Is(context.Cause(ctx), watch.ErrChanged) {
		return watch.ErrChanged
	}
	if err := r.settle(ctx); err != nil {
		return err
	}
	if f.page.dir != "" {
		r.further(ctx) // the page states its result
	}
	f.page.cachedOnly = process.IsBound(r.outcome.Err)
	shown, cancel := process.Late(ctx)
	defer cancel()
	if err := f.writeFiles(shown, r, log); err != nil {
		return err
	}
	if t.Output.Format != cli.JSON {
		r.Show(r.warnings)
	}
	code := r.code(ctx)
	if err := r.print(shown); err != nil {
		return err
	}
	if err := f.path.follow(e, firstFound(r.verdict)); err != nil {
		return err
	}
	if code != exitOK { // a pass stands if the user interrupts an optional search
		code = r.code(ctx)
	}
	if t.Output.Format == cli.Text || t.Output.Format == cli.GitHub {
		err = r.lookFurther(ctx, code)
	}
	if err == nil && f.verbose && t.Output.Format == cli.Text {
		err = text.Searches(&t.Out, t.trace)
	}
	return cmp.Or(err, r.certificate.ended(code))
}

// showsWitnesses reports whether the output of a proof has the runs that reach its claims, or depends on them.
func (f *verifyFlags) showsWitnesses(p *molly.Program, format cli.Format) bool {
	writesFiles := f.page.dir != "" || f.certificate.file != ""
	return (format != cli.Text && format != cli.LaTeX) || f.verbose || writesFiles || p.Datalog().OnlyClaims()
}

// checkCombinations rejects invalid and conflicting flags before the program is loaded.
func (f *verifyFlags) checkCombinations() error {
	if err := f.checkListing(); err != nil {
		return usageError("%v", err)
	}
	if f.options.NoMinimize && (f.options.All || f.allRounds) {
		return usageError("--no-minimize cannot be combined with --all or --all-rounds")
	}
	if err := cmp.Or(f.picture.Validate(), f.page.validate()); err != nil {
		return err
	}
	if err := f.against.implyAsWritten(f.sources, !f.options.All); err != nil {
		return err
	}
	if f.against.given() && f.options.All {
		return usageError("--against cannot be combined with --all; molly report --against compares several counterexamples")
	}
	return nil
}

// resolve completes the options once the program is loaded, and warns about flags without effect.
func (f *verifyFlags) resolve(c *cobra.Command, e *session) error {
	if err := f.certificate.checkClaims(e); err != nil {
		return err
	}
	f.page.against = f.against.program
	f.options.IgnoreNegation = f.options.IgnoreNegation && f.options.Strategy == verify.LDFI
	f.options.Earliest = !f.allRounds
	if f.picture.Style().Width > 0 && !f.picture.Requested() {
		return usageError("--width with a unit requires --draw")
	} else if f.picture.Style().Width > 0 && f.options.Width == 0 {
		c.Flags().Lookup("width").Changed = false // it is not the option of --strategy ldfi
	}
	f.warnUnused(c, e)
	if e.Choice != nil && !f.options.All {
		e.warnings = append(e.warnings, unusedFlags(c, "searches with EOT and EFF",
			"strategy", "solver", "max-executions", "no-minimize", "all-rounds")...)
	}
	return nil
}

// newReport returns a report that has the options of the search, but no verdict yet.
func (f *verifyFlags) newReport(e *session, format cli.Format) *report {
	r := &report{session: e, options: f.options, diagram: f.diagram || f.verbose, certificate: f.certificate}
	r.verbose = f.verbose
	r.against = f.against.program
	r.looksFurther = f.further.Value || (!f.further.Given && (format == cli.Text || f.strict))
	if f.options.All && format != cli.SARIF {
		r.list = &listing{report: r, json: f.sources.json}
		r.options.Progress = r.list.onEvent
	}
	return r
}

// writeFiles writes the certificate, the figure and the page, if they were requested.
func (f *verifyFlags) writeFiles(ctx context.Context, r *report, log *sample.Log) error {
	e := r.session
	if err := r.certificate.write(ctx, e, r.result()); err != nil {
		return err
	}
	if err := e.drawAgainst(ctx, &f.picture, firstFound(r.verdict), r.against); err != nil {
		if ctx.Err() == nil {
			return err
		}
		e.warnNotWritten("nothing-drawn", "--draw", context.Cause(ctx)) // the verdict is still printed
	}
	if err := f.page.write(ctx, e, r.options, r.outcome, log); err != nil {
		if ctx.Err() == nil {
			return err
		}
		e.warnNotWritten("nothing-reported", f.page.name, context.Cause(ctx))
	} else if f.page.written.Cut != nil {
		e.note("cut-report", "--report: only %s written: %s", numeral.Count(f.page.written.Shown, "execution"), classify(f.page.written.Cut).Text)
	}
	return nil
}

// settle saves a brief version of the verdict, to be printed if the time limit expires while it is
// being explained.
func (r *report) settle(ctx context.Context) error {
	if r.list != nil {
		return nil // the counterexamples so far are already printed
	}
	before := r.Output // the full result counts the warnings again
	code, err := r.printBrief(ctx)
	r.tool.Settle(code)
	r.Output = before
	return err
}

// printBrief prints the whole output of a command that has no time for more than its verdict, and
// returns its exit code.
func (r *report) printBrief(ctx context.Context) (code int, err error) {
	brief := *r
	brief.brief = true
	if r.certificate.file != "" {
		brief.certificate.err = errors.New("time limit exceeded")
	}
	if r.Output.Format >= cli.SARIF {
		r.Show(r.warnings)
	} else {
		r.Raise(r.warnings)
	}
	err = brief.print(ctx)
	code = r.Counted(r.code(ctx))
	if r.Output.Format == cli.SARIF {
		r.Log(&cli.Outcome{Code: code})
	}
	return code, err
}

// warnNotWritten warns that a flag's output was not written because of a timeout.
func (e *session) warnNotWritten(code, flag string, why error) {
	e.note(code, "%s: nothing was written: %s", flag, classify(why).Text)
}

// search is verify for commands that need only the verdict.
func (e *session) search(ctx context.Context, o verify.Options) (*verify.Verdict, error) {
	r := e.verify(ctx, o)
	return r.Verdict, r.Err
}

// verify searches for counterexamples and shows its progress.
func (e *session) verify(ctx context.Context, o verify.Options) verification.Result {
	tell := o.Progress
	var p progress
	if tell == nil || !terminal.Is(e.Stdout) { // otherwise the list itself shows progress
		p = newProgress(e.tool, o)
		defer p.End()
	}
	o.Progress = func(ev verify.Event) {
		p.Tell(ev)
		if tell != nil {
			tell(ev)
		}
	}
	return verification.Run(ctx, e.Question, e.warnings, o)
}

// report holds the result of a search and the options for printing it.
type report struct {
	*session
	options verify.Options
	verdict *verify.Verdict
	outcome verification.Result
	brief   bool // print the verdict without its explanation
	diagram bool // print the message diagram regardless of length
	verbose bool // see text.Explained.Verbose

	looksFurther bool
	list         *listing // nil without --all
	certificate  certificate
	against      *molly.Program // nil without --against

	announced bool // the headline is printed already
}

// code returns the exit code.
func (r *report) code(ctx context.Context) int {
	switch grade := r.verdict.Grade(); {
	case errors.Is(context.Cause(ctx), context.Canceled):
		return exitInterrupted
	case r.certificate.unwritable:
		return exitUsage
	case grade == verify.GradeViolated:
		return exitCounterexample
	case !grade.Passes(), r.certificate.err != nil:
		return exitInconclusive
	}
	return exitOK
}
