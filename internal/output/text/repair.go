package text

import (
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"molly/internal/base/numeral"
	"molly/internal/spec/roles"
	"molly/verify"
	"molly/verify/prove"
	"molly/verify/repair"
)

// Repair writes the result of a search for repairs.
func Repair(w io.Writer, style Style, s Subject, r *repair.Result) error {
	p := &printer{Style: style, w: w}
	v := r.Verdict
	p.printf("%s\n", v.Describe(s.Name()))
	p.acceptedDoubts(s.Program)
	switch {
	case v.Kind == verify.Certified && r.Inconclusive() != "":
		p.printf("There is no counterexample to repair, but the result is inconclusive: %s.\n", r.Inconclusive())
	case v.Kind == verify.Certified:
		p.printf("No repair is needed.\n")
	case v.Kind == verify.Counterexample && len(v.Findings[0].Scenario) > 0:
		p.printf("  with %v\n", v.Findings[0].Scenario)
	case v.Kind == verify.Counterexample:
		p.printf("  in the failure-free run\n")
	}
	if v.Kind != verify.Counterexample {
		return p.err
	}
	if r.TooLarge {
		p.printf("\n%s: %s; molly verify shows the cause\n", p.Paint(Doubt, "stopped"), r.Inconclusive())
		return p.err
	}
	for i, x := range r.Suggestions {
		label := ""
		if x.Kind.Speculative() {
			label = " (speculative)"
		}
		p.section(fmt.Sprintf("Suggestion %d%s: %s", i+1, label, x.Title))
		p.diff(x.Change)
		p.evidence(x, r)
	}
	if x := r.Loophole; x != nil {
		effect := "disables the protocol"
		if x.Objection.Guard == repair.Shortcut {
			effect = "skips part of the protocol"
		}
		p.section(loopholeTitle(s, r))
		p.printf("  This edit is certified too, but it %s: %s.\n", effect, x.Objection.Text)
		p.diff(x.Change)
	}
	p.printf("\nTried %s%s.\n", numeral.Count(r.Tried, "edit"), rejections(r))
	switch {
	case !r.Complete:
		p.printf("%s: the search is incomplete\n", p.Paint(Doubt, "stopped"))
	case len(r.Suggestions) == 0 && len(r.Untried) > 0:
		p.printf("%s: no small edit repairs this spec among the kinds that were tried.\n"+
			"With --speculative, repair tries all kinds, including those that are often wrong.\n", p.Paint(Doubt, "none found"))
	case len(r.Suggestions) == 0:
		p.printf("%s: no small edit repairs this spec. The fix may need new state or messages, or more rounds after EFF.\n",
			p.Paint(Doubt, "none found"))
	default:
		p.printf("A suggestion satisfies the stated properties; review whether it is the protocol that you intend.\n")
	}
	return p.err
}

// loopholeTitle states what a loophole shows about the properties.
func loopholeTitle(s Subject, r *repair.Result) string {
	var names []string
	for _, name := range r.ProgressProperties {
		names = append(names, strconv.Quote(name))
	}
	switch {
	case r.Loophole.Objection.Guard == repair.Shortcut && len(s.Selected) == 0:
		return "A validity property may be missing or too weak"
	case r.Loophole.Objection.Guard == repair.Shortcut || (names == nil && len(s.Selected) > 0):
		return "The properties that --invariant selects do not rule out this edit"
	case len(names) == 1:
		return "The progress property " + names[0] + " may be too weak"
	case len(names) > 1:
		return "The progress properties " + numeral.And(names) + " may be too weak"
	}
	return "The spec may lack a progress property"
}

func (p *printer) diff(c repair.Change) {
	edits := udiff.Lines(c.Before, c.After)
	diff, _ := udiff.ToUnified(c.File, c.File, c.Before, edits, 1) // the edits are consistent
	for line := range strings.Lines(diff) {
		line = strings.TrimSuffix(line, "\n")
		switch line[0] {
		case '+':
			line = p.Paint(Good, line)
		case '-':
			line = p.Paint(Bad, line)
		}
		p.printf("%s\n", line)
	}
}

// evidence prints what is known about the edited spec.
func (p *printer) evidence(x repair.Suggestion, r *repair.Result) {
	var bounds []string
	for _, spec := range x.Certified {
		bounds = append(bounds, roles.WithRanges(spec).String())
	}
	p.printf("\n  certified  %s\n", strings.Join(bounds, " and "))
	if x.Proof != prove.Proved && x.Certified[len(x.Certified)-1].EOT < r.Verdict.Spec.EOT {
		p.printf("  replayed   the counterexample, which is longer than the certified runs\n")
	}
	if x.FailsAt != nil {
		p.printf("  fails      %v\n", x.FailsAt)
	}
	switch {
	case x.Doubt != nil:
		p.printf("  %s      %s [%s]\n", p.Paint(Doubt, "doubt"), x.Doubt.Message, x.Doubt.Code)
	case x.Proof == prove.Proved && x.Recovery > 0:
		p.printf("  prove      holds for every EOT and EFF, given %s after EFF\n", numeral.Count(x.Recovery, "round"))
	case x.Proof == prove.Proved:
		p.printf("  prove      holds for every EOT and EFF\n")
	case x.Proof == prove.Counterexample:
		p.printf("  prove      fails at some larger bounds\n")
	default:
		p.printf("  prove      undecided within a small budget\n")
	}
	if r.InputRuns > 0 {
		p.printf("  messages   %d in %s with inputs and no faults (was %d)\n",
			x.InputMessages, numeral.Count(r.InputRuns, "run"), r.InputMessages)
	} else {
		p.printf("  messages   %d in the failure-free run (was %d)\n", x.Messages, r.Messages)
	}
	if x.Objection != nil {
		p.printf("  %s    %s\n", p.Paint(Doubt, "warning"), x.Objection.Text)
	}
}

// rejections summarizes the edits that remove the counterexample but fail a guard.
func rejections(r *repair.Result) string {
	var list []string
	for _, g := range []struct {
		repair.Guard
		text string
	}{
		{repair.Disables, "disabling the protocol"}, {repair.Shortcut, "skipping part of the protocol"},
		{repair.Vacuous, "vacuity"}, {repair.Postpone, "only postponing the violation"},
		{repair.Regress, "failing under other faults"}, {repair.BreaksKey, "breaking a key"},
		{repair.Shrinks, "lowering a bound of the model"},
	} {
		if n := r.Rejected[g.Guard]; n > 0 {
			list = append(list, fmt.Sprintf("%d for %s", n, g.text))
		}
	}
	if list == nil {
		return ""
	}
	return "; rejected " + strings.Join(list, ", ")
}
