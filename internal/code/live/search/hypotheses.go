package search

import (
	"context"
	"slices"
	"time"

	"molly/hazard/solver"
	"molly/history"
	"molly/internal/code/live"
	"molly/internal/code/live/workload"
)

// hypotheses encodes the lineage of all runs as Horn clauses: if the sender of a message has a
// value and no fault affects the message, the receiver has the value. Unlike a list of supports,
// this is linear in the number of messages.
type hypotheses struct {
	solver.Solver
	names   []string
	updates []live.Input
	end     time.Duration // of the faults
	opaque  bool          // some value reached a node without appearing in a message

	faults []fault
	cut    map[[2]string]solver.Literal
	crash  map[string]solver.Literal
	goals  [][]solver.Literal // by update and node: the node is to miss the update
	tried  []solver.Literal   // the faults of the latest run
	// over[i] holds if the chosen ones among the first i+1 faults exceed the current bound.
	over []solver.Literal
}

type fault struct {
	live.Input
	chosen solver.Literal
}

func newHypotheses(c live.Config, updates []live.Input, end time.Duration, crash bool) *hypotheses {
	h := &hypotheses{
		Solver: solver.New(solver.Gini), names: c.Names(), updates: updates, end: end,
		cut: map[[2]string]solver.Literal{}, crash: map[string]solver.Literal{},
	}
	add := func(in live.Input) solver.Literal {
		in.ID = len(updates) + len(h.faults) + 1
		h.faults = append(h.faults, fault{in, h.NewVar()})
		return h.faults[len(h.faults)-1].chosen
	}
	for i, from := range h.names {
		for j, to := range h.names {
			if i != j { // cuts heal just after the crash
				in := live.Input{Fault: live.Cut, Until: end + time.Millisecond, From: []int{i}, To: []int{j}}
				h.cut[[2]string{from, to}] = add(in)
			}
		}
		h.crash[from] = add(live.Input{Fault: live.Crash, At: end, Node: i})
		if !crash {
			h.Add(-h.crash[from])
		}
		for _, other := range h.names[:i] {
			h.Add(-h.crash[from], -h.crash[other])
		}
	}
	for range updates {
		row := make([]solver.Literal, c.Nodes)
		for n, name := range h.names {
			row[n] = h.NewVar()
			h.Add(-row[n], -h.crash[name])
		}
		h.goals = append(h.goals, row)
	}
	h.Add(slices.Concat(h.goals...)...)
	h.raiseBound()
	return h
}

// raiseBound adds a column to the sequential counter of the faults.
func (h *hypotheses) raiseBound() {
	next := make([]solver.Literal, len(h.faults))
	for i, f := range h.faults {
		next[i] = h.NewVar()
		if i > 0 {
			h.Add(-next[i-1], next[i])
		}
		if h.over == nil {
			h.Add(-f.chosen, next[i])
		} else if i > 0 {
			h.Add(-f.chosen, -h.over[i-1], next[i])
		}
	}
	h.over = next
}

// observe adds the lineage of a run.
func (h *hypotheses) observe(t *live.Trace) {
	for u, update := range h.updates {
		has := h.propagate(t, update, func(send live.Event) bool {
			return slices.Contains(workload.Taints(send.Body), update.ID)
		})
		acknowledged := slices.ContainsFunc(t.Events, func(e live.Event) bool {
			return e.Kind == live.Complete && e.Input == update.ID && e.Text == string(history.OK)
		})
		crashed := slices.ContainsFunc(t.Inputs, func(in live.Input) bool { return in.Fault == live.Crash })
		unexplained := slices.ContainsFunc(h.names, func(name string) bool { return has[name] == 0 })
		if unexplained && acknowledged && t.Violation == nil && (!crashed || h.opaque) {
			h.opaque, has = true, h.propagate(t, update, func(live.Event) bool { return true })
		}
		for n, name := range h.names {
			clause := []solver.Literal{-h.goals[u][n]}
			if has[name] != 0 {
				clause = append(clause, -has[name])
			} else { // these faults already keep the value away, and more would show nothing new
				for _, f := range h.tried {
					clause = append(clause, -f)
				}
			}
			h.Add(clause...)
		}
	}
}

// propagate returns, for each node that an update reached, a variable that holds if it still does.
func (h *hypotheses) propagate(
	t *live.Trace, update live.Input, carries func(live.Event) bool,
) map[string]solver.Literal {
	has, sent := map[string]solver.Literal{}, map[int]solver.Literal{}
	for i, e := range t.Events {
		switch {
		case e.Kind == live.Invoke && e.Input == update.ID:
			has[e.Node] = h.NewVar()
			h.Add(has[e.Node])
		case e.Kind == live.Send && has[e.Node] != 0 && carries(e):
			sent[i] = has[e.Node]
		case e.Kind == live.Deliver && sent[e.Ref] != 0:
			next := h.NewVar()
			h.Add(append(h.threats(t.Events[e.Ref], e), -sent[e.Ref], next)...)
			if has[e.Node] != 0 {
				h.Add(-has[e.Node], next)
			}
			has[e.Node] = next
		}
	}
	return has
}

// threats returns the faults that would have prevented a delivery.
func (h *hypotheses) threats(send, deliver live.Event) (list []solver.Literal) {
	if deliver.At < h.end || len(h.tried) == 0 { // a slow first run must not end the search
		list = append(list, h.cut[[2]string{send.Node, send.To}])
	}
	if send.At >= h.end {
		list = append(list, h.crash[send.Node])
	}
	return slices.DeleteFunc(list, func(f solver.Literal) bool {
		return f == 0 || slices.Contains(h.tried, f)
	})
}

// next returns a smallest set of faults that breaks all known paths to some goal, or nil.
func (h *hypotheses) next(ctx context.Context) (inputs []live.Input, err error) {
	if found, err := h.Solve(ctx); !found || err != nil {
		return nil, err
	}
	for {
		found, err := h.Solve(ctx, -h.over[len(h.over)-1])
		if err != nil {
			return nil, err
		}
		if found {
			break
		}
		h.raiseBound()
	}
	h.tried = nil
	for _, f := range h.faults {
		if h.Holds(f.chosen) {
			inputs, h.tried = append(inputs, f.Input), append(h.tried, f.chosen)
		}
	}
	return inputs, nil
}
