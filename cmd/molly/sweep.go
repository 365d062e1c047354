package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/spf13/cobra"

	"molly"
	"molly/dedalus"
	"molly/failure"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/internal/front/terminal"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/sweep"
	"molly/verify"
)

type sweepFlags struct {
	sources sources
	nodes   flagvalue.Nodes
	wider   flagvalue.Wider
	crashes flagvalue.Interval
	maxEOT  int
	grid    bool
	each    bool
	shifts  flagvalue.Shifts
	journal string
	format  string
	options verify.Options
	picture cli.DrawFlag
	page    pageFlag

	crashesGiven bool
	raisesEOT    bool // see fitMaxEOT
}

func (t *tool) sweepCommand() *cobra.Command {
	f := sweepFlags{crashes: flagvalue.Interval{From: 0, To: 1}, format: "text"}
	c := specCommand("sweep FILE…", "Verify a spec under increasing bounds", &f, t.sweep)
	f.sources.register(c)
	f.sources.registerJSON(c)
	flags := c.Flags()
	flags.VarP(&f.nodes, "nodes", "N", "node names")
	flags.VarP(&f.crashes, "crashes", "c", "maximum number of crashes, or a range of maximums; a directive can raise the default")
	f.wider.Register(c)
	flags.IntVar(&f.maxEOT, "max-eot", 20, "largest EOT to try; the default rises if the runs without faults need more")
	flags.BoolVar(&f.grid, "grid", false, "verify every combination of EOT and EFF")
	flags.BoolVar(&f.each, "each", false, "sweep each file as a separate spec, and print one table")
	flags.Var(&f.shifts, "shift",
		"vary the time of a relation's facts, such as 'bcast@1..4' (repeat for all combinations)")
	flags.StringVar(&f.journal, "journal", "", "record results in `file` and resume from it")
	formats := []string{"text", "json", "latex"}
	flagvalue.Among(c, &f.format, "format", "output format", formats, formats...)
	chooseSolver(c, &f.options.Solver)
	chooseOutcomes(c, &f.options.Outcomes)
	registerSizeLimits(c, &f.options.MaxFacts)
	process.TimeFlag(c)
	f.picture.Register(c, "the first counterexample")
	f.picture.RegisterSize(c)
	f.page.register(c, "the first counterexample")
	return c
}

func (f *sweepFlags) validate(c *cobra.Command) error {
	if err := checkBounds(c); err != nil {
		return err
	}
	if f.sources.json && c.Flags().Changed("format") && f.format != "json" {
		return usageError("--json and --format %s are mutually exclusive", f.format)
	}
	f.sources.json = f.sources.json || f.format == "json"
	f.crashesGiven = c.Flags().Changed("crashes")
	f.raisesEOT = !c.Flags().Changed("max-eot") && !f.grid && !f.each && len(f.sweptInputs()) == 0
	if f.maxEOT < 1 || f.maxEOT > dedalus.LargestEOT {
		return usageError("--max-eot %d: must be between 1 and %d", f.maxEOT, dedalus.LargestEOT)
	}
	if f.grid || len(f.sweptInputs()) > 0 {
		if f.picture.Requested() {
			return usageError("--draw cannot be combined with --grid or --shift")
		}
		if f.page.dir != "" {
			return usageError("--report cannot be combined with --grid or --shift")
		}
	}
	for _, name := range []string{"grid", "shift", "journal", "draw", "report"} {
		if f.each && c.Flags().Changed(name) {
			return usageError("--each cannot be combined with --%s", name)
		}
	}
	return cmp.Or(f.picture.Validate(), f.page.validate())
}

// beginSweep loads a spec, with the options of its largest cell. By default, that has the crashes of the directive too.
func (t *tool) beginSweep(f *sweepFlags, s sources, files []string) (*session, error) {
	program, err := t.load(s, files)
	if err != nil {
		return nil, err
	}
	crashes := f.crashes.To
	if directed := program.Settings().Crashes; directed != nil && !f.crashesGiven {
		crashes = max(crashes, *directed)
	}
	largest := molly.Options{
		EOT: &f.maxEOT, EFF: &f.maxEOT, Crashes: &crashes, Nodes: f.nodes.List,
		Outcomes: f.options.Outcomes, Solver: f.options.Solver, MaxFacts: f.options.MaxFacts,
	}
	largest = largest.With(f.wider.Settings())
	if f.raisesEOT {
		t.fitMaxEOT(f, program, largest)
	}
	return t.newSession(program, largest, modestly)
}

// roundsForFaults is the time that a raised --max-eot leaves for faults and for recovery.
const roundsForFaults = 10

// fitMaxEOT raises the default of --max-eot if no path could begin below it. The bounds of largest point to that value.
func (t *tool) fitMaxEOT(f *sweepFlags, program *molly.Program, largest molly.Options) {
	s, err := program.UnlistedSetting(largest.Settings())
	if err != nil {
		return // it recurs
	}
	o := f.options
	o.Spec, o.Nodes = s.Spec, s.Nodes
	if needed := sweep.NeededEOT(t.Context(), program.Datalog(), o); needed > f.maxEOT {
		f.maxEOT = min(needed+roundsForFaults, dedalus.LargestEOT)
		t.Complain(fmt.Sprintf("note: the runs without faults need %d rounds, so the sweep uses --max-eot %d", needed, f.maxEOT))
	}
}

// plan returns the sweep up to some number of crashes.
func (f *sweepFlags) plan(crashes int) sweep.Plan {
	o := sweep.Options{MaxEOT: f.maxEOT, MinCrashes: f.crashes.From, MaxCrashes: crashes}
	return sweep.Plan{Options: o, Grid: f.grid}
}

