package wording

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/lazy"
	"molly/internal/base/numeral"
	"molly/internal/explain/facts"
	"molly/internal/explain/story"
)

// Labeler writes the short labels of figures.
type Labeler struct {
	*story.Story
	Labels     map[string]string   // replaces names of nodes, relations and values
	Templates  map[string]Template // replaces the tuples of relations
	Neutral    bool                // use symbols instead of English words
	AllColumns bool                // include the sender among the arguments of a message
	// Charted is set for a figure of [story.Story.Charted]. It has the earlier values of the state, frames its
	// inputs and marks its loop, and each step stands for its repetitions.
	Charted bool

	batches map[*story.Step][]*story.Step // see [Labeler.Abridge]
}

// Name returns the label of a node, relation or value.
func (w Labeler) Name(name string) string { return cmp.Or(w.Labels[name], name) }

// Word returns an English phrase or its neutral form.
func (w Labeler) Word(english, neutral string) string {
	if w.Neutral {
		return neutral
	}
	return english
}

var plainWord = lazy.Regexp(`^(\pL[\pL\d_-]*|[⊥⊤])$`)

func (w Labeler) value(v datalog.Value) string {
	if v.Type() == datalog.Text && (w.Labels[v.Text()] != "" || plainWord().MatchString(v.Text())) {
		return w.Name(v.Text())
	}
	if v.Type() == datalog.Integer {
		return w.Name(v.String())
	}
	return v.String()
}

// Values joins arguments.
func (w Labeler) Values(args []datalog.Value) string {
	var list []string
	for _, v := range args {
		list = append(list, w.value(v))
	}
	return strings.Join(list, ",")
}

// Relation returns the label of a relation.
func (w Labeler) Relation(r datalog.RelID) string { return w.Name(w.Run.Program().SourceName(r)) }

// Tuple writes a tuple as seen from a node, without the column that names that node.
func (w Labeler) Tuple(f datalog.Fact, node string) string {
	if facts.IsAny(f.Args[0]) || f.Args[0] == datalog.String(node) {
		return w.call(f, w.columnsFrom(f.Relation, 1))
	}
	return w.call(f, w.columnsFrom(f.Relation, 0))
}

// Payload writes a message without its receiver and sender.
func (w Labeler) Payload(f datalog.Fact) string {
	return w.call(f, w.payloadColumns(f.Relation))
}

func (w Labeler) payloadColumns(r datalog.RelID) (columns []int) {
	for column := 1; column < w.Run.Program().Relations[r].Arity(); column++ {
		if w.AllColumns || !w.Index.NamesSender(r, column) {
			columns = append(columns, column)
		}
	}
	return columns
}

// Label writes a step without its node, its time and, for a message, its receiver and fate.
func (w Labeler) Label(s *story.Step) string {
	switch s.Kind {
	case story.Message:
		if s.IsChosen() {
			return "» " + w.Payload(s.Tuple)
		}
		return w.Payload(s.Tuple) + w.more(s) + w.repetition(s)
	case story.Gain, story.Loss:
		return w.Changes([]*story.Step{s})
	case story.Prepare:
		return w.Word("prepares ", "… ") + w.Payload(s.Tuple)
	case story.Still:
		if s.Rival != nil {
			return w.Word("also ", "+") + w.Stored(s.Tuple, s.Node)
		}
		if tuple := w.Tuple(s.Tuple, s.Node); s.Overrides {
			return w.Word("keeps "+tuple+": insert overrides delete", "−"+tuple+", +"+tuple)
		}
		if s.Trigger != nil {
			return w.Word("keeps ", "") + w.Tuple(s.Tuple, s.Node)
		}
		return w.Word("still ", "") + w.Tuple(s.Tuple, s.Node)
	case story.Timeout:
		return w.timeout(s)
	case story.Handle:
		return w.Word("handles ", "» ") + w.Payload(s.Tuple)
	case story.Input:
		if s.Faults != nil && w.Run.Program().QueueOf(s.Tuple.Relation) != nil && w.Index.Sent[s.Tuple.Relation] {
			return w.Word(InputVerb(s)+" ", "» ") + w.Payload(s.Tuple)
		}
		if s.Faults != nil && s.Faults[0].IsChoice() {
			return w.Word(s.Faults[0].ChoiceVerb()+" ", "» ") + w.Tuple(s.Tuple, s.Node)
		}
		mark := "» "
		if w.Charted {
			mark = ""
		}
		if s.Deletes() {
			mark += "delete "
		}
		return mark + w.Tuple(s.Tuple, s.Node)
	case story.Refusal:
		return w.refusal([]*story.Step{s})
	default:
		return w.fault(s)
	}
}

