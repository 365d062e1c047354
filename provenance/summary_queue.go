package provenance

import (
	"molly/datalog"
	"molly/eval"
	"molly/internal/base/numeral"
)

// handled returns the event by which a node takes a message from a queue. If the message neither
// waited nor made another wait, that is just the message.
func (s *slicer) handled(fact datalog.Fact, d derivation) *event {
	waiting := d.firings[0].Premises[0]
	message, queue := s.gained(waiting), s.program.QueueOf(fact.Relation)
	before, after := s.deferred(queue, fact), s.handledEarlier(queue, waiting)
	if before == nil && after == nil {
		return message
	}
	e := s.newEvent(StepDerived, fact)
	if input, named := s.orderingInput(s.run.Fact(waiting)); named {
		e = s.given(input)
	} else {
		e.Rule, e.View, e.decides = d.rule.ID, true, before != nil
	}
	e.Handles, e.Before, e.fromEvent = true, before, true
	e.causes = append(e.causes, message)
	e.reads = append(e.reads, read{Fact: fact, from: message})
	e.nearMisses = append(e.nearMisses, after)
	return s.record(e)
}

// orderingInput returns the input that names a waiting message, with or without its sender.
func (s *slicer) orderingInput(waiting datalog.Fact) (datalog.Fact, bool) {
	for id, r := range s.program.Relations {
		if r.Choice == nil || r.Queue == 0 || r.For != s.program.SourceName(waiting.Relation) {
			continue
		}
		if input := (datalog.Fact{Relation: datalog.RelID(id), Args: waiting.Args[:r.Arity()], Time: waiting.Time}); s.has(input) {
			return input, true
		}
	}
	return datalog.Fact{}, false
}

// movesInQueue reports whether a rule moves a message between the helpers of its queue.
func (s *slicer) movesInQueue(r *datalog.Rule) bool {
	return r.Generated() && s.program.Relations[r.Head.Relation].Envelope > 0
}

// waits reports whether a derivation only passes on the message in its first premise.
func (s *slicer) waits(d derivation) bool {
	return s.movesInQueue(d.rule) && d.row == nil && !s.purpose(d.rule.Head.Relation).OrdersQueue()
}

// noteHandled completes the event of an input that takes a message from a queue.
func (s *slicer) noteHandled(input datalog.Fact) {
	if s.program.Relations[input.Relation].Queue > 0 {
		for _, f := range s.find(s.offered(input)) {
			s.gained(f)
		}
	}
}

// deferred lists the messages that wait while a node handles one.
func (s *slicer) deferred(queue []datalog.Queued, handled datalog.Fact) (list []datalog.Fact) {
	for _, q := range queue {
		for _, f := range s.run.At(q.Deferred, handled.Time) {
			if args := s.run.Args(f); args[0] == handled.Args[0] {
				list = append(list, datalog.Fact{Relation: q.Relation, Args: s.program.Payload(q.Deferred, args), Time: handled.Time})
			}
		}
	}
	return list
}

// handledEarlier returns the event that kept a message waiting in the previous round, or nil.
func (s *slicer) handledEarlier(queue []datalog.Queued, waiting eval.FactID) *event {
	fact := s.run.Fact(waiting)
	if d, derived := s.derive(waiting); !derived || s.purpose(s.run.Relation(d.firings[0].Premises[0])) != datalog.BacklogHelper {
		return nil
	}
	for _, q := range queue {
		for _, f := range s.run.At(q.Relation, fact.Time-1) {
			if d, _ := s.derive(f); s.run.Args(f)[0] == fact.Args[0] && s.program.Dequeues(d.rule) {
				return s.gained(f)
			}
		}
	}
	return nil
}

// maxDeferred limits the waiting messages that a step names.
const maxDeferred = 2

// overtakes formats the messages that wait during a step, as in " before try(1)".
func (step *Step) overtakes(format func(datalog.Fact) string) string {
	var names []string
	for _, f := range step.Before[:min(len(step.Before), maxDeferred)] {
		if covers(f, step.Tuple) {
			names = append(names, "an equal message")
		} else {
			names = append(names, format(f))
		}
	}
	if more := len(step.Before) - len(names); more > 0 {
		names = append(names, numeral.Count(more, "other message"))
	}
	if names == nil {
		return ""
	}
	return " before " + numeral.And(names)
}
