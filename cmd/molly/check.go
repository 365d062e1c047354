package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"molly"
	"molly/dedalus"
	"molly/internal/base/numeral"
	"molly/internal/front/cli"
	"molly/internal/front/process"
	"molly/internal/output/text"
	"molly/internal/output/wire"
)

// notVerified follows "ok", which a newcomer would otherwise take for a verdict.
const notVerified = "This checks syntax and types, not invariants. To check those, run molly verify."

func (t *tool) checkCommand() *cobra.Command {
	var s sources
	c := &cobra.Command{
		Use:   "check FILE…",
		Short: "Check a spec for syntax and type errors",
		Args:  needsFiles,
		RunE:  func(_ *cobra.Command, files []string) error { return t.check(s, files) },
	}
	s.register(c)
	t.RegisterOutput(c, &s.json)
	process.MemoryFlag(c)
	process.TimeFlag(c)
	return c
}

func (t *tool) check(s sources, files []string) error {
	program, err := t.read(s, files)
	if ended := context.Cause(t.Context()); ended != nil {
		return ended // while loading a large file or waiting for standard input
	}
	var found dedalus.Diagnostics
	var wrong *molly.LoadError
	switch {
	case errors.As(err, &wrong):
		found = wrong.Diagnostics
	case err != nil:
		return err
	default:
		found = program.Findings()
	}
	if t.Output.Format == cli.JSON {
		found = t.Raise(found)
		if err := wire.Encode(&t.Out, wire.NewCheck(!found.HasErrors(), found)); err != nil || program != nil {
			return err
		}
		return ended(exitUsage)
	}
	t.Show(found)
	switch {
	case program == nil:
		return usageError("%s, %s", numeral.Count(len(found.Errors()), "error"), numeral.Count(len(found.Warnings()), "warning"))
	case t.Output.Format == cli.SARIF, t.Counted(exitOK) != exitOK:
		return nil // the diagnostics are the whole output
	}
	if err := text.Sound(&t.Out, t.style, program.Datalog(), len(found.Warnings())); err != nil {
		return err
	}
	_, err = fmt.Fprintln(&t.Out, notVerified)
	return err
}
