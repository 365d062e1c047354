package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"molly"
	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/decide"
	"molly/internal/front/cli"
	"molly/internal/front/grid"
	"molly/internal/front/process"
	"molly/internal/front/terminal"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/verify/prove"
)

// cellResult is the ordinary result of a command for one cell.
type cellResult struct {
	grid.Result
	session  *session
	print    func(context.Context) error
	document func(context.Context) (grid.Searched, error)
}

// tableRun is verify or prove for several values of some settings.
type tableRun struct {
	*tool
	*tableRequest
	flags       *questionFlags
	certificate certificate
	verbose     bool
	hasCaps     bool
	search      func(context.Context, *tool, grid.Problem, *prove.Result) (*cellResult, error)

	table     *grid.Table
	warnings  dedalus.Diagnostics
	printers  map[int]func(context.Context) error // by cell, if only a size varies
	documents map[int]grid.Searched
}

func (r *tableRun) run(c *cobra.Command) error {
	if err := checkBounds(c); err != nil {
		return err
	}
	r.trace = &worktrace.Trace{}
	ctx := r.trace.Attach(c.Context())
	if err := r.prepare(ctx); err != nil {
		return err
	}
	r.publish()
	finished := func(cell int) error { return r.finish(ctx, cell) }
	searches := grid.Searches{Cell: r.searchCell, Silent: r.silentSearch(), Variant: r.searchVariant}
	if err := r.table.Check(ctx, searches, finished); err != nil && !process.IsBound(err) {
		return err
	}
	r.publish()
	if r.certificate.file != "" {
		var file []byte
		file, r.certificate.err = r.table.Certificate()
		if r.certificate.err == nil && r.program.Datalog().OnlyClaims() {
			r.certificate.err = errors.New("the spec has no invariant")
		} else if r.certificate.err == nil {
			r.certificate.save(file)
			for _, cell := range r.table.Cells {
				if cell.Verdict == grid.Proved {
					r.certificate.further = append(r.certificate.further, cell.Proof.Network.Proofs...)
				}
			}
		}
	}
	shown, cancel := process.Late(ctx)
	defer cancel()
	return cmp.Or(r.print(shown), r.certificate.ended(r.code(context.Cause(ctx))))
}

// prepare creates the table, so that an invalid value is reported before any search.
func (r *tableRun) prepare(ctx context.Context) (err error) {
	r.printers, r.documents = map[int]func(context.Context) error{}, map[int]grid.Searched{}
	r.table, err = grid.New(ctx, r.program, options(r.flags.spec, r.flags.options), r.axes)
	invalid, atPoint := errors.AsType[*grid.PointError](err)
	wrong, inSpec := errors.AsType[*molly.LoadError](err)
	switch {
	case err == nil:
		r.table.NoReplay = r.hasCaps
		r.previewWarnings(r.flags.sources, r.table.Cells[0].Program, r.table.Cells[0].Options)
		return nil
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case inSpec:
		r.Show(wrong.Diagnostics.Errors())
		return usageError("the spec is invalid with %s", invalid.Values)
	case atPoint && r.axes.OnlySizes():
		return usageError("--sizes: %s", text.SettingError(invalid.Err))
	case atPoint:
		return usageError("with %s: %s", invalid.Values, text.SettingError(invalid.Err))
	}
	return usageError("%v", err)
}

func (r *tableRun) searchCell(ctx context.Context, p grid.Problem, nearest *prove.Result) (grid.Result, error) {
	result, err := r.searchWith(ctx, r.tool, p, nearest)
	if err != nil && !process.IsBound(err) && classify(err).Code == exitInconclusive {
		// A limit of one cell says nothing about the others.
		return grid.Result{Verdict: grid.Inconclusive, Reason: classify(err).Text}, nil
	}
	return result, err
}

// silentSearch returns a search that gives each cell its own tool, whose output is discarded.
func (r *tableRun) silentSearch() grid.Search {
	format := r.Output.Format
	return func(ctx context.Context, p grid.Problem, nearest *prove.Result) (grid.Result, error) {
		silent := newTool(r.Within(ctx))
		silent.Stdout, silent.Stderr = io.Discard, io.Discard
		silent.Output.Format, silent.args = format, r.args
		return r.searchWith(ctx, silent, p, nearest)
	}
}

