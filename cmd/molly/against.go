package main

import (
	"context"

	"github.com/spf13/cobra"

	"molly"
	"molly/failure"
)

// againstFlag names a fixed spec on which a counterexample is replayed.
type againstFlag struct {
	file    string
	program *molly.Program // nil without the flag
}

func (f *againstFlag) register(c *cobra.Command) {
	c.Flags().StringVar(&f.file, "against", "", "replay the counterexample on the fixed spec in `file`, and show the deciding step")
}

// load reads the fixed spec with the same -I, -D and --invariant as the spec itself.
func (f *againstFlag) load(t *tool, s sources) (err error) {
	if f.file == "-" {
		return usageError("--against cannot read standard input")
	}
	if f.file != "" && f.program == nil {
		f.program, err = t.load(s, []string{f.file})
	}
	return err
}

// noteProblem warns if a figure of a scenario cannot mark a deciding step.
func (f *againstFlag) noteProblem(ctx context.Context, e *session, sc failure.Scenario) error {
	if f.program == nil {
		return nil
	}
	result, err := e.Against(ctx, sc, f.program)
	if err != nil {
		return err
	}
	if problem := result.Problem(); problem != "" {
		e.note("unused-flag", "--against: %s", problem)
	}
	return nil
}
