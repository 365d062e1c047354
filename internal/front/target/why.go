package target

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"slices"

	"molly"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/code/dedalus"
	"molly/internal/front/debug"
	"molly/internal/output/text"
	"molly/node"
	"molly/provenance"
)

// whyDepth is the default depth of molly explain.
const whyDepth = 100

// localNotice precedes an explanation that molly explain cannot give.
const localNotice = "This execution is not the trace's run in rounds, so times are local to each node.\n\n"

// recordedRun is the run in rounds that the header of a trace describes.
type recordedRun struct {
	program *molly.Program
	spec    failure.Spec
	faults  []failure.Fault

	question *molly.Question // nil until the first query
	scenario failure.Scenario
	events   []*node.Event // of its replay on asynchronous nodes
}

// explainerOf returns the explainer for the run that a trace's description names, or nil if it names none.
func explainerOf(ctx context.Context, p *molly.Program, about string) debug.Explainer {
	spec, faults, ok := parseRun(about)
	if !ok {
		return nil
	}
	r := &recordedRun{program: p, spec: spec, faults: faults}
	return func(w *node.World, tuple string, out io.Writer) error { return r.explain(ctx, w, tuple, out) }
}

// explain writes the answer of molly explain if the execution has followed the run up to a tuple. Other
// executions have no rounds, and get the explanation of asynchronous nodes.
func (r *recordedRun) explain(ctx context.Context, w *node.World, tuple string, out io.Writer) error {
	// A description can be out of date, as after an edit of the program, so a failed replay is no error.
	if r.replay(ctx, w.System) != nil || !r.startsWith(w.Events()) {
		if _, err := io.WriteString(out, localNotice); err != nil {
			return err
		}
		return dedalus.Explain(w, tuple, out)
	}
	goal, err := provenance.ParseGoal(r.question.Datalog(), 0, tuple)
	if err != nil {
		return err
	}
	if goal.Time == 0 {
		if goal.Time, err = r.defaultTime(ctx, w, goal.Fact); err != nil {
			return err
		}
	}
	if !r.reached(w, goal.Fact) {
		return dedalus.Explain(w, tuple, out)
	}
	graph, err := r.question.Explain(ctx, r.scenario, goal)
	if err != nil {
		return err
	}
	_, err = io.WriteString(out, text.Brief(graph, provenance.TextOptions{Depth: whyDepth}, "ask about one of its tuples to see more"))
	return err
}

// replay prepares the run as molly explain does, and records its events on the nodes of a system.
func (r *recordedRun) replay(ctx context.Context, s *node.System) error {
	if r.question != nil {
		return nil
	}
	bounds := molly.Options{EOT: &r.spec.EOT, EFF: &r.spec.EFF, Crashes: &r.spec.Crashes, Nodes: s.Nodes}
	q, err := r.program.ChooseForRun(ctx, bounds, 0, r.faults...)
	if err != nil {
		return err
	}
	if q, err = q.UnderForRun(ctx, r.spec, r.faults...); err != nil {
		return err
	}
	q, faults, err := q.Allowing(r.faults)
	if err != nil {
		return err
	}
	if r.scenario, err = q.Scenario(faults...); err != nil {
		return err
	}
	w, err := node.Begin(s)
	if err != nil {
		return err
	}
	defer w.Close()
	if err := dedalus.Lockstep(w, q.Datalog(), q.Spec, r.scenario); err != nil {
		return fmt.Errorf("cannot replay the run: %w", err)
	}
	r.question, r.events = q, slices.Clone(w.Events())
	return nil
}

// startsWith reports whether some events are the first ones of the run.
func (r *recordedRun) startsWith(events []*node.Event) bool {
	return len(events) <= len(r.events) && slices.EqualFunc(events, r.events[:len(events)], func(a, b *node.Event) bool {
		return a.ID == b.ID && a.Kind == b.Kind && a.Action.Lost == b.Action.Lost && bytes.Equal(a.Action.Body, b.Action.Body)
	})
}

// defaultTime returns the time of a tuple that has none: that of the violation which it names, EOT at
// the end of the run, and otherwise the last round that the execution has completed for it.
func (r *recordedRun) defaultTime(ctx context.Context, w *node.World, f datalog.Fact) (int, error) {
	if f.Relation == r.question.Datalog().Never && w.Violation() != nil {
		run, err := r.question.Run(ctx, r.scenario)
		if err != nil {
			return 0, err
		}
		for _, v := range run.Violated {
			if v.Fact.Relation == f.Relation && slices.Equal(v.Fact.Args, f.Args) {
				return v.Fact.Time, nil
			}
		}
	}
	return r.completed(w, f), nil
}

// reached reports whether the execution has taken the steps that decide a tuple.
func (r *recordedRun) reached(w *node.World, f datalog.Fact) bool {
	return f.Time >= 1 && f.Time <= r.completed(w, f)
}

// completed returns the last round whose tuples of a relation the execution has decided, or 0.
func (r *recordedRun) completed(w *node.World, f datalog.Fact) int {
	if len(w.Events()) == len(r.events) {
		return r.spec.EOT
	}
	p := r.question.Datalog()
	if f.Relation == p.Crash || f.Relation == p.Outage || p.Observed()[f.Relation] || len(f.Args) == 0 {
		return 0 // they can depend on crashes that are still to come
	}
	if n := slices.Index(w.System.Nodes, f.Args[0].Text()); n >= 0 {
		return max(0, dedalus.Of(w, n).Time())
	}
	return 0
}
