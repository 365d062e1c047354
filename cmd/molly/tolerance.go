package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"molly"
	"molly/dedalus"
	"molly/internal/base/nearest"
	"molly/internal/decide"
	"molly/internal/decide/tolerance"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/internal/front/terminal"
	"molly/internal/front/verification"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/verify"
)

type toleranceFlags struct {
	searchFlags
	how     molly.ToleranceOptions
	require []string
	format  string
	page    pageFlag
	proof   proofFlag
}

// toleranceSpec is one argument of molly tolerance.
type toleranceSpec struct {
	session *session
	source  *molly.Program // without the rewriting for its own failure model
	table   *molly.Tolerance
}

func (s toleranceSpec) tolerated() text.Tolerated {
	return text.Tolerated{Subject: s.session.Subject(), Table: s.table}
}

func (t *tool) toleranceCommand() *cobra.Command {
	f := toleranceFlags{format: "text"}
	c := specCommand("tolerance FILE…", "Find the kinds of faults that a spec tolerates", &f, t.tolerance)
	f.register(c)
	flags := c.Flags()
	flags.StringSliceVar(&f.require, "require", nil, "fail unless these `ROWS` hold, such as crashes=1,async (repeatable)")
	flags.DurationVar(&f.how.RowTime, "timeout-each", 0,
		"leave a row undecided after this `time` (0: no limit), instead of after the work that --effort allows")
	flags.IntVar(&f.how.Effort, "effort", 1, "let the searches of each row take `N` times the default work")
	formats := []string{"text", "json", "markdown", "latex"}
	flagvalue.Among(c, &f.format, "format", "output format", formats, formats...)
	flagvalue.Complete(c, "require", "own", "loss", "crashes=1", "restarts", "delay", "duplication", "async", "pauses", "skew", "combined")
	f.page.register(c, "the table")
	f.proof.register(c)
	return c
}

// maxEffort keeps the work limit of a proof from overflowing.
const maxEffort = decide.MaxEffort

func (f *toleranceFlags) validate(c *cobra.Command, files []string) error {
	switch {
	case f.sources.json && c.Flags().Changed("format") && f.format != "json":
		return usageError("--json and --format %s are mutually exclusive", f.format)
	case f.how.RowTime < 0:
		return usageError("--timeout-each %v: must not be negative", f.how.RowTime)
	case f.how.Effort < 1 || f.how.Effort > maxEffort:
		return usageError("--effort %d: must be between 1 and %d", f.how.Effort, maxEffort)
	case f.page.dir != "" && len(files) > 1:
		return usageError("--report takes one spec, but %d were given", len(files))
	case f.proof.file != "" && len(files) > 1:
		return usageError("--proof takes one spec, but %d were given", len(files))
	case f.proof.isIn(f.page.dir):
		return usageError("--report %s: the report would replace the directory of --proof; choose another name", quote(f.page.dir))
	}
	if f.sources.json {
		f.format = "json"
	}
	if c.Flags().Changed("timeout-each") {
		f.how.RowTime = cmp.Or(f.how.RowTime, -1)
	}
	return cmp.Or(checkBounds(c), f.page.validate())
}

func (t *tool) tolerance(c *cobra.Command, f *toleranceFlags, files []string) error {
	defer relaxCollectorForMutants()()
	if err := f.validate(c, files); err != nil {
		return err
	}
	specs := make([]toleranceSpec, len(files))
	for i, file := range files {
		err := f.load(t, file, &specs[i])
		if err != nil && len(files) > 1 && classify(err).Code == exitUsage {
			return usageError("%s: %s\nmolly tolerance reads each file as a separate spec.", file, classify(err).Text)
		}
		if err != nil {
			return err
		}
	}
	ctx, start := c.Context(), time.Now()
	for i := range specs {
		if err := f.analyze(ctx, &specs[i], len(specs) == 1 && f.format == "text"); err != nil {
			return err
		}
	}
	limit := context.Cause(ctx)
	if err := f.print(t, specs, limit == nil, time.Since(start)); err != nil {
		return err
	}
	if err := f.writePage(ctx, specs[0]); err != nil {
		return err
	}
	return f.outcome(specs, limit)
}

// load reads a spec and checks that its table has the required rows.
func (f *toleranceFlags) load(t *tool, file string, s *toleranceSpec) (err error) {
	if s.source, err = t.load(f.sources, []string{file}); err != nil {
		return err
	}
	stored, err := f.proof.load(t, f.sources, s.source, options(f.spec, f.options), ownRow)
	if err != nil {
		return err
	}
	f.how = tolerance.WithProof(stored, f.how)
	choose := requiringBounds(tolerance.Choosing(f.how))
	t.previewWarnings(f.sources, s.source, options(f.spec, f.options))
	if s.session, err = t.newSession(s.source, options(f.spec, f.options), choose); err != nil {
		return err
	}
	names := tolerance.RowNames(s.session.Spec, s.session.Nodes)
	for _, name := range f.require {
		if !slices.Contains(names, name) {
			return usageError("--require: there is no row %q%s\nThe rows are %s",
				name, nearest.Question(nearest.Word(name, names)), strings.Join(names, ", "))
		}
	}
	return nil
}

