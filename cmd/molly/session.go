package main

import (
	"errors"
	"math"

	"github.com/spf13/cobra"

	"molly"
	"molly/dedalus"
	"molly/export/text"
	"molly/internal/front/cli"
	"molly/internal/front/verification"
	"molly/verify"
)

// session is a program with the setting in which a command runs it.
type session struct {
	*tool
	*molly.Question
	warnings dedalus.Diagnostics
	single   bool // the command runs one scenario
}

// begin loads the program and finds its setting.
func (t *tool) begin(s sources, o molly.Options, files []string) (*session, error) {
	program, err := t.load(s, files)
	if err != nil {
		return nil, err
	}
	q, err := program.Question(o)
	if err != nil {
		t.Show(program.Warnings)
		return nil, usageError("%s", text.SettingError(err))
	}
	return &session{tool: t, Question: q, warnings: verification.Warnings(q)}, nil
}

// warn adds what executions have shown.
func (e *session) warn(list []verify.Warning) {
	e.warnings = text.Warned(e.warnings, e.Program.Program, e.Setting, list)
}

// note adds a warning that is about no place of the program.
func (e *session) note(code, format string, args ...any) {
	e.warnings = append(e.warnings, dedalus.Warned(code, format, args...))
}

// failed is the end of a command that has no result. What is wrong with the program is rendered as
// the checks render theirs.
func (e *session) failed(err error) error {
	e.Show(e.warnings)
	var program *verify.ProgramError
	var narrow *verify.NarrowError
	switch {
	case errors.As(err, &program):
		e.Show(dedalus.Diagnostics{text.Overflow(e.Program.Program, program)})
		ending := "the program has no result under " + e.Spec.String()
		if !e.single {
			ending += "\nTo reproduce: " + e.Subject().Command("run", program.Scenario)
		}
		return cli.Exit(exitUsage, ending)
	case errors.As(err, &narrow):
		e.Show(dedalus.Diagnostics{text.Narrow(e.Program.Program, narrow)})
		return usageError("the target engine uses 32-bit integers (%d to %d), which this program overflows under %v",
			-math.MaxInt32, math.MaxInt32, e.Spec)
	}
	return err
}

// passed ends a command that checks only invariants and would otherwise exit with code 0.
func (e *session) passed() error {
	if why := e.Program.Unchecked(); why != "" {
		return cli.Exit(exitInconclusive, "inconclusive: "+why)
	}
	if e.Datalog().OnlyClaims() {
		return cli.Exit(exitInconclusive, "inconclusive: "+verify.NoInvariant+"; use molly verify to check claims")
	}
	return nil
}

// needsFiles is the check of the arguments of all commands that read a program.
func needsFiles(c *cobra.Command, args []string) error { return cobra.MinimumNArgs(1)(c, args) }
