package text

import (
	"errors"
	"strings"
	"unicode/utf8"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/explain/focus"
	"molly/verify"
	"molly/verify/expect"
)

// The codes of diagnostics about a verdict.
const (
	CodeCounterexample = "counterexample"
	CodeVacuous        = verify.CodeVacuous
	CodeUndecided      = "undecided"
	CodeExpectation    = "expectation"
	CodeChanged        = "changed"
)

// Found converts a counterexample to a diagnostic at the violated relation's definition. For a
// missing tuple of post, a note points to pre.
func Found(s Subject, p *dedalus.Program, f verify.Finding) dedalus.Diagnostic {
	faults := "without any fault"
	if len(f.Scenario) > 0 {
		faults = strings.Join(f.Scenario.Describe(), "; ")
	}
	d := dedalus.Diagnostic{
		Severity: dedalus.Error, Code: CodeCounterexample, Width: 1, Hint: s.Command("explain", f.Scenario),
		Message: s.Name() + " can violate its invariant under " + s.Spec.String() + ": " + faults,
	}
	f.Violated = focus.Order(s.Program, f.Violated)
	for _, v := range f.Violated[:min(len(f.Violated), MostViolations)] {
		d.Message += "\n" + v.Describe(s.Program)
	}
	if len(f.Violated) == 0 {
		return d
	}
	first := f.Violated[0]
	d.Pos = first.Defined(s.Program)
	d.Line = p.Line(d.Pos)
	if first.Written()[0].Relation == s.Program.Post && s.Program.HasInvariant() {
		if at := s.Program.Defined(s.Program.Pre); at.IsValid() {
			d.Notes = []dedalus.Note{{Pos: at, Text: "precondition defined here", Line: p.Line(at)}}
		}
	}
	return d
}

// Vacuous returns the diagnostic for a vacuous verdict.
func Vacuous(s Subject, p *dedalus.Program) dedalus.Diagnostic {
	d := dedalus.Diagnostic{
		Severity: dedalus.Warning, Code: CodeVacuous, Width: 1,
		Message: "the invariant is vacuous under " + s.Spec.String() + ": " + s.Outcomes.DescribeVacuous(s.Program),
		Hint:    "increase EOT, allow more faults, or inspect the run: " + s.Command("run", nil),
	}
	at := Settled(s, p)
	if s.Program.HasInvariant() {
		at = s.Program.Defined(s.Program.Pre)
	}
	if trivial, all := s.Program.TrivialInvariants(); all {
		at, d.Hint = trivial[0].Reason.Pos, trivial[0].Reason.Hint()
	}
	d.Pos, d.Line = at, p.Line(at)
	return d
}

// Inconclusive returns the diagnostic for a certified verdict that does not count as a pass.
func Inconclusive(s Subject, p *dedalus.Program, g verify.Grounds) dedalus.Diagnostic {
	at := Settled(s, p)
	if doubt := g.Doubt(); doubt != nil && doubt.Pos.IsValid() {
		at = doubt.Pos
	}
	return dedalus.Diagnostic{
		Severity: dedalus.Error, Code: "inconclusive", Width: 1, Pos: at, Line: p.Line(at),
		Message: "no violation was found under " + s.Spec.String() + ", but " + g.Describe(),
	}
}

// Unknown returns the diagnostic for a search that ended without a verdict.
func Unknown(s Subject, p *dedalus.Program, reason string) dedalus.Diagnostic {
	at := Settled(s, p)
	return dedalus.Diagnostic{
		Severity: dedalus.Error, Code: CodeUndecided, Width: 1, Pos: at, Line: p.Line(at),
		Message: "no verdict on " + s.Name() + " under " + s.Spec.String() + ": " + reason,
	}
}

// Failed returns the diagnostic for an expectation that failed or is undecided. ok is false if it
// holds or was not reached.
func Failed(f expect.Tested, include []string, x expect.Result) (d dedalus.Diagnostic, ok bool) {
	if x.Holds() || x.NotReached {
		return d, false
	}
	if program, ok := errors.AsType[*verify.ProgramError](x.Err); ok {
		d = Overflow(f.Program, program)
		d.Notes = append(d.Notes, dedalus.Note{Pos: x.Pos, Text: "expected here", Line: f.Program.Line(x.Pos)})
		return d, true
	}
	d = dedalus.Diagnostic{
		Severity: dedalus.Error, Code: CodeExpectation, Pos: x.Pos, Line: f.Program.Line(x.Pos),
		Message: x.String() + ": " + x.Problem(), Hint: TestCommand(f.File, include, x),
	}
	d.Width = max(1, utf8.RuneCountInString(d.Line)-x.Pos.Column+1)
	if x.Undecided > 0 {
		d.Code = CodeUndecided
	}
	return d, true
}

// Settled returns the position of the program's directive, or else the start of its first file.
func Settled(s Subject, p *dedalus.Program) datalog.Position {
	if s.Own.Pos.IsValid() || len(p.Sources()) == 0 {
		return s.Own.Pos
	}
	return datalog.Position{File: p.Sources()[0].Name, Line: 1, Column: 1}
}
