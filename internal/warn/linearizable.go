package warn

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/verify"
)

// missingReturns warns about each operation of a linearizable declaration that is called, but returns in no run.
// Such an operation need not take effect.
func (c *checker) missingReturns() error {
	const operationColumn = 3
	p := c.probed
	for _, l := range p.Linearizables {
		for _, name := range l.Operations() {
			if c.settled("no-return", l.Pos) {
				break
			}
			isAnswered := func(run *eval.Lineage, f eval.FactID) bool {
				call := run.Args(f)
				answers := func(r eval.FactID) bool { return slices.Equal(run.Args(r)[:operationColumn], call[:operationColumn]) }
				return call[operationColumn] == name && slices.ContainsFunc(run.At(l.Returns, run.Time(f)), answers)
			}
			returns, err := c.occurs(p.WithOperation(&l, name, true), everHas(l.Calls, isAnswered))
			if err != nil {
				return err
			} else if returns {
				continue
			}
			called, err := c.find(p.WithOperation(&l, name, false))
			if err != nil {
				return err
			} else if called == nil {
				continue
			}
			hint := fmt.Sprintf("derive %s when the operation ends", p.SourceName(l.Done))
			if c.Proof == nil {
				hint += ", or raise EOT"
			}
			text := fmt.Sprintf("%v is called, but returns in no execution%s, so it is not checked", name, c.upToEOT())
			c.add(verify.Warning{Code: "no-return", Pos: l.Pos, Text: text, Hint: hint})
		}
	}
	return nil
}

// reusedIDs suspects that a call has the ID of an operation that has returned. The monitor takes it for a retransmission.
func (c *checker) reusedIDs() (list []suspect) {
	for _, l := range c.probed.Linearizables {
		if c.settled(codeHistory, l.Pos) {
			continue
		}
		list = append(list, suspect{codeHistory, datalog.ReusedID(&l), func(found *sighting) error {
			c.add(verify.Warning{
				Code: codeHistory, Pos: l.Pos,
				Text: fmt.Sprintf("%s is called again after its return, %s; that call is not checked", found.tuple(0), found.when()),
				Hint: "give each operation of a client its own ID",
			})
			return nil
		}})
	}
	return list
}

// LateCalls warns if a pause separates a request from the call that stands for it. The history then dates the
// call too late, which can cause a false counterexample.
func LateCalls(run *eval.Run) (list []verify.Warning) {
	p := run.Program()
	for _, l := range p.Linearizables {
		for _, m := range run.Messages() {
			if call, found := unrecordedCall(run, &l, m.From, m.Sent+1); found {
				list = append(list, verify.Warning{
					Code: codeHistory, Pos: l.Pos,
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
