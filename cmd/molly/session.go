package main

import (
	"context"
	"errors"
	"math"

	"github.com/spf13/cobra"

	"molly"
	"molly/dedalus"
	"molly/internal/front/cli"
	"molly/internal/front/process"
	"molly/internal/front/verification"
	"molly/internal/output/text"
	"molly/verify"
)

// session is a loaded program with the failure model and nodes that a command uses.
type session struct {
	*tool
	*molly.Question
	warnings dedalus.Diagnostics
	single   bool // the command runs one scenario

	// The latest result of summarized.
	explainedVerdict *verify.Verdict
	explanation      text.Explained
}

// Subject is [molly.Question.Subject], and lets a result suggest a table.
func (e *session) Subject() text.Subject {
	s := e.Question.Subject()
	s.Arguments = e.args
	if e.suggestsRanges {
		s.Variable = e.Source().Program
	}
	return s
}

// summarized is [molly.Question.Summarized], but finds the cause only once for a page and the text beside it.
func (e *session) summarized(ctx context.Context, v *verify.Verdict) (text.Explained, error) {
	if e.explainedVerdict == v {
		return e.explanation, nil
	}
	why, err := e.Summarized(ctx, v)
	if err == nil {
		e.explainedVerdict, e.explanation = v, why
	}
	return why, err
}

// begin loads the program and resolves its failure model and nodes.
func (t *tool) begin(s sources, o molly.Options, files []string) (*session, error) {
	program, err := t.load(s, files)
	if err != nil {
		return nil, err
	}
	return t.newSession(program, o, modestly)
}

// newSession resolves the failure model and nodes of a loaded program.
func (t *tool) newSession(program *molly.Program, o molly.Options, choose chooser) (*session, error) {
	q, err := choose(t, program, o)
	if wrong, ok := errors.AsType[*molly.BoundsError](err); ok {
		e, invalid := t.newSession(program, o.With(dedalus.SettingsOf(wrong.Spec, nil)), withoutSearch)
		if invalid != nil {
			return nil, invalid
		}
		e.Chosen = true
		e.warnings = verification.Warnings(e.Question)
		return nil, e.failed(wrong.Err)
	}
	if isError[*cli.Outcome](err) || isError[*verify.InternalError](err) || process.IsBound(err) {
		return nil, err
	}
	if err != nil {
		t.Show(program.Warnings)
		return nil, usageError("%s", text.SettingError(err))
	}
	return &session{tool: t, Question: q, warnings: verification.Warnings(q)}, nil
}

// warn adds the warnings from executions.
func (e *session) warn(list []verify.Warning) {
	e.warnings = text.Warned(e.warnings, e.Program.Program, e.Setting, list)
}

// note adds a warning without a source position.
func (e *session) note(code, format string, args ...any) {
	e.warnings = append(e.warnings, dedalus.Warned(code, format, args...))
}

// failed ends a command that has no result. It prints the warnings, and prints an evaluation error
// as a diagnostic.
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
		if program.Inconclusive() {
			return cli.Exit(exitInconclusive, "inconclusive: "+ending)
		}
		return cli.Exit(exitUsage, ending)
	case errors.As(err, &narrow):
		e.Show(dedalus.Diagnostics{text.Narrow(e.Program.Program, narrow)})
		return usageError("the target engine uses 32-bit integers (%d to %d), which this program overflows under %v",
			-math.MaxInt32, math.MaxInt32, e.Spec)
	}
	return err
}

// doubts returns those of molly verify, for a command that has evaluated all runs without a violation. It adds their warnings.
func (e *session) doubts(ctx context.Context) (verify.Doubts, error) {
	r := verification.Run(ctx, e.Question, e.warnings, verify.Options{Strategy: verify.Symbolic, NoMinimize: true})
	if r.Err != nil {
		return nil, r.Err
	}
	e.warnings = r.Warnings
	return r.Doubts, nil
}

// passed ends a command that checks only invariants and would otherwise exit with code 0.
func (e *session) passed(doubts verify.Doubts) error {
	if doubts != nil {
		return cli.Exit(exitInconclusive, "inconclusive: "+doubts.Describe())
	}
	if e.Datalog().OnlyClaims() {
		return cli.Exit(exitInconclusive, "inconclusive: "+verify.NoInvariant+"; use molly verify to check claims")
	}
	return nil
}

// needsFiles validates the arguments of a command that reads a program.
func needsFiles(c *cobra.Command, args []string) error { return cobra.MinimumNArgs(1)(c, args) }

// specCommand returns a command that calls run with its flags and at least one file.
func specCommand[F any](use, short string, flags *F, run func(*cobra.Command, *F, []string) error) *cobra.Command {
	return &cobra.Command{
		Use:   use,
		Short: short,
		Args:  needsFiles,
		RunE:  func(c *cobra.Command, files []string) error { return run(c, flags, files) },
	}
}

// completeDirectory makes the shell complete a flag with directory names.
func completeDirectory(c *cobra.Command, flag string) {
	if err := c.MarkFlagDirname(flag); err != nil {
		panic(err)
	}
}
