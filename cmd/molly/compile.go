package main

import (
	"cmp"
	"context"
	"slices"

	"github.com/spf13/cobra"

	"molly/dedalus/rewrite"
	"molly/failure"
	"molly/internal/front/flagvalue"
	"molly/internal/front/terminal"
	"molly/verify/prove"
)

type compileFlags struct {
	scenarioFlags
	engine    engine
	unbounded unboundedFlags
	recovery  int
}

// engine is the target language of compile.
type engine uint8

const (
	toDatalog engine = iota
	toASP
	toSouffle
	toAIGER
)

func (t *tool) compileCommand() *cobra.Command {
	var f compileFlags
	c := specCommand("compile FILE…", "Translate a spec to Datalog, clingo, Soufflé or AIGER", &f, t.compile)
	f.register(c)
	flagvalue.Among(c, &f.engine, "to", "target language", []string{"datalog", "asp", "souffle", "aiger"}, toDatalog, toASP, toSouffle, toAIGER)
	f.unbounded.register(c)
	c.Flags().IntVar(&f.recovery, "recovery", 0, "check pre and post from `K` rounds after EFF")
	return c
}

func (t *tool) compile(c *cobra.Command, f *compileFlags, files []string) error {
	if f.engine == toAIGER {
		return t.aiger(c, f, files)
	}
	t.Show(unusedFlags(c, "--to aiger", "recovery", "settle", "cap", "max-values"))
	if f.engine == toDatalog {
		return t.rewrite(c, f, files)
	}
	if f.engine == toASP {
		f.choose = bySuggesting
	}
	e, err := f.begin(t, c, files)
	if err != nil {
		return err
	}
	var program string
	if f.engine == toASP {
		e.warnings = append(e.warnings, unusedFlags(c, "--to souffle", faultFlags()...)...)
		program, err = e.ASP(t.Context())
	} else {
		e.single = true
		sc, wrong := f.scenario(e)
		if wrong != nil {
			return wrong
		}
		e.warnings = append(e.warnings, unusedFlags(c, "--to asp", "outcomes")...)
		program, err = e.Souffle(t.Context(), sc)
	}
	err = cmp.Or(err, context.Cause(t.Context()))
	if err != nil {
		return e.failed(err)
	}
	e.Show(e.warnings)
	t.Printf("%s", program)
	return nil
}

// aiger prints the transition system of prove.
func (t *tool) aiger(c *cobra.Command, f *compileFlags, files []string) error {
	if terminal.Is(t.Stdout) {
		return usageError("AIGER is a binary format: redirect the output to a file, as in > model.aig")
	}
	f.faults.Prepare()
	e, err := f.unbounded.begin(t, c, &f.questionFlags, files)
	if err != nil {
		return err
	}
	e.Show(append(e.warnings, unusedFlags(c, "--to souffle", faultFlags()...)...))
	end := f.unbounded.showProgress(t)
	file, err := prove.AIGER(t.Context(), e.Datalog(), f.unbounded.Options, f.recovery)
	end()
	t.Printf("%s", file)
	return err
}

// rewrite prints the program as plain Datalog. The failure model matters only for the faults that
// are rewritten to rules.
func (t *tool) rewrite(c *cobra.Command, f *compileFlags, files []string) error {
	if err := checkBounds(c); err != nil {
		return err
	}
	program, err := t.load(f.sources, files)
	if err != nil {
		return err
	}
	ignored := slices.Concat([]string{"eot", "eff", "crashes", "nodes"}, faultFlags(), []string{"twice", "delay", "no-loss", "fifo"})
	if !program.Datalog().HasUnsynced() {
		ignored = append(ignored, "restarts")
	}
	unused := unusedFlags(c, "--to asp or souffle", append(ignored, "outcomes", "max-facts")...)
	t.Show(append(append(program.Warnings, unused...), program.OwnHorizon()...))
	spec, own, given := failure.Spec{EOT: 1}, program.Settings(), program.ExpandRoles(f.spec.Settings())
	own.Apply(&spec)
	given.Apply(&spec)
	withFaults, err := program.Datalog().WithFaults(nil, spec)
	if err != nil {
		return err
	}
	t.Printf("%s", rewrite.New(withFaults.WithPool(spec)))
	return context.Cause(t.Context())
}
