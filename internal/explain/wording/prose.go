package wording

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
	"molly/internal/facts"
)

// Prose describes steps in sentences, for the cause text. [Labeler] is its counterpart for figures.
type Prose struct {
	*story.Story
	// Short selects the notation of figures, in place of Format. It leaves out what a line implies.
	Short bool

	mark   string                 // written before and after each tuple
	stated map[facts.TupleAt]bool // the tuples that the current line gives its node
}

func (p Prose) name(r datalog.RelID) string { return p.Run.Program().SourceName(r) }

// Events describes messages and inputs as their receiver sees them.
func (p Prose) Events(steps []*story.Step) (list []string) {
	for _, s := range steps {
		list = append(list, p.event(s))
	}
	return list
}

func (p Prose) event(s *story.Step) string {
	if s.Kind == story.Handle {
		s = s.Trigger
	}
	if s.Kind == story.Message {
		return p.payload(s.Tuple, s.To) + " from " + s.Node
	}
	return p.tuple(s.Tuple, s.Node)
}

// Actions describes the messages and changes of a node in one round, with one verb phrase for each
// broadcast or change.
func (p Prose) Actions(steps []*story.Step) (list []string) {
	for _, group := range p.broadcasts(steps) {
		list = append(list, p.action(group))
	}
	return list
}

// Stated writes the tuple of each step after a verb.
func (p Prose) Stated(verb string, steps []*story.Step) (list []string) {
	for _, s := range steps {
		list = append(list, verb+p.tuple(s.Tuple, s.Node))
	}
	return list
}

// broadcasts groups the messages that differ only in their receivers. Any other step is alone.
func (p Prose) broadcasts(steps []*story.Step) [][]*story.Step {
	return groupBy(steps, func(s *story.Step) any {
		if s.Kind != story.Message {
			return s
		}
		return timeless(facts.Unlocated(s.Tuple))
	})
}

func receivers(messages []*story.Step) (nodes []string) {
	for _, m := range messages {
		if !slices.Contains(nodes, m.To) {
			nodes = append(nodes, m.To)
		}
	}
	return nodes
}

// action describes one of the [Prose.broadcasts].
func (p Prose) action(group []*story.Step) string {
	s := group[0]
	switch s.Kind {
	case story.Fault:
		return p.fault(s)
	case story.Input:
		return InputVerb(s) + " " + p.input(s)
	case story.Timeout:
		return p.TimesOut(s)
	case story.Handle:
		return "handles " + p.event(s) + p.Overtaken(s)
	case story.Still:
		if s.Still().Rival != nil {
			return "stores " + p.tuple(s.Tuple, s.Node) + " again, so its key has several values"
		}
		if s.Still().Merges {
			return "stores " + p.tuple(s.Tuple, s.Node) + " again, which merges with the equal tuple"
		}
		if s.Still().Overrides {
			return "keeps " + p.tuple(s.Tuple, s.Node) + " because a new insertion overrides its deletion"
		}
		if s.Still().Renews {
			return "stores " + p.tuple(s.Tuple, s.Node) + " again"
		}
		if s.Trigger != nil {
			return "keeps " + p.tuple(s.Tuple, s.Node)
		}
		return "still has " + p.tuple(s.Tuple, s.Node)
	case story.Lack:
		return "lacks " + p.tuple(s.Tuple, s.Node)
	case story.Prepare:
		return "prepares " + p.payload(s.Tuple, s.To) + " to " + s.To
	case story.Refusal:
		return p.refusal(s)
	case story.Message:
		tuple, to := s.Tuple, receivers(group)
		if len(to) > 1 {
			tuple.Args = append([]datalog.Value{{}}, tuple.Args[1:]...)
		}
		verb := "sends "
		if !slices.ContainsFunc(group, func(m *story.Step) bool { return !m.IsChosen() }) {
			verb = "chooses to send "
		}
		return verb + p.payload(tuple, s.To) + " to " + p.destinations(group)
	default:
		return p.change(s)
	}
}

// InputVerb returns the word that introduces an Input.
func InputVerb(s *story.Step) string {
	switch {
	case s.Faults == nil:
		return "is given"
	case s.Faults[0].IsChoice():
		return s.Faults[0].ChoiceVerb()
	case s.Deletes():
		return "input delete"
	}
	return "input"
}

// Overtaken names the messages that keep waiting during a Handle, as in " before try(1)".
func (p Prose) Overtaken(s *story.Step) string {
	if len(s.Handle().Before) == 0 {
		return ""
	}
	return " before " + p.waiting(s.Handle().Before, s.Tuple)
}

// waiting names some messages that stay in a queue while their node handles another.
func (p Prose) waiting(messages []datalog.Fact, handled datalog.Fact) string {
	var names []string
	for _, f := range messages[:min(len(messages), story.NamedWaiting)] {
		if facts.Covers(f, handled) {
			names = append(names, "an equal message")
		} else {
			names = append(names, p.tuple(f, p.Index.NodeOf(f)))
		}
	}
	if more := len(messages) - len(names); more > 0 {
		names = append(names, numeral.Count(more, "other message"))
	}
	return numeral.And(names)
}

