package text

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"

	"molly/internal/base/meter"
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
		p.printf("a short search could not tell whether the spec holds beyond these bounds. " +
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
		p.printf("  %s\n", reason)
	}
	p.covered(s, r)
	p.printf("\n%s, %.3f s\n", proofSize(proof.Result), r.Elapsed.Seconds())
}

// unprovedChoice explains why a search without bounds stopped at the printed ones.
func (p *printer) unprovedChoice(s Subject, a *decide.Answer) {
	printed := func(reason string) bool {
		return strings.HasSuffix(cmp.Or(a.Verdict.Reason, a.Verdict.Insufficient), reason)
	}
	if !printed(a.NoProof) {
		p.printf("There is no proof for all bounds: %s.\n", a.NoProof)
	}
	p.noSteps(a.NoSteps)
	if a.Beyond != nil {
		p.printf("  %s\n", s.witnessCommand(a.Beyond))
	}
	p.noLemmas(decide.NoLemmas(a))
	p.provedSafety(s.Program, a.Safe, nil)
	if a.Capped != nil {
		p.printf("Safety is proved for small values, under a cap:\n  %s\n", s.forCap().ProveCommand(a.Capped.Options))
	}
	if a.Limit != nil && !errors.Is(a.Limit, meter.ErrExhausted) && !printed(decide.DescribeLimit(a.Limit)) {
		p.printf("The search stopped here: %s.\n", decide.DescribeLimit(a.Limit))
	}
	p.guards(decide.WorthOf(a).Guards)
	p.moreEffort(a)
}

// guards advises how to bound the values that keep the search from longer runs.
func (p *printer) guards(list []decide.Guard) {
	if list == nil {
		return
	}
	p.printf("Growing values limit the search. To certify longer runs, guard the rules that increase them:\n")
	for _, g := range list {
		edit := fmt.Sprintf("add %s to", g.Comparison)
		if g.Replaces != "" {
			edit = fmt.Sprintf("lower %s to %s in", g.Replaces, g.Comparison)
		}
		p.printf("  %s the rule for %s that computes %s (%s)\n", edit, g.Relation, g.Increment, g.Pos.Short())
	}
	p.printf("A guard can exclude a bug, so also verify the spec without it.\n")
}

// shallow names the rules that the chosen bounds do not cover.
func (p *printer) shallow(a *decide.Answer) {
	if text := decide.DescribeShallow(a); text != "" {
		p.printf("%s %s\n", p.Paint(Doubt, "Shallow:"), text)
	}
}

// unresolved prints a violation whose longer run a limit has ended.
func (p *printer) unresolved(s Subject, a *decide.Answer) {
	p.printf("%s: a run of %s violates its invariant, but a longer run might recover\n", p.Paint(Doubt, "unknown"), s.Name())
	run := verify.Judged{Scenario: a.Unresolved.Scenario, Violated: a.Unresolved.Violated}
	p.finding(s, verify.Finding{Judged: run}, Explained{}, 0)
	p.printf("\nThe violation could be followed only until time %d: %s.\n", a.Lasts, decide.DescribeLimit(a.Limit))
	p.provedSafety(s.Program, a.Safe, nil)
	p.moreEffort(a)
}

func (p *printer) moreEffort(a *decide.Answer) {
	if a.SuggestedEffort > a.Effort {
		p.printf("To search further, use --effort %d.\n", a.SuggestedEffort)
	}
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
