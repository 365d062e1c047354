package text

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"time"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/decide"
	"molly/internal/explain/focus"
	"molly/internal/output/summary"
	"molly/verify"
	"molly/verify/prove"
)

// Proof is the result of prove, with the details to print.
type Proof struct {
	*prove.Result
	Minimized     *verify.Verdict // under the bounds of a counterexample; nil if verify found none in time
	Looping       *verify.Finding // the witness, if it is shown because Minimized ends in a longer run
	Unminimized   *verify.Finding // the witness, if Minimized is nil or lacks its kind of violation
	Why           Explained       // of Looping or Unminimized, or else of Minimized
	Smaller       *decide.Answer  // the smaller instances of a spec without a proof, or nil
	ShowInvariant bool
	Elapsed       time.Duration
}

// Prove writes the verdict for all bounds. The subject has the bounds of the witness, if any.
func Prove(w io.Writer, style Style, s Subject, r Proof) error {
	p := &printer{Style: style, w: w}
	if r.Verdict == prove.Counterexample {
		p.refuted(s, r)
		return p.err
	}
	sum := summary.OfProof(s.summarized(), r.Result, r.Smaller)
	sum.AddDeadRules(r.DeadRules)
	sum.Add(summary.DetailsRow, "The search took %.3f s.", r.Elapsed.Seconds())
	p.firstLine(s, sum)
	p.summary(sum, r.Why.Verbose)
	if r.ShowInvariant && r.Verdict == prove.Proved {
		p.inductiveInvariant(r.Result)
	}
	return p.err
}

func (p *printer) inductiveInvariant(r *prove.Result) {
	p.section("Inductive invariant")
	if r.ByLemmas() {
		p.printf("  // A pattern such as p(_, >=2) holds if some tuple matches it.\n")
		if r.Invariant.Abstraction.Timing != "" {
			p.printf("  // Times are relative to the current round, which is now.\n")
		}
	}
	if r.Invariant.Ranks != nil {
		p.printf("  // The values of a growing counter are renumbered after each round; only their order and small gaps remain.\n")
	}
	for _, formula := range r.Formulas() {
		p.printf("  %s\n", formula)
	}
}

// ProveCommand writes the command line that runs prove with the given options.
func (s Subject) ProveCommand(o prove.Options) string {
	s.Spec = o.Spec
	s.Spec.EOT = 0
	text := s.Command("prove", nil)
	if o.Settle {
		text += " --settle"
	}
	if len(o.Caps) > 0 {
		text += " --cap " + Quote(o.Caps.String())
	}
	return text
}

func (s Subject) witnessCommand(w *prove.Witness) string {
	s.Spec = w.Spec
	return s.Command("run", w.Scenario)
}

func (p *printer) refuted(s Subject, r Proof) {
	w := r.Witness
	p.printf("%s: %s ", p.Paint(Bad, "counterexample"), s.Name())
	switch {
	case w.Loop.To > 0:
		p.printf("can violate its invariant arbitrarily long after message faults stop\n")
		state := "the same state"
		if w.PartialLoop {
			state += ", except for parts that cannot end the violation,"
		}
		loop := fmt.Sprintf("has %s at times %d and %d, so %s", state, w.Loop.From, w.Loop.To, consequenceOfLoop(s.Program, r))
		if r.explainsAnotherRun() { // two commands would leave open which run the cause is about
			p.printf("\nSome run %s.\n", loop)
		} else {
			p.printf("\nThis run %s:\n  %s\n", loop, s.witnessCommand(w))
		}
	case slices.ContainsFunc(w.Violated, func(v verify.Violation) bool { return v.Relation == s.Program.Never }):
		p.printf("violates a never rule under %v\n", s.shown(w.Spec))
	default:
		p.printf("exceeds the bound of a transient relation under %v\n", s.shown(w.Spec))
	}
	if r.Looping != nil {
		p.printf("\nThis run is explained below, because the minimal counterexample under %v disappears in a longer run.\n", s.shown(w.Spec))
		r.Why.loops = true
		p.finding(s, *r.Looping, r.Why, verdictLines-frameLines)
	} else if r.Minimized != nil && r.Unminimized != nil {
		p.printf("\nThis run may not be minimal. The minimal counterexample under %v violates another invariant.\n",
			s.shown(w.Spec))
		p.finding(s, *r.Unminimized, r.Why, verdictLines-frameLines)
	} else if v := r.Minimized; v != nil && v.Complete {
		p.printf("\nA minimal counterexample under %v follows.\n", s.shown(w.Spec))
		p.finding(s, v.Findings[0], r.Why, verdictLines-frameLines)
	} else if r.Unminimized != nil {
		r.Why.loops = w.Loop.To > 0
		p.finding(s, *r.Unminimized, r.Why, verdictLines-frameLines)
		p.printf("\nThis run may not be minimal.%s\n", adviseMinimizing(s, r, "To minimize it"))
	} else {
		p.section("Violated")
		for _, violation := range focus.Order(s.Program, w.Violated) {
			p.printf("  %s\n", violation.Describe(s.Program))
		}
		p.printf("\nTo reproduce: %s\nMinimization did not finish.%s\n",
			s.witnessCommand(w), adviseMinimizing(s, r, "To repeat it"))
	}
	note := p.Paint(Doubt, "Note:")
	if s.Own.EFF != nil && *s.Own.EFF <= 1 && len(w.Scenario.Omissions()) > 0 {
		p.printf("\n%s the directive has eff=%d, but prove covers every EFF. For a reliable network, use --no-loss or loss=no.\n", note, *s.Own.EFF)
	}
	if w.Loop.To > 0 && slices.ContainsFunc(w.Scenario.Crashes(), func(f failure.Fault) bool { return f.Time >= w.Loop.To }) {
		p.printf("\n%s a node crashes shortly before EOT. To allow time to recover from crashes too, use --settle.\n", note)
		if s.Program.Crash != datalog.NoRelation && s.Program.TransientOf(w.Violated[0].Fact) != nil {
			p.printf("The built-in crash holds from time 1, so a wait that begins with it begins before the node fails.\n")
		}
	}
}

