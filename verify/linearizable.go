package verify

import (
	"context"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// checkHistories searches for the errors of linearizable declarations alone. With too many open operations,
// the whole monitor would exhaust the limits before it found that error.
func (w *World) checkHistories(ctx context.Context, o Options) error {
	if o.verdictOnly || o.Strategy == Random || o.Strategy == Exhaustive {
		return nil
	}
	p := w.program.WithHistoryErrors()
	if p == nil {
		return nil
	}
	variant, err := NewSearchWorld(ctx, p, w.options)
	if err == nil {
		_, err = variant.Verify(ctx, Options{Strategy: Symbolic, verdictOnly: true})
	}
	if fatal(err) {
		return err
	}
	return nil // the main search reports a limit itself
}

// MissingReturns warns about each operation of a linearizable declaration that is called, but returns in no
// admissible execution. Such an operation need not take effect. It fails like [World.Verify].
//
// If confirm is not nil, the warnings are about runs of any length, and confirm must prove each one.
func (w *World) MissingReturns(
	ctx context.Context, strategy Strategy, confirm func(*datalog.Linearizable, datalog.Value) bool,
) (list []Warning, err error) {
	p, bound, raise := w.program, "", ""
	if confirm == nil {
		bound, raise = fmt.Sprint(" up to time ", w.options.Spec.EOT), ", or raise EOT"
	}
	for _, l := range p.Linearizables {
		for _, name := range l.Operations() {
			_, called, err := w.searchVariant(ctx, p.WithOperation(&l, name, false), strategy, nil)
			if err != nil {
				return list, err
			}
			if called == nil {
				continue
			}
			_, returned, err := w.searchVariant(ctx, p.WithOperation(&l, name, true), strategy, nil)
			if err != nil {
				return list, err
			}
			if returned == nil && (confirm == nil || confirm(&l, name)) {
				list = append(list, Warning{
					Code: "no-return", Pos: l.Pos,
					Text: fmt.Sprintf("%v is called, but returns in no execution%s, so it is not checked", name, bound),
					Hint: fmt.Sprintf("derive %s when the operation ends%s", p.SourceName(l.Done), raise),
				})
			}
		}
	}
	return list, nil
}

// ReusedIDs warns about a call that has the ID of an operation that has returned. The monitor takes it for a
// retransmission. It fails like [World.Verify].
func (w *World) ReusedIDs(ctx context.Context, strategy Strategy) (list []Warning, err error) {
	for _, l := range w.program.Linearizables {
		found, err := w.probeWith(ctx, w.program.WithReusedIDs(&l), strategy, nil)
		if err != nil {
			return list, err
		}
		if found != nil {
			list = append(list, Warning{
				Code: "history", Pos: l.Pos,
				Text: fmt.Sprintf("%s is called again after its return, %s; that call is not checked", found.tuple(0), found.when()),
				Hint: "give each operation of a client its own ID",
			})
		}
	}
	return list, nil
}

// LateCalls warns if a pause separates a request from the call that stands for it. The history then dates the
// call too late, which can cause a false counterexample.
func LateCalls(run *eval.Run) (list []Warning) {
	p := run.Program()
	for _, l := range p.Linearizables {
		for _, m := range run.Messages() {
			if call, found := unrecordedCall(run, &l, m.From, m.Sent+1); found {
				list = append(list, Warning{
					Code: "history", Pos: l.Pos,
					Text: fmt.Sprintf("%s sends a message at time %d, but under %v its call %s counts only after the pause",
						m.From.Text(), m.Sent, run.Scenario, datalog.FormatTuple(p.SourceName(l.Call), call)),
					Hint: "derive the call in the round of its request, without @next",
				})
				break
			}
		}
	}
	return list
}

// unrecordedCall finds a call that begins to hold at a client, but that the monitor does not record yet.
func unrecordedCall(run *eval.Run, l *datalog.Linearizable, client datalog.Value, time int) ([]datalog.Value, bool) {
	written := slices.ContainsFunc(run.Program().WithoutFaults().Rules, func(r datalog.Rule) bool {
		return r.Timing == datalog.Inductive && !r.Generated() && run.Program().SourceName(r.Head.Relation) == run.Program().SourceName(l.Call)
	})
	if !written || time > run.EOT() {
		return nil, false
	}
	for _, f := range run.At(l.Call, time) {
		call := run.Args(f)
		if _, recorded := run.Find(l.Calls, time, append([]datalog.Value{datalog.Int(0)}, call...)); !recorded && call[0] == client {
			return call, true
		}
	}
	return nil, false
}
