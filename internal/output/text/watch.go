package text

import (
	"fmt"
	"io"
	"strings"

	"molly/internal/base/numeral"
	"molly/internal/spec/roles"
	"molly/verify"
)

// Standing is the latest result for a watched program.
type Standing struct {
	Verdict *verify.Verdict
	Problem string // why there is no verdict
	// Proof and LastProof state the conditions of this verdict and of the last, if that is a proof.
	Proof, LastProof string
}

// Saved prints the files that have changed.
func Saved(w io.Writer, style Style, files []string) error {
	_, err := fmt.Fprintf(w, "%s\n", style.Paint(Title, "--- changed: "+quoted(files)))
	return err
}

// Since prints the difference from the last verdict, which is nil if there was none.
func Since(w io.Writer, style Style, last *verify.Verdict, now Standing) error {
	p := &printer{Style: style, w: w}
	before, after := p.standing(last, now.LastProof), p.standing(now.Verdict, now.Proof)
	switch {
	case last == nil:
	case now.Verdict == nil:
		problem, _, _ := strings.Cut(now.Problem, "\n")
		p.printf("\nno verdict: %s\n  previous verdict: %s\n", problem, before)
	case before == after:
		p.printf("\nunchanged: %s\n", after)
	default:
		p.printf("\n%s\n  before  %s\n  now     %s\n", p.Paint(Title, "changed"), before, after)
	}
	return p.err
}

// standing formats a verdict on one line.
func (p *printer) standing(v *verify.Verdict, proof string) string {
	if v == nil {
		return ""
	}
	spec := roles.WithRanges(v.Spec)
	switch {
	case v.Kind == verify.Counterexample && len(v.Findings) > 0:
		return fmt.Sprintf("%s %v under %v", p.Paint(Bad, "counterexample"), v.Findings[0].Scenario, spec)
	case v.Inconclusive() != "":
		return fmt.Sprintf("%s under %v: %s", p.Paint(Doubt, "inconclusive"), spec, v.Inconclusive())
	case v.Kind == verify.Certified && v.OnlyClaims:
		return fmt.Sprintf("reached under %v; %s", spec, verify.NoInvariant)
	case v.Kind == verify.Certified && v.Vacuous:
		return fmt.Sprintf("%s under %v", p.Paint(Doubt, "vacuous"), spec)
	case v.Grade() == verify.GradeWeakPass:
		return fmt.Sprintf("%s under %v", p.Paint(Doubt, "partly vacuous"), spec)
	case v.Grade() == verify.GradePass && !v.HasBounds():
		return p.Paint(Good, "proved") + strings.TrimPrefix(proof, "proved")
	case v.Grade() == verify.GradePass:
		return fmt.Sprintf("%s under %v", p.Paint(Good, "certified"), spec)
	}
	return fmt.Sprintf("%s under %v: %s", p.Paint(Doubt, "inconclusive"), spec, v.Reason)
}

// Watching prints the watched files.
func Watching(w io.Writer, files []string) error {
	list := quoted(files)
	if len(files) > 4 {
		list = quoted(files[:4]) + " and " + numeral.Count(len(files)-4, "other file")
	}
	_, err := fmt.Fprintf(w, "\nWatching %s. Press Ctrl-C to stop.\n", list)
	return err
}

// quoted joins shell-quoted file names.
func quoted(files []string) string {
	list := make([]string, len(files))
	for i, name := range files {
		list[i] = Quote(name)
	}
	return strings.Join(list, ", ")
}
