package text

import (
	"fmt"

	"molly/verify"
)

// outlook describes how a violation depends on the end of the run or on unfair choices, or returns "".
func outlook(s Subject, f verify.Finding, why Explained) (text string) {
	o := why.Outlook
	if o.Clears > 0 && why.loops {
		needs := "The loop needs further inputs or choices: without them"
		if len(f.Scenario.Crashes()) > 0 {
			needs = "The loop needs further inputs or choices, or a later crash: without that"
		}
		text = fmt.Sprintf("%s, this scenario satisfies the invariant with --eot %d.\n", needs, o.Clears)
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
			Quote(in.String()))
	}
	return text
}
