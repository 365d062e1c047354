package text

import (
	"fmt"
	"slices"
	"strings"

	"molly/failure"
	"molly/verify"
)

// outlook describes how a violation depends on the end of the run or on unfair choices, or returns "".
func outlook(s Subject, f verify.Finding, why Explained) (text string) {
	o := why.Outlook
	unfair := false
	if o.Clears > 0 && why.loops {
		text, unfair = needsOfLoop(f, why)
	} else if o.Clears > 0 {
		text = longer(s, why)
	} else if why.mayClear && len(f.Violated) > 0 && f.Violated[0].Since > 0 && !f.Violated[0].Final(s.Program) {
		text = "A longer run may clear the tuple. molly prove decides whether it can hold forever.\n"
	}
	if in := o.LateInput; in != nil {
		text += fmt.Sprintf("It needs the input %s, which comes at time %d of %d. pre and post cannot wait for a late input.\n"+
			"To state that every request is eventually answered, declare the waiting relation `transient` (see molly help language).\n",
			in.Node, in.Time, s.Spec.EOT)
	}
	aboutSafety := len(f.Violated) > 0 && f.Violated[0].Relation == s.Program.Never
	if in := o.Starved; in != nil && !aboutSafety {
		text += fmt.Sprintf("This run starves an option: --input %s would clear the tuple, but choose and may are not fair.\n",
			Quote(in.String())) + fairChoice
	} else if unfair {
		text += "may and choose are not fair: a run can take the same option forever.\n" + fairChoice
	}
	return text
}

const fairChoice = "To model a choice that cannot be unlucky forever, see \"Fair choice\" in molly help cookbook.\n"

// needsOfLoop describes a loop that ends if the run continues without further inputs and faults.
// It reports whether options of may and choose rules sustain the loop.
func needsOfLoop(f verify.Finding, why Explained) (text string, unfair bool) {
	options := optionsOf(f.Scenario)
	clears := fmt.Sprintf("this scenario satisfies the invariant with --eot %d.\n", why.Outlook.Clears)
	if repeated := inLoop(options, why); repeated != nil {
		text = "Every turn of the loop has these inputs: " + strings.Join(repeated, "; ") + ".\n"
		return text + "If they stop, " + clears, true
	}
	if len(f.Scenario.Crashes()) > 0 {
		return "The loop needs further inputs or choices, or a later crash: without that, " + clears, false
	}
	return "The loop needs further inputs or choices: without them, " + clears, len(options) > 0
}

// optionsOf returns the inputs of a scenario, except for the order of queues, which is fair.
func optionsOf(sc failure.Scenario) []failure.Fault {
	return slices.DeleteFunc(slices.Clone(sc.Of(failure.Input)), func(f failure.Fault) bool {
		return f.ChoiceVerb() == "handles"
	})
}

// inLoop returns the labels of the options that the first turn of a cause's loop takes.
func inLoop(options []failure.Fault, why Explained) (labels []string) {
	if why.Cause == nil || why.Cause.Story.Loop == nil {
		return nil
	}
	loop := why.Cause.Story.Loop
	for _, option := range options {
		inTurn := loop.Start <= option.Time && option.Time < loop.Start+loop.Period
		if inTurn && !slices.Contains(labels, option.Label()) {
			labels = append(labels, option.Label())
		}
	}
	return labels
}
