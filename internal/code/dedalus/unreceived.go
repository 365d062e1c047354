package dedalus

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/provenance"
)

// unreceived explains why no message of some rules delivered a pattern to a step: by the fate of the
// matching messages, and by the step of each node that should have sent one.
func (x *explainer) unreceived(s *step, rules []*datalog.Rule, f datalog.Fact, id provenance.NodeID) {
	var senders []*step
	var idle []int
	for n := range x.observer() {
		if sender := x.sendingStep(n, s); sender != nil {
			senders = append(senders, sender)
		} else if n != s.node {
			idle = append(idle, n)
		}
	}
	for _, m := range x.inbound[s.node] {
		if (slices.Contains(senders, m.by) || x.couldReach(m, s)) && x.target.contains(m.item, f) {
			x.link(id, x.fate(m, s))
		}
	}
	for _, sender := range senders {
		for _, rule := range rules {
			x.unsent(sender, rule, s, f, id)
		}
	}
	x.unstarted(idle, s, id)
	if !x.isExplained(id) {
		x.link(id, x.event(noFault, "no node has sent a matching message"))
	}
}

// unstarted explains the silence of nodes that took no step before s. Any of them could have been the sender.
func (x *explainer) unstarted(nodes []int, s *step, id provenance.NodeID) {
	var slow []string
	for _, n := range nodes {
		if stops := x.stops[n]; len(stops) > 0 && stops[0].event < s.event {
			if fault, down := x.outage(n, 1); down {
				x.link(id, x.event(fault, "%s crashed in event %d, before it could send a message", x.names[n], stops[0].event))
				continue
			}
		}
		slow = append(slow, x.names[n])
	}
	if len(slow) > 0 && s.begins.Time > 1 { // in rounds, no message arrives at time 1
		x.link(id, x.event(noFault, "%s had not ticked yet", strings.Join(slow, ", ")))
	}
}

// sendingStep returns the last step of a node before s, or nil. If their times are equal it prefers the
// previous one, because the messages of a synchronous run take a round.
func (x *explainer) sendingStep(n int, s *step) *step {
	steps := x.steps[n]
	i, _ := slices.BinarySearchFunc(steps, s.event, func(t *step, event int) int { return t.event - event })
	if i == 0 {
		return nil
	}
	if i > 1 && steps[i-1].begins.Time == s.begins.Time {
		return steps[i-2]
	}
	return steps[i-1]
}

// couldReach reports whether a message was in flight between a step of its receiver and the previous one.
// For the receiver's last step, a pending message counts too.
func (x *explainer) couldReach(m *sending, s *step) bool {
	if m.created > s.event {
		return m.event < 0 && s.begins.Time == Of(x.world, s.node).Time()
	}
	before := x.before(s)
	return m.event < 0 || before == nil || m.event > before.event
}

// unsent explains why a rule sent no matching message from one step to another. It adds nothing for a
// message that was sent.
func (x *explainer) unsent(sender *step, rule *datalog.Rule, s *step, f datalog.Fact, id provenance.NodeID) {
	from := x.names[sender.node]
	reasons := len(x.graph.Node(id).Children)
	fires := x.blocked(sender, rule, f, id)
	switch {
	case fires && sender.silent != 0 && sender.node != s.node:
		lost := about(provenance.Lost, datalog.Fact{Relation: f.Relation, Args: f.Args, Time: sender.begins.Time})
		lost.From, lost.To = datalog.String(from), datalog.String(x.names[s.node])
		lost.Fault = failure.CrashAt(from, sender.silent)
		x.child(x.child(id, ofRule(provenance.Blocked, rule.ID, sender)), lost)
	case fires && rule.Aggregates():
		x.link(x.child(id, ofRule(provenance.Blocked, rule.ID, sender)), x.discarded(s, rule))
	}
	applies := fires || len(x.graph.Node(id).Children) > reasons
	next := sender.begins.Time + 1
	if _, down := x.outage(sender.node, next); down && applies && next < s.begins.Time {
		x.link(id, x.down(sender.node, next))
	}
}

// message names a message, with a comma at the end if it has a send time.
func (x *explainer) message(m *sending) string {
	text := fmt.Sprintf("the message from %s to %s", x.names[m.item.From], x.names[m.item.To])
	if sent := x.original(m); sent != nil {
		return fmt.Sprintf("%s, sent at %d,", text, sent.by.begins.Time)
	}
	return text
}

// fate describes what became of a message that a step did not read.
func (x *explainer) fate(m *sending, s *step) provenance.NodeID {
	from, to, name := x.names[m.item.From], x.names[m.item.To], x.message(m)
	omission, delay := noFault, noFault
	if original := x.original(m); original != nil {
		sent := original.by.begins.Time
		omission = failure.Omit(from, to, sent)
		if sent < s.begins.Time && (m.delivered == nil || m.delivered.event > s.event) {
			delay = failure.LateBy(from, to, sent, x.earliestRead(m)-sent-1)
		}
	}
	switch {
	case m.missed != 0:
		outage, _ := x.outage(m.item.To, m.missed)
		return x.event(outage, "%s was dropped in event %d, while %s was down", name, m.event, to)
	case m.dropped:
		return x.event(omission, "%s was dropped in event %d", name, m.event)
	case m.delivered != nil:
		return x.event(delay, "%s was processed at time %d", name, m.delivered.begins.Time)
	case m.event >= 0:
		return x.event(delay, "%s was delivered in event %d, but no step has processed it", name, m.event)
	}
	pending, ok := x.world.Lookup(m.item.ID)
	if !ok {
		return x.event(omission, "%s was edited", name)
	}
	if why := x.world.Why(pending); why != nil {
		return x.event(delay, "%s is pending: %v", name, why)
	}
	return x.event(delay, "%s is pending", name)
}

// earliestRead returns the local time of the step that processed a message, or else of its receiver's next one.
func (x *explainer) earliestRead(m *sending) int {
	if m.delivered != nil {
		return m.delivered.begins.Time
	}
	return Of(x.world, m.item.To).next.Time
}
