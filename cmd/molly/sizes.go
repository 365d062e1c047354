package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"molly"
	"molly/dedalus"
	"molly/export/text"
	"molly/export/wire"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/decide"
	"molly/internal/front/bysize"
	"molly/internal/front/cli"
	"molly/internal/front/process"
	"molly/internal/front/render/searches"
	"molly/internal/front/terminal"
	"molly/internal/spec/roles"
	"molly/verify/prove"
)

// sizesFlag is --sizes. Without it, Counts is nil.
type sizesFlag struct{ roles.Sizes }

func (f *sizesFlag) register(c *cobra.Command) {
	c.Flags().Func("sizes", "check each of these numbers of nodes in a role: `ROLE=3,5,7` or ROLE=3..7", f.set)
}

func (f *sizesFlag) set(value string) (err error) {
	if f.Counts != nil {
		return errors.New("only one role can have several sizes; set the others with --role")
	}
	f.Sizes, err = roles.ParseSizes(value)
	return err
}

// rejectFlags returns a usage error if one of some flags is set, which apply to a single size.
func (f *sizesFlag) rejectFlags(c *cobra.Command, names ...string) error {
	for _, name := range names {
		if c.Flags().Changed(name) {
			return usageError("--sizes cannot be combined with --%s; select one size with --role", name)
		}
	}
	return nil
}

// sized is the ordinary result of a command for one size.
type sized struct {
	bysize.Result
	warnings dedalus.Diagnostics
	print    func(context.Context) error
	document func(context.Context, *wire.Size) error
}

// sizesRun is verify or prove for several sizes.
type sizesRun struct {
	*tool
	flags       *questionFlags
	certificate certificate
	verbose     bool
	search      func(context.Context, bysize.Problem, *prove.Result) (*sized, error)

	table   *bysize.Table
	results []*sized // of the first rows
}

func (r *sizesRun) run(c *cobra.Command, sizes roles.Sizes, files []string) error {
	if err := cmp.Or(checkBounds(c), r.certificate.validate()); err != nil {
		return err
	}
	program, err := r.load(r.flags.sources, files)
	if err != nil {
		return err
	}
	r.trace = &worktrace.Trace{}
	ctx, o := r.trace.Attach(c.Context()), options(r.flags.spec, r.flags.options)
	r.previewWarnings(r.flags.sources, program, o)
	if r.table, err = bysize.New(ctx, program, o, sizes); err != nil {
		return cmp.Or(context.Cause(ctx), usageError("--sizes: %s", text.SettingError(err)))
	}
	r.publish()
	if err := r.table.Check(ctx, r.searchRow, r.searchVariant, r.publish); err != nil && !process.IsBound(err) {
		return err
	}
	r.publish()
	if r.certificate.file != "" {
		var file []byte
		file, r.certificate.err = r.table.Certificate()
		if r.certificate.err == nil && program.Datalog().OnlyClaims() {
			r.certificate.err = errors.New("the spec has no invariant")
		} else if r.certificate.err == nil {
			r.certificate.save(file)
		}
	}
	shown, cancel := process.Late(ctx)
	defer cancel()
	if r.flags.sources.json {
		err = r.printJSON(shown)
	} else {
		err = r.printText(shown, program)
	}
	return cmp.Or(err, ended(r.code(context.Cause(ctx))))
}

func (r *sizesRun) searchRow(ctx context.Context, p bysize.Problem, smaller *prove.Result) (bysize.Result, error) {
	size := r.table.Describe(len(r.results))
	if terminal.Is(r.Stderr) {
		fmt.Fprintln(r.Stderr, "checking "+size)
	}
	ctx, end := worktrace.Begin(ctx, fmt.Sprint("size ", p.Size))
	defer end()
	result, err := r.search(ctx, p, smaller)
	if err != nil {
		return bysize.Result{}, err
	}
	r.results = append(r.results, result)
	return result.Result, nil
}

