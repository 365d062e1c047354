package provenance

import (
	"molly/datalog"
	"molly/eval"
)

// maxCompletions bounds the number of runs that test whether the messages of a slice suffice.
const maxCompletions = 40

// sending identifies a message.
type sending struct {
	stream
	args string
	time int
}

// stream is the messages of one relation on one link.
type stream struct {
	relation datalog.RelID
	from, to string
}

func (s *slicer) sendingOf(m eval.Message) sending {
	return sending{stream{s.program.Delivered(m.Relation), show(m.From), show(m.To)}, datalog.FormatArgs(m.Args), m.Sent}
}

// complete adds messages to the slice until they alone lead to the violation. A derivation does not
// include the messages that prevent other steps, such as the heartbeats that keep a timer from
// expiring.
func (s *slicer) complete(violated datalog.Fact) {
	direct := map[*event]bool{}
	for _, e := range s.slice() {
		direct[e] = true
	}
	s.out.Insufficient = !s.addPreventing(violated)
	for _, e := range s.slice() {
		e.indirect = !direct[e]
	}
}

// addPreventing adds the messages whose loss would end the violation, and reports whether it has
// found all of them.
func (s *slicer) addPreventing(violated datalog.Fact) bool {
	needed := map[stream]int{}
	for range maxCompletions {
		delivered := map[sending]bool{}
		for _, e := range s.slice() {
			if e.IsMessage() {
				delivered[sending{stream{e.Tuple.Relation, e.Node, show(e.Tuple.Args[0])}, datalog.FormatArgs(e.Tuple.Args), e.Time}] = true
			}
		}
		run, err := s.run.Restricted(s.ctx, func(m eval.Message) bool { return delivered[s.sendingOf(m)] })
		if err != nil {
			break
		}
		other, _ := newBuilder(s.ctx, run, nil)
		start, differs := s.difference(other, violated)
		if !differs {
			return true
		}
		first := s.causalChain(other, start)[0].by
		if first == nil || first.has != s.builder || first.rule.Timing != datalog.Asynchronous {
			break
		}
		of := s.streamOf(first.instantiation)
		s.roots = append(s.roots, s.record(s.firing(s.run, first.instantiation)))
		needed[of]++
		if needed[of] > 2 { // adding the rest one at a time would take a run per round
			s.addStream(of)
		}
	}
	return false
}

func (s *slicer) streamOf(in instantiation) stream {
	return stream{s.program.Delivered(in.rule.Head.Relation), show(s.run.Sender(in.id)), show(s.message(in.rule, in.vars)[0])}
}

// addStream adds the messages of a stream that arrive by the time of the violation.
func (s *slicer) addStream(of stream) {
	for id := range eval.FiringID(s.run.Firings()) {
		f := s.run.Firing(id)
		head := s.program.Rule(f.Rule).Head.Relation
		if s.program.Rule(f.Rule).Timing != datalog.Asynchronous || s.program.Delivered(head) != of.relation || f.Then > s.horizon {
			continue
		}
		if in := s.instantiate(id); s.streamOf(in) == of {
			s.roots = append(s.roots, s.record(s.firing(s.run, in)))
		}
	}
}
