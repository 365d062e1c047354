package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
)

// Strikes returns the message faults of a counterexample that hit a message with the sender, receiver and
// tuple of a step, in any round. It also reports whether one of them loses the last message of that
// relation on that link.
func (x *Index) Strikes(counterexample *eval.Run, s *Step) (faults []failure.Fault, isFinal bool) {
	if s.Kind != Message {
		return nil, false
	}
	for _, m := range x.trafficOf(counterexample)[channel{s.Node, s.To, s.Tuple.Relation}] {
		tuple, _ := x.Source(datalog.Fact{Relation: m.Relation, Args: m.Args})
		isFinal = false
		if !slices.Equal(tuple.Args, s.Tuple.Args) {
			continue
		}
		deliveries := counterexample.Deliveries(m)
		for _, d := range deliveries {
			for _, f := range d.Faults() {
				if !f.Kind.OfNode() && !slices.Contains(faults, f) {
					faults = append(faults, f)
				}
			}
		}
		isFinal = len(deliveries) == 1 && deliveries[0].Lost && slices.Contains(faults, deliveries[0].Taken)
	}
	return faults, isFinal
}

// channel is a source relation on a link.
type channel struct {
	from, to string
	relation datalog.RelID
}

// traffic has the messages of a run, in order.
type traffic struct {
	run      *eval.Run
	messages map[channel][]eval.Message
}

// trafficOf indexes the messages of a run once, because a figure asks about each of its steps.
func (x *Index) trafficOf(run *eval.Run) map[channel][]eval.Message {
	if x.struck.run != run {
		x.struck = traffic{run, map[channel][]eval.Message{}}
		for _, m := range run.Messages() {
			if tuple, ok := x.Source(datalog.Fact{Relation: m.Relation, Args: m.Args}); ok {
				c := channel{m.From.Text(), m.To.Text(), tuple.Relation}
				x.struck.messages[c] = append(x.struck.messages[c], m)
			}
		}
	}
	return x.struck.messages
}
