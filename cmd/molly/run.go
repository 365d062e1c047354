package main

import (
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"molly/dedalus"
	"molly/eval"
	"molly/failure"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/internal/output/text"
	"molly/verify"
)

type runFlags struct {
	scenarioFlags
	clingo    string // file with clingo's answer, which names the faults
	relations []string
	at        flagvalue.Number
	changes   bool
	format    runFormat
	path      traceFlags
}

func (t *tool) runCommand() *cobra.Command {
	var f runFlags
	c := specCommand("run FILE…", "Run one execution and print its relations and messages", &f, t.run)
	f.register(c)
	f.sources.registerWithout(c)
	f.sources.registerJSON(c)
	flags := c.Flags()
	flags.StringVar(&f.clingo, "from-clingo", "",
		"take the faults from the last answer in a clingo output `file` (- for standard input)")
	flags.StringSliceVar(&f.relations, "relation", nil, "show only these `relations`, such as log,ack (repeatable)")
	flags.Var(&f.at, "at", "show only this time")
	f.format.register(c)
	f.path.register(c, "the execution")
	flags.BoolVar(&f.changes, "changes", false, "show only the tuples added and removed at each time")
	flagvalue.Complete(c, "relation")
	flagvalue.Complete(c, "at")
	return c
}

func (t *tool) run(c *cobra.Command, f *runFlags, files []string) error {
	if err := f.chooseFormat(c); err != nil {
		return err
	}
	f.rounds = f.at.Value
	if f.clingo != "" {
		f.choose = bySuggesting
	}
	e, err := f.begin(t, c, files)
	if err != nil {
		return err
	}
	answered := c.Flags().Changed("from-clingo")
	scenario := f.scenario
	if answered {
		scenario = f.answer
	}
	sc, err := scenario(e)
	if err != nil {
		return err
	}
	x := &execution{session: e}
	if x.view, err = f.view(e); err != nil {
		return err
	}
	e.single = true
	if x.Judged, err = e.noteRun(e.RunCompact(t.Context(), sc)); err != nil {
		return err
	}
	if answered && len(x.Violated) == 0 {
		e.warnings = append(e.warnings, text.Disagreement())
	}
	if err := f.format.print(x); err != nil {
		return err
	}
	if err := f.path.follow(x.session, &sc); err != nil {
		return err
	}
	if ended := context.Cause(t.Context()); ended != nil {
		return ended // the output may be incomplete
	}
	if len(x.Violated) > 0 {
		return ended(exitCounterexample)
	}
	if e.Unfinished != nil {
		return cli.Exit(exitInconclusive, fmt.Sprintf("unknown: %v\nSet EOT to check only the first rounds.", e.Unfinished))
	}
	return nil
}

// execution is a run and the selection of it to print.
type execution struct {
	session *session
	*verify.Judged
	view eval.View
}

// execute runs one scenario and adds the run's warnings to the session's.
func (e *session) execute(ctx context.Context, sc failure.Scenario) (*verify.Judged, error) {
	return e.noteRun(e.Run(ctx, sc))
}

// noteRun adds the warnings of a run to the session's, or describes its error.
func (e *session) noteRun(x *verify.Judged, err error) (*verify.Judged, error) {
	if err != nil {
		return nil, e.failed(err)
	}
	e.warn(x.Warnings())
	isNever := func(v verify.Violation) bool { return v.Relation == x.Run.Program().Never }
	if slices.ContainsFunc(x.Violated, isNever) { // no later round can undo the violation
		e.warnings = slices.DeleteFunc(e.warnings, func(d dedalus.Diagnostic) bool { return d.Code == "horizon" })
	}
	for _, f := range x.Run.Unoffered() {
		e.note("unused-flag", "--%s %s has no effect: it is not an option at time %d of this run", f.Kind.Flag(), quote(f.Flag()), f.Time)
	}
	return x, nil
}

// view returns the relations and times that the flags select.
func (f *runFlags) view(e *session) (eval.View, error) {
	v, err := e.View(f.relations...)
	v.Changes = f.changes
	if err == nil && f.at.Given {
		if f.at.Value < 1 || f.at.Value > e.Spec.EOT {
			return v, usageError("--at %d: must be between 1 and EOT = %d", f.at.Value, e.Spec.EOT)
		}
		v.Times = []int{f.at.Value}
	}
	return v, err
}

// answer parses the scenario in clingo's output.
func (f *runFlags) answer(e *session) (failure.Scenario, error) {
	if f.faults.Given() {
		return nil, usageError("--from-clingo cannot be combined with fault flags such as --omit and --crash")
	}
	name := text.Quote(f.clingo)
	if f.clingo == "-" {
		name = "standard input"
		if slices.Contains(e.Program.Files, "-") {
			return nil, usageError("standard input cannot be both the program and clingo's output")
		}
	}
	output, err := e.ReadFile(f.clingo)
	switch {
	case process.IsBound(err):
		return nil, err
	case err != nil:
		return nil, usageError("--from-clingo: %v", err)
	}
	sc, err := e.Answer(output)
	if err != nil {
		return nil, usageError("--from-clingo: %s: %v", name, err)
	}
	return sc, nil
}