// refusal writes a refusal, or several messages that a node ignores for the same reason.
func (w Labeler) refusal(group []*story.Step) string {
	s := group[0]
	var messages []string
	for _, other := range group {
		if other.Ignored && !slices.Contains(messages, w.ignored(other, group)) {
			messages = append(messages, w.ignored(other, group)+w.more(other))
		}
	}
	text := strings.Join(messages, ", ")
	switch {
	case s.Ignored && s.Guard == nil && len(messages)+len(w.Batch(s)) > 1:
		text += w.Word(" have no effect", " → ø")
	case s.Ignored && s.Guard == nil:
		text += w.Word(" has no effect", " → ø")
	case s.Ignored:
		text = w.Word("ignores ", "") + text + w.Word("", " → ø")
	case s.Guard.Keeps:
		text = w.Word("keeps ", "") + w.Tuple(s.Tuple, s.Node)
	case w.Index.Sent[s.Tuple.Relation] && !w.Index.Stored[s.Tuple.Relation]:
		text = w.Word("no ", "¬") + w.Payload(s.Tuple)
	default:
		text = w.Word("no ", "¬") + w.Tuple(s.Tuple, s.Node)
	}
	if !s.Ignored {
		text += w.more(s)
	}
	return text + w.repetition(s) + w.reason(s)
}

