package command

import (
	"fmt"
	"io"
	"strings"

	"molly/explore"
	"molly/internal/base/numeral"
	"molly/internal/output/nodetext"
)

// Text writes the verdict, the bounds and the coverage.
func (x *Explored) Text(out io.Writer) error {
	var b strings.Builder
	switch x.Verdict {
	case Certified:
		fmt.Fprintf(&b, "certified: no violation within the bounds\n")
	case Undecided:
		b.WriteString("undecided: " + x.Reason)
		if !x.Complete {
			b.WriteString("; no violation found, but the search is incomplete")
		}
		b.WriteByte('\n')
	case Violated:
		fmt.Fprintf(&b, "violated: %s\n\n", x.Trace.Violation().Violation.Summary())
		if err := x.Trace.Text(&b); err != nil {
			return err
		}
		fmt.Fprintf(&b, "\n%s\n", x.least())
	}
	fmt.Fprintf(&b, "\nexplored: %s\n", x.Bounds())
	if x.States > 0 {
		fmt.Fprintf(&b, "%s, %s; %s executed; depth %d\n", count(x.States, "distinct state"),
			count(x.Transitions, "transition"), count(x.Count.Events, "event"), x.Depth)
	} else {
		reduction := "sleep sets"
		if x.Method == explore.ByClasses {
			reduction = "DPOR"
		}
		fmt.Fprintf(&b, "%s with %s, %d blocked; %s executed; longest execution: %s after the setup\n",
			numeral.Count(x.Executions, "execution"), reduction, x.Blocked,
			numeral.Count(x.Count.Events, "event"), numeral.Count(x.Depth, "event"))
	}
	if x.Identity != "" && x.Verdict != Violated {
		fmt.Fprintf(&b, "  states are distinguished by their history: %s\n", x.Identity)
	}
	if x.Uncached != "" && x.Verdict != Violated {
		fmt.Fprintf(&b, "  %s\n", x.Uncached)
	}
	if x.ClockProbed && x.Verdict == Certified {
		b.WriteString("  assumes that the processes ignore now_ms: moving the clock changed none of their responses\n")
	}
	if x.Verdict != Violated {
		b.WriteString(nodetext.Coverage(x.Coverage))
	}
	_, err := io.WriteString(out, b.String())
	return err
}

// least describes whether a shorter violation exists.
func (x *Explored) least() string {
	n := numeral.Count(len(x.Trace.Records), "event")
	switch {
	case !x.Least && x.Reason != "":
		return fmt.Sprintf("%s; search for a shorter violation: %s", n, x.Reason)
	case x.Least:
		return fmt.Sprintf("%s; no shorter execution has a violation", n)
	case x.Fewest.Tried > 0 && !x.Fewest.ReadClock:
		return fmt.Sprintf("%s; no violation within %s; --budget ran out before longer executions were checked", n, numeral.Count(x.Fewest.Tried, "event"))
	}
	return n
}

// Bounds describes the explored space.
func (x *Explored) Bounds() string {
	s := x.Space
	list := []string{"unordered links"}
	if s.System.Order.String() == "fifo" {
		list[0] = "FIFO links"
	}
	if s.Lockstep {
		list = append(list, "nodes in lockstep")
	}
	for _, f := range s.Fires {
		list = append(list, bound(s, f))
	}
	if n := len(s.Externals); n > 0 {
		text := numeral.Count(n, "external event")
		if s.Ordered {
			text += " in order"
		}
		list = append(list, text)
	}
	if s.Drops > 0 {
		list = append(list, fmt.Sprintf("at most %s dropped", numeral.Count(s.Drops, "message")))
	}
	if s.Duplicates > 0 {
		list = append(list, fmt.Sprintf("at most %s duplicated", numeral.Count(s.Duplicates, "message")))
	}
	if x.Options.Events > 0 {
		list = append(list, fmt.Sprintf("at most %s after the setup", numeral.Count(x.Options.Events, "event")))
	}
	return strings.Join(list, "; ")
}

// bound describes a limit on timer firings.
func bound(s *explore.Space, f explore.Fires) string {
	what := "each timer"
	if f.Type != "" {
		what = "timer " + f.Type
	}
	of := "each node"
	if f.Node >= 0 {
		of = s.System.Nodes[f.Node]
	}
	if f.Most == 0 {
		return fmt.Sprintf("%s of %s never fires", what, of)
	}
	return fmt.Sprintf("%s of %s fires at most %s", what, of, numeral.Count(f.Most, "time"))
}
