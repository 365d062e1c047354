package verify

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
)

// Merge is a pair of equal messages that their receiver handles as one.
type Merge struct {
	First, Second eval.Message
	Time          int  // at which they meet
	Queued        bool // they meet in a queue
}

// Merged finds a merge that a violating run may depend on. Relations are sets, so most merges are
// intended. It reports only those on a reliable asynchronous network, and those in a queue
// without which the scenario satisfies the invariant. It ignores merges after the time last.
func Merged(ctx context.Context, run *eval.Run, outcomes Outcomes, last int) (_ Merge, found bool) {
	if run == nil || (run.Spec.Async && !run.Spec.Reliable) {
		return Merge{}, false
	}
	p, earlier := run.Program(), map[string][]eval.Message{}
	for _, m := range run.Messages() {
		queued := p.QueueOf(p.Delivered(m.Relation)) != nil
		if !m.Arrived || queued == run.Spec.Reliable || p.PartOf(m.Relation) != nil || p.Rules[m.Rule].Aggregates() {
			continue
		}
		name := p.MessageName(m.Relation, m.From, m.Args)
		if !queued { // only a queue separates the senders
			name = datalog.FormatTuple(p.SourceName(m.Relation), m.Args)
		}
		for _, first := range slices.Backward(earlier[name]) {
			if time, meet := meeting(run, first, m); meet && time <= last {
				return Merge{first, m, time, queued}, !queued || passesWithCopies(ctx, run, outcomes)
			}
		}
		earlier[name] = append(earlier[name], m)
	}
	return Merge{}, false
}

// meeting returns the time at which the later of two equal messages arrives, and whether it merges then.
func meeting(run *eval.Run, a, b eval.Message) (time int, meet bool) {
	p, relation := run.Program(), run.Program().Delivered(a.Relation)
	time = max(a.Arrivals[0], b.Arrivals[0])
	holds := func(purpose datalog.Purpose, time int, tuple []datalog.Value) bool {
		helper := slices.IndexFunc(p.Relations, func(h datalog.Relation) bool {
			return h.Purpose == purpose && h.For == p.SourceName(relation)
		})
		if helper < 0 {
			return false
		}
		_, found := run.Find(datalog.RelID(helper), time, tuple)
		return found
	}
	if run.Spec.FIFO && p.QueueOf(relation) != nil {
		return time, holds(datalog.MergedHelper, time, b.Tuple())
	}
	waiting := append(slices.Clip(a.Args), a.From, datalog.Int(0))
	for t := min(a.Arrivals[0], b.Arrivals[0]); t < time; t++ {
		if !holds(datalog.BacklogHelper, t+1, waiting) && !pausedAt(run, a.To.Text(), t) {
			return time, false
		}
	}
	return time, true
}

func pausedAt(run *eval.Run, node string, time int) bool {
	return slices.ContainsFunc(run.Scenario.Of(failure.Pause), func(f failure.Fault) bool {
		return f.Node == node && time < f.Until && (f.Time < time || (f.Time == time && !f.Unsent))
	})
}

// passesWithCopies reports whether a run's scenario satisfies the invariant if queues keep each copy.
func passesWithCopies(ctx context.Context, run *eval.Run, outcomes Outcomes) bool {
	spec := run.Spec
	spec.Async, spec.Reliable = true, true
	if len(run.Scenario.Of(failure.Omission, failure.Late, failure.Twice)) == 0 {
		spec.NoLoss, spec.Delay, spec.Twice = true, 0, false // FIFO links would otherwise be invalid
	}
	p, err := run.Program().ForRuns(ctx, run.Nodes(), spec, run.Scenario)
	if err != nil {
		return false
	}
	spec.Inputs = p.Choices()
	scenario, err := spec.Inputs.FindAll(run.Scenario)
	if err != nil {
		return false
	}
	world, err := NewWorld(ctx, p, Options{Spec: spec, Nodes: run.Nodes(), Outcomes: outcomes})
	if err != nil {
		return false
	}
	judged, err := world.Judge(ctx, scenario)
	return err == nil && len(judged.Violated) == 0
}
