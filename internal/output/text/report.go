package text

import (
	"io"
	"path/filepath"

	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/output/sample"
	"molly/internal/output/summary"
)

// Written describes a report on disk.
type Written struct {
	Folder, File string // File is the page to open
	sample.Result
	Cut    string         // why the report is incomplete, or ""
	Early  string         // why the search ended early, or ""
	Choice *decide.Answer // nil unless Molly chose the bounds
	Stated Stated
}

// Report prints a summary of a report.
func Report(w io.Writer, r Written) error {
	p := &printer{w: w}
	p.printf("%s\n", r.Stated.FirstLine)
	if r.Choice != nil && r.Stated.Summary != nil {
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
