package wording

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
	"molly/internal/facts"
)

// refusal writes a refusal, or several messages that a node ignores for the same reason.
func (w Labeler) refusal(group []*story.Step) string {
	s := group[0]
	var messages []string
	for _, other := range group {
		if other.Refusal().Ignored && !slices.Contains(messages, w.ignored(other, group)) {
			messages = append(messages, w.ignored(other, group)+w.More(other))
		}
	}
	text, prose := strings.Join(messages, ", "), Prose{Story: w.Story}
	switch {
	case s.Refusal().Ignored && s.Guard == nil && len(messages)+len(w.Batch(s)) > 1:
		text += w.Word(" have no effect", " → ø")
	case s.Refusal().Ignored && s.Guard == nil:
		text += w.Word(" has no effect", " → ø")
	case s.Refusal().Ignored:
		text = w.Word("ignores ", "") + text + w.Word("", " → ø")
	case s.Guard.Keeps:
		text = w.Word("keeps ", "") + w.Tuple(s.Tuple, s.Node)
	case w.keptInstead(s) != nil:
		return w.Word("keeps ", "") + w.Tuple(*w.keptInstead(s), s.Node) + w.More(s) + w.repetition(s)
	case prose.verb(s) == "send":
		text = w.Word("no ", "¬") + w.unsent(s)
	case prose.refusesAnother(s):
		text = w.Word("no other ", "¬+") + w.Tuple(s.Tuple, s.Node)
	default:
		text = w.Word("no ", "¬") + w.Tuple(s.Tuple, s.Node)
	}
	if !s.Refusal().Ignored {
		text += w.More(s)
	}
	return text + w.repetition(s) + w.reason(s)
}

// keptInstead returns the stored tuple that refuses its own replacement, or nil.
func (w Labeler) keptInstead(s *story.Step) *datalog.Fact {
	state := w.comparedState(s.Guard)
	if w.Neutral || len(state) != 1 || !facts.Covers(facts.At(w.Index.KeyPattern(s.Tuple), 0), facts.At(state[0], 0)) {
		return nil
	}
	return &state[0]
}

// comparedState returns the tuples of a node with which a guard compares other values. They tell a reader more than
// the variables of the comparison do. It returns nil if the guard tests a count or a constant.
func (w Labeler) comparedState(g *facts.Guard) (tuples []datalog.Fact) {
	tests := w.Index.Behind(g)
	if g.Kind == datalog.Comparison {
		tests = []*facts.Guard{g}
	}
	for _, test := range tests {
		if len(test.Variables) < 2 || slices.ContainsFunc(test.Variables, func(v facts.Variable) bool { return v.Counts }) {
			return nil
		}
		for _, v := range test.Variables {
			if v.Source.Args == nil || !w.Index.IsSource(v.Source.Relation) || w.Index.Program.BuiltIn(v.Source.Relation) {
				return nil // a computed value or a clock, which no box shows
			}
			tuple := v.Source
			if found := w.Index.Find(tuple); len(found) == 1 { // the rule may ignore some columns
				tuple = w.Run.Fact(found[0])
			}
			if !w.Index.IsMomentary(tuple.Relation) && !slices.ContainsFunc(tuples, tuple.Equal) {
				tuples = append(tuples, tuple)
			}
		}
	}
	return tuples
}

// ignored names the message of a refusal, with its sender if the group does not cover an equal one that
// arrives with it.
func (w Labeler) ignored(s *story.Step, group []*story.Step) string {
	message, text := s.Trigger, w.Payload(s.Trigger.Tuple)
	isTwin := func(m *story.Step) bool {
		together := m.To == message.To && m.Message().Arrives == message.Message().Arrives &&
			m.Node != message.Node && !m.Lost()
		return together && w.Payload(m.Tuple) == text &&
			!slices.ContainsFunc(group, func(other *story.Step) bool { return other.Trigger == m })
	}
	if message.Kind == story.Message && slices.ContainsFunc(w.Index.Messages, isTwin) {
		text += w.Word(" from\u00a0", " ←\u00a0") + w.Name(message.Node)
	}
	return text
}

