package datalog_test

import (
	"context"
	"runtime"
	"testing"

	"molly/dedalus"
	"molly/failure"
)

// pollGaps is a context that measures the longest gap between two checks. It counts allocations,
// so that it needs no clock.
type pollGaps struct {
	context.Context
	last, longest uint64
}

func (c *pollGaps) Err() error {
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	if c.last > 0 {
		c.longest = max(c.longest, stats.Mallocs-c.last)
	}
	c.last = stats.Mallocs
	return c.Context.Err()
}

func TestGroupingOptionsChecksContext(t *testing.T) {
	const options = 200 * 200
	p, diagnostics := dedalus.ParseString("test.ded", `
		number("a", 1)@1;
		number(N, X + 1) :- number(N, X), X < 200;
		sum(N, X, Y, choose<S>) :- number(N, X), number(N, Y), S == X + Y;`)
	if p == nil {
		t.Fatal(diagnostics)
	}
	ctx := &pollGaps{Context: t.Context()}
	listed, err := p.Datalog().WithChoices(ctx, []string{"a"}, failure.Spec{EOT: 1})
	if err != nil {
		t.Fatal(err)
	}
	if !listed.RefinedChoices() {
		t.Fatal("the options were not listed by whole tuples")
	}
	if ctx.longest == 0 || ctx.longest >= options {
		t.Errorf("%d allocations between two checks of the context, want 1 to %d", ctx.longest, options-1)
	}
}
