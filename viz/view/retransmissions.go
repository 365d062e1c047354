package view

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/explain/story"
	"molly/viz"
)

// message identifies a message of a trace, and transmission one of its copies.
type (
	message      struct{ tuple, from, to string }
	transmission struct {
		message
		sent int
	}
)

func messageOf(m viz.Message) message { return message{m.Tuple, m.From, m.To} }

// foldRetransmissions lets a message stand for its later copies in a run without faults. A copy stays if
// its receiver does something new on it.
func foldRetransmissions(ctx context.Context, t viz.Trace, run *eval.Run) (viz.Trace, error) {
	distinct := map[message]bool{}
	for _, m := range t.Messages {
		distinct[messageOf(m)] = true
	}
	if len(distinct) == len(t.Messages) {
		return t, nil
	}
	told, err := story.Whole(ctx, run)
	if err != nil {
		return t, err
	}
	effective := effectiveCopies(told)
	var kept []viz.Message
	latest := map[message]int{}
	for _, m := range t.Messages {
		if i, repeats := latest[messageOf(m)]; repeats && !effective[transmission{messageOf(m), m.Sent}] {
			kept[i].Resent++
			kept[i].Faint = kept[i].Faint && m.Faint
			continue
		}
		latest[messageOf(m)] = len(kept)
		kept = append(kept, m)
	}
	t.Messages = kept
	return t, nil
}

// effectiveCopies returns the transmissions that lead to a change of state, or to a message that is drawn.
func effectiveCopies(told *story.Story) map[transmission]bool {
	ofStep := func(s *story.Step) transmission {
		name := told.Run.Program().SourceName(s.Tuple.Relation)
		return transmission{message{datalog.FormatTuple(name, s.Tuple.Args), s.Node, s.To}, s.Time}
	}
	first := map[message]int{}
	for _, m := range slices.Backward(told.Index.Messages) {
		first[ofStep(m).message] = m.Time
	}
	effective := map[transmission]bool{}
	for _, moment := range slices.Backward(told.Moments) {
		for _, s := range moment.Steps {
			isDrawn := s.Kind == story.Message && (first[ofStep(s).message] == s.Time || effective[ofStep(s)])
			if !isDrawn && !s.IsChange() {
				continue
			}
			for _, c := range told.Basis(s) {
				if read := cmp.Or(c.Trigger, c.Step); read.Kind == story.Message {
					effective[ofStep(read)] = true
				}
			}
		}
	}
	return effective
}
