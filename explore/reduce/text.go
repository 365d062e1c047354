package reduce

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
)

// Text writes a report: the violation, the size after each stage, and the remaining steps.
func (r *Result) Text(out io.Writer) error {
	var b bytes.Buffer
	fmt.Fprintf(&b, "%s\n\n", r.Violation.Summary())
	table := tabwriter.NewWriter(&b, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(table, "events\tinternal\texternal\texecutions\t")
	for _, s := range r.Stages {
		fmt.Fprintf(table, "%d\t%d\t%d\t%d\t  %s\n", s.Events, s.Internal(), s.Externals, s.Executions, s.describe())
	}
	_ = table.Flush() // writes to a buffer cannot fail
	fmt.Fprintln(&b)
	steps := *r.Trace
	steps.About = ""
	_ = steps.TextWithBodies(&b)
	fmt.Fprintf(&b, "\n%s\n", r.describe())
	r.without(&b)
	if t := r.Lower.Tried; t > 0 {
		fmt.Fprintf(&b, "%s\n", r.Lower.describe())
	}
	_, err := out.Write(b.Bytes())
	return err
}

// describe returns the stage's display name.
func (s Stage) describe() string {
	switch s.Name {
	case "again":
		return "random search"
	case "smallest":
		return "exhaustive search"
	case "initial":
		return "original trace"
	case "check":
		return "minimality check"
	}
	if s.Round > 0 {
		return s.Name + ", again"
	}
	return s.Name
}

// describe states whether the result is minimal.
func (r *Result) describe() string {
	ended := map[Ending]string{Spent: "Execution limit reached. ", Interrupted: "Interrupted. "}[r.Ending]
	n := len(r.Trace.Records)
	if r.Minimal {
		return fmt.Sprintf("%sEach of these %d events is needed: the trace is 1-minimal.", ended, n)
	}
	return fmt.Sprintf("%sThese %d events were not checked for 1-minimality.", ended, n)
}

// describe states the lower bound.
func (l Lower) describe() string {
	if l.Proved {
		return fmt.Sprintf("No shorter violation exists with these external events: searched up to length %d (%d events executed).", l.Tried, l.Events)
	}
	return fmt.Sprintf("With these external events, the violation needs more than %d events (%d events executed).", l.Tried, l.Events)
}

// without writes the outcome of removing each event, grouping events with the same outcome.
func (r *Result) without(b *bytes.Buffer) {
	var describe []string
	events := map[string][]int{}
	for i, l := range r.Left {
		text := l.describe(len(r.Left) - 1)
		if events[text] == nil {
			describe = append(describe, text)
		}
		events[text] = append(events[text], i)
	}
	for _, text := range describe {
		fmt.Fprintf(b, "  without event %s: %s\n", ranges(events[text]), text)
	}
}

// ranges formats ascending numbers, such as "1, 2, 4 to 7 or 9".
func ranges(list []int) string {
	var parts []string
	for i := 0; i < len(list); {
		j := i
		for j+1 < len(list) && list[j+1] == list[j]+1 {
			j++
		}
		if j-i < 3 {
			j = i
		}
		part := fmt.Sprint(list[i])
		if j > i {
			part += fmt.Sprintf(" to %d", list[j])
		}
		parts = append(parts, part)
		i = j + 1
	}
	if n := len(parts); n > 1 {
		return strings.Join(parts[:n-1], ", ") + " or " + parts[n-1]
	}
	return parts[0]
}

// describe describes the outcome of removing one event.
func (l Left) describe(others int) string {
	violated := "no violation"
	if l.Violation != nil {
		violated = "another violation: " + l.Violation.Summary()
	}
	if l.Fit == others {
		return fmt.Sprintf("the other %d still run, %s", others, violated)
	}
	return fmt.Sprintf("%d of the other %d still run, %s", l.Fit, others, violated)
}

// Timing writes how long the stages took.
func (r *Result) Timing(out io.Writer) error {
	var b bytes.Buffer
	for _, s := range r.Stages[1:] {
		fmt.Fprintf(&b, "%8.2f s  %7d executions  %s\n", s.Elapsed.Seconds(), s.Executions, s.describe())
	}
	_, err := out.Write(b.Bytes())
	return err
}
