package text

import (
	"fmt"
	"io"
	"strings"

	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/spec/roles"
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
	return s.Doubts == nil && (s.Program == nil || !s.Program.OnlyClaims())
}

// SweepTitle prints the range of a sweep. It uses only MaxEOT, MinCrashes and MaxCrashes of the
// options.
func SweepTitle(w io.Writer, s Subject, o sweep.Options) error {
	_, err := fmt.Fprintln(w, sweepTitle(s, o))
	return err
}

func sweepTitle(s Subject, o sweep.Options) string {
	more := roles.WithRanges(s.Spec).More()
	if more != "" {
		more = "; " + more
	}
	nodes := roles.List(s.Nodes)
	return fmt.Sprintf("%s: EOT up to %d, %s, nodes %s%s", sweptName(s), o.MaxEOT, crashRange(o), nodes, more)
}

// sweptName names a program with the flags that change its meaning.
func sweptName(s Subject) string {
	words := s.titleWords()
	if s.Outcomes == verify.FailureFree {
		words = append(words, "--outcomes", "failure-free")
	}
	return strings.Join(words, " ")
}

func crashRange(o sweep.Options) string {
	if o.MinCrashes == o.MaxCrashes {
		return crashCount(o.MinCrashes)
	}
	return fmt.Sprintf("%d to %d crashes", o.MinCrashes, o.MaxCrashes)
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
func pathSpec(c sweep.Cell) string { return paperSpec(c.Spec) }

func paperSpec(spec failure.Spec) string {
	if spec.EFF == 1 {
		spec.EFF = 0
	}
	return roles.WithRanges(spec).String()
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
	case c.Transient:
		return style.Paint(Doubt, "ends too early")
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
	for _, finding := range longerRuns(path, maxEOT) {
		p.wrapf("  ", "%s", finding)
	}
	switch path.Ending {
	case sweep.Inconclusive:
		p.printf("  %s: %s; %s\n", p.Paint(Doubt, "inconclusive"), tooShort(path), held)
	case sweep.Broken:
		p.printf("  %s from %s on: the violation persists up to EOT %d; %s\n", p.Paint(Bad, "broken"), pathSpec(*path.Minimal), maxEOT, held)
	case sweep.Certified:
		p.printf("  %s up to %s\n", passed, pathSpec(*path.Largest))
	case sweep.NoGoodRun:
		p.printf("  %s: every EOT up to %d is vacuous or violates the invariant without faults\n", p.Paint(Doubt, "nothing to sweep"), maxEOT)
		p.printf("  If the protocol needs more rounds, raise --max-eot.\n")
	case sweep.Overflows:
		p.printf("  error in the program; %s\n", held)
	case sweep.Stopped:
		p.printf("  %s: %s; %s\n", p.Paint(Doubt, "not complete"), sweep.Reason(path.Err), held)
	}
	return p.err
}

// tooShort explains an inconclusive path.
func tooShort(path *sweep.Path) string {
	if spec, found := withEarlierCrashes(path); found && path.TooShort == "" {
		return fmt.Sprintf("try --max-eot %d --crash-until %d", spec.EOT, spec.CrashUntil)
	}
	return "the runs are too short (raise --max-eot)"
}

// withEarlierCrashes returns the first longer run that resolves a violation only by limiting the time of crashes.
func withEarlierCrashes(path *sweep.Path) (failure.Spec, bool) {
	for _, spec := range path.ResolvedUnder {
		if spec.CrashUntil != path.Cells[0].Spec.CrashUntil {
			return spec, true
		}
	}
	return failure.Spec{}, false
}

// longerRuns describes what a path has found beyond the largest EOT.
func longerRuns(path *sweep.Path, maxEOT int) (findings []string) {
	// The last EFF of most paths needs a longer run, which matters only if it has a condition, or if the
	// passes end early.
	endsEarly := path.Largest == nil || path.Largest.Spec.EOT < maxEOT
	resolved := path.ResolvedUnder
	if spec, found := withEarlierCrashes(path); found {
		findings = append(findings, fmt.Sprintf(
			"a late crash leaves no time to recover, but no scenario violates the invariant under %s",
			paperSpec(spec)))
	} else if resolved != nil && endsEarly {
		findings = append(findings, fmt.Sprintf(
			"a violation persists up to EOT %d, but no scenario violates the invariant under %s",
			maxEOT, paperSpec(resolved[0])))
	}
	if path.TooShort != "" {
		findings = append(findings, path.TooShort)
	}
	if path.Lasting != nil {
		findings = append(findings, "the run that never recovers has the bounds "+pathSpec(*path.Lasting))
	} else if path.Ending == sweep.Inconclusive && path.Unresolved != nil {
		findings = append(findings, fmt.Sprintf(
			"the violation under %s persists up to EOT %d, and the search of longer runs has reached a limit",
			pathSpec(*path.Unresolved), maxEOT))
	}
	return findings
}

// SweepEnd prints the legend of a table, and a note if a resource limit stopped the sweep. journal
// is the file from which it can resume, or "".
func SweepEnd(w io.Writer, style Style, table bool, stopped error, journal string) error {
	p := &printer{Style: style, w: w}
	if table {
		p.printf("\n%s\n", strings.Join(gridLegend, "\n"))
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