func (r *sizesRun) searchVariant(ctx context.Context, p bysize.Problem, _ *prove.Result) (bysize.Result, error) {
	// The counterexample is known, so this search must end by itself.
	ctx, cancel := meter.WithLimit(ctx, decide.DefaultEffort*meter.Second)
	defer cancel()
	ctx, end := worktrace.Begin(ctx, "larger quorum")
	defer end()
	result, err := r.search(ctx, p, nil)
	if err != nil {
		return bysize.Result{}, err
	}
	return result.Result, nil
}

// publish gives the backstop the finished rows.
func (r *sizesRun) publish() {
	var out bytes.Buffer
	if r.flags.sources.json {
		_ = wire.Encode(&out, r.table.Document()) // a buffer cannot fail
	} else {
		r.writeTable(&out)
	}
	refuted := r.table.Verdict() == bysize.Counterexample
	r.Backstop.Provisionally(func(cause error) ([]byte, int) {
		switch {
		case errors.Is(cause, context.Canceled):
			return out.Bytes(), exitInterrupted
		case refuted:
			return out.Bytes(), exitCounterexample
		}
		return out.Bytes(), exitInconclusive
	})
}

func (r *sizesRun) code(cause error) int {
	switch verdict := r.table.Verdict(); {
	case errors.Is(cause, context.Canceled):
		return exitInterrupted
	case verdict == bysize.Counterexample:
		return exitCounterexample
	case verdict == bysize.Inconclusive, r.certificate.err != nil:
		return exitInconclusive
	}
	return exitOK
}

func (r *sizesRun) writeTable(out *bytes.Buffer) {
	colour := text.Good
	switch r.table.Verdict() {
	case bysize.Counterexample:
		colour = text.Bad
	case bysize.Inconclusive:
		colour = text.Doubt
	}
	fmt.Fprintf(out, "%s: %s\n", r.style.Paint(colour, string(r.table.Verdict())), r.table.Sentence())
	_ = r.table.WriteRows(out) // a buffer cannot fail
}

// printText prints the table, and the whole result of the size that decides the verdict.
func (r *sizesRun) printText(ctx context.Context, program *molly.Program) error {
	var warnings dedalus.Diagnostics
	for _, result := range r.results {
		known := warnings
		for _, d := range result.warnings {
			isRepeated := func(earlier dedalus.Diagnostic) bool { return earlier.Code == d.Code && earlier.Pos == d.Pos }
			if !slices.ContainsFunc(known, isRepeated) {
				warnings = append(warnings, d)
			}
		}
	}
	r.Show(warnings)
	r.writeTable(&r.Out)
	if i := r.table.Weakest(); i < len(r.results) && !r.table.Rows[i].Idle {
		fmt.Fprintf(&r.Out, "\nWith %s:\n", r.table.Describe(i))
		if err := r.results[i].print(ctx); err != nil {
			return err
		}
	}
	if c := r.certificate; c.file != "" {
		subject := text.Subject{Files: program.Files, Include: program.Include, Define: r.table.CheckDefinitions(program)}
		if err := text.Certificate(&r.Out, r.style, subject, text.File{Name: c.file, Bytes: c.bytes}, c.err); err != nil {
			return err
		}
	}
	if r.verbose {
		return searches.Write(&r.Out, r.trace)
	}
	return nil
}

func (r *sizesRun) printJSON(ctx context.Context) error {
	out := r.table.Document()
	out.Certificate = r.certificate.json()
	for i, result := range r.results {
		if r.table.Rows[i].Idle {
			continue
		}
		if err := result.document(ctx, &out.Sizes[i]); err != nil {
			return err
		}
	}
	return wire.Encode(&r.Out, out)
}

// checkSizesFormat rejects the formats that have no table.
func (t *tool) checkSizesFormat() error {
	if t.Output.Format != cli.Text && t.Output.Format != cli.JSON {
		return usageError("--sizes has only the formats text and json")
	}
	return nil
}
