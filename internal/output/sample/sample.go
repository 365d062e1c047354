// Package sample selects the executions of a search to show, and writes them in order.
//
//	Log      records what a search runs
//	Choose   keeps the executions that differ most: a farthest-first traversal (Gonzalez 1985)
//	Write    prepares them in parallel and writes them, within size and time limits
package sample

import (
	"context"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/verify"
	"molly/viz/view"
)

// Source runs and explains the executions that are shown.
type Source struct {
	Name string // of the program, for headings
	// Run runs a scenario and checks the invariant.
	Run       func(context.Context, failure.Scenario) (*verify.Judged, error)
	Space     view.Space
	RerunWork meter.Work // see [view.Subject]
}

// Run is an execution of a search.
type Run struct {
	Scenario failure.Scenario
	Finding  *verify.Finding // of a counterexample
	// Lesson returns the formula that LDFI learned from a passing execution. It is nil for other
	// runs; see [verify.Event].
	Lesson func() string
}

// Log records the executions of a search.
type Log struct {
	Strategy verify.Strategy
	// Limit is how many executions will be shown.
	Limit int

	enough func() // if set, called when enough counterexamples have been found
	found  int
	runs   []Run // of LDFI, in order
}

// minCollected is the minimum number of counterexamples to collect, so that dissimilar ones can be
// chosen.
const minCollected = 200

// wanted is the number of counterexamples to collect.
func (l *Log) wanted() int { return max(minCollected, l.Limit) }

// record records a search event.
func (l *Log) record(e verify.Event) {
	switch e.Kind {
	case verify.Confirmed:
		l.found++
		if l.Strategy == verify.LDFI {
			l.runs = append(l.runs, Run{Scenario: e.Scenario, Finding: &e.Finding})
		}
		if l.found == l.wanted() && l.enough != nil {
			l.enough()
		}
	case verify.Learned:
		l.runs = append(l.runs, Run{Scenario: e.Scenario, Lesson: e.Lesson})
	}
}

// Runs lists the failure-free run and then, in search order, LDFI's executions or the verdict's
// counterexamples.
func (l *Log) Runs(v *verify.Verdict) []Run {
	list := l.runs
	if l.Strategy != verify.LDFI {
		list = nil
		for i := range v.Findings {
			if l.enough != nil && i == l.wanted() {
				break // the search found a few more before it stopped
			}
			list = append(list, Run{Scenario: v.Findings[i].Scenario, Finding: &v.Findings[i]})
		}
	}
	if len(list) == 0 || len(list[0].Scenario) > 0 {
		list = append([]Run{{}}, list...)
	}
	return list
}
