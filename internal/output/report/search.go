package report

import (
	"context"
	"sync"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/decide"
	"molly/internal/output/sample"
	"molly/internal/output/text"
	"molly/verify"
	"molly/verify/coverage"
	"molly/viz/view"
)

// Search is the verification result that a page shows.
type Search struct {
	// Labels, if not nil, rename nodes, relations and values in the figures of steps.
	Labels *view.Edits
	sample.Source
	Program *dedalus.Program
	// Define lists the overridden constants and roles, as [text.Subject] does.
	Define   []string
	Outcomes verify.Outcomes
	Seed     uint64 // of a random search
	Verdict  *verify.Verdict
	Choice   *decide.Answer // nil unless Molly chose the bounds
	// Stated is the result as verify prints it. Verdict may have further counterexamples.
	Stated   text.Stated
	Warnings dedalus.Diagnostics
	// Coverage, if set, adds a section with the annotated rules.
	Coverage *coverage.Result
	// Tolerance, if set, adds a section with the tolerance table.
	Tolerance *Tolerance
	// Against, if set, replays a counterexample on a fixed spec. It returns that run, or nil if it has
	// no deciding step, and a description of the result.
	Against func(context.Context, failure.Scenario) (*verify.Judged, string, error)
	// Command is the command line that repeats the search. Replay returns the command line that
	// runs one scenario.
	Command string
	Replay  func(failure.Scenario) string
}

// filler converts a search to the content of a page.
type filler struct {
	Search
	lock sync.Mutex     // held during the calls into the search
	free *verify.Judged // the failure-free run
}
