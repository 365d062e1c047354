package waits

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/explain/waiver"
	"molly/internal/facts"
)

// maxDeliveries limits the messages of one relation that are tested.
const maxDeliveries = 8

// delivery is a message with the tuples that arrive for it, which include its parts.
type delivery struct {
	Message
	tuples []datalog.Fact
}

// messages returns a candidate for each relation with messages that the loop does not send. It
// delivers each alone, and then all together, as a quorum needs.
func (q *inquiry) messages() (list []candidate) {
	byRelation := q.deliveries()
	for _, r := range slices.Sorted(maps.Keys(byRelation)) {
		var c candidate
		all := trial{test: Delivered, lift: waiver.Lift{Time: q.loop.Start}}
		for _, d := range byRelation[r] {
			all.lift.Supplies = append(all.lift.Supplies, d.tuples...)
			if w, ok := q.waitFor(d.Message); ok {
				w.Message = d.Tuple
				c = append(c, trial{Delivered, waiver.Lift{Time: q.loop.Start, Supplies: d.tuples}, []Wait{w}})
				w.Others = len(byRelation[r]) - 1
				all.instances = append(all.instances, w)
			}
		}
		if c != nil && len(byRelation[r]) > 1 {
			c = append(c, all)
		}
		list = append(list, c)
	}
	return list
}

// deliveries lists the lost messages, the other earlier ones and those on the healthy route, each the
// latest first.
func (q *inquiry) deliveries() map[datalog.RelID][]delivery {
	byRelation := map[datalog.RelID][]delivery{}
	known := map[facts.TupleAt]bool{}
	add := func(all []eval.Message, wanted func(eval.Message) bool) {
		for _, sent := range slices.Backward(all) {
			m, ok := q.messageOf(sent)
			r := m.Tuple.Relation
			if !ok || len(byRelation[r]) == maxDeliveries || known[timeless(m.Tuple)] || !wanted(sent) {
				continue
			}
			// A contribution to an aggregate is no tuple of its relation.
			if q.isLive(sent.To.Text()) && !q.History.Program.Rule(sent.Rule).Aggregates() {
				known[timeless(m.Tuple)] = true
				byRelation[r] = append(byRelation[r], delivery{m, q.withParts(sent, all)})
			}
		}
	}
	own := q.stuck.run.Messages()
	for _, sent := range own {
		if m, ok := q.messageOf(sent); ok && sent.Arrived && sent.Sent >= q.Goal.Time {
			known[timeless(m.Tuple)] = true
		}
	}
	isEarlier := func(m eval.Message) bool {
		return m.Sent < q.Goal.Time && !q.History.CrashedBefore(m.From.Text(), m.Sent)
	}
	add(own, func(m eval.Message) bool { return isEarlier(m) && !m.Arrived })
	add(own, func(m eval.Message) bool { return isEarlier(m) && q.isLive(m.From.Text()) })
	if q.healthy.route != nil {
		add(q.healthy.history.Run.Messages(), func(m eval.Message) bool {
			return includes(q.healthy.route, arriving(m))
		})
	}
	return byRelation
}

func arriving(m eval.Message) datalog.Fact {
	return datalog.Fact{Relation: m.Relation, Args: m.Tuple()}
}

func (q *inquiry) withParts(header eval.Message, all []eval.Message) []datalog.Fact {
	p, tuples := q.History.Program, []datalog.Fact{arriving(header)}
	for _, m := range all {
		if m.Sent != header.Sent || m.From != header.From || m.To != header.To {
			continue
		}
		part := p.PartOf(m.Relation)
		ofHeader := part != nil && p.SourceName(part.Header) == p.SourceName(header.Relation)
		if ofHeader && part.Matches(header.Args, m.Args) {
			tuples = append(tuples, arriving(m))
		}
	}
	return tuples
}

// waitFor returns why the sender of a message does not send it or, if that node cannot, what the
// receiver needs it for.
func (q *inquiry) waitFor(m Message) (Wait, bool) {
	h := q.History
	sends := q.attemptsAt(m.From, h.Writers(m.Tuple.Relation), m.Tuple)
	if i := slices.IndexFunc(sends, func(b facts.Binding) bool { return h.PassedOver(b, 0) != nil }); i > 0 {
		sends[0], sends[i] = sends[i], sends[0] // the node could send it
	}
	for _, b := range sends {
		if w, ok := q.waitAt(b, q.guardOf(b)); ok {
			return w, true
		}
	}
	var attempts []facts.Binding
	for i, rule := range h.Program.Rules {
		for literal, l := range rule.Body {
			if l.Kind == datalog.Positive && l.Atom.Relation == m.Tuple.Relation {
				attempts = append(attempts, q.attemptsWithout(m.Tuple, &h.Program.Rules[i], literal)...)
			}
		}
	}
	slices.SortStableFunc(attempts, facts.CloserFirst)
	for _, b := range attempts {
		if w, ok := q.waitAt(b, h.Guard(b, b.Failed[0])); ok {
			return w, true
		}
	}
	return Wait{}, false
}

// attemptsWithout returns the attempts of the last round that lack a tuple as their first failure.
func (q *inquiry) attemptsWithout(tuple datalog.Fact, rule *datalog.Rule, literal int) []facts.Binding {
	start := facts.NewBinding(rule, q.Goal.Time)
	if !facts.Bind(rule.Body[literal].Atom.Args, tuple.Args, start.Vars) {
		return nil
	}
	return slices.DeleteFunc(q.History.Attempts(start, facts.MaxFailures), func(b facts.Binding) bool {
		return slices.Index(b.Failed, literal) != 0 || !q.History.Possible(b)
	})
}

// deepest returns a message that the recovery from no other one sends, such as a request instead of its reply.
// Of those, it prefers the one that makes up for the latest loss. If a node forgets a value and its request for
// a snapshot is lost, a second copy of the value also ends the wait, but the first copy has arrived.
func (q *inquiry) deepest(found []recovery) []recovery {
	leadsTo := func(a, b recovery) bool {
		return slices.ContainsFunc(a.route, func(f datalog.Fact) bool { return f.Relation == b.Message.Relation })
	}
	roots := slices.DeleteFunc(slices.Clone(found), func(r recovery) bool {
		return slices.ContainsFunc(found, func(other recovery) bool { return leadsTo(other, r) && !leadsTo(r, other) })
	})
	if len(roots) == 0 {
		return found[:min(len(found), 1)]
	}
	return []recovery{slices.MaxFunc(roots, func(a, b recovery) int { return q.lastLoss(a) - q.lastLoss(b) })}
}

// lastLoss returns the last round in which the run loses a message that a recovery delivers or sends, or 0.
func (q *inquiry) lastLoss(r recovery) (time int) {
	for _, sent := range q.stuck.run.Messages() {
		if sent.Arrived || sent.Sent >= q.Goal.Time || q.History.CrashedBefore(sent.From.Text(), sent.Sent) {
			continue
		}
		if m, ok := q.messageOf(sent); ok && (facts.Covers(r.Message, m.Tuple) || includes(r.route, m.Tuple)) {
			time = max(time, sent.Sent)
		}
	}
	return time
}