func (p Prose) change(s *story.Step) string {
	text, relation := p.tuple(s.Tuple, s.Node), s.Tuple.Relation
	premise, deleted := p.Index.DeletedOn(s)
	switch {
	case deleted && (premise.Args == nil || p.isStated(premise)):
		return "deletes " + text
	case deleted:
		return "deletes " + text + " because " + p.tuple(premise, s.Node) + " holds"
	case s.Change().Discarded && !p.Index.Stored[relation]:
		return "loses the waiting " + text
	case s.Change().Restored && s.Change().Old != nil:
		return "reverts to " + text + ", losing " + p.tuple(*s.Change().Old, s.Node)
	case s.Change().Restored:
		return "reverts to " + text
	case s.Change().Defaulted && s.Change().Old != nil:
		return "has the default " + text + " after deleting " + p.tuple(*s.Change().Old, s.Node)
	case s.Change().Defaulted:
		return "has the default " + text
	case s.Change().Discarded:
		return fmt.Sprintf("forgets %s from time %d", text, s.Time-1)
	case s.Kind == story.Loss && s.Guard != nil && !p.isStated(s.Guard.Tuple):
		return "loses " + text + " because " + p.guard(s.Guard, s.Node)
	case p.Index.Forgets(s):
		return "forgets " + text
	case s.Kind == story.Loss:
		return "loses " + text
	case p.isSimplyHeld(s):
		return "has " + text
	case p.Run.Program().Relations[relation].Ghost:
		return "records " + text
	case !p.Index.Stored[relation]:
		return "derives " + text
	case s.Change().Old != nil && p.Short:
		return gainVerb(s) + p.replacement(s)
	case s.Change().Old != nil:
		return gainVerb(s) + text + ", replacing " + p.tuple(*s.Change().Old, s.Node)
	}
	return gainVerb(s) + text
}

// isSimplyHeld reports whether a step is a Gain that no action of its node explains, because the
// tuple arrives or is initial.
func (p Prose) isSimplyHeld(s *story.Step) bool {
	change := s.Change()
	if s.Kind != story.Gain || change.Restored || change.Defaulted || change.Discarded {
		return false
	}
	isInitial := s.Initial() && s.Tuple.Time == 1 && p.Index.Stored[s.Tuple.Relation]
	return isInitial || (change.OnArrival && change.Old == nil)
}

// gainVerb returns the word for a new tuple of a stored relation, with a trailing space.
func gainVerb(s *story.Step) string {
	switch change := s.Change(); {
	case !change.Unstored:
		return "stores "
	case change.Given:
		return "is given "
	case change.OnArrival:
		return "has "
	}
	return "derives "
}

func (p Prose) fault(s *story.Step) string {
	switch f := s.Faults[0]; {
	case f.Kind == failure.Crash:
		return "crashes"
	case f.Kind == failure.Outage:
		return fmt.Sprintf("goes down and restarts at time %d", f.Until)
	case f.Kind == failure.Declared:
		return "fault " + p.input(s) + " occurs"
	case f.Kind == failure.LostWrite: // its description can begin with the article a
		long := datalog.FormatTuple(p.name(s.Tuple.Relation), s.Tuple.Args)
		return strings.Replace(f.Describe(), long, p.input(s), 1)
	default:
		return strings.TrimPrefix(p.Run.Scenario.DescribeFault(f), s.Node+" ")
	}
}

// fate describes what a fault does to a message, or returns "".
func (p Prose) fate(m *story.Step) string {
	var parts []string
	if text := p.delivery(m); text != "" {
		parts = append(parts, text)
	}
	if m.Message().Unread {
		parts = append(parts, fmt.Sprintf("lost unread when %s goes down at time %d", m.To, m.Message().Arrives))
	} else if m.Buffered() {
		parts = append(parts, fmt.Sprintf("not read before time %d", m.Message().Arrives))
	}
	return strings.Join(parts, " and ")
}

// delivery describes what the network does to a message, or returns "".
func (p Prose) delivery(m *story.Step) string {
	switch d := m.Message().Delivery; {
	case d.Lost:
		return "lost" + LossDetail(m)
	case d.Copy:
		return fmt.Sprintf("delivered twice, again at time %d", d.Time)
	case p.Index.Ahead(m) != nil:
		return fmt.Sprintf("delayed until time %d, behind the message of time %d", d.Time, d.By.Time)
	case m.Delayed():
		return fmt.Sprintf("delayed until time %d", d.Time)
	}
	return ""
}

// LossDetail returns the circumstances of a lost message, with a leading space, or "".
func LossDetail(s *story.Step) string {
	switch f := s.Message().Delivery.Taken; {
	case f.Kind == failure.Crash:
		return " in the crash"
	case f.Kind == failure.Outage:
		return " because " + f.Node + " is down"
	}
	return ""
}

