package story

import (
	"cmp"
	"fmt"
	"slices"

	"molly/datalog"
	"molly/internal/base/numeral"
)

// tuple writes a tuple or pattern as Dedalus text.
func (s *Story) tuple(f datalog.Fact) string {
	return datalog.FormatTuple(s.Run.Program().SourceName(f.Relation), f.Args)
}

// Events describes messages and inputs as their receiver sees them.
func (s *Story) Events(steps []*Step) (list []string) {
	for _, step := range steps {
		if step.Kind == Message {
			list = append(list, s.tuple(step.Tuple)+" from "+step.Node)
		} else {
			list = append(list, s.tuple(step.Tuple))
		}
	}
	return list
}

// Actions describes the messages and changes of a node in one round, with one verb phrase for each
// broadcast or change.
func (s *Story) Actions(steps []*Step) (list []string) {
	for _, group := range (Wording{Story: s, AllColumns: true}).Groups(steps) {
		if group[0].Kind == Message {
			list = append(list, s.sends(group))
			continue
		}
		for _, step := range group {
			list = append(list, s.change(step))
		}
	}
	return list
}

func (s *Story) sends(group []*Step) string {
	var receivers []string
	for _, m := range group {
		receivers = append(receivers, m.To)
	}
	tuple := group[0].Tuple
	receivers = slices.Compact(receivers)
	if len(receivers) > 1 {
		tuple.Args = append([]datalog.Value{{}}, tuple.Args[1:]...)
	}
	return "sends " + s.tuple(tuple) + " to " + numeral.And(receivers)
}

func (s *Story) change(step *Step) string {
	text, relation := s.tuple(step.Tuple), step.Tuple.Relation
	erased := slices.ContainsFunc(step.Causes, func(c Cause) bool { return c.Kind == Fault })
	switch {
	case step.Discarded:
		return "loses its write of " + text
	case step.Kind == Loss && (erased || !s.teller.stored[relation]):
		return "loses " + text
	case step.Kind == Loss:
		return "drops " + text
	case step.received, step.Initial():
		return "has " + text
	case s.Run.Program().Relations[relation].Ghost:
		return "records " + text
	case !s.teller.stored[relation]:
		return "derives " + text
	case step.Old != nil:
		return "stores " + text + ", replacing " + s.tuple(*step.Old)
	}
	return "stores " + text
}

// Phrase is a step in the words of the cause text.
type Phrase struct {
	Node          string
	Time          int
	Text, Subject string // Subject is the tuple that Text is about
}

// Refusals describes each refusal of a message, after the message and the change that it reflects.
func (s *Story) Refusals() (list [][]Phrase) {
	for _, refusal := range s.Steps {
		if refusal.Kind != Refusal || refusal.Trigger == nil {
			continue
		}
		var phrases []Phrase
		add := func(step *Step, text string) {
			phrases = append(phrases, Phrase{step.Node, step.Time, text, s.tuple(step.Tuple)})
		}
		message := cmp.Or(refusal.Trigger.Trigger, refusal.Trigger)
		for _, c := range message.Causes {
			if c.Kind == Gain && c.essential && !c.Hidden {
				add(c.Step, s.change(c.Step))
			}
		}
		add(message, s.sends([]*Step{message}))
		add(refusal, s.refusal(refusal, message))
		list = append(list, phrases)
	}
	return list
}

func (s *Story) refusal(step, message *Step) string {
	event := s.Events([]*Step{message})[0]
	var text string
	switch {
	case step.Guard == nil:
		text = "receives " + event + ", which has no effect"
	case step.Ignored:
		text = "ignores " + event + " because " + s.guard(step.Guard)
	default:
		text = "cannot derive " + s.tuple(step.Tuple) + " on " + event + " because " + s.guard(step.Guard)
	}
	if n := len(step.Repeats); n > 0 {
		text += ", and " + numeral.Count(n, "more time")
	}
	return text
}

func (s *Story) guard(g *Guard) string {
	switch {
	case g.Kind == datalog.Positive:
		return s.tuple(g.Tuple) + " is missing"
	case g.Kind == datalog.Negative:
		return s.tuple(g.Tuple) + " holds"
	case g.Counted != datalog.NoRelation && g.Right == g.Values[1].String() && g.Left == "#"+s.Run.Program().SourceName(g.Counted):
		needed := [...]string{"exactly", "other than", "fewer than", "at most", "more than", "at least"}[g.Op]
		return fmt.Sprintf("the count of %s is %v and must be %s %v", g.Left[1:], g.Values[0], needed, g.Values[1])
	}
	return fmt.Sprintf("%s %v %s is false (the sides are %v and %v)", g.Left, g.Op, g.Right, g.Values[0], g.Values[1])
}

// DescribeShortfall describes [Story.Shortfall], or returns "".
func (s *Story) DescribeShortfall() string {
	if s.Shortfall == nil {
		return ""
	}
	return s.guard(s.Shortfall)
}
