// Package itf writes a run in the Informal Trace Format, which Apalache defines and tools for
// TLA+ and Quint show (https://apalache-mc.org/docs/adr/015adr-trace.html): a state for each
// time, with a variable for each relation.
package itf

import (
	"context"
	"slices"
	"strconv"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/output/internal/viewer"
)

// Trace is an ITF trace, ready to be encoded as JSON. Its fields are Meta, Params, Vars and States.
type Trace viewer.ITF[Meta]

// Meta describes a trace.
type Meta struct {
	Format      string `json:"format"`
	Description string `json:"format-description"`
	Source      string `json:"source"`
	Status      string `json:"status"` // ok or violation
}

// New returns the trace of a run of p, with a state for each round. Each relation is a set of
// tuples. The variable time is the round, messages holds the messages sent in it, and down, if
// restarts are allowed, holds the nodes that are down. Unless the failure model is classic, a
// message lists its arrival times. The error is the context's.
func New(ctx context.Context, p *datalog.Program, run *eval.Run, relations []datalog.RelID, source string, violated bool) (*Trace, error) {
	status := "ok"
	if violated {
		status = "violation"
	}
	vars, timeVar, messagesVar, downVar := names(p)
	meta := Meta{Format: "ITF", Description: "https://apalache-mc.org/docs/adr/015adr-trace.html", Source: source, Status: status}
	out := viewer.NewITF(meta, []string{timeVar})
	for _, r := range relations {
		out.Vars = append(out.Vars, vars[r])
	}
	out.Vars = append(out.Vars, messagesVar)
	if run.Spec.Restarts > 0 {
		out.Vars = append(out.Vars, downVar)
	}
	sent := map[int][]any{}
	for _, m := range run.Messages() {
		if slices.Contains(relations, p.Delivered(m.Relation)) {
			sent[m.Sent] = append(sent[m.Sent], message(p, run, m))
		}
	}
	for t := 1; t <= run.EOT(); t++ {
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		state := out.AddState()
		state[timeVar] = integer(t)
		state[messagesVar] = viewer.Set(sent[t])
		for _, r := range relations {
			var tuples []any
			for _, h := range run.History(r, t) {
				tuples = append(tuples, tuple(h.Tuple))
			}
			state[vars[r]] = viewer.Set(tuples)
		}
		if run.Spec.Restarts > 0 {
			var down []any
			for _, n := range run.Nodes() {
				if _, is := run.Scenario.OutageAt(n, t); is {
					down = append(down, n)
				}
			}
			state[downVar] = viewer.Set(down)
		}
	}
	return (*Trace)(out), nil
}

func message(p *datalog.Program, run *eval.Run, m eval.Message) map[string]any {
	j := map[string]any{
		"relation": p.SourceName(m.Relation), "sender": value(m.From), "receiver": value(m.To),
		"tuple": tuple(m.Args), "arrives": m.Arrived,
	}
	if !run.Spec.Classic() {
		var times []any
		for _, d := range run.Deliveries(m) {
			if d.Arrived() {
				times = append(times, integer(d.Time))
			}
		}
		j["arrivals"] = viewer.Set(times)
	}
	return j
}

func tuple(args []datalog.Value) any {
	var list []any
	for _, v := range args {
		list = append(list, value(v))
	}
	return viewer.Tuple(list)
}

func value(v datalog.Value) any {
	if v.Type() == datalog.Integer {
		return viewer.Integer(v.String())
	}
	return v.Text()
}

// integer wraps n, because ITF allows plain JSON numbers only in metadata.
func integer(n int) any { return viewer.Integer(strconv.Itoa(n)) }