func (f *toleranceFlags) analyze(ctx context.Context, s *toleranceSpec, streams bool) (err error) {
	line := terminal.NewProgress(s.session.Stderr, 0)
	how := f.how
	how.Progress = func(done, total int, running []string) {
		if len(running) > 0 {
			line.Say(fmt.Sprintf("%s: %d of %d rows, checking %s", s.source.Name(), done, total, strings.Join(running, ", ")))
		}
	}
	if streams {
		how = tolerance.OnBreak(func(row *tolerance.Row) {
			line.End()
			fmt.Fprintf(&s.session.Out, "%s\n  To reproduce: %s\n\n",
				tolerance.DescribeBreak(row), s.tolerated().Command(row))
			_ = s.session.Flush() // the error recurs with the table
			line = terminal.NewProgress(s.session.Stderr, 0)
		}, how)
	}
	s.table, err = s.session.Tolerance(ctx, how)
	line.End()
	if errors.Is(err, tolerance.ErrNoInvariant) {
		s.session.Show(s.session.warnings)
		return cli.Exit(exitInconclusive, "nothing to check: "+s.source.Name()+" has no invariant")
	}
	if s.table == nil {
		return s.session.failed(err)
	}
	s.session.warn(s.table.Warnings)
	return nil
}

func (f *toleranceFlags) print(t *tool, specs []toleranceSpec, complete bool, elapsed time.Duration) error {
	if f.format == "json" {
		out := wire.Tolerance{Schema: wire.Schema, Complete: complete, Elapsed: wire.Seconds(elapsed)}
		for _, s := range specs {
			table := verification.ToleranceTable(s.source.Name(), s.tolerated())
			table.Warnings = wire.Diagnostics(s.session.warnings)
			out.Tables = append(out.Tables, table)
		}
		return wire.Encode(&t.Out, out)
	}
	var tables []text.Tolerated
	var warnings dedalus.Diagnostics
	for _, s := range specs {
		tables, warnings = append(tables, s.tolerated()), append(warnings, s.session.warnings...)
	}
	t.Show(warnings)
	switch f.format {
	case "markdown":
		return text.ToleranceMarkdown(&t.Out, tables)
	case "latex":
		return t.PrintLaTeX(func(w io.Writer) error { return text.ToleranceLaTeX(w, tables) })
	}
	return text.Tolerance(&t.Out, t.style, tables)
}

// writePage writes the report of verify for the own model, with the table. If the own model breaks,
// the report has the bounds of the counterexample.
func (f *toleranceFlags) writePage(ctx context.Context, s toleranceSpec) (err error) {
	if f.page.dir == "" {
		return nil
	}
	f.page.tolerance = s.table
	if own := s.table.Own(); own.Verdict == tolerance.Breaks && own.Decisive().Spec.EOT > s.session.Spec.EOT {
		broken := own.Decisive()
		if s.session.Question, err = s.session.UnderForRun(ctx, broken.Spec, broken.Scenario...); err != nil {
			return err
		}
	}
	shown, cancel := process.Late(ctx)
	defer cancel()
	f.page.cachedOnly = ctx.Err() != nil
	return f.page.search(shown, shown, s.session, verify.Options{Spec: s.session.Spec, Nodes: s.session.Nodes})
}

// outcome returns the exit code, with a message for each required row that does not hold.
func (f *toleranceFlags) outcome(specs []toleranceSpec, limit error) error {
	code := exitOK
	var unmet []string
	for _, s := range specs {
		switch own := s.table.Own(); {
		case own.Verdict == tolerance.Breaks:
			code = exitCounterexample
		case own.Verdict == tolerance.Undecided, s.table.InDoubt(own), s.table.Unproved(own), s.table.ChecksNothing():
			code = cmp.Or(code, exitInconclusive)
		}
		for _, name := range f.require {
			row := s.table.Row(name)
			why := s.table.Unmet(row)
			if why == "" {
				continue
			}
			unmet = append(unmet, fmt.Sprintf("%s: the required row %s %s", s.source.Name(), name, why))
			if row.Verdict == tolerance.Breaks {
				code = exitCounterexample
			}
			code = cmp.Or(code, exitInconclusive)
		}
	}
	if errors.Is(limit, context.Canceled) || (limit != nil && code != exitCounterexample) {
		return limit
	}
	return cli.Exit(code, strings.Join(unmet, "\n")).OrNil()
}
