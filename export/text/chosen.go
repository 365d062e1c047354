package text

import (
	"errors"
	"fmt"
	"io"

	"molly/internal/decide"
	"molly/internal/spec/implies"
	"molly/internal/tolerance"
	"molly/verify"
)

// Further is the result of looking beyond the bounds of a certified verdict.
type Further struct {
	*decide.Answer
	Err error // an error in the program, or in Molly, under other bounds
	// Grown is set if the search had more nodes instead of larger bounds.
	Grown *tolerance.Row
}

// Command returns the command that shows the counterexample or the error, or "".
func (f *Further) Command(s Subject) string {
	if f.Grown != nil {
		s = s.withNodesOf(f.Grown)
	}
	if failed, ok := errors.AsType[*decide.Error](f.Err); ok {
		s.Spec = failed.Spec
		return s.Command("verify", nil)
	}
	if f.Verdict == nil || f.Verdict.Kind != verify.Counterexample {
		return ""
	}
	s.Spec = f.Verdict.Spec
	// verify could print a smaller counterexample that only ends too early.
	if !implies.For(s.Program, s.Nodes).LaterEOT() {
		return s.Command("explain", f.Verdict.Findings[0].Scenario)
	}
	return s.Command("verify", nil)
}

// LookedFurther prints the note that follows a certified verdict.
func LookedFurther(w io.Writer, style Style, s Subject, f *Further) error {
	p := &printer{Style: style, w: w}
	p.printf("\nNote: ")
	beyond, quiet := "beyond these bounds", ""
	if f.Grown != nil {
		beyond = "with " + f.Grown.Assumption
	}
	if s.Spec.EFF <= 1 {
		quiet = " without message faults"
	}
	switch command := f.Command(s); {
	case f.Err != nil:
		p.printf("a search %s fails: %v\n  %s\n", beyond, f.Err, command)
	case command != "":
		p.printf("%s exists %s:\n  %s\n", p.Paint(Bad, "a counterexample"), beyond, command)
		if f.Grown != nil {
			p.printf("This matters only if that role can have more nodes; a single coordinator or store cannot.\n" +
				"The new node has only the facts that are stated for its role or for *.\n")
		}
	case decide.ProofOf(f.Answer) != nil && decide.ProofOf(f.Answer).Grounds().Vacuous:
		p.printf("the spec holds for all bounds%s, but an invariant is always vacuous.\n", quiet+decide.AfterRecovery(f.Answer))
	case decide.ProofOf(f.Answer) != nil:
		p.printf("the spec holds for all bounds%s.\n", quiet+decide.AfterRecovery(f.Answer))
	default:
		p.printf("a short search could not tell whether the spec holds beyond these bounds.\n" +
			"Without eot and eff, verify searches longer.\n")
	}
	return p.err
}

// holdsAlways prints a proof that verify has found.
func (p *printer) holdsAlways(s Subject, r Search) {
	proof := Proof{Result: decide.ProofOf(r.Choice), Doubt: r.Doubt, NoPass: r.Inconclusive()}
	p.proofHeadline(s, proof, s.Name()+" holds for all bounds"+decide.AfterRecovery(r.Choice))
	if decide.RecoveryUnfinished(r.Choice) {
		p.printf("To search longer for the recovery time:\n  %s\n", s.ProveCommand(proof.Options))
	}
	if len(proof.Properties) > 1 || proof.Grounds().Vacuous || r.OnlyClaims {
		p.provedProperties(s, proof)
	}
	for _, reason := range r.Choice.Vacuity {
		p.wrapf("  ", "%s", reason)
	}
	p.covered(s, r)
	p.printf("\n%s, %.3f s\n", proofSize(proof.Result), r.Elapsed.Seconds())
}

// unresolved prints a violation whose longer run a limit has ended.
func (p *printer) unresolved(s Subject, a *decide.Answer) {
	p.printf("%s: a run of %s violates its invariant, but a longer run might recover\n", p.Paint(Doubt, "unknown"), s.Name())
	run := verify.Judged{Scenario: a.Unresolved.Scenario, Violated: a.Unresolved.Violated}
	p.finding(s, verify.Finding{Judged: run}, Explained{}, 0)
	p.printf("\nThe violation could be followed only until time %d: %s.\n", a.Lasts, decide.DescribeLimit(a.Limit))
}

// chosenBounds names the bounds of a counterexample that Molly has chosen.
func (p *printer) chosenBounds(s Subject, r Search) {
	p.printf("Molly chose the bounds %v", s.shown(r.Spec))
	if r.Choice.Repeats {
		p.printf("; a longer run repeats its state, so it never recovers")
	} else if r.Choice.Lasts > 0 {
		p.printf("; in a longer run, the violation is still there at time %d", r.Choice.Lasts)
	}
	p.printf(".\n")
}

// longer describes a violation that disappears in a longer run.
func longer(s Subject, why Explained) string {
	const disappears = "This violation disappears in a longer run"
	l := why.Longer
	switch {
	case l == nil:
		return fmt.Sprintf("%s: the same scenario satisfies the invariant with --eot %d.\n", disappears, why.Outlook.Clears)
	case l.Lasting != nil:
		s.Spec = l.Spec
		return fmt.Sprintf("%s, but another does not:\n  %s\n", disappears, s.Command("explain", l.Lasting.Scenario))
	case l.Spec.CrashUntil != s.Spec.CrashUntil:
		return fmt.Sprintf("%s: every scenario satisfies the invariant with --eot %d --crash-until %d.\n",
			disappears, l.Spec.EOT, l.Spec.CrashUntil)
	}
	return fmt.Sprintf("%s: every scenario satisfies the invariant with --eot %d.\n", disappears, l.Spec.EOT)
}
