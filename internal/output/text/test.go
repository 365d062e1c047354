package text

import (
	"fmt"
	"io"
	"strings"

	"molly/explore/replay"
	"molly/internal/base/numeral"
	"molly/verify/expect"
)

// Tested prints a file's failed expectations, or all of them if verbose is set, and a summary line.
// include lists the include directories, for the commands that reproduce a result.
func Tested(w io.Writer, style Style, f expect.Tested, include []string, verbose bool) error {
	p := &printer{Style: style, w: w}
	for _, x := range f.Results {
		switch {
		case x.NotReached:
			p.printf("%s %s %s\n", p.Paint(Doubt, "--- NOT REACHED:"), x.Place(), x.Expectation)
		case x.Undecided > 0:
			p.printf("%s %s %s\n", p.Paint(Doubt, "--- UNDECIDED:"), x.Place(), x.Expectation)
			p.printf("    %s\n    %s\n", x.Problem(), TestCommand(f.File, include, x))
		case !x.Holds():
			p.printf("%s %s %s (%.3f s)\n", p.Paint(Bad, "--- FAIL:"), x.Place(), x.Expectation, x.Elapsed.Seconds())
			p.printf("    %s\n    %s\n", strings.ReplaceAll(x.Problem(), "\n", "\n    "), TestCommand(f.File, include, x))
		case verbose:
			p.printf("%s %s %s (%.3f s)\n", p.Paint(Good, "--- PASS:"), x.Place(), x.Expectation, x.Elapsed.Seconds())
		}
	}
	all := numeral.Count(len(f.Results), "expectation")
	switch {
	case f.OK() && f.Reached() < len(f.Results):
		p.printf("%s     %s  %d of %s not reached\n", p.Paint(Doubt, "-"), f.Name, len(f.Results)-f.Reached(), all)
	case f.OK() && f.Undecided() > 0:
		p.printf("%s     %s  %d of %s not decided  %.3f s\n", p.Paint(Doubt, "-"), f.Name, f.Undecided(), all, f.Elapsed().Seconds())
	case f.OK():
		p.printf("%s    %s  %s  %.3f s\n", p.Paint(Good, "ok"), f.Name, all, f.Elapsed().Seconds())
	case f.Bad():
		p.printf("%s  %s  [error in the file]\n", p.Paint(Bad, "FAIL"), f.Name)
	default:
		p.printf("%s  %s  %d of %s  %.3f s\n", p.Paint(Bad, "FAIL"), f.Name, f.Failed(), all, f.Elapsed().Seconds())
	}
	if f.Program != nil {
		p.acceptedDoubts(f.Program.Datalog())
	}
	return p.err
}

// TestCommand returns the command line that reproduces an expectation's verdict.
func TestCommand(f *expect.File, include []string, x expect.Result) string {
	s := Subject{Files: []string{f.Name}, Include: include, Define: x.Define(f.Define), Spec: x.Spec, Nodes: x.Nodes}
	if f.Program != nil {
		s.Own = f.Program.Settings()
	}
	if x.Unbounded() {
		return s.ProveCommand(x.ProveOptions())
	}
	command := s.Command("verify", nil)
	openEOT, openEFF := x.Open()
	if openEOT {
		command = strings.Replace(command, fmt.Sprint(" --eot ", x.Spec.EOT), "", 1)
	}
	if openEFF {
		command = strings.Replace(command, fmt.Sprint(" --eff ", x.Spec.EFF), "", 1)
	}
	return command
}

// Tests prints the totals for all files and traces.
func Tests(w io.Writer, list []expect.Tested, traces []*replay.Result) error {
	var lines []string
	if len(list) > 0 || len(traces) == 0 {
		lines = append(lines, tests(list))
	}
	if len(traces) > 0 {
		lines = append(lines, replay.Sum(traces).String())
	}
	_, err := fmt.Fprintf(w, "\n%s\n", strings.Join(lines, "\n"))
	return err
}

// tests summarizes the results of expectations in one line.
func tests(list []expect.Tested) string {
	s := expect.Sum(list)
	text := fmt.Sprintf("%s in %s: ", numeral.Count(s.Expectations, "expectation"), numeral.Count(s.Files, "file"))
	switch {
	case s.Reached < s.Expectations || s.Undecided > 0:
		text += fmt.Sprintf("%d passed, %d failed", s.Held, s.Failed())
		if s.Undecided > 0 {
			text += fmt.Sprintf(", %d not decided", s.Undecided)
		}
		if s.Reached < s.Expectations {
			text += fmt.Sprintf(", %d not reached", s.Expectations-s.Reached)
		}
	case s.OK() && s.Held == 1:
		text += "it holds"
	case s.OK():
		text += "all hold"
	default:
		text += fmt.Sprintf("%d passed, %d failed", s.Held, s.Expectations-s.Held)
		if s.Bad > 0 {
			text += ", " + numeral.Count(s.Bad, "file") + " with an error"
		}
	}
	return text
}
