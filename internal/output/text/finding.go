package text

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/explain/cause"
	"molly/internal/explain/focus"
	"molly/provenance"
	"molly/verify"
	"molly/viz/view"
)

// MostViolations limits the violations of a counterexample that are explained.
const MostViolations = 8

// Explained holds a counterexample's run and one reason for its violations. The zero value explains
// nothing.
type Explained struct {
	// Run is the counterexample's run, or nil.
	Run *eval.Run
	// Reason is one reason (provenance.Graph.Reason) for the first MostViolations violations. If it
	// is nil, Unexplained says why.
	Reason      *provenance.Graph
	Unexplained string
	// Cause, if not nil, explains one violation. With a Cause and no Reason, the diagram of the run
	// is printed only if the verdict still fits in 40 lines.
	Cause *cause.Cause
	// Verbose prints every step of the cause with its rule and premises.
	// It also adds the details of the search, such as its size and the witnesses of claims.
	Verbose bool
	// Outlook qualifies a violation that is checked at EOT.
	Outlook verify.Outlook
	// Merge, if not nil, is a pair of messages whose merge the violation may depend on.
	Merge *verify.Merge
	// Longer, if not nil, extends Outlook.Clears to all scenarios.
	Longer *decide.Longer
	// Against, if not nil, compares the counterexample with a fixed spec.
	Against *Against

	mayClear bool // nothing has shown that a transient tuple can hold forever
	loops    bool // the run has a loop that prolongs the violation
}

const (
	verdictLines = 40 // of a counterexample, unless its faults alone need more
	frameLines   = 8  // the headline, its bounds, the commands and the last line
	headingLines = 2
	listWidth    = 110
)

// finding writes one counterexample, if possible in room lines plus the commands.
func (p *printer) finding(s Subject, f verify.Finding, why Explained, room int) {
	f.Violated = explainedFirst(s, f.Violated, why.Cause)
	verbatim := func(title, body string) {
		if body != "" {
			p.section(title)
			p.printf("%s", indent(body))
			room -= headingLines + strings.Count(body, "\n")
		}
	}
	short := abbreviations(s.Program)
	section := func(title, body string) { verbatim(title, short.Replace(body)) }
	isInput := func(f failure.Fault) bool { return f.Kind == failure.Input }
	faults := slices.DeleteFunc(slices.Clone(f.Scenario), isInput).Summary()
	section("Faults", cmp.Or(strings.Join(faults, "\n"), "none")+"\n")
	section("Inputs", inputLines(f.Scenario))
	title, violated := "Violated", violations(s, verify.Separate(s.Program, f.Violated), why.Cause)
	if s.Program.Never == datalog.NoRelation && s.Program.Transients == nil {
		title = fmt.Sprintf("Violated at time %d", s.Spec.EOT)
	}
	if why.Cause == nil && why.Unexplained != "" {
		violated += "  (" + why.Unexplained + ")\n"
	}
	section(title, violated)
	if a := why.Against; why.Cause != nil && !why.Verbose && a != nil && a.Node != "" {
		why.Cause.Story.Show(a.Node, a.Time)
	}
	outline := p.outline(why.Cause)
	section("Outline", outline)
	if why.Cause != nil && why.Verbose {
		section("Cause", why.Cause.Timeline())
		section("Possible causes", p.guesses(why.Cause))
	} else if why.Cause != nil {
		section("Cause", p.cause(why.Cause))
	}
	if why.Against != nil {
		section(why.Against.Describe(s.Program.Without != nil))
	}
	section("Note", caveats(s, f, why))
	if always := why.Reason != nil || why.Cause == nil; why.Run != nil && (always || room > headingLines) {
		diagram, without := view.Terminal(why.Run, why.Reason)
		if without != "" {
			diagram += "(" + without + "; molly run shows all messages)\n"
		}
		if always || (without == "" && headingLines+strings.Count(diagram, "\n") <= room) {
			section("Execution", diagram)
		}
	}
	explain := s.Command("explain", f.Scenario)
	if outline != "" { // the command of a long run takes several lines
		explain = "(the commands explain and draw take the same arguments)"
	}
	verbatim("To reproduce", s.Command("run", f.Scenario)+"\n"+explain+"\n")
}

// of adds what the search knows about longer runs of its counterexample.
func (why Explained) of(r Search) Explained {
	why.mayClear, why.loops = r.Choice == nil, r.Choice != nil && r.Choice.Loops
	return why
}