// ignored names the message of a refusal, with its sender if the group does not cover an equal one that
// arrives with it.
func (w Labeler) ignored(s *story.Step, group []*story.Step) string {
	message, text := s.Trigger, w.Payload(s.Trigger.Tuple)
	isTwin := func(m *story.Step) bool {
		together := m.To == message.To && m.Arrives == message.Arrives && m.Node != message.Node && !m.Lost()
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

var operators = [...]string{"=", "≠", "<", "≤", ">", "≥"}

// Guard writes why a premise fails.
func (w Labeler) Guard(g *facts.Guard, node string) string {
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
		text := w.Word("has ", "") + w.Tuple(g.Tuple, node)
		for _, test := range w.Index.Behind(g) {
			text += w.Word(" with ", " ← ") + w.comparison(test)
		}
		return text
	default:
		if v := g.Variables; g.IsThreshold() && g.Left == v[0].Name && !w.Neutral {
			return fmt.Sprintf("needs %s %s %s, has %v", w.operand(v[0]), operators[g.Op], g.Right, v[0].Value)
		}
		return w.Word("needs "+w.comparison(g), "¬("+w.comparison(g)+")")
	}
}

// comparison writes a comparison with the state that it reads, as in "sent 2 < limit 2".
func (w Labeler) comparison(g *facts.Guard) string {
	left, right := g.Sides(func(v facts.Variable) string { return w.operand(v) + "\u00a0" + w.value(v.Value) })
	return strings.NewReplacer(" * ", "·", " - ", " − ").Replace(left + " " + operators[g.Op] + " " + right)
}

// operand names a variable of a comparison after the relation that supplies it.
func (w Labeler) operand(v facts.Variable) string {
	switch {
	case v.Source.Args == nil:
		return v.Name
	case v.Counts:
		return v.CountName(w.Relation, w.Word(" with ", ", "), w.Word(" without ", ", ¬"))
	case v.Column != "":
		return w.Relation(v.Source.Relation) + "." + v.Column
	}
	return w.Relation(v.Source.Relation)
}

func (w Labeler) fault(s *story.Step) string {
	f := s.Faults[0]
	if w.Neutral && !f.Kind.OfTuple() {
		return f.Rename(w.Name).String()
	}
	switch f.Kind {
	case failure.Crash:
		return "crashes"
	case failure.Outage:
		return "goes down"
	case failure.Pause:
		return "pauses"
	case failure.Clock:
		return fmt.Sprintf("clock %+d", f.Step)
	case failure.Offset:
		return fmt.Sprintf("clock starts at +%d", f.D)
	case failure.LostWrite:
		verb := "never syncs "
		if strings.HasPrefix(f.Node, failure.OldPrefix) {
			verb = "disk keeps "
		} else if strings.HasPrefix(f.Node, failure.AsOfPrefix) {
			verb = "last durable: "
		}
		return w.Word(verb, "W ") + w.Tuple(s.Tuple, s.Node)
	case failure.Declared, failure.Input:
		return w.Word("fault ", "! ") + w.Tuple(s.Tuple, s.Node)
	case failure.Omission, failure.Late, failure.Twice, failure.Lose, failure.Arrive, failure.Hold:
	}
	return f.Rename(w.Name).String() + w.Word(" hits no message", "")
}

// Violation writes the name of the invariant and the conflict, or returns "" if there is none.
func (w Labeler) Violation() string {
	if w.Violated.Relation == datalog.NoRelation {
		return ""
	}
	if w.Outcome != nil {
		return w.outcome()
	}
	if w.Order != nil && !w.Neutral && len(w.Labels) == 0 {
		return "Not linearizable: " + w.Order.Reason
	}
	claims := w.claims(w.Conflict)
	for _, crash := range w.Crashes {
		if text := w.Name(crash.Args[1].Text()) + w.Word("\u00a0crashes", "†"); !slices.Contains(claims, text) {
			claims = append(claims, text)
		}
	}
	if w.Shortfall != nil {
		claims = append(claims, w.Guard(w.Shortfall, ""))
	}
	if w.Missed {
		return fmt.Sprint(w.Word("Goal not reached in round\u00a0", "× @"), w.Violated.Time) +
			": " + strings.Join(claims, ", ")
	}
	round := ""
	if w.Violated.Holds && w.Transient == nil { // the other violations are at the end of the run
		round = fmt.Sprint(w.Word(" in round\u00a0", " @"), w.Violated.Time)
	}
	return w.Word("Violation", "×") + w.invariant() + round + ": " + strings.Join(claims, ", ")
}

// claims writes some claims, each once with all its nodes.
func (w Labeler) claims(list []story.Claim) []string {
	var claims []string
	for i, c := range list {
		text, nodes := w.claim(c)
		if slices.ContainsFunc(list[:i],
			func(d story.Claim) bool { other, _ := w.claim(d); return other == text }) {
			continue
		}
		for _, d := range list[i+1:] {
			if other, more := w.claim(d); other == text {
				nodes = append(nodes, more...)
			}
		}
		if nodes != nil {
			text += w.Word(" at\u00a0", "\u00a0@\u00a0") + w.Word(numeral.And(nodes), strings.Join(nodes, ", "))
		}
		if i == 0 && w.Transient != nil {
			text += w.Word(" still holds in round\u00a0", "\u00a0…\u00a0") + strconv.Itoa(c.Time)
		}
		claims = append(claims, text)
	}
	return claims
}

func (w Labeler) claim(c story.Claim) (text string, nodes []string) {
	node := w.Index.NodeOf(c.Fact)
	for _, cause := range c.Causes {
		if cause.Conflict && facts.Covers(c.Fact, cause.Tuple) && cause.Node != node {
			node = "" // a ghost that another node's step records
		}
	}
	if node != "" {
		nodes = []string{w.Name(node)}
	}
	if !c.Holds {
		text = w.Word("no\u00a0", "¬")
	}
	return text + w.Tuple(c.Fact, node), nodes
}

// invariant returns the quoted name of the violated invariant, or "".
func (w Labeler) invariant() string {
	if t := w.Transient; t != nil {
		return w.Word(" of", "") + " “" + w.Run.Program().FormatTransient(t) + "”"
	}
	for _, property := range w.Run.Program().Invariants() {
		if property.Named() && (property.Kind == datalog.NeverProperty) == w.Violated.Holds &&
			property.Has(w.Violated.Args) {
			if w.Violated.Holds {
				return " “" + property.Name + "”"
			}
			return w.Word(" of", "") + " “" + property.Name + "”"
		}
	}
	return ""
}

// Instead writes what the fixed program does in the deciding step.
func (w Labeler) Instead() string {
	d, fixed := w.Decision, w
	fixed.Story = d.Fixed
	if len(d.Instead()) == 0 {
		return w.Word("the fix skips this", "Δ ø")
	}
	return w.Word("the fix: ", "Δ ") + strings.Join(fixed.Lines(d.Instead()), ", ")
}

// Lines writes the steps of a node in one round, with one line for each broadcast and for the
// changes of each relation.
func (w Labeler) Lines(steps []*story.Step) (lines []string) {
	for _, group := range w.Groups(steps) {
		lines = append(lines, w.Line(group))
	}
	return lines
}

// Groups splits the steps of a node in one round into those that share a line.
func (w Labeler) Groups(steps []*story.Step) (groups [][]*story.Step) {
	for _, s := range steps {
		i := slices.IndexFunc(groups, func(g []*story.Step) bool {
			first := g[0]
			if w.IsMarked(first) != w.IsMarked(s) || first.Conflict != s.Conflict ||
				w.repetition(first) != w.repetition(s) {
				return false
			}
			if s.Kind == story.Message {
				return first.Kind == story.Message && w.Label(first) == w.Label(s) && w.Fate(first) == w.Fate(s) &&
					first.Redundancy == s.Redundancy
			}
			if s.Ignored && first.Ignored {
				return w.reason(first) == w.reason(s)
			}
			if s.Old != nil &&
				slices.ContainsFunc(g, func(old *story.Step) bool { return old.Tuple.Equal(*s.Old) }) {
				return false // one line would suggest that both values hold
			}
			return s.IsChange() && first.IsChange() && first.Tuple.Relation == s.Tuple.Relation && s.Counts == nil
		})
		if i < 0 {
			groups = append(groups, []*story.Step{s})
		} else {
			groups[i] = append(groups[i], s)
		}
	}
	return groups
}

// Line writes one of the [Labeler.Groups].
func (w Labeler) Line(group []*story.Step) string {
	s := group[0]
	if s.IsChange() {
		return w.Changes(group) + w.repetition(s)
	}
	if s.Kind == story.Refusal {
		return w.refusal(group)
	}
	if s.Kind != story.Message {
		return w.Label(s) + w.more(s) + w.repetition(s)
	}
	var receivers []string
	for _, m := range group {
		receivers = append(receivers, w.Name(m.To))
	}
	return strings.TrimSpace(w.Label(s) + " → " + strings.Join(slices.Compact(receivers), ", ") + " " + w.Fate(s))
}

// Fate writes what happens to a message, or returns "" if it is read on time.
func (w Labeler) Fate(s *story.Step) string {
	return strings.Trim(w.delivery(s)+", "+w.Buffering(s), ", ")
}

// Buffering writes what happens to a message at a paused receiver, or returns "".
func (w Labeler) Buffering(s *story.Step) string {
	switch {
	case s.Unread:
		return w.Word("buffered, then lost", "|| ×")
	case s.Buffered():
		return w.Word("buffered", "||")
	}
	return ""
}

// delivery writes what the network does to a message, or returns "".
func (w Labeler) delivery(s *story.Step) string {
	switch d := s.Delivery; {
	case d.Lost && len(w.Look(s).Again) > 0:
		return fmt.Sprintf("%s×%d", w.Word("lost ", "× "), len(w.Look(s).Again)+1)
	case d.Lost:
		return w.Word("lost", "×")
	case d.AfterEnd || d.Time > w.Run.EOT():
		return w.Word("after the end", "@∞")
	case d.Copy:
		return fmt.Sprintf("%s@%d", w.Word("again ", "+"), d.Time)
	case s.Delayed():
		return fmt.Sprintf("%s@%d", w.Word("late ", ""), d.Time)
	}
	return ""
}

// repetition returns the mark of a step that recurs, with a leading space, or "". A lost message has it
// in its fate.
func (w Labeler) repetition(s *story.Step) string {
	switch {
	case !w.Charted && w.Look(s).Period > 0 && !w.Look(s).Varies:
		return w.Word(" (loop: "+Every(w.Look(s).Period)+")",
			fmt.Sprintf(" (@%d, %d, …)", s.Time, s.Time+w.Look(s).Period))
	case !w.Charted || len(w.Look(s).Again) == 0 || s.Delivery.Lost:
		return ""
	case w.Look(s).Varies:
		return fmt.Sprintf(" …\u00a0×%d", len(w.Look(s).Again)+1)
	}
	return fmt.Sprintf(" ×%d", len(w.Look(s).Again)+1)
}

// Looping writes the label of the loop that ends a run.
func (w Labeler) Looping() string {
	text := fmt.Sprintf("loop: %s until round %d", Every(w.Loop.Period), w.Violated.Time)
	if w.Loop.Varies {
		text += ", as numbers change"
	}
	return w.Word(text, fmt.Sprintf("@%d, %d, …", w.Loop.Start, w.Loop.Start+w.Loop.Period))
}

// Omitted counts the messages between nodes, up to the violation, that some steps do not stand for.
func (w Labeler) Omitted(shown []*story.Step) int {
	drawn := map[*story.Step]bool{}
	for _, step := range shown {
		drawn[step] = true
	}
	n := 0
	for _, m := range w.Index.Messages {
		counted := (w.Charted || m.Lost()) && drawn[w.Representative(m)]
		if m.Node != m.To && m.Time < w.Violated.Time && !drawn[m] && !counted {
			n++
		}
	}
	return n
}

func (w Labeler) timeout(s *story.Step) string {
	return w.Word("timeout", fmt.Sprint("Δt = ", s.Waited))
}
