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
	faults  flagvalue.Faults
	rounds  int  // the latest time that another argument names
	ofTuple bool // the command explains a tuple, and does not judge the run
}

func (f *scenarioFlags) register(c *cobra.Command) {
	f.faults.Register(c, &f.spec.Wider)
	f.questionFlags.register(c)
}

// begin loads the program and applies the failure model flags.
func (f *scenarioFlags) begin(t *tool, c *cobra.Command, files []string) (*session, error) {
	f.faults.Prepare()
	if f.choose == nil {
		f.choose = f.forRun
	}
	return f.questionFlags.begin(t, c, files)
}

// scenario parses the fault flags and widens the session's failure model to admit the faults.
func (f *scenarioFlags) scenario(e *session) (failure.Scenario, error) {
	faults, err := f.faults.Parse(e.Nodes)
	if err != nil {
		return nil, usageError("%v", err)
	}
	q, faults, err := e.Allowing(faults)
	if err != nil {
		return nil, usageError("%v", err)
	}
	e.Question = q
	for _, f := range failure.Scenario(faults).Of(failure.LostWrite) {
		if strings.HasPrefix(f.Node, failure.AsOfPrefix) {
			continue // any later outage gives it an effect
		}
		if outage, _ := failure.Scenario(faults).OutageAt(f.Location(), f.Time+1); outage.Time != f.Time+1 {
			e.note("unused-flag", "--lost-write %s has no effect: no outage of %s begins at time %d", f.Flag(), f.Location(), f.Time+1)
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

// faultFlags lists the flags that name faults, except --twice, which also sets the failure model.
func faultFlags() (names []string) {
	for k := range failure.AllKinds() {
		if k != failure.Twice {
			names = append(names, k.Flag())
		}
	}
	return names
}
