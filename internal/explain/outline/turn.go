package outline

import (
	"slices"

	"molly/internal/explain/story"
	"molly/internal/explain/waits"
)

// Beat is a row of the loop of a stuck run: either a wait, or equal messages with one sender or one receiver.
type Beat struct {
	Wait     *Milestone
	Messages []waits.Message
	Label    string // of the messages

	ignored bool // the messages have no effect
	phase   int  // the round within a turn in which the messages arrive
}

// Turn returns one turn of the loop of a stuck run, with each message once. A wait has the message that it
// refuses, and those without one come last.
func (w Words) Turn() []Beat {
	loop := w.Story.Stuck
	if loop == nil {
		return nil
	}
	var refusing, standing []Beat
	var refused []*story.Step
	for _, wait := range w.Waits {
		beat := Beat{Wait: rowOf(wait), phase: w.phase(wait.Time)}
		on := wait.Refusal().On
		if on == nil {
			standing = append(standing, beat)
			continue
		}
		refused = append(refused, on)
		refusing = append(refusing, beat)
	}
	others := filter(loop.Messages, func(m waits.Message) bool {
		isRefused := slices.ContainsFunc(refused, func(s *story.Step) bool {
			return s.Node == m.From && s.To == m.To() && s.Tuple.Relation == m.Tuple.Relation
		})
		return !isRefused && m.From != m.To()
	})
	turn := inCausalOrder(append(w.beats(others), refusing...), loop.Period)
	dropRepeatedArrows(turn)
	return append(turn, standing...)
}

func (w Words) phase(time int) int {
	loop := w.Story.Stuck
	return ((time-loop.Start)%loop.Period + loop.Period) % loop.Period
}

// beats groups some messages of the loop.
func (w Words) beats(messages []waits.Message) (list []Beat) {
	for _, m := range messages {
		ignored := w.Story.Ignores(m)
		i := slices.IndexFunc(list, func(b Beat) bool {
			sameSender := every(b.Messages, func(other waits.Message) bool { return other.From == m.From })
			sameReceiver := every(b.Messages, func(other waits.Message) bool { return other.To() == m.To() })
			samePayload := w.labels.SamePayload(b.Messages[0].Tuple, m.Tuple)
			return samePayload && b.ignored == ignored && (sameSender || sameReceiver)
		})
		if i < 0 {
			i = len(list)
			label := w.labels.Payload(m.Tuple) + w.effect(ignored)
			list = append(list, Beat{Label: label, ignored: ignored, phase: w.phase(m.Sent + 1)})
		}
		list[i].Messages = append(list[i].Messages, m)
	}
	return list
}

// effect writes the remark on ignored messages, with a leading space, or returns "".
func (w Words) effect(ignored bool) string {
	if !ignored {
		return ""
	}
	return w.labels.Word(" (no\u00a0effect)", " (ø)")
}

// inCausalOrder sorts the beats of a turn. A loop has no first round, so it begins after the longest
// silence, which keeps a request before its reply.
func inCausalOrder(beats []Beat, period int) []Beat {
	slices.SortStableFunc(beats, func(a, b Beat) int { return a.phase - b.phase })
	first, longest := 0, 0
	for i, b := range beats {
		previous := beats[len(beats)-1].phase - period
		if i > 0 {
			previous = beats[i-1].phase
		}
		if b.phase-previous > longest {
			first, longest = i, b.phase-previous
		}
	}
	return slices.Concat(beats[first:], beats[:first])
}

// dropRepeatedArrows leaves a message to the first of the consecutive waits that refuse it.
func dropRepeatedArrows(turn []Beat) {
	var previous []*story.Step
	for _, b := range turn {
		switch {
		case b.Wait == nil:
			previous = nil
		case slices.Equal(b.Wait.Messages, previous):
			b.Wait.Messages = nil
		default:
			previous = b.Wait.Messages
		}
	}
}