// caveats returns the notes on what a counterexample depends on, or "".
func caveats(s Subject, f verify.Finding, why Explained) string {
	f.Violated = explainedFirst(s, f.Violated, why.Cause)
	if why.Cause != nil && why.Cause.Story.Stuck != nil {
		why.mayClear = false // a longer run has not cleared it
	}
	run, last := cmp.Or(why.Run, f.Run), f.LastViolation()
	notes := separation(run, last) + merge(run, why.Merge) + outlook(s, f, why)
	if note := AfterCrash(why.Cause); note != "" {
		notes += note + "\n"
	}
	return notes
}

// AfterCrash explains a violation of safety in which a node acts after its crash, or returns "". The cause may be nil.
func AfterCrash(c *cause.Cause) string {
	if c == nil {
		return ""
	}
	step := c.Story.AfterCrash()
	if step == nil {
		return ""
	}
	return fmt.Sprintf("%s acts at time %d, after its crash: as in the LDFI paper, a crashed node still computes, but cannot send.\n"+
		"To exclude that, add `notin crash(_, N, _)` to the invariant, where N is the node of %s.",
		step.Node, step.Time, c.Story.Run.Program().SourceName(step.Tuple.Relation))
}

// explainedFirst orders violations to match their cause, which may be nil or the caller's own.
func explainedFirst(s Subject, list []verify.Violation, c *cause.Cause) []verify.Violation {
	ordered := focus.Order(s.Program, list)
	if c != nil && len(list) > 0 && c.Story.Violated.Relation != ordered[0].Goal().Relation {
		return list
	}
	return ordered
}

// separation mentions the part declaration if a run separates tuples that were sent together
// before some time.
func separation(run *eval.Run, last int) string {
	s, found := verify.Separated(run)
	if !found || s.Header.Sent >= last {
		return ""
	}
	p := run.Program()
	tuple := func(m eval.Message) string { return datalog.FormatTuple(p.SourceName(m.Relation), m.Args) }
	advice := "If they are one message, send them with a header and add `part … of …;` (see molly help language)."
	if declaration := s.Declaration(p); declaration != "" {
		advice = "If they are one message, declare it, for example: " + declaration
	}
	return fmt.Sprintf("The network separates %s and %s, which %s sent together at time %d.\n%s\n",
		tuple(s.Header), tuple(s.Part), s.Header.From.Text(), s.Header.Sent, advice)
}

// inputLines lists the inputs of a scenario in time order, several to a line.
func inputLines(sc failure.Scenario) string {
	var lines []string
	for _, in := range sc.Of(failure.Input) {
		item := fmt.Sprintf("%s at time %d", in.Label(), in.Time)
		if last := len(lines) - 1; last >= 0 && len(lines[last])+len(item) < listWidth {
			lines[last] += "; " + item
		} else {
			lines = append(lines, item)
		}
	}
	return strings.Join(append(lines, ""), "\n")
}

// violations lists violated tuples. With a cause, the first is shown with its conflict and the
// others share a line.
func violations(s Subject, list []verify.Violation, c *cause.Cause) (text string) {
	if c == nil || len(list) == 0 {
		for _, v := range list[:min(len(list), MostViolations)] {
			text += v.Describe(s.Program) + "\n"
		}
		if more := len(list) - MostViolations; more > 0 {
			text += "and " + numeral.Count(more, "tuple") + " more\n"
		}
		return text
	}
	text = list[0].Describe(s.Program) + "\n" + indent(instead(s, list[0]))
	if c.Story.Invariant != nil {
		text += "  " + c.DescribeConflict() + "\n"
	}
	var others []string
	for i, v := range list[1:] {
		if len(strings.Join(others, ", ")) > listWidth*2/3 {
			others = append(others, fmt.Sprintf("and %d more", len(list)-1-i))
			break
		}
		tuple := v.Written()[0]
		others = append(others, s.tuple(tuple.Relation, tuple.Args))
	}
	if len(others) > 0 {
		text += "also violated: " + strings.Join(others, ", ") + "\n"
	}
	return text
}

// instead describes the tuples that the run has instead of a missing one, or returns "".
func instead(s Subject, v verify.Violation) string {
	if len(v.Instead) == 0 {
		return ""
	}
	held := make([]string, len(v.Instead))
	for i, tuple := range v.Instead {
		held[i] = s.tuple(v.Relation, tuple)
	}
	return "found instead: " + strings.Join(held, ", ") + "\n"
}
