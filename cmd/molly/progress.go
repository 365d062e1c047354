package main

import (
	"fmt"
	"io"

	"molly/internal/base/numeral"
	"molly/internal/front/terminal"
	"molly/internal/spec/admissible"
	"molly/verify"
)

// progress displays the progress of a search. The zero value displays nothing.
type progress struct{ *terminal.Progress }

// newProgress starts a progress display on w.
func newProgress(w io.Writer, o verify.Options) progress {
	p := progress{terminal.NewProgress(w, expected(o))}
	p.Tell(verify.Event{})
	return p
}

// Tell updates the display with a search event.
func (p progress) Tell(e verify.Event) {
	p.At(int64(e.Executions), func() string { return describeProgress(e) })
}

// expected returns the number of executions that a search will run. It returns 0 if that is
// unknown, or so large that a progress bar would not move.
func expected(o verify.Options) int64 {
	const limit = 100_000_000
	switch {
	case o.Strategy == verify.Random && o.MaxExecutions > 0:
		return int64(o.MaxExecutions)
	case o.Strategy == verify.Random:
		return verify.DefaultMaxExecutions
	case o.Strategy == verify.Exhaustive:
		if n, few := admissible.AtMost(o.Spec, o.Nodes, limit); few {
			return n
		}
	}
	return 0
}

// describeProgress summarizes the progress of a search.
func describeProgress(e verify.Event) string {
	text := numeral.Count(e.Executions, "execution")
	if e.Candidates > 0 {
		text += ", " + numeral.Count(e.Candidates, "candidate")
	}
	if e.Kind == verify.Grounding {
		text = e.Growth.String()
		if e.Growth.Largest != "" {
			text += "; the largest relation is " + e.Growth.Largest
		}
	}
	if e.SafeUntil > 0 {
		text = fmt.Sprintf("safe up to time %d; %s", e.SafeUntil, text)
	}
	if e.DiagramNodes > 0 {
		text += ", " + numeral.Count(e.DiagramNodes, "node") + " of a decision diagram"
	}
	return text
}