// searchWith searches with some tool. The result prints with that of the command.
func (r *tableRun) searchWith(ctx context.Context, t *tool, p grid.Problem, nearest *prove.Result) (grid.Result, error) {
	values := r.table.Axes.Describe(p.Point)
	if terminal.Is(r.Stderr) {
		fmt.Fprintln(r.Stderr, "checking "+values)
	}
	name := values
	if r.axes.OnlySizes() {
		name = fmt.Sprint("size ", p.Point[0])
	}
	ctx, end := worktrace.Begin(ctx, name)
	defer end()
	result, err := r.search(ctx, t, p, nearest)
	if err != nil {
		return grid.Result{}, err
	}
	result.session.tool, result.Detail = r.tool, result
	return result.Result, nil
}

func (r *tableRun) searchVariant(ctx context.Context, p grid.Problem, _ *prove.Result) (grid.Result, error) {
	// The counterexample is known, so this search must end by itself.
	ctx, cancel := meter.WithLimit(ctx, decide.DefaultEffort*meter.Second)
	defer cancel()
	ctx, end := worktrace.Begin(ctx, "larger quorum")
	defer end()
	result, err := r.search(ctx, r.tool, p, nil)
	if err != nil {
		return grid.Result{}, err
	}
	return result.Result, nil
}

// finish keeps only the part of a cell's result that the output needs, because a search can hold much memory.
func (r *tableRun) finish(ctx context.Context, cell int) (err error) {
	r.publish()
	result, searched := r.table.Cells[cell].Detail.(*cellResult)
	if !searched {
		return nil
	}
	r.table.Cells[cell].Detail = nil
	known := r.warnings
	for _, d := range result.session.warnings {
		isRepeated := func(earlier dedalus.Diagnostic) bool { return earlier.Code == d.Code && earlier.Pos == d.Pos }
		if !slices.ContainsFunc(known, isRepeated) {
			r.warnings = append(r.warnings, d)
		}
	}
	switch {
	case r.table.Cells[cell].Overruled:
	case r.Output.Format == cli.JSON:
		shown, cancel := process.Late(ctx)
		defer cancel()
		r.documents[cell], err = result.document(shown)
	case r.axes.OnlySizes():
		r.printers[cell] = result.print
	}
	return err
}

// publish gives the backstop the finished cells.
func (r *tableRun) publish() {
	var out bytes.Buffer
	_ = r.writeTable(&out, nil, nil) // a buffer cannot fail
	refuted := r.table.Verdict() == grid.Counterexample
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

func (r *tableRun) code(cause error) int {
	switch verdict := r.table.Verdict(); {
	case errors.Is(cause, context.Canceled):
		return exitInterrupted
	case r.certificate.unwritable:
		return exitUsage
	case verdict == grid.Counterexample:
		return exitCounterexample
	case verdict == grid.Inconclusive, r.certificate.err != nil:
		return exitInconclusive
	}
	return exitOK
}

func (r *tableRun) writeTable(out *bytes.Buffer, documents map[int]grid.Searched, certificate *wire.Written) error {
	switch r.Output.Format {
	case cli.JSON:
		return wire.Encode(out, r.table.Document(documents, certificate))
	case cli.LaTeX:
		return r.table.WriteLaTeX(out)
	}
	return r.table.WriteText(out, r.style)
}

// print prints the table. If only a size varies, the whole result of the one that decides the verdict follows.
func (r *tableRun) print(ctx context.Context) error {
	if r.Output.Format != cli.JSON {
		r.Show(r.warnings)
	}
	if err := r.writeTable(&r.Out, r.documents, r.certificate.json()); err != nil {
		return err
	}
	if r.Output.Format == cli.LaTeX && r.certificate.err != nil {
		r.Complain("no certificate: " + text.NoCertificate(r.certificate.err))
	}
	if r.Output.Format != cli.Text {
		return nil
	}
	if i := r.table.Weakest(); r.printers[i] != nil {
		fmt.Fprintf(&r.Out, "\nWith %s:\n", r.table.Axes.Describe(r.table.Cells[i].Point))
		if err := r.printers[i](ctx); err != nil {
			return err
		}
	}
	if c, p := r.certificate, r.program; c.file != "" {
		subject := text.Subject{Files: p.Files, Include: p.Include, Define: r.table.CheckDefinitions(p)}
		if err := c.print(r.tool, subject); err != nil {
			return err
		}
	}
	if r.verbose {
		return text.Searches(&r.Out, r.trace)
	}
	return nil
}