// reason writes the guard of a refusal after a colon, or returns "".
func (w Labeler) reason(s *story.Step) string {
	if s.Guard == nil {
		return ""
	}
	return ": " + w.Guard(s.Guard, s.Node)
}

// refusing writes why a premise fails as a clause. A flag is often an adjective, which a node cannot have or lack.
func (w Labeler) refusing(g *facts.Guard, node string) string {
	isFlag := len(g.Tuple.Args) == 1
	switch {
	case g.Kind == datalog.Negative && isFlag && len(w.Index.Behind(g)) == 0:
		return "“" + w.Tuple(g.Tuple, node) + "” holds"
	case g.Kind == datalog.Comparison && g.IsThreshold() && g.NeedsMore():
		return fmt.Sprintf("its %s is only\u00a0%v", w.operand(g.Count), g.Count.Value)
	case g.IsMissing() && isFlag:
		return "“" + w.Tuple(g.Tuple, node) + "” does not hold"
	case g.IsMissing():
		if other, ok := w.Index.Instead(g.Tuple); ok {
			return "it has " + w.Tuple(w.Run.Fact(other), node)
		}
		return "it lacks " + w.Tuple(g.Tuple, node)
	}
	return "it " + w.Guard(g, node)
}

var operators = [...]string{"=", "≠", "<", "≤", ">", "≥"}

// Guard writes why a premise fails.
func (w Labeler) Guard(g *facts.Guard, node string) string {
	if state := w.comparedState(g); state != nil && !w.Neutral {
		var tuples []string
		for _, f := range state {
			tuples = append(tuples, w.Tuple(f, node))
		}
		return "has " + numeral.And(tuples)
	}
	switch g.Kind {
	case datalog.Positive:
		if g.Option != nil && g.Option.Spent > 0 {
			return w.Word("has used up ", "¬» ") + w.Tuple(g.Tuple, node)
		}
		if g.Option != nil {
			return w.Word("does not take ", "¬» ") + w.Tuple(g.Tuple, node)
		}
		return w.Word("needs ", "¬") + w.Tuple(g.Tuple, node)
	case datalog.Negative:
		var text strings.Builder
		text.WriteString(w.Word("has ", "") + w.Tuple(g.Tuple, node))
		for _, test := range w.Index.Behind(g) {
			text.WriteString(w.Word(" with ", " ← ") + w.comparison(test))
		}
		return text.String()
	default:
		if v := g.Variables; g.IsThreshold() && g.Left == v[0].Name && !w.Neutral {
			return fmt.Sprintf("needs %s %s %s, has %v", w.operand(v[0]), operators[g.Op], g.Right, v[0].Value)
		}
		return w.Word("needs "+w.comparison(g), "¬("+w.comparison(g)+")")
	}
}

// comparison writes a comparison with the state that it reads, as in "sent (2) < limit (2)".
func (w Labeler) comparison(g *facts.Guard) string {
	left, right := g.Sides(func(v facts.Variable) string { return w.valued(v, "\u00a0") })
	return strings.NewReplacer(" * ", "·", " - ", " − ").Replace(left + " " + operators[g.Op] + " " + right)
}

// valued writes an operand, a space and its value. In a sentence, a bare value would look like another operand.
func (w Labeler) valued(v facts.Variable, space string) string {
	value := w.value(v.Value)
	return w.operand(v) + space + w.Word("("+value+")", value)
}

// operand names a variable of a comparison after the relation that supplies it. The relation comes
// first, because "count of vote (3)" would seem to be about the tuple vote(3).
func (w Labeler) operand(v facts.Variable) string {
	switch {
	case v.Source.Args == nil:
		return v.Name
	case v.Counts && w.Neutral:
		return v.CountName(w.Relation, ", ", ", ¬")
	case v.Counts:
		return v.Counting(w.Relation, "-with-", "-without-") + " count"
	case v.Column != "":
		return w.Relation(v.Source.Relation) + w.Word("'s ", ".") + v.Column
	}
	return w.Relation(v.Source.Relation)
}
