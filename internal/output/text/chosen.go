package text

import (
	"errors"
	"fmt"
	"io"

	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/decide/tolerance"
	"molly/internal/output/summary"
	"molly/internal/spec/implies"
	"molly/verify"
	"molly/verify/prove"
)

// Further is the result of looking beyond the bounds of a certified verdict.
type Further struct {
	*decide.Answer       // nil if there is only a margin
	Err            error // an error in the program, or in Molly, under other bounds
	// Grown is set if the search had more nodes instead of larger bounds.
	Grown *tolerance.Row
	// Quorums has the constants, as NAME=VALUE, that are compared with a count of nodes and have not grown with them.
	Quorums []string
	// Stored means that a certificate has replaced the search.
	Stored bool
	// Doubt is set if it withholds a proof for longer runs.
	Doubt *verify.Doubt
	// Margin is a run that fails under a longer delay than the stated one, or nil. It is no failure of the spec.
	Margin *prove.LateRun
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

// Proves reports whether the search, which may be nil, has proved the invariants for longer runs.
func (f *Further) Proves() bool { return f != nil && f.Err == nil && f.Answer.WholeProof() != nil }

// Fails reports whether the search, which may be nil, has found a counterexample or an error.
func (f *Further) Fails() bool {
	return f != nil && (f.Err != nil || (f.Answer != nil && f.Verdict != nil && f.Verdict.Kind == verify.Counterexample))
}

// Place returns how the search differs from the user's problem.
func (f *Further) Place() string {
	if f.Grown != nil {
		return "with " + f.Grown.Assumption
	}
	return "beyond these bounds"
}

// theorem states that proof.
func (f *Further) theorem() string {
	if f.Stored { // the given bounds have exercised its invariants
		return f.Answer.Claim().Sentence("the certificate proves that it")
	}
	text := f.Answer.Claim().Sentence("a further search proves that it")
	if f.Answer.WholeProof().Grounds().Vacuous {
		text += ", but an invariant is always vacuous"
	}
	return text
}

// withoutPass states the use of that proof if the given bounds are no pass.
func (f *Further) withoutPass() string {
	if f.Stored {
		return "the certificate excludes a violation in longer runs too"
	}
	if f.Answer.WholeProof().Grounds().Vacuous {
		return "an invariant is vacuous in longer runs too"
	}
	return "a further search finds no violation in longer runs either"
}

// LookedFurther prints the note that follows a certified verdict, if there is one.
func LookedFurther(w io.Writer, style Style, s Subject, f *Further) error {
	p := &printer{Style: style, w: w}
	if notes := f.notes(style, s); notes != nil {
		p.note(notes...)
	}
	return p.err
}

// notes states the results of the searches, which may be nil. The verdict itself states a proof.
func (f *Further) notes(style Style, s Subject) (notes []summary.Statement) {
	if f == nil {
		return nil
	}
	if f.Answer != nil && !f.Proves() {
		notes = f.notesOfAnswer(style, s)
	}
	if run := f.Margin; run != nil {
		notes = append(notes, summary.Statement{Text: describeMargin(run), Command: s.showLate(run)})
	}
	return notes
}

// describeMargin excludes a shorter delay only if that has a proof.
func describeMargin(run *prove.LateRun) string {
	found, less := "a violation", "; shorter delays are undecided"
	if run.Err != nil {
		found = "an error"
	}
	if run.Shortest {
		less = ", and none with less"
	}
	return fmt.Sprintf("a brief search of longer delays finds %s with delay=%d%s:", found, run.Spec.Delay, less)
}

// showLate returns the command that shows a run with late messages.
func (s Subject) showLate(run *prove.LateRun) string {
	s.Spec = run.Spec
	if run.Err != nil {
		return s.Command("run", run.Scenario)
	}
	return s.Command("explain", run.Scenario)
}

func (f *Further) notesOfAnswer(style Style, s Subject) []summary.Statement {
	beyond := f.Place()
	notes := []summary.Statement{{Command: f.Command(s)}}
	switch note := &notes[0]; {
	case f.Err != nil:
		note.Text = fmt.Sprintf("a search %s fails: %v", beyond, f.Err)
	case note.Command != "":
		note.Text = fmt.Sprintf("%s exists %s:", style.Paint(Bad, "a counterexample"), beyond)
		if f.Grown != nil {
			notes = append(notes, f.caveats()...)
		}
	case f.Doubt != nil:
		note.Text = "longer runs are not proved, because " + f.Doubt.Reason()
		if run := f.LateRun(); run != nil && f.Doubt.Code == verify.CodeLateMessage {
			note.Text, note.Command = note.Text+":", s.showLate(run)
		}
	default:
		note.Text = "a short search could not decide longer runs; without eot and eff, verify searches longer"
	}
	return notes
}

// caveats states why a counterexample with more nodes may be no fault of the protocol.
func (f *Further) caveats() []summary.Statement {
	if f.Quorums != nil {
		const constant = "That search keeps the constant %s, which may be the only cause."
		return []summary.Statement{{Text: fmt.Sprintf(constant, numeral.And(f.Quorums))}}
	}
	return []summary.Statement{
		{Text: "This matters only if that role can have more nodes; a single coordinator or store cannot."},
		{Text: "The new node has only the facts that are stated for its role or for *."},
	}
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
