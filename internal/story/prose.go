package story

import (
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
