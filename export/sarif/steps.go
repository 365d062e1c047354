package sarif

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/output/sariflog"
	"molly/verify"
	"molly/verify/expect"
)

// Steps lists the events of an execution in time order: its faults, its messages with their fates,
// and finally its violations.
func Steps(p *dedalus.Program, x *verify.Judged) []sariflog.Step {
	var list []sariflog.Step
	for _, f := range x.Run.Scenario {
		list = append(list, sariflog.Step{Kind: sariflog.FaultStep, Time: f.Time, Text: x.Run.Scenario.DescribeFault(f), Decides: true})
	}
	d := p.Datalog()
	for _, m := range x.Run.Messages() {
		var fates []string
		decides := false
		for _, delivery := range x.Run.Deliveries(m) {
			fates = append(fates, delivery.Describe(m.Sent))
			decides = decides || len(delivery.Faults()) > 0
		}
		at := d.Rules[m.Rule].Pos
		list = append(list, sariflog.Step{
			Kind: sariflog.MessageStep, Time: m.Sent, Pos: at, Line: p.Line(at), Decides: decides,
			Text: fmt.Sprintf("%s sends %s to %s at %d: %s", location(m.From), datalog.FormatTuple(d.SourceName(m.Relation), m.Args), location(m.To), m.Sent, strings.Join(fates, "; ")),
		})
	}
	slices.SortStableFunc(list, func(a, b sariflog.Step) int { return cmp.Compare(a.Time, b.Time) })
	for _, v := range x.Violated {
		at := v.Defined(d)
		time := v.Written()[0].Time
		list = append(list, sariflog.Step{Kind: sariflog.ViolationStep, Time: time, Pos: at, Line: p.Line(at), Text: fmt.Sprintf("at %d: %s", time, v.Describe(d)), Decides: true})
	}
	return list
}

// OfTest returns the finding for an expectation, with the steps of the unexpected counterexample if
// there is one. The steps are omitted if the context ends.
func OfTest(ctx context.Context, d dedalus.Diagnostic, t expect.Tested, r expect.Result) Finding {
	f := Finding{Diagnostic: d}
	if r.Found.Verdict != expect.Counterexample || r.Holds() {
		return f
	}
	w, err := verify.NewSearchWorld(ctx, t.Program.Datalog(), verify.Options{Spec: r.Spec, Nodes: r.Nodes})
	if err != nil {
		return f
	}
	if x, err := w.Judge(ctx, r.Found.Faults); err == nil && x.Run != nil {
		f.Flow, f.Steps = "To reproduce: "+r.Found.String(), Steps(t.Program, x)
	}
	return f
}

// location formats a location, without quotes if it is a string.
func location(v datalog.Value) string {
	if v.Type() == datalog.Text {
		return v.Text()
	}
	return v.String()
}
