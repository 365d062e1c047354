package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"molly/internal/base/worktrace"
	"molly/internal/decide"
	"molly/internal/decide/claim"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/front/grid"
	"molly/internal/front/proving"
	"molly/internal/front/terminal"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/verify"
	"molly/verify/prove"
)

// unboundedFlags are the flags that prove and compile --to aiger share.
type unboundedFlags struct {
	prove.Options
	lacksSettle bool          // see [decide.LacksSettle]
	hasDoubt    bool          // no proof will count
	finished    *prove.Result // the part that an interrupt would print, or nil
}

func (f *unboundedFlags) register(c *cobra.Command) {
	flags := c.Flags()
	flags.BoolVar(&f.Settle, "settle", false, "allow crashes only until EFF instead of until EOT")
	flags.Func("cap", "cover only runs in which a counter stays at most N: `RELATION=N` (repeatable)", f.Caps.Set)
	flags.IntVar(&f.MaxValues, "max-values", prove.DefaultMaxValues, "give up on a counter that takes more than `N` values")
	flagvalue.Complete(c, "cap")
}

// begin loads a program without requiring bounds, and completes the options.
func (f *unboundedFlags) begin(t *tool, c *cobra.Command, q *questionFlags, files []string) (*session, error) {
	q.spec.EOT, q.spec.EFF = flagvalue.Number{}, flagvalue.Number{}
	if err := cmp.Or(q.spec.EOT.Set("1"), q.spec.EFF.Set("0")); err != nil {
		return nil, err
	}
	e, err := q.begin(t, c, files)
	if err != nil {
		return nil, err
	}
	f.adopt(c, e)
	return e, nil
}

// adopt completes the options for a session, and gives that the warnings of a proof.
func (f *unboundedFlags) adopt(c *cobra.Command, e *session) {
	e.warnings = proving.Warnings(e.Question, unusedFlags(c, "bounded searches such as verify", "eot", "eff"))
	f.Options = proving.Options(e.Question, f.Options)
	f.hasDoubt = verify.DoubtsIn(e.Program.Program, e.warnings) != nil
}

// showProgress reports progress until the returned function is called.
func (f *unboundedFlags) showProgress(t *tool) (end func()) {
	line := terminal.NewProgress(t.Stderr, 0)
	start, noted := time.Now(), ""
	f.Progress = func(p prove.Progress) {
		// The remaining search may never end, so even a log must show what is known.
		if note := f.slowNote(p); note != "" && note != noted && time.Since(start) > recoveryPatience {
			noted = note
			line.End()
			fmt.Fprintln(t.Stderr, note)
			line = terminal.NewProgress(t.Stderr, 0)
		}
		line.At(0, func() string { return proving.DescribeProgress(p) })
	}
	return func() { line.End() }
}

// slowNote returns the note for a slow proof, or "".
func (f *unboundedFlags) slowNote(p prove.Progress) string {
	const hint = "  hint: lemmas, which suit large specs, prove progress only with --settle"
	note := provedSoFar(f.finished)
	switch {
	case f.hasDoubt:
		return ""
	case !f.lacksSettle || p.Proved:
		return note
	case note == "":
		return "note: nodes can crash until EOT\n" + hint
	}
	return note + "\n" + hint
}

// provedSoFar returns a note on the finished part of a proof, or "".
func provedSoFar(r *prove.Result) string {
	if r == nil || r.Doubts != nil {
		return ""
	}
	note := "note: " + claim.UnderCaps(r.Options.Caps)
	if r.Verdict == prove.Proved {
		return note + "the spec is proved to recover; the search for the least recovery time continues\n" +
			"  hint: Ctrl-C or --timeout ends it, and prints the proof"
	}
	return note + "the never invariants are proved; the search continues for the other properties\n" +
		"  hint: Ctrl-C or --timeout ends it, and prints the proved invariants"
}

const recoveryPatience = 5 * time.Second

type proveFlags struct {
	questionFlags
	unbounded   unboundedFlags
	showProof   bool
	verbose     bool
	certificate certificate
	table       tableFlags
}

func (t *tool) proveCommand() *cobra.Command {
	var f proveFlags
	f.searches = true
	c := specCommand("prove FILE…", "Prove the invariant for runs of any length", &f, t.prove)
	f.register(c)
	t.RegisterFormats(c, &f.sources.json, cli.Text, cli.JSON, cli.LaTeX)
	t.RegisterWerror(c)
	f.unbounded.register(c)
	f.table.register(c)
	f.sources.registerWithout(c)
	f.certificate.register(c)
	flags := c.Flags()
	flags.Bool("strict", false, "no effect: a proof passes only if each check for a doubt has finished")
	flags.BoolVar(&f.showProof, "show-proof", false, "print the inductive invariant")
	flags.BoolVar(&f.verbose, "verbose", false, "print the details of the result, and the work of each search")
	flags.Lookup("eot").Hidden, flags.Lookup("eff").Hidden = true, true
	return c
}

