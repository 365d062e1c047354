package text

import (
	"context"
	"fmt"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/verify"
)

// networkAssumptions states what a pass assumes about an asynchronous network and about queues.
func (p *printer) networkAssumptions(program *datalog.Program, spec failure.Spec) {
	p.promptMessages(program, spec)
	if spec.Async && spec.Pauses != failure.Unlimited {
		p.printf("  Assumed: no node falls behind unless it is paused. For nodes of any speed, add --pauses any.\n")
	}
	p.queueAssumptions(program, spec)
}

// promptMessages qualifies the claim that an asynchronous network delays any message.
func (p *printer) promptMessages(program *datalog.Program, spec failure.Spec) {
	toSelf := func(r datalog.Rule) bool {
		if r.Timing != datalog.Asynchronous {
			return false
		}
		from, to := *r.Location, r.Head.Args[0].Term
		return from.Kind != datalog.Constant || to.Kind != datalog.Constant || from.Value == to.Value
	}
	if spec.Async && slices.ContainsFunc(program.Rules, toSelf) {
		unless := ""
		if spec.PausesHoldMessages() && !spec.Legacy {
			unless = ", unless a pause holds it"
		}
		p.printf("  Assumed: a message from a node to itself%s arrives in the next round%s.\n", selfMessage(program), unless)
	}
	if spec.Pauses > 0 && !spec.PausesHoldMessages() {
		p.printf("  Assumed: messages leave before their sender pauses, so a later outage cannot lose them.\n")
	}
}

// selfMessage names a message that a rule always sends to its own node, as an aside, or returns "".
func selfMessage(program *datalog.Program) string {
	for _, r := range program.WithoutFaults().Rules {
		if r.Timing == datalog.Asynchronous && *r.Location == r.Head.Args[0].Term {
			return ", such as " + program.SourceName(r.Head.Relation) + ","
		}
	}
	return ""
}

// merge gives the remedy if a counterexample handles two equal messages as one by some time.
func merge(s Subject, run *eval.Run, last int) string {
	m, found := verify.Merged(context.Background(), run, s.Outcomes, last)
	if !found {
		return ""
	}
	relation := run.Program().SourceName(m.First.Relation)
	copies := fmt.Sprintf("%s sends %s at times %d and %d",
		m.First.From.Text(), datalog.FormatTuple(relation, m.First.Args), m.First.Sent, m.Second.Sent)
	if m.First.From != m.Second.From {
		copies = fmt.Sprintf("%s and %s both send %s",
			m.First.From.Text(), m.Second.From.Text(), datalog.FormatTuple(relation, m.First.Args))
	}
	if m.Queued {
		return fmt.Sprintf("%s, and the copies merge in the queue at time %d.\n"+
			"To handle both, use --async=reliable, or add a column such as a request ID.\n", copies, m.Time)
	}
	return fmt.Sprintf("%s, and the copies merge into one tuple at time %d.\n"+
		"If each copy must count, declare `queue %s;` or add a column such as a request ID.\n", copies, m.Time, relation)
}

// queueAssumptions states what a pass assumes about queues.
func (p *printer) queueAssumptions(program *datalog.Program, spec failure.Spec) {
	if program.Queues == nil {
		return
	}
	if !spec.Reliable {
		p.printf("  Assumed: a retransmission merges with a copy that still waits in a queue.\n")
	}
	switch {
	case program.Starving() == datalog.NoRelation:
	case program.Transients != nil:
		p.printf("  Assumed for progress: from EFF on, no queue starves a message.\n")
	case program.HasInvariant():
		p.printf("  Assumed for pre and post: from EFF on, no queue starves a message.\n")
	case program.JudgesPersistence():
		p.printf("  Assumed: from EFF on, no queue starves a message.\n")
	}
}
