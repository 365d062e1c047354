package main

import (
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"molly/failure"
	"molly/internal/front/flagvalue"
)

// scenarioFlags are the flags of commands that run a program under one scenario.
type scenarioFlags struct {
	questionFlags
	faults flagvalue.Faults
}

func (f *scenarioFlags) register(c *cobra.Command) {
	f.faults.Register(c, &f.spec.Wider)
	f.questionFlags.register(c)
}

// begin loads the program that is asked about.
func (f *scenarioFlags) begin(t *tool, c *cobra.Command, files []string) (*session, error) {
	f.faults.Prepare()
	return f.questionFlags.begin(t, c, files)
}

// scenario reads the faults and holds them against the question. What the specification says
// nothing about, it allows as far as the faults need it.
func (f *scenarioFlags) scenario(e *session) (failure.Scenario, error) {
	faults, err := f.faults.Parse(e.Nodes, e.Spec.Inputs)
	if err != nil {
		return nil, usageError("%v", err)
	}
	if wider := e.Spec.Allowing(faults); wider != e.Spec {
		if e.Question, err = e.Under(wider); err != nil {
			return nil, usageError("%v", err)
		}
	}
	return e.Scenario(faults...)
}

// bareTwice rewrites a --twice without a value to --twice=yes. Commands that take faults also
// accept "--twice a:b:1:1" (count takes a probability), and pflag cannot parse a separate
// argument that is optional.
func bareTwice(args []string) []string {
	isValue := func(arg string) bool {
		fault := strings.Contains(arg, ":") && !strings.HasPrefix(arg, "-") && !strings.HasSuffix(arg, ".ded")
		_, notNumber := strconv.ParseFloat(strings.NewReplacer("%", "", "/", "").Replace(arg), 64)
		return fault || notNumber == nil || new(flagvalue.YesNo).Set(arg) == nil
	}
	if len(args) == 0 || !slices.Contains([]string{"compile", "count", "draw", "explain", "run"}, args[0]) {
		return args
	}
	args = slices.Clone(args)
	for i := 0; i < len(args) && args[i] != "--"; i++ {
		if args[i] == "--twice" && (i+1 == len(args) || !isValue(args[i+1])) {
			args[i] = "--twice=yes"
		}
	}
	return args
}
