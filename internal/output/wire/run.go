package wire

import (
	"context"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/verify"
)

// Run is the result of molly run: one execution.
type Run struct {
	Schema   int            `json:"schema"`
	Verdict  RunVerdict     `json:"verdict"`  // whether the invariant holds in this run
	Spec     Spec           `json:"spec"`     // the failure model
	Scenario failure.Faults `json:"scenario"` // the injected faults
	// tuples by relation, filtered by --relation and --at
	Relations []Relation `json:"relations,omitzero"`
	// with --changes, the changes in each round; replaces relations
	Changes []Change `json:"changes,omitzero"`
	// messages sent before EOT
	Messages []Message `json:"messages"`
	// the tuples of pre at EOT, if defined
	Pre []Tuple `json:"pre,omitzero"`
	// the tuples of post at EOT, if defined
	Post []Tuple `json:"post,omitzero"`
	Violations
	Vacuous  bool         `json:"vacuous"`  // whether the invariant is vacuous in this run
	Warnings []Diagnostic `json:"warnings"` // warnings about the program
}

// RunVerdict reports whether the invariant holds in one run.
type RunVerdict string

// The verdicts on one run.
const (
	Holds    RunVerdict = "holds"
	Violated RunVerdict = "violated"
)

// Relation is a relation with its tuples.
type Relation struct {
	Name   string    `json:"name"`   // the relation's name
	Tuples []History `json:"tuples"` // tuples that hold at any time, sorted
}

// History is a tuple with the times at which it holds.
type History struct {
	Tuple Tuple `json:"tuple"` // the tuple
	Times []int `json:"times"` // the times at which the tuple holds, sorted
}

// Change is the difference from the previous round.
type Change struct {
	Time int    `json:"time"` // the round in which the changes occur
	New  []Fact `json:"new"`  // added tuples
	Gone []Fact `json:"gone"` // removed tuples
}

// Message is a message and whether it arrived.
type Message struct {
	Relation string        `json:"relation"` // the relation's name
	From     datalog.Value `json:"from"`     // the sender
	To       datalog.Value `json:"to"`       // the receiver
	Sent     int           `json:"sent"`     // the time of sending
	Arrived  bool          `json:"arrived"`  // whether it arrived; in the next round, unless arrivals is set
	Tuple    Tuple         `json:"tuple"`    // the payload
	// arrival times, including that of a duplicate; omitted if the failure model has only losses and
	// crashes
	Arrivals []int `json:"arrivals,omitempty"`
}

// NewRun converts the part of an execution of p that a view selects, without warnings. It stops if
// ctx ends.
func NewRun(ctx context.Context, p *datalog.Program, nodes []string, x *verify.Judged, view eval.View) (Run, error) {
	out := Run{
		Schema: Schema, Verdict: Holds, Spec: NewSpec(x.Run.Spec, nodes), Scenario: x.Run.Scenario.Faults(),
		Messages: []Message{}, Violations: NewViolations(p, x.Violated), Vacuous: x.Vacuous, Warnings: []Diagnostic{},
	}
	if len(x.Violated) > 0 {
		out.Verdict = Violated
	}
	if view.Changes {
		out.Changes = changes(ctx, p, x.Run, view)
	} else {
		out.Relations = relations(ctx, p, x.Run, view)
	}
	for _, m := range view.Messages(x.Run) {
		out.Messages = append(out.Messages, Message{p.SourceName(m.Relation), m.From, m.To, m.Sent, m.Arrived, m.Args, arrivals(x.Run, m)})
	}
	if p.StatesPrePost() {
		out.Pre, out.Post = atEnd(x.Run, p.Pre), atEnd(x.Run, p.Post)
	}
	return out, context.Cause(ctx)
}

// arrivals lists a message's arrival times, unless the send time determines them.
func arrivals(run *eval.Run, m eval.Message) (times []int) {
	if run.Spec.Classic() {
		return nil
	}
	for _, d := range run.Deliveries(m) {
		if d.Arrived() {
			times = append(times, d.Time)
		}
	}
	return times
}

// relations lists the tuples of each relation. It stops if the context ends.
func relations(ctx context.Context, p *datalog.Program, run *eval.Run, view eval.View) []Relation {
	list := []Relation{}
	for _, r := range view.Relations {
		if ctx.Err() != nil {
			break
		}
		j := Relation{p.Relations[r].Name, []History{}}
		for _, h := range run.History(r, view.Times...) {
			j.Tuples = append(j.Tuples, History{h.Tuple, h.Times})
		}
		list = append(list, j)
	}
	return list
}

// changes lists the changes of each round. It stops if the context ends.
func changes(ctx context.Context, p *datalog.Program, run *eval.Run, view eval.View) []Change {
	list := []Change{}
	for _, t := range view.Times {
		if ctx.Err() != nil {
			break
		}
		j := Change{t, []Fact{}, []Fact{}}
		for _, r := range view.Relations {
			added, gone := run.Changes(r, t)
			for _, tuple := range added {
				j.New = append(j.New, Fact{p.Relations[r].Name, tuple})
			}
			for _, tuple := range gone {
				j.Gone = append(j.Gone, Fact{p.Relations[r].Name, tuple})
			}
		}
		list = append(list, j)
	}
	return list
}

// atEnd lists a relation's tuples at EOT.
func atEnd(run *eval.Run, r datalog.RelID) []Tuple {
	list := []Tuple{}
	for _, h := range run.Outcomes(r) {
		list = append(list, h.Tuple)
	}
	return list
}
