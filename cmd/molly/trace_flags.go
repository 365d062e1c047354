package main

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"molly/failure"
	"molly/internal/base/atomicfile"
	"molly/internal/front/cli"
	"molly/internal/front/command"
	"molly/internal/front/target"
	"molly/node"
)

// traceFlags holds --debug and --trace, which convert an execution to a trace of node steps.
type traceFlags struct {
	debug bool
	file  string
}

func (p *traceFlags) register(c *cobra.Command, what string) {
	c.Flags().BoolVar(&p.debug, "debug", false, "open "+what+" in the debugger")
	c.Flags().StringVar(&p.file, "trace", "", "write "+what+" to a trace `file` for molly debug --open")
	cli.Writes(c.Flags(), "trace", atomicfile.Trace)
}

// follow writes the trace of a scenario or opens it in the debugger. It does nothing if sc is nil.
func (p *traceFlags) follow(e *session, sc *failure.Scenario) error {
	if sc == nil || (!p.debug && p.file == "") {
		return nil
	}
	ctx := e.Context()
	tr, t, err := target.Record(ctx, e.Question, *sc)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case err != nil && p.file != "":
		return usageError("--trace: %s was not written, because it would not replay: %v\nTo reproduce the run: %s",
			p.file, err, e.Subject().Command("run", *sc))
	case err != nil:
		return debugUnsavable(e, *sc, err)
	}
	defer t.Close()
	if p.file != "" {
		if err := tr.WriteFile(p.file); err != nil {
			return err
		}
	}
	if !p.debug {
		return nil
	}
	return t.Debug(ctx, command.Debug{Path: tr, Tell: command.AnnounceDebugger(&e.Tool, true)})
}

// debugUnsavable opens a run that has no replayable trace. The nodes run the program with the
// rules for its faults, which the header of a trace cannot name.
func debugUnsavable(e *session, sc failure.Scenario, why error) error {
	tr, err := e.Question.Trace(e.Context(), sc)
	if err != nil {
		return usageError("cannot convert the run to a trace: %v", err)
	}
	s, err := e.System(node.Any)
	if err != nil {
		return err
	}
	why = fmt.Errorf("the debugger cannot save this run, because the trace would not replay: %w", why)
	e.Complain(why.Error())
	return target.Program(s, e.Program).Debug(e.Context(), command.Debug{
		Path: tr, Tell: command.AnnounceDebugger(&e.Tool, true), Unsavable: why,
	})
}