// explainsAnotherRun reports whether the explained counterexample has other faults than the witness.
func (r Proof) explainsAnotherRun() bool {
	isMinimal := r.Looping == nil && r.Unminimized == nil && r.Minimized != nil && r.Minimized.Complete
	return isMinimal && r.Minimized.Findings[0].Scenario.String() != r.Witness.Scenario.String()
}

// adviseMinimizing returns a sentence with the exact search under the bounds of a counterexample.
// It returns "" if a search without a circuit has won, because the solver then rarely finishes.
func adviseMinimizing(s Subject, r Proof, purpose string) string {
	if r.Latches == 0 {
		return ""
	}
	return fmt.Sprintf(" %s: %s", purpose, s.Command("verify", nil))
}

// consequenceOfLoop states what follows if the loop of a counterexample is repeated.
func consequenceOfLoop(program *datalog.Program, r Proof) string {
	switch first := r.Witness.Violated[0]; {
	case program.TransientOf(first.Fact) != nil:
		stuck := first.Tuples[0]
		return datalog.FormatTuple(program.Relations[stuck.Relation].Name, stuck.Args) + " can hold forever"
	case r.Why.Outlook.LateInput != nil:
		return "an input can always come just before the end"
	}
	return "no recovery time is enough"
}

// CheckedProof writes that a certificate from prove is valid, and what it shows.
func CheckedProof(w io.Writer, style Style, name string, program *datalog.Program, c *prove.Certificate, t *decide.Theorem) error {
	p := &printer{Style: style, w: w}
	claim := t.Claim.Sentence(name)
	if omitted := c.Omitted(program); omitted != nil {
		p.printf("%s only for %s: %s\n", p.Paint(Doubt, "valid"), quotedList(c.Properties), claim)
		p.printf("  %s %s\n", p.Paint(Doubt, "Not proved:"), quotedList(omitted))
	} else {
		p.printf("%s: %s\n", p.Paint(Good, "valid"), claim)
	}
	p.certifiedScope(summary.ScopeOfProof(program, t))
	if len(c.Constants) > 0 {
		p.printf("  constants: %s\n", listed(c.Constants))
	}
	if c.Interleaved {
		p.printf("  trusted: the reduction of rounds to interleaved steps, and the reference evaluator\n")
	} else if c.Abstraction != nil {
		p.printf("  trusted: the abstraction of the network, timers and faults, the evaluator, and the SAT solver\n")
		if c.Abstraction.Progress == nil {
			p.printf("  not checked: vacuity and sometimes claims\n")
			return p.err
		}
		p.printf("  trusted for progress: the conditions for a state that never recovers\n")
	} else if c.Ranks != nil {
		p.printf("  trusted: the translation of the program to a circuit, the renumbering of its counters, and the SAT solver\n")
	} else {
		p.printf("  trusted: the translation of the program to a circuit, and the SAT solver\n")
	}
	recovery := "whether a shorter recovery time suffices"
	if c.Recovery == prove.UnknownRecovery {
		recovery = "any particular recovery time"
	}
	p.printf("  not checked: vacuity, sometimes claims, and %s\n", recovery)
	return p.err
}

func quotedList(names []string) string {
	var list []string
	for _, name := range names {
		list = append(list, strconv.Quote(name))
	}
	return listed(list)
}
