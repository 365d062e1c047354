package main

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"molly/dedalus"
	"molly/hazard/solver"
	shellwords "molly/internal/base/shell"
	"molly/internal/decide"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/verify"
)

// questionFlags are the flags of commands that analyze a program under a failure model.
type questionFlags struct {
	sources  sources
	spec     flagvalue.Setting
	options  verify.Options
	choose   chooser // by default, modestly
	searches bool    // the command can take long, so it prints static warnings first
}

func (f *questionFlags) register(c *cobra.Command) {
	f.sources.register(c)
	f.sources.registerInvariant(c)
	f.spec.Register(c)
	chooseOutcomes(c, &f.options.Outcomes)
	registerSizeLimits(c, &f.options.MaxFacts)
	process.TimeFlag(c)
}

// begin validates the limits, loads the program and applies the failure model flags.
func (f *questionFlags) begin(t *tool, c *cobra.Command, files []string) (*session, error) {
	if err := checkBounds(c); err != nil {
		return nil, err
	}
	program, err := t.load(f.sources, files)
	if err != nil {
		return nil, err
	}
	if f.choose == nil {
		f.choose = modestly
	}
	if f.searches {
		t.previewWarnings(f.sources, program, options(f.spec, f.options))
	}
	e, err := t.newSession(program, options(f.spec, f.options), f.choose)
	if err == nil {
		f.options.Spec, f.options.Nodes = e.Spec, e.Nodes
	}
	return e, err
}

// searchFlags are the flags of commands that search.
type searchFlags struct{ questionFlags }

func (f *searchFlags) register(c *cobra.Command) {
	f.registerSearch(c)
	f.sources.registerJSON(c)
}

// registerSearch is register without --json.
func (f *searchFlags) registerSearch(c *cobra.Command) {
	f.searches = true
	f.questionFlags.register(c)
	chooseSolver(c, &f.options.Solver)
}

// registerStrategy adds --strategy and its related flags. group is the help text of --group.
func (f *searchFlags) registerStrategy(c *cobra.Command, group string) {
	o, flags := &f.options, c.Flags()
	o.Strategy = verify.Auto
	flagvalue.Choose(c, &o.Strategy, "strategy", "search strategy; auto races symbolic, classes and ic3",
		verify.ParseStrategy, "auto", "symbolic", "classes", "ic3", "ldfi", "exhaustive", "random")
	flags.BoolVar(&o.Group, "group", false, group)
	flags.IntVar(&o.Width, "ldfi-width", 0, "ldfi: keep all alternatives of a disjunction with at "+
		"most `W` operands (0: as in the paper, -1: no limit)")
	flags.IntVar(&o.Width, "width", 0, "the earlier name of --ldfi-width")
	flags.Uint64Var(&o.Seed, "seed", 0, "seed for --strategy random and for guided runs")
	flags.IntVar(&o.MaxExecutions, "max-executions", 0, fmt.Sprintf("stop after `N` executions (default %d for --strategy random)", verify.DefaultMaxExecutions))
	flags.Lookup("width").Hidden, flags.Lookup("max-executions").Hidden = true, true
}

// warnUnused warns about flags that only another strategy uses.
func (f *searchFlags) warnUnused(c *cobra.Command, e *session) {
	for _, flag := range []struct {
		name   string
		usedBy verify.Strategy
	}{
		{"ldfi-width", verify.LDFI}, {"width", verify.LDFI}, {"negation", verify.LDFI}, {"no-minimize", verify.Symbolic},
	} {
		if s := f.options.Strategy; s != flag.usedBy && (s != verify.Auto || flag.usedBy != verify.Symbolic) {
			e.warnings = append(e.warnings, unusedFlags(c, "--strategy "+flag.usedBy.String(), flag.name)...)
		}
	}
	if f.options.Strategy != verify.Random && !f.maySample(e) {
		const purpose = "--strategy random, or auto without --max-executions"
		e.warnings = append(e.warnings, unusedFlags(c, purpose, "seed")...)
	}
}

// maySample reports whether random and guided runs can take part in the search.
func (f *searchFlags) maySample(e *session) bool {
	return e.Choice != nil || e.Datalog().Unlisted() || decide.SamplesPastLimits(f.options)
}

// unusedFlags returns a warning for each of the flags that is set, saying that it applies only to
// purpose.
func unusedFlags(c *cobra.Command, purpose string, flags ...string) dedalus.Diagnostics {
	var list dedalus.Diagnostics
	for _, name := range flags {
		if c.Flags().Changed(name) {
			list = append(list, dedalus.Warned("unused-flag", "--%s has no effect here: it is for %s", name, purpose))
		}
	}
	return list
}

// chooseOutcomes adds --outcomes.
func chooseOutcomes(c *cobra.Command, outcomes *verify.Outcomes) {
	flagvalue.Among(c, outcomes, "outcomes",
		"tuples of pre that must be in post: all, or only those in post in the failure-free run",
		[]string{"all", "failure-free"}, verify.AllRuns, verify.FailureFree)
}

// chooseSolver adds --solver, which takes a built-in solver or a command.
func chooseSolver(c *cobra.Command, backend *solver.Backend) {
	parse := func(text string) (solver.Backend, error) {
		builtIn, unknown := solver.ParseBackend(text)
		words, err := shellwords.Split(text)
		if unknown == nil || len(words) == 0 {
			return builtIn, cmp.Or(err, unknown)
		}
		external, err := solver.External(words[0], words[1:]...)
		if err != nil {
			err = fmt.Errorf("%w, or an installed program (%w)", unknown, errors.Unwrap(err))
		}
		return external, err
	}
	*backend = solver.CDCL
	flagvalue.Choose(c, backend, "solver", "SAT solver, or a command that reads DIMACS, such as cadical",
		parse, "cdcl", "gini", "gophersat")
}
