package main

import (
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"molly"
	"molly/dedalus"
	"molly/internal/front/cli"
	"molly/internal/front/process"
	"molly/internal/output/text"
	"molly/internal/output/wire"
)

func (t *tool) lintCommand() *cobra.Command {
	var s sources
	c := &cobra.Command{
		Use:   "lint FILE…|DIR…",
		Short: "Report likely mistakes in a spec",
		Args:  needsFiles,
		RunE:  func(_ *cobra.Command, names []string) error { return t.lint(s, names) },
	}
	s.register(c)
	t.RegisterOutput(c, &s.json)
	process.MemoryFlag(c)
	process.TimeFlag(c)
	return c
}

// lint prints the diagnostics, even if a resource limit stopped it early.
func (t *tool) lint(s sources, names []string) error {
	var suggestions dedalus.Diagnostics
	var unevaluated []string
	found, err := molly.Sources{
		Include: s.include, Define: s.define, Stdin: t.Stdin,
		Suggest:     func(list dedalus.Diagnostics) { suggestions = list },
		Unevaluated: func(p *molly.Program) { unevaluated = append(unevaluated, p.Name()) },
	}.Lint(t.Context(), names...)
	found = t.Raise(found)
	code := exitOK
	if found.HasErrors() {
		code = exitUsage
	} else if slices.ContainsFunc(found, func(d dedalus.Diagnostic) bool { return d.Class() == dedalus.Doubt }) {
		code = exitInconclusive
	}
	if s.json {
		if err == nil {
			err = wire.Encode(&t.Out, wire.NewLint(found))
		}
	} else {
		t.Show(found)
		if err == nil && t.Output.Format != cli.SARIF {
			for _, d := range suggestions {
				fmt.Fprintf(&t.Out, "%v: %v: %s\n", d.Pos, d.Severity, d.Message)
			}
			for _, name := range unevaluated {
				fmt.Fprintf(&t.Out, "%s: note: only the static checks ran, because eot or eff is not set; "+
					"molly verify and molly coverage check its runs\n", name)
			}
			err = text.Linted(&t.Out, found)
		}
	}
	if err != nil {
		return err
	}
	return ended(code)
}
