package trace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"molly/node"
)

// NondeterminismError reports that the same steps gave different results.
type NondeterminismError struct {
	Step       string // a description of the first event that differs
	Difference *Difference

	restarted bool // the second execution really restarted processes
}

func (e *NondeterminismError) Error() string {
	d := e.Difference
	format := "the system is not deterministic: re-executing event %d (%s) changed %s"
	first, second := "first: ", "second:"
	advice := "Nodes must not depend on clocks, unseeded random numbers, map order, " +
		"or variables and files left by another run."
	if e.restarted {
		format = "a process keeps memory across a crash: with a real restart, event %d (%s) changes in %s"
		first, second = "simulated:", "real:     "
		advice = "Reset all variables on every start, and keep durable state in flushed files in dir."
	}
	text := fmt.Sprintf(format, d.N, e.Step, d.What)
	if d.Recorded != "" || d.Now != "" {
		text += fmt.Sprintf("\n  %s %s\n  %s %s", first, d.Recorded, second, d.Now)
	}
	return text + "\n" + advice
}

// CompareEvents returns a *NondeterminismError if two executions of one step differ.
func CompareEvents(names []string, first, second *node.Event) error {
	if d := RecordOf(names, first).Compare(RecordOf(names, second)); d != nil {
		return &NondeterminismError{Step: Words(names, first), Difference: d}
	}
	return nil
}

// CheckDeterminism resets a world and re-executes its events: at least twice, and a short
// execution until about budget events are spent, because the order of a small Go map changes only
// one time in eight. It compares all outputs and states. The error is a *NondeterminismError, the
// world's or the context's.
func CheckDeterminism(ctx context.Context, w *node.World, budget int) error {
	for pass := 0; pass < 2 || budget > 0; pass++ {
		if err := reexecute(ctx, w, w.Events(), func(*node.Event, *node.Action) {}); err != nil {
			return err
		}
		budget--
		for _, e := range w.Events() {
			budget -= 1 + len(e.Suffix)
			if e.Broken != nil {
				budget = 0 // each pass would start a new process
			}
		}
	}
	return nil
}

// reexecute resets a world and runs the events again. It calls change before each action.
func reexecute(
	ctx context.Context, w *node.World, events []*node.Event, change func(*node.Event, *node.Action),
) error {
	defer func(digests bool) { w.Digests = digests }(w.Digests)
	w.Digests = true
	names := w.System.Nodes
	w.Reset()
	for _, first := range events {
		action := first.Action
		change(first, &action)
		second, err := w.Do(action)
		if failed := cmp.Or(context.Cause(ctx), w.Err()); failed != nil {
			return failed
		}
		if err != nil {
			d := &Difference{first.Index, "whether it is enabled", "enabled", err.Error()}
			return &NondeterminismError{Step: Words(names, first), Difference: d}
		}
		if err := CompareEvents(names, first, second); err != nil {
			return err
		}
	}
	return nil
}

// Audit is CheckDeterminism followed by two tests for a [node.Process], whose code Molly cannot
// observe. Afterwards the world may hold a different execution.
type Audit struct {
	Budget int // for CheckDeterminism
	// Restarts is how many simulated restarts are repeated with a new process.
	Restarts int
	// Clock tests whether processes read their clock, by re-executing with a clock that jumps.
	Clock bool
}

// Run audits the execution of a world and reports whether a process depends on its clock.
func (a Audit) Run(ctx context.Context, w *node.World) (readClock bool, err error) {
	if err := CheckDeterminism(ctx, w, a.Budget); err != nil || !w.HasProcesses() {
		return false, err
	}
	events := w.Events()
	restart := func(e *node.Event) bool { return e.Kind == node.Restart }
	if a.Restarts > 0 && slices.ContainsFunc(events, restart) {
		err := reexecute(ctx, w, events, func(e *node.Event, _ *node.Action) {
			if p, ok := w.Node(e.Action.Node).(node.Process); ok && restart(e) && a.Restarts > 0 {
				a.Restarts--
				p.Kill()
			}
		})
		if differs, ok := errors.AsType[*NondeterminismError](err); ok {
			differs.restarted = true
		}
		if err != nil {
			return false, err
		}
	}
	if !a.Clock {
		return false, nil
	}
	return changesWithClock(ctx, w, dayJump.Seconds()*1000, epochJump), context.Cause(ctx)
}
