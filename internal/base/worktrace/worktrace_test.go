package worktrace_test

import (
	"context"
	"fmt"
	"testing"

	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
)

func describe(list []*worktrace.Search) (text string) {
	for _, s := range list {
		text += fmt.Sprintf("(%s %d %v%s)", s.Name, s.Work, s.Outcome, describe(s.Nested))
	}
	return text
}

// spin works until its context ends.
func spin(ctx context.Context, name string) {
	ctx, end := worktrace.Begin(ctx, name)
	defer end()
	for ctx.Err() == nil {
		meter.Charge(ctx, 1)
	}
}

func TestTrace(t *testing.T) {
	var trace worktrace.Trace
	command, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	ctx, end := worktrace.Begin(trace.Attach(command), "race")
	share := func() meter.Work { return 9 }
	loser := func(ctx context.Context) bool {
		spin(ctx, "loser")
		return false
	}
	winner := func(ctx context.Context) bool {
		for range 2 {
			ctx, end := worktrace.Begin(ctx, "winner")
			meter.Charge(ctx, 2)
			worktrace.Report(ctx, worktrace.Proved)
			end()
		}
		return true
	}
	meter.Interleave(ctx, meter.Task{Run: loser, Share: share}, meter.Task{Run: winner, Share: share})
	limited, cancel := meter.WithLimit(ctx, 4)
	defer cancel()
	spin(limited, "limited")
	hidden, endHidden := worktrace.Begin(worktrace.Untraced(ctx), "hidden")
	meter.Charge(hidden, 100)
	endHidden()
	end()
	late := trace.Attach(command)
	interrupt()
	spin(late, "late")

	const want = "(race 119 finished(loser 10 not needed)(winner 4 proved)(limited 5 work limit))(late 0 interrupted)"
	if got := describe(trace.Searches()); got != want {
		t.Errorf("the trace is %s, want %s", got, want)
	}
}
