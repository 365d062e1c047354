package replay

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"molly/explore/schedule"
	"molly/node"
	"molly/node/trace"
)

// follow replays the result's trace on its system. The error is the context's.
func (r *Result) follow(ctx context.Context, s *node.System, names *renames) error {
	t := r.Trace
	if !slices.Equal(s.Nodes, t.Nodes) || s.Order.String() != t.Order {
		r.Difference = &trace.Difference{
			What:     "the system",
			Recorded: fmt.Sprintf("nodes %q, order %s", t.Nodes, t.Order), Now: fmt.Sprintf("nodes %q, order %v", s.Nodes, s.Order),
		}
		r.Skipped = len(t.Records)
		return nil
	}
	steps, err := schedule.OfTrace(t)
	if err != nil {
		return err
	}
	w := node.NewWorld(s)
	defer w.Close()
	w.Digests = slices.ContainsFunc(t.Records, func(x trace.Record) bool { return x.Digest != 0 })
	m := schedule.Matcher{Levels: schedule.Levels()}
	for i := range steps {
		if err := context.Cause(ctx); err != nil {
			return err
		}
		before := len(w.Events())
		if r.Difference == nil {
			r.replayExactly(w, &steps[i], i)
		} else if m.Do(w, &steps[i]) || names.do(&m, w, steps[i]) {
			r.countMatch(&steps[i], w.Events()[len(w.Events())-1])
		} else {
			r.Skipped++
		}
		for _, e := range w.Events()[before:] {
			names.learn(t.Records[i].Sent, e.Sent)
			names.learn(t.Records[i].Set, e.Set)
		}
		if err := w.Err(); err != nil {
			return err
		}
		if r.Violation == nil && w.Violation() != nil {
			r.Violation, r.At = w.Violation(), i
		}
		if r.Violation != nil && r.Difference != nil {
			break // the execution has diverged, so later steps add no information
		}
	}
	if r.Difference != nil {
		r.Now = trace.Of(w, t.Header)
	}
	if r.Violation == nil && (r.recorded() != nil || t.Expect != "") {
		r.Gap = strings.Join(gaps(w, t), "; ")
	} else if v := w.Undecided(); r.Violation == nil && v != nil {
		r.Gap = v.Text
	}
	return nil
}

// gaps returns the reasons why the absence of a violation does not show that the bug is fixed.
func gaps(w *node.World, t *trace.Trace) []string {
	c := node.NewCoverage()
	c.Single = true
	if r := t.Violation(); r != nil {
		c.Recorded = r.Violation.Fingerprint
	}
	c.Add(w, 0)
	list := c.Gaps()
	recorded := func(match func(trace.Record) bool) bool { return slices.ContainsFunc(t.Records, match) }
	if len(w.Operations()) == 0 && recorded(func(x trace.Record) bool { return len(x.Ops) > 0 }) {
		list = append(list, "the nodes no longer report client operations")
	}
	if !w.HasLiveness() && recorded(func(x trace.Record) bool { return x.Do == node.Stabilize }) {
		list = append(list, "the target has no liveness property")
	}
	for _, e := range w.Events() {
		if e.Broken != nil && !recorded(func(x trace.Record) bool { return x.ID == e.ID && x.Broken != "" }) {
			list = append(list, fmt.Sprintf("a node now fails at event %d: %v", e.Index, e.Broken))
		}
	}
	return list
}

// replayExactly replays a step as recorded, and sets r.Difference if it diverges.
func (r *Result) replayExactly(w *node.World, s *schedule.Step, i int) {
	e, err := w.Do(s.Action)
	switch {
	case err != nil:
		r.Difference = &trace.Difference{N: i, What: err.Error()}
		r.Skipped++
	default:
		r.Difference = r.Trace.Compare(w.System.Nodes, e)
		if r.Difference == nil {
			r.Exact++
		} else {
			r.countMatch(s, e)
		}
	}
}