func (p Prose) refusal(s *story.Step) string {
	var text string
	switch {
	case s.Guard == nil && s.Trigger.IsNotable():
		text = p.tuple(s.Trigger.Tuple, s.Node) + " has no effect"
	case s.Guard == nil:
		text = "receives " + p.event(s.Trigger) + ", which has no effect"
	case s.Refusal().Ignored:
		text = "ignores " + p.event(s.Trigger) + " because " + p.obstacle(s.Guard, s.Node)
	default:
		text = "cannot " + p.verb(s) + " "
		if p.refusesAnother(s) {
			text += "another "
		}
		text += p.refused(s)
		if m := p.LastDelivered(s); m != nil { // the wait is not for the first such message
			text += fmt.Sprintf(", last sent at time %d,", m.Time)
		}
		if o := s.Guard.Option; o != nil && facts.Covers(s.Tuple, o.Fact) {
			text += " because " + p.untaken(o, "this option")
		} else {
			text += " because " + p.obstacle(s.Guard, s.Node)
		}
	}
	if s.Refusal().Lasting && s.Guard.IsMissing() && p.Index.IsFleeting(s.Guard.Tuple) {
		text += ", and no rule persists it"
	} else if s.Refusal().Lasting && s.Guard.IsMissing() && s.Guard.Tuple.Relation == p.Index.Program.Boot {
		text += ", and holds only when the node starts"
	}
	for _, other := range s.Refusal().Others {
		implies := func(g *facts.Guard) bool { return g.Implies(other) }
		if !p.Short || !slices.ContainsFunc(s.Refusal().Others, implies) {
			text += ", and " + p.guard(other, s.Node)
		}
	}
	return text
}

// underway describes a message for which a node still waits at the end of the run.
func (p Prose) underway(m *story.Step) string {
	if !m.Message().Delivery.AfterEnd && m.Message().Arrives <= p.Violated.Time {
		return p.event(m) + " waits in the queue"
	}
	if m.Message().Delivery.Time > 0 && m.Message().Delivery.Time <= p.Violated.Time {
		return p.event(m) + " is buffered until the pause ends"
	}
	return fmt.Sprintf("%s, sent at time %d, is in transit", p.event(m), m.Time)
}

func (p Prose) verb(refusal *story.Step) string {
	remote := p.Index.NodeOf(refusal.Tuple) != refusal.Node
	switch rule := refusal.Guard.Attempt.Rule; {
	case refusal.Refusal().Lasting && refusal.Guard.Keeps &&
		p.Index.Program.Relations[refusal.Tuple.Relation].Key != nil:
		return "change"
	case p.Index.Deletes(rule), refusal.Guard.Keeps:
		return "delete"
	case rule.Timing == datalog.Asynchronous,
		p.Index.Sent[refusal.Tuple.Relation] && (remote || !p.IsStored(refusal.Tuple.Relation)):
		return "send"
	case p.Index.Stored[refusal.Tuple.Relation]:
		return "store"
	}
	return "derive"
}

// refusesAnother reports whether a node cannot store a pattern of which it has some tuple.
func (p Prose) refusesAnother(refusal *story.Step) bool {
	return p.verb(refusal) == "store" && slices.ContainsFunc(refusal.Tuple.Args, facts.IsAny) &&
		p.Index.Has(facts.At(refusal.Tuple, refusal.Time))
}

// obstacle describes the guard of a refusal, with the comparisons behind it.
func (p Prose) obstacle(g *facts.Guard, node string) string {
	var text strings.Builder
	text.WriteString(p.guard(g, node))
	for i, test := range p.Index.Behind(g) {
		text.WriteString([...]string{" with ", " and "}[min(i, 1)] + p.comparison(test, ""))
	}
	return text.String()
}

// guard describes a premise that fails.
func (p Prose) guard(g *facts.Guard, node string) string {
	switch {
	case g.Option != nil:
		return p.untaken(g.Option, p.tuple(g.Tuple, node))
	case g.Actual != nil:
		return p.tuple(*g.Actual, node) + " holds instead of " + p.tuple(g.Tuple, node)
	case g.Kind == datalog.Positive:
		return p.tuple(g.Tuple, node) + " is missing"
	case g.Kind == datalog.Negative:
		return p.tuple(g.Tuple, node) + " holds"
	case g.IsThreshold() && g.Left == g.Count.Name:
		needed := [...]string{"exactly", "other than", "fewer than", "at most", "more than", "at least"}[g.Op]
		counted := g.Count.Counting(p.name, " with ", " without ")
		return fmt.Sprintf("the count of %s is %v and must be %s %s", counted, g.Values[0][0], needed, g.Right)
	}
	return p.comparison(g, " is false")
}

// untaken describes an option under a name.
func (p Prose) untaken(o *facts.Option, name string) string {
	if o.Spent > 0 {
		return fmt.Sprintf("%s has reached its limit of %s", name, numeral.Count(o.Spent, "occurrence"))
	}
	if o.First < o.Last && o.Last == p.Violated.Time {
		return fmt.Sprintf("%s stays enabled from time %d on, but is never taken", name, o.First)
	}
	return fmt.Sprintf("%s is enabled at time %d, but is not taken", name, o.Last)
}

// Shortage describes [story.Story.Shortfall], or returns "".
func (p Prose) Shortage() string {
	if p.Shortfall == nil {
		return ""
	}
	return p.guard(p.Shortfall, "")
}