func (t *tool) sweep(c *cobra.Command, f *sweepFlags, files []string) error {
	if err := f.validate(c); err != nil {
		return err
	}
	if f.each {
		return t.sweepEach(c.Context(), f, files)
	}
	e, err := t.beginSweep(f, f.sources, files)
	if err != nil {
		return err
	}
	plan := f.plan(e.Spec.Crashes)
	if plan.Variants, err = sweep.Variants(e.Datalog(), f.sweptInputs()); err != nil {
		return err
	}
	if f.journal != "" {
		if plan.Journal, err = e.OpenJournal(f.journal); err != nil {
			if isError[*fs.PathError](err) {
				err = fmt.Errorf("--journal: %w", err)
			}
			return err
		}
		defer plan.Journal.Close()
	}
	subject := e.sweptSubject(c.Context())
	e.Show(e.warnings)
	e.warnings = nil // already printed
	// emit prints and flushes part of the result, because a sweep is slow and partial results are
	// useful.
	emit := func(write func(io.Writer) error) {
		if !f.sources.json && f.format == "text" {
			_ = write(&e.Out) // writing to a buffer cannot fail
			_ = e.Flush()     // a write error is reported on exit
		}
	}
	emit(func(w io.Writer) error { return text.SweepTitle(w, subject, plan.Options) })
	var line *terminal.Progress
	result, err := e.SweepAll(c.Context(), plan, func(done sweep.Event) {
		line.End()
		emit(func(w io.Writer) error { return text.Swept(w, e.style, subject, plan.Options, done) })
		line = terminal.NewProgress(e.Stderr, 0)
		line.Say("checking the next bounds")
	})
	line.End()
	if err != nil {
		return err
	}
	if err := e.settleSweep(c.Context(), &subject, result); err != nil {
		return err
	}
	if err := f.reportAndDraw(c.Context(), *e, result.Witness()); err != nil {
		return err
	}
	emit(func(w io.Writer) error { return text.SweepConditions(w, e.style, subject, result) })
	emit(func(w io.Writer) error { return text.SweepEnd(w, e.style, f.grid, result.Stopped, f.journal) })
	if f.sources.json {
		if err := wire.Encode(&e.Out, e.sweepJSON(plan.Options, result, subject.Doubts)); err != nil {
			return err
		}
	}
	if f.format == "latex" {
		write := func(w io.Writer) error { return text.SweepLaTeX(w, subject, plan.Options, result) }
		if err := e.PrintLaTeX(write); err != nil {
			return err
		}
	}
	if unsafe := result.Unsafe(); unsafe != nil && sweepCode(result) == exitCounterexample {
		return cli.Exit(exitCounterexample, fmt.Sprintf("counterexample: under %v, %v violates a never invariant", unsafe.Spec, unsafe.Scenario))
	}
	outcome := cmp.Or(ended(sweepCode(result)), e.passed(subject.Doubts))
	if outcome == nil && hasVacuousGrid(result) {
		return cli.Exit(exitInconclusive, "inconclusive: "+vacuousGrid+"; raise --max-eot or --crashes, or check the preconditions")
	}
	return outcome
}

func (e *session) sweepJSON(o sweep.Options, r *sweep.Result, doubts verify.Doubts) wire.Sweep {
	j := wire.NewSweep(e.Program.Files, e.Nodes, o, r)
	j.Define, j.Unchecked = e.Program.Define, doubts.Describe()
	if j.Unchecked == "" && e.Datalog().OnlyClaims() {
		j.Unchecked = verify.NoInvariant
	}
	if j.Unchecked == "" && hasVacuousGrid(r) {
		j.Unchecked = vacuousGrid
	}
	if e.Outcomes == verify.FailureFree {
		j.Outcomes = "failure-free"
	}
	return j
}

// reportAndDraw handles --report and --draw for the first cell with a counterexample, if there is
// one.
func (f *sweepFlags) reportAndDraw(ctx context.Context, e session, broken *sweep.Cell) (err error) {
	var found *failure.Scenario
	if broken != nil && (f.page.dir != "" || f.picture.Requested()) {
		found = new(failure.Scenario)
		if e.Question, err = e.UnderForRun(ctx, broken.Spec, broken.Scenario...); err != nil {
			return err
		}
		if *found, err = e.Spec.Inputs.FindAll(broken.Scenario); err != nil {
			return err
		}
		if err := f.page.search(ctx, ctx, &e, f.options); err != nil { // the diagram reuses this search's evaluation
			return err
		}
	}
	err = e.drawFound(ctx, &f.picture, found)
	e.Show(e.warnings)
	if err == nil && broken == nil && f.page.dir != "" {
		e.Show(dedalus.Diagnostics{dedalus.Warned("nothing-reported",
			"--report: no counterexample, so no report was written")})
	}
	return err
}

// sweepCode returns the exit code of a sweep's most severe outcome.
func sweepCode(r *sweep.Result) int {
	switch {
	case errors.Is(r.Stopped, context.Canceled):
		return exitInterrupted
	case r.Has(sweep.Overflows), hasGridWithError(r):
		return exitUsage
	case r.Has(sweep.Broken), r.Unsafe() != nil:
		return exitCounterexample
	case r.Stopped != nil, r.Has(sweep.NoGoodRun), r.Has(sweep.Inconclusive):
		return exitInconclusive
	}
	return exitOK
}

func (f *sweepFlags) sweptInputs() (list []sweep.Shift) {
	for _, s := range f.shifts.List {
		list = append(list, sweep.Shift(s))
	}
	return list
}
