package text

import (
	"io"
	"path/filepath"

	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/front/render/summary"
	"molly/verify"
	"molly/viz/sample"
)

// Written describes a report on disk.
type Written struct {
	Folder, File string // File is the page to open
	sample.Result
	Cut    string         // why the report is incomplete, or ""
	Early  string         // why the search ended early, or ""
	Choice *decide.Answer // nil unless Molly chose the bounds
	// Subject is the verified program. Without it, a pass under given bounds has only a short verdict.
	Subject Subject
}

// Report prints a summary of a report.
func Report(w io.Writer, program string, v *verify.Verdict, r Written) error {
	p := &printer{w: w}
	subject := summary.Subject{Name: program, Program: r.Subject.Program, Outcomes: r.Subject.Outcomes}
	if a := r.Choice; a != nil {
		subject.Program, subject.Outcomes = a.Asked.Program, a.Asked.Outcomes
	}
	if v.Kind == verify.Counterexample || subject.Program == nil {
		p.printf("%s\n", v.Describe(program))
	} else {
		p.printf("%s\n", summary.OfVerdict(subject, v, r.Choice, nil).FirstLine())
	}
	if r.Choice != nil && v.Kind != verify.Counterexample {
		if shallow := summary.Shallow(r.Choice); shallow != "" {
			p.printf("  %s\n", shallow)
		}
	}
	p.printf("%s: %s\n", filepath.Join(r.Folder, r.File), numeral.Count(r.Shown, "execution"))
	for _, sentence := range r.Without {
		p.printf("  %s\n", sentence)
	}
	if r.Cut != "" {
		p.printf("  the report is incomplete: %s\n", r.Cut)
	}
	if r.Early != "" {
		p.printf("  the search ended early: %s\n", r.Early)
	}
	return p.err
}
