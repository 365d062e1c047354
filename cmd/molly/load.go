package main

import (
	"errors"
	"io/fs"

	"github.com/spf13/cobra"

	"molly"
	"molly/dedalus"
	"molly/internal/base/numeral"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/verify"
)

// sources holds the flags that control how a program is loaded.
type sources struct {
	include []string
	define  []string
	json    bool
	open    func(string) (fs.File, error) // see molly.Sources.Open

	invariants []string
	forOldFile bool // the program is for a certificate of an earlier release
}

func (s *sources) register(c *cobra.Command) {
	c.Flags().StringArrayVarP(&s.include, "include", "I", nil, "also search `directory` for included files (repeatable)")
	c.Flags().VarP(flagvalue.Constants{Define: &s.define}, "define", "D",
		"override a constant: `NAME=VALUE` (repeatable)")
	c.Flags().Var(flagvalue.Roles{Define: &s.define}, "role", "replace the nodes of a role (repeatable)")
	c.Flags().Var(flagvalue.Doubts{Define: &s.define}, dedalus.AcceptKey, "let the warnings with these codes not withhold a pass")
	flagvalue.Complete(c, dedalus.AcceptKey, dedalus.DoubtCodes()...)
	flagvalue.Complete(c, "define")
	flagvalue.Complete(c, "role")
	completeDirectory(c, "include")
	c.ValidArgsFunction = flagvalue.CompleteFiles
}

// registerInvariant adds --invariant, which load applies.
func (s *sources) registerInvariant(c *cobra.Command) {
	c.Flags().StringArrayVar(&s.invariants, "invariant", nil, "check only the invariant or claim called `NAME` (repeatable)")
	flagvalue.Complete(c, "invariant")
}

func (s *sources) registerJSON(c *cobra.Command) { cli.RegisterJSON(c, &s.json) }

// options combines the failure model flags with the search options that belong to a molly.Question.
func options(s flagvalue.Setting, o verify.Options) molly.Options {
	return molly.Options{Outcomes: o.Outcomes, Solver: o.Solver, MaxFacts: o.MaxFacts}.With(s.Settings())
}

// read loads the files as one program. The error is a *molly.LoadError or the context's.
func (t *tool) read(s sources, files []string) (*molly.Program, error) {
	from := molly.Sources{Include: s.include, Define: s.define, Stdin: t.Stdin, Open: s.open}
	if s.forOldFile {
		return from.LoadForOldFile(t.Context(), files...)
	}
	return from.Load(t.Context(), files...)
}

// load is like read, but prints the program's errors and applies --invariant. The caller prints the
// warnings.
func (t *tool) load(s sources, files []string) (*molly.Program, error) {
	program, err := t.read(s, files)
	if wrong, ok := errors.AsType[*molly.LoadError](err); ok {
		t.Show(wrong.Diagnostics)
		return nil, cli.Exit(exitUsage, numeral.Count(len(wrong.Diagnostics.Errors()), "error")+rangeHint(s, wrong.Diagnostics))
	}
	if wrong, ok := errors.AsType[*molly.DefinitionError](err); ok {
		if flag, _ := dedalus.DefinitionFlag(wrong.Text); flag != "-D" {
			return nil, usageError("%s: %s", flag, wrong.Problem)
		}
		return nil, usageError("--define: %v", err)
	}
	if err != nil {
		return nil, err
	}
	releaseLoader(program)
	if program, err = program.Select(s.invariants...); err != nil {
		return nil, usageError("--invariant: %v", err)
	}
	return program, nil
}
