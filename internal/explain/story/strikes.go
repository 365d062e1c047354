package story

import (
	"slices"

	"molly/datalog"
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
	for _, m := range counterexample.Messages() {
		tuple, ok := x.Source(datalog.Fact{Relation: m.Relation, Args: m.Args})
		if !ok || tuple.Relation != s.Tuple.Relation || m.From.Text() != s.Node || m.To.Text() != s.To {
			continue
		}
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
