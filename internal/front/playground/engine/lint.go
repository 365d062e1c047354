package engine

import (
	"context"
	"time"
)

// Linted is the result of the lint method, for a program without errors.
type Linted struct {
	Findings []Finding `json:"findings"` // includes the findings of the check method
	Complete bool      `json:"complete"` // false if lint timed out
}

// lintTimeout is short because a verification may be queued behind lint.
const lintTimeout = time.Second

// lint runs the checks that evaluate the program under its own directive.
func (*Engine) lint(ctx context.Context, p Project, _ Tell) (Linted, error) {
	program, err := p.load(ctx)
	if err != nil {
		return Linted{}, err
	}
	found, err := program.Lint(polledDeadline{ctx, time.Now().Add(lintTimeout)})
	return Linted{p.findings(found), err == nil}, nil
}

// polledDeadline is a context whose Err checks the clock. WebAssembly is single-threaded, so a
// timer cannot fire during a computation.
type polledDeadline struct {
	context.Context
	end time.Time
}

func (h polledDeadline) Err() error {
	if err := h.Context.Err(); err != nil || time.Now().Before(h.end) {
		return err
	}
	return context.DeadlineExceeded
}

func (h polledDeadline) Deadline() (time.Time, bool) { return h.end, true }
