package main

import (
	"github.com/spf13/cobra"

	"molly/failure"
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
}

// follow writes the trace of a scenario or opens it in the debugger. It does nothing if sc is nil.
func (p *traceFlags) follow(e *session, sc *failure.Scenario) error {
	if sc == nil || !p.debug && p.file == "" {
		return nil
	}
	tr, err := e.Question.Trace(e.Context(), *sc)
	if err != nil {
		return usageError("cannot convert the run to a trace: %v", err)
	}
	tr.Options = target.Options{Include: e.Program.Include, Define: e.Program.Define, EOT: &e.Spec.EOT, Nodes: e.Nodes}.Words(e.Program.Files)
	if p.file != "" {
		if err := tr.WriteFile(p.file); err != nil {
			return err
		}
	}
	if !p.debug {
		return nil
	}
	s, err := e.System(node.Any)
	if err != nil {
		return err
	}
	subject := target.Program(s, e.Program)
	subject.Words = tr.Options
	return subject.Debug(e.Context(), command.Debug{Path: tr, Tell: command.AnnounceDebugger(&e.Tool, true)})
}
