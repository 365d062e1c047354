package main

import (
	"context"
	"errors"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"molly"
	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/lazy"
	"molly/internal/base/setting"
	"molly/verify"
	"molly/viz/view"
)

// againstFlag names a fixed spec on which a counterexample is replayed.
type againstFlag struct {
	file    string         // "" for the spec itself
	define  []string       // the constants of the fix, as NAME=VALUE
	program *molly.Program // nil without the flag
	// asWritten means that --without implies the flag.
	asWritten bool
}

var constantDefinition = lazy.Regexp(`^[A-Za-z_][\w.?]*=`)

func (f *againstFlag) register(c *cobra.Command) {
	const usage = "replay the counterexample on the `fix`, a file or CONSTANT=VALUE, and show the deciding step"
	c.Flags().Func("against", usage, func(text string) error {
		if _, err := os.Stat(text); err != nil && constantDefinition().MatchString(text) {
			f.define = setting.Redefine(f.define, text)
		} else {
			f.file = text
		}
		return nil
	})
}

func (f *againstFlag) given() bool { return f.file != "" || f.define != nil || f.asWritten }

// load reads the fix of a spec with the same -I, -D and --invariant as the spec itself.
func (f *againstFlag) load(t *tool, s sources, spec *molly.Program) (err error) {
	if !f.given() || f.program != nil {
		return nil
	}
	if f.asWritten {
		f.program = spec.AsWritten()
		return nil
	}
	files := spec.Files
	if f.file != "" {
		files = []string{f.file}
	}
	if slices.Contains(files, "-") {
		return usageError("--against cannot read standard input")
	}
	info, missing := os.Stat(f.file)
	if missing != nil && declares(spec, f.file) {
		return usageError("--against: constant %s needs a value, as in --against %[1]s=VALUE", f.file)
	}
	rereadable := missing != nil || info.Mode().IsRegular() // a bundled spec is, but a pipe is not
	if f.file != "" && len(s.define) > 0 && rereadable {
		s.define = t.declaredIn(files, s)
	}
	s.define = setting.Redefine(s.define, f.define...)
	if f.program, err = t.load(s, files); err != nil {
		return err
	}
	sameValue := func(a, b dedalus.Constant) bool { return a.Value == b.Value }
	if f.file == "" && slices.EqualFunc(spec.Constants(), f.program.Constants(), sameValue) {
		return usageError("--against: the spec already has %s; set the flawed value with -D, "+
			"and the fixed value with --against", strings.Join(f.define, " "))
	}
	return nil
}

// declaredIn returns the definitions of s, except those of constants that a fix no longer declares.
// The spec itself declares them all, so none is a typo.
func (t *tool) declaredIn(fix []string, s sources) []string {
	program, err := t.read(sources{include: s.include}, fix)
	if err != nil {
		return s.define // loading reports the error, unless these definitions avoid it
	}
	return slices.DeleteFunc(slices.Clone(s.define), func(d string) bool {
		name, _, _ := strings.Cut(d, "=")
		flag, _ := dedalus.DefinitionFlag(d)
		return flag == "-D" && !declares(program, name)
	})
}

func declares(p *molly.Program, constant string) bool {
	return slices.ContainsFunc(p.Constants(), func(k dedalus.Constant) bool { return k.Name == constant })
}

// noteUnused reports that a search left nothing to replay, because the user could take its pass for
// a verdict on the fix. A script may pass the flag in any case, so this is not a warning.
func (f *againstFlag) noteUnused(e *session, v *verify.Verdict) {
	if f.program == nil || f.asWritten || len(v.Findings) > 0 {
		return
	}
	note := dedalus.Warned("unused-flag", "--against: there is no counterexample to replay, so the fix was not checked")
	note.Severity = dedalus.Info
	note.Hint = "give the flawed spec as the argument, and its fix with --against"
	e.warnings = append(e.warnings, note)
}

// noteProblem warns if a figure of a scenario cannot mark a deciding step.
func (f *againstFlag) noteProblem(ctx context.Context, e *session, sc failure.Scenario) error {
	if f.program == nil {
		return nil
	}
	result, err := e.Against(ctx, sc, f.program)
	if f.asWritten && errors.Is(err, view.ErrNothingViolated) { // the user has given a run that is no attack
		return nil
	} else if err != nil {
		return err
	}
	if problem := result.Problem(); problem != "" && f.asWritten {
		e.note("unused-flag", "--without: no step is marked: %s", problem)
	} else if problem != "" {
		e.note("unused-flag", "--against: %s", problem)
	}
	return nil
}
