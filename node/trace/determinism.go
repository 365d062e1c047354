package trace

import (
	"cmp"
	"context"
	"fmt"

	"molly/node"
)

// NondeterminismError reports that the same steps gave different results.
type NondeterminismError struct {
	Step       string // the first event that differs, in words
	Difference *Difference
}

func (e *NondeterminismError) Error() string {
	d := e.Difference
	text := fmt.Sprintf("the system is not deterministic: re-executing event %d (%s) changed %s",
		d.N, e.Step, d.What)
	if d.Recorded != "" || d.Now != "" {
		text += fmt.Sprintf("\n  first:  %s\n  second: %s", d.Recorded, d.Now)
	}
	return text + "\nNodes must not depend on clocks, unseeded random numbers, map order, " +
		"or variables and files left by another run."
}

// CompareEvents returns a *NondeterminismError if two executions of one step differ.
func CompareEvents(names []string, first, second *node.Event) error {
	if d := compare(RecordOf(names, first), RecordOf(names, second)); d != nil {
		return &NondeterminismError{Words(names, first), d}
	}
	return nil
}

// CheckDeterminism resets a world and re-executes its events: at least twice, and a short
// execution until about budget events are spent, because the order of a small Go map changes only
// one time in eight. It compares all outputs and states. The error is a *NondeterminismError, the
// world's or the context's.
func CheckDeterminism(ctx context.Context, w *node.World, budget int) error {
	defer func(digests bool) { w.Digests = digests }(w.Digests)
	w.Digests = true
	names := w.System.Nodes
	for pass := 0; pass < 2 || budget > 0; pass++ {
		events := w.Events()
		budget--
		w.Reset()
		for _, first := range events {
			second, err := w.Do(first.Action)
			if failed := cmp.Or(context.Cause(ctx), w.Err()); failed != nil {
				return failed
			}
			if err != nil {
				d := &Difference{first.Index, "whether it is enabled", "enabled", err.Error()}
				return &NondeterminismError{Words(names, first), d}
			}
			if err := CompareEvents(names, first, second); err != nil {
				return err
			}
			budget -= 1 + len(second.Suffix)
			if second.Broken != nil {
				budget = 0 // each pass would start a new process
			}
		}
	}
	return nil
}
