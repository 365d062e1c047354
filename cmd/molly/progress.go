package main

import (
	"fmt"

	"molly/internal/base/numeral"
	"molly/internal/front/terminal"
	"molly/verify"
)

// progress displays the progress of a search. The zero value displays nothing.
type progress struct {
	*terminal.Progress
	tool *tool
	all  bool // the search lists all counterexamples, so it does not end with the first
}

// newProgress starts a progress display on standard error.
func newProgress(t *tool, o verify.Options) progress {
	p := progress{terminal.NewProgress(t.Stderr, expected(o)), t, o.All}
	p.Tell(verify.Event{})
	return p
}

// Tell updates the display with a search event.
func (p progress) Tell(e verify.Event) {
	p.show(int64(e.Executions), func() string { return describeProgress(e) })
}

// Say updates the display with the status of a search for bounds.
func (p progress) Say(status string) { p.show(0, func() string { return status }) }

// show displays a status, until there is a counterexample.
func (p progress) show(done int64, status func() string) {
	p.At(done, func() string {
		if found := p.tool.refutation.Load(); found != nil && !p.all {
			return *found
		}
		return status()
	})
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
		if n, few := o.Spec.CountUpTo(o.Nodes, limit); few {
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
