package text

import (
	"fmt"
	"io"
	"strings"

	"molly/internal/base/numeral"
	"molly/sweep"
	"molly/verify"
)

// Swept prints a sweep's progress event. It uses the same options as [SweepTitle].
func Swept(w io.Writer, style Style, s Subject, o sweep.Options, e sweep.Event) error {
	checked := s.isChecked()
	switch e.Kind {
	case sweep.VariantBegins:
		if len(e.Variant) == 0 {
			return nil
		}
		return Section(w, style, e.Variant.Name())
	case sweep.PathBegins:
		title := crashCount(e.Crashes)
		return Section(w, style, strings.ToUpper(title[:1])+title[1:])
	case sweep.CellLooked:
		return pathStep(w, style, e.Cell, checked)
	case sweep.PathEnded:
		err := pathEnd(w, style, o.MaxEOT, e.Path, checked)
		if err != nil || e.Path.Minimal == nil || len(e.Variant) > 0 { // a variant cannot be replayed from the file
			return err
		}
		witness := e.Path.Witness()
		s.Spec = witness.Spec
		_, err = fmt.Fprintf(w, "  To reproduce: %s\n", s.Command("run", witness.Scenario))
		return err
	case sweep.TableBegins:
		return tableHead(w, o)
	case sweep.RowDecided:
		return tableRow(w, style, o, e.Row, checked)
	}
	return nil
}

// isChecked reports whether a spec has an invariant that a pass certifies.
func (s Subject) isChecked() bool {
	return s.Unchecked == "" && (s.Program == nil || !s.Program.OnlyClaims())
}

// SweepTitle prints the range of a sweep. It uses only MaxEOT, MinCrashes and MaxCrashes of the
// options.
func SweepTitle(w io.Writer, s Subject, o sweep.Options) error {
	crashes := crashCount(o.MinCrashes)
	if o.MinCrashes != o.MaxCrashes {
		crashes = fmt.Sprintf("%d to %d crashes", o.MinCrashes, o.MaxCrashes)
	}
	more := s.Spec.More()
	if more != "" {
		more = "; " + more
	}
	_, err := fmt.Fprintf(w, "%s: EOT up to %d, %s, nodes %s%s\n", s.Name(), o.MaxEOT, crashes, strings.Join(s.Nodes, ", "), more)
	return err
}

// crashCount describes a number of crashes.
func crashCount(n int) string {
	switch n {
	case 0:
		return "no crashes"
	case 1:
		return "one crash"
	}
	return fmt.Sprintf("%d crashes", n)
}

// pathStep writes a cell of a path.
func pathStep(w io.Writer, style Style, c sweep.Cell, checked bool) error {
	text := answer(style, c)
	switch {
	case c.Answer == sweep.Holds && !c.Vacuous && !checked:
		text = style.Paint(Doubt, "inconclusive")
	case c.Answer == sweep.Overflow:
		text += ": " + c.Error
	case c.Answer == sweep.Breaks && !c.Alone():
		text += " " + c.Scenario.String()
	}
	_, err := fmt.Fprintf(w, "  %-12s %s\n", pathSpec(c), text)
	return err
}

// pathSpec formats a cell's failure model, with the paper's EFF 0 instead of the equivalent 1.
func pathSpec(c sweep.Cell) string {
	spec := c.Spec
	if spec.EFF == 1 {
		spec.EFF = 0
	}
	return spec.String()
}

// answer names the answer of a cell.
func answer(style Style, c sweep.Cell) string {
	switch {
	case c.Answer == sweep.Holds && c.Vacuous:
		return style.Paint(Doubt, "vacuous")
	case c.Answer == sweep.Holds && len(c.OnlyUnder) > 0:
		return style.Paint(Good, "certified") + ", non-vacuous " + verify.OnlyUnder(c.OnlyUnder)
	case c.Answer == sweep.Holds:
		return style.Paint(Good, "certified")
	case c.Alone():
		return style.Paint(Bad, "violated without faults")
	case c.Answer == sweep.Breaks:
		return style.Paint(Bad, "counterexample")
	case c.Answer == sweep.Overflow:
		return style.Paint(Doubt, "error")
	}
	return style.Paint(Doubt, string(c.Answer))
}

// pathEnd prints the result of a path.
func pathEnd(w io.Writer, style Style, maxEOT int, path *sweep.Path, checked bool) error {
	p := &printer{Style: style, w: w}
	held, passed := "none certified", p.Paint(Good, "certified")
	if !checked {
		passed = p.Paint(Doubt, "inconclusive")
	} else if path.Largest != nil {
		held = "last certified: " + pathSpec(*path.Largest)
	}
	if n := len(path.Transient); n > 0 {
		p.printf("  %s, resolved at a later EOT\n", numeral.Count(n, "transient violation"))
	}
	switch path.Ending {
	case sweep.Broken:
		p.printf("  %s from %s on: the violation persists up to EOT %d; %s\n", p.Paint(Bad, "broken"), pathSpec(*path.Minimal), maxEOT, held)
	case sweep.Certified:
		p.printf("  %s up to %s\n", passed, pathSpec(*path.Largest))
	case sweep.NoGoodRun:
		p.printf("  %s: every EOT up to %d is vacuous or violates the invariant without faults\n", p.Paint(Doubt, "nothing to sweep"), maxEOT)
	case sweep.Overflows:
		p.printf("  error in the program; %s\n", held)
	case sweep.Stopped:
		p.printf("  %s: %s; %s\n", p.Paint(Doubt, "not complete"), sweep.Reason(path.Err), held)
	}
	return p.err
}

// SweepEnd prints the legend of a table, and a note if a resource limit stopped the sweep. journal
// is the file from which it can resume, or "".
func SweepEnd(w io.Writer, style Style, table bool, stopped error, journal string) error {
	p := &printer{Style: style, w: w}
	if table {
		p.printf("\nThe columns are EFF 1, 2, 3 … up to EOT; EFF 0 is the same as 1.\n" +
			"+ certified  f certified, non-vacuous only under " +
			"faults or with inputs  - certified, but vacuous\n" +
			"x counterexample  0 violated without faults  ! program error  ? undecided\n")
	}
	if stopped == nil {
		return p.err
	}
	p.printf("\n%s %s.\n", p.Paint(Doubt, "Incomplete:"), sweep.Reason(stopped))
	if journal != "" {
		p.printf("Rerun the command to resume from %s.\n", journal)
	} else {
		p.printf("Use --journal FILE to make a sweep resumable.\n")
	}
	return p.err
}
