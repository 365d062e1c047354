// Package worktrace records which search has spent which work, and how each has ended. Like the work, that
// is the same in every run, unless a timeout or an interrupt ends a search.
package worktrace

import (
	"context"
	"errors"
	"slices"

	"molly/internal/base/meter"
)

// A Trace has the searches of one command.
type Trace struct{ root Search }

// Search is one entry of a [Trace]. The searches that a parent begins under the same name share one.
type Search struct {
	Name    string
	Work    meter.Work // including that of Nested
	Outcome Outcome    // of the latest search with this name
	Nested  []*Search
}

// Outcome is how a search has ended.
type Outcome uint8

// The outcomes. A search reports one of the first group itself, and the others follow from its context.
const (
	Running Outcome = iota
	Refuted         // it has found a counterexample
	Proved
	ProvedSafety // but not the other properties
	GaveUp       // it does not apply, or has exceeded a size limit
	TooSmall     // its scope does not exercise every property

	Finished
	Exhausted // it has used up its work
	Overtaken // another search has made it needless
	Interrupted
)

var outcomeNames = [...]string{
	Running: "running", Refuted: "counterexample", Proved: "proved", ProvedSafety: "proved safety",
	GaveUp: "gave up", TooSmall: "too small",
	Finished: "finished", Exhausted: "work limit", Overtaken: "not needed", Interrupted: "interrupted",
}

func (o Outcome) String() string { return outcomeNames[o] }

// position is the place of a context in a trace.
type position struct {
	search  *Search
	command context.Context // only the user ends it
}

type traceKey struct{}

// Attach returns a context whose searches the trace records. They must run on one goroutine at a
// time. A nil trace records nothing.
func (t *Trace) Attach(ctx context.Context) context.Context {
	if t == nil {
		return ctx
	}
	return context.WithValue(ctx, traceKey{}, &position{search: &t.root, command: ctx})
}

// Untraced returns a context whose work counts for the current search, without entries of its own.
// A [meter.Job] that begins searches needs one, because it runs ahead on another goroutine.
func Untraced(ctx context.Context) context.Context {
	return context.WithValue(ctx, traceKey{}, (*position)(nil))
}

// Fork returns a context for searches on another goroutine. The trace has them only after a call of join, which must
// follow their end.
func Fork(ctx context.Context) (_ context.Context, join func()) {
	parent, _ := ctx.Value(traceKey{}).(*position)
	if parent == nil {
		return ctx, func() {}
	}
	own := &position{search: &Search{}, command: parent.command}
	join = func() { parent.search.Nested = append(parent.search.Nested, own.search.Nested...) }
	return context.WithValue(ctx, traceKey{}, own), join
}

// Searches returns the outermost searches, in the order in which they began. The trace may be nil.
func (t *Trace) Searches() []*Search {
	if t == nil {
		return nil
	}
	return t.root.Nested
}

// Begin records the work under the returned context as that of a search. The caller must call end
// before it cancels the given context, whose state explains an outcome that was not reported.
func Begin(ctx context.Context, name string) (_ context.Context, end func()) {
	parent, _ := ctx.Value(traceKey{}).(*position)
	if parent == nil {
		return ctx, func() {}
	}
	search := parent.search.nested(name)
	search.Outcome = Running
	end = func() {
		if search.Outcome == Running {
			search.Outcome = parent.outcomeOf(ctx)
		}
	}
	inner := context.WithValue(ctx, traceKey{}, &position{search: search, command: parent.command})
	return meter.Counting(inner, &search.Work), end
}

// Report sets the outcome of the context's search.
func Report(ctx context.Context, outcome Outcome) {
	if at, _ := ctx.Value(traceKey{}).(*position); at != nil {
		at.search.Outcome = outcome
	}
}

func (s *Search) nested(name string) *Search {
	i := slices.IndexFunc(s.Nested, func(other *Search) bool { return other.Name == name })
	if i < 0 {
		i = len(s.Nested)
		s.Nested = append(s.Nested, &Search{Name: name})
	}
	return s.Nested[i]
}

func (p *position) outcomeOf(ctx context.Context) Outcome {
	switch cause := context.Cause(ctx); {
	case cause == nil:
		return Finished
	case errors.Is(cause, meter.ErrExhausted):
		return Exhausted
	case p.command.Err() != nil, errors.Is(cause, context.DeadlineExceeded):
		return Interrupted
	}
	return Overtaken
}