func (t *tool) prove(c *cobra.Command, f *proveFlags, files []string) error {
	table, err := f.table.request(t, c, f.sources, files)
	if err != nil {
		return err
	} else if table != nil {
		return t.proveTable(c, f, table)
	}
	start := time.Now()
	e, err := f.unbounded.begin(t, c, &f.questionFlags, files)
	if err != nil {
		return err
	}
	if err := f.certificate.checkClaims(e); err != nil {
		return err
	}
	t.trace = &worktrace.Trace{}
	ctx := t.trace.Attach(c.Context())
	a, end := f.newAttempt(c, e)
	f.reportInterim(e, a)
	err = a.Run(ctx, f.unbounded.Options)
	end()
	if err == nil {
		a.Proof.ShowInvariant, a.Proof.Elapsed = f.showProof, time.Since(start)
		err = f.conclude(ctx, e, a)
	}
	e.Question, e.warnings = a.Question, a.Warnings
	if err != nil {
		return e.failed(err)
	}
	if !f.sources.json {
		e.Show(e.warnings)
	}
	a.Proof.Elapsed = time.Since(start)
	code := f.code(ctx, a.Proof)
	err = f.print(e, a)
	if err == nil && f.verbose && !f.sources.json {
		err = text.Searches(&e.Out, t.trace)
	}
	return cmp.Or(err, f.certificate.ended(code))
}

// newAttempt completes the options of the search, and shows its progress until end is called.
func (f *proveFlags) newAttempt(c *cobra.Command, e *session) (_ *proving.Attempt, end func()) {
	end = f.unbounded.showProgress(e.tool)
	f.unbounded.PreferClauses = f.showProof
	f.unbounded.SearchLonger = c.Flags().Changed("timeout")
	f.unbounded.lacksSettle = decide.LacksSettle(e.Datalog(), f.unbounded.Options)
	a := &proving.Attempt{Question: e.Question, Warnings: e.warnings}
	a.HidesWitnesses = !f.sources.json && !f.verbose && !e.Datalog().OnlyClaims()
	a.OnlyAsWritten = f.table.has(grid.Size) || f.unbounded.hasDoubt
	return a, end
}

// conclude minimizes the counterexample of the search, or writes its certificate.
func (f *proveFlags) conclude(ctx context.Context, e *session, a *proving.Attempt) error {
	e.Question, e.warnings = a.Question, a.Warnings
	if a.Proof.Verdict != prove.Counterexample {
		f.certificate.writeProof(e, a.Proof.Result)
		return nil
	}
	if f.certificate.file != "" {
		f.certificate.err = errors.New("prove certifies only proofs; use verify --certificate for a counterexample")
	}
	before := e.Output // the final result counts the warnings again
	if err := f.print(e, a); err != nil {
		return err
	}
	e.tool.Settle(e.Counted(exitCounterexample))
	e.Output = before
	e.refutation.Store(new(decide.Refutation(e.Datalog(), a.Proof.Witness.Spec, a.Proof.Witness.Violated)))
	return a.Minimize(ctx, e.search, f.sources.json)
}

func (f *proveFlags) print(e *session, a *proving.Attempt) error {
	c := f.certificate
	if f.sources.json {
		out := a.Document()
		out.Certificate, out.Warnings = c.json(), wire.Diagnostics(e.Raise(e.warnings))
		out.Searches = wire.SearchesOf(e.trace)
		return wire.Encode(&e.Out, out)
	}
	proof := a.Proof
	proof.Why.Verbose = f.verbose && proof.Verdict != prove.Counterexample
	if err := text.Prove(&e.Out, e.style, e.Subject(), proof); err != nil {
		return err
	}
	return c.print(e.tool, e.Subject())
}

func (f *proveFlags) code(ctx context.Context, proof text.Proof) int {
	switch {
	case errors.Is(context.Cause(ctx), context.Canceled):
		return exitInterrupted
	case f.certificate.unwritable:
		return exitUsage
	case proof.Verdict == prove.Counterexample:
		return exitCounterexample
	case !proof.Grade().Passes(), f.certificate.err != nil:
		return exitInconclusive
	}
	return exitOK
}
