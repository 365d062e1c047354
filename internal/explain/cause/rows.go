package cause

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/explain/story"
	"molly/internal/facts"
)

// Action is what a [Row] does with its tuple. The values appear in JSON.
type Action string

// The actions.
const (
	Fact       Action = "fact"       // the program states the tuple
	Input      Action = "input"      // the scenario supplies the tuple
	Derived    Action = "derived"    // the rule derives the tuple
	Sent       Action = "sent"       // the rule sends the tuple, and it arrives
	Expired    Action = "expired"    // the tuple held in the previous round but not in this one
	Discarded  Action = "discarded"  // the rule writes the tuple @next, but the node goes down
	Blocked    Action = "blocked"    // the rule fails to derive the tuple, which may be a pattern
	Missing    Action = "missing"    // a later step or the invariant depends on the tuple's absence
	Lost       Action = "lost"       // the rule sends the tuple, and it is lost
	Delayed    Action = "delayed"    // the rule sends the tuple, and it is delayed
	Duplicated Action = "duplicated" // the rule sends the tuple, and it is duplicated
	Kept       Action = "kept"       // the rule fails to delete the tuple
	Held       Action = "held"       // the rule derives the message, but a pause begins before it leaves
	Old        Action = "old"        // the node uses the tuple, which it stored long ago
	Ignored    Action = "ignored"    // the tuple is a message that arrives and has no effect
	Timeout    Action = "timeout"    // a timer expires; like a fault, it has no tuple
	Fault      Action = "fault"      // a fault that is not on a message, such as a crash or an outage
)

// Row is a step with the rule behind it. The story has no steps for views, for absent tuples of the
// conflict and for the tuples that they replace, so those rows have a step of their own.
type Row struct {
	*story.Step
	Action Action
	// Rule fires or fails. KeptBy persists the tuple until a later step reads it. Either may be nil.
	Rule, KeptBy *datalog.Rule
	// Premises are the rule's premises, with values for variables. A blocked or expired row lists
	// only those that fail. Obviously true comparisons are left out.
	Premises   []string
	ReplacedBy *datalog.Fact  // the new tuple with the key of an expired tuple
	Erased     []datalog.Fact // the relevant tuples that an outage erases because they are not stable
	// Rank orders rows by their distance from the conflict in its derivation; the others come last. The
	// conflict, the faults and the inputs have rank 0. Other ranks are unique.
	Rank int

	distance int // from the essential steps
}

// Injected returns the faults of a row, without its inputs.
func (r *Row) Injected() []failure.Fault {
	return slices.DeleteFunc(slices.Clone(r.Faults), func(f failure.Fault) bool { return f.Kind == failure.Input })
}

// Origin returns the first fault of a row, or else its input, or else the zero Fault.
func (r *Row) Origin() failure.Fault {
	if faults := r.Injected(); len(faults) > 0 {
		return faults[0]
	}
	if len(r.Faults) > 0 {
		return r.Faults[len(r.Faults)-1]
	}
	return failure.Fault{}
}

// Effects returns the causal chain from the origin of a row to the violation.
func (c *Cause) Effects(r *Row) []story.Claim {
	if r.Kind == story.Message && r.Origin().Kind.OfNode() { // a crash has its own row
		return nil
	}
	return c.Story.Effects[r.Origin()]
}

// Position returns the source position of a row's rule, input or fact, if any.
func (c *Cause) Position(r *Row) (pos datalog.Position) {
	p := c.Program
	if r.Rule != nil {
		return r.Rule.Origin()
	}
	for _, f := range r.Faults {
		if in, ok := p.InputOf(f); ok && f.Kind.OfInput() {
			return in.Pos
		}
	}
	if r.Action != Fact {
		return pos
	}
	for _, f := range slices.Concat(p.Facts, p.Lasting) {
		stated := p.SourceName(f.Relation) == p.SourceName(r.Tuple.Relation)
		if stated && f.Time <= r.Time && slices.Equal(p.Payload(f.Relation, f.Args), r.Tuple.Args) {
			pos = f.Pos
		}
	}
	return pos
}

// lister builds the rows of a cause.
type lister struct {
	*Cause
	rows   []*Row
	of     map[*story.Step]*Row
	views  map[string]*Row
	beyond int // above every level of the derivation
}

func listRows(c *Cause) []*Row {
	l := &lister{Cause: c, of: map[*story.Step]*Row{}, views: map[string]*Row{}, beyond: c.Story.MaxLevel() + 1}
	steps := c.Story.All()
	for _, s := range steps {
		if !s.IsDetail() && s.Kind != story.Lack && (s.ErasedBy() == nil || s.Change().Discarded) {
			l.addStep(s)
		}
	}
	for _, s := range steps {
		l.merge(s)
	}
	for _, claim := range c.Story.Conflict {
		if !claim.Holds {
			node := c.Story.Index.NodeOf(claim.Fact)
			absence := &story.Step{Kind: story.Lack, Node: node, Time: claim.Time, Tuple: claim.Fact, Conflict: true}
			l.add(Row{Step: absence, Action: Missing})
		}
	}
	l.sort()
	return l.rows
}

func (l *lister) add(r Row) *Row {
	l.rows = append(l.rows, &r)
	return &r
}

func (l *lister) addStep(s *story.Step) {
	told := l.Story
	own, views := told.Firings(s)
	distance := s.Level
	if !s.InDerivation() {
		distance = 2 * l.beyond
	} else if told.Look(s).Hidden && s.Faults == nil {
		distance += l.beyond
	}
	for _, v := range views {
		l.addView(v, distance+1)
	}
	r := l.add(Row{
		Step: asListed(s), Action: actionOf(s, own.Rule, l.Program),
		Rule: own.Rule, Premises: told.Premises(own), distance: distance,
	})
	l.of[s] = r
	if s.Kind == story.Gain {
		r.KeptBy = told.KeptBy(s)
	}
	if s.Refusal().Ignored && told.Blocks(s) { // the message is ignored, and the tuple that it would derive is blocked
		l.add(Row{Step: s, Action: Blocked, Rule: r.Rule, Premises: r.Premises, distance: distance + l.beyond})
	}
	if s.Kind == story.Gain && !told.IsStored(s.Tuple.Relation) {
		l.views[l.Program.FormatFact(s.Tuple)] = r
	}
	old := s.Change().Old
	if old != nil && slices.ContainsFunc(l.Conflict, func(c story.Claim) bool { return facts.Covers(c.Fact, *old) }) {
		loss := &story.Step{Kind: story.Loss, Node: s.Node, Time: r.Tuple.Time, Tuple: facts.At(*old, r.Tuple.Time)}
		l.add(Row{Step: loss, Action: Expired, ReplacedBy: &r.Tuple, distance: distance + 1})
	}
}

// asListed returns a step, or a copy with the time and the tuple that its row shows.
func asListed(s *story.Step) *story.Step {
	listed := *s
	switch {
	case s.Change().Discarded:
		listed.Time-- // the round of the write
	case s.Still().Rival != nil:
		listed.Tuple.Time = s.Still().Rival.Tuple.Time // when the write takes effect
	case s.Refusal().Ignored:
		listed.Tuple = facts.At(s.Trigger.Tuple, s.Time)
	default:
		return s
	}
	return &listed
}

// addView lists a tuple that a deductive rule derives for a step, once.
func (l *lister) addView(v story.Firing, distance int) {
	key := l.Program.FormatFact(v.Tuple)
	if l.views[key] == nil {
		for _, inner := range l.Story.Below(v) {
			l.addView(inner, distance)
		}
		gain := &story.Step{Kind: story.Gain, Node: v.Node, Time: v.Tuple.Time, Tuple: v.Tuple}
		l.views[key] = l.add(Row{Step: gain, Action: Derived, Rule: v.Rule, Premises: l.Story.Premises(v), distance: distance})
	}
	l.views[key].distance = min(l.views[key].distance, distance)
}

func actionOf(s *story.Step, rule *datalog.Rule, p *datalog.Program) Action {
	switch {
	case s.Kind == story.Fault:
		return Fault
	case s.Kind == story.Timeout:
		return Timeout
	case (s.Kind == story.Input || s.Kind == story.Handle) && s.Faults != nil:
		return Input
	case s.Kind == story.Input, s.Initial() && rule == nil:
		return Fact
	case s.Kind == story.Still && s.Trigger == nil && !s.Still().Overrides:
		return Old
	case s.Kind == story.Prepare:
		return Held
	case s.Refusal().Ignored:
		return Ignored
	case s.Kind == story.Refusal && (s.Guard.Keeps || p.Relations[rule.Head.Relation].Purpose == datalog.DeleteHelper):
		return Kept
	case s.Kind == story.Refusal:
		return Blocked
	case s.Change().Discarded:
		return Discarded
	case s.Kind == story.Loss:
		return Expired
	case s.Kind != story.Message:
		return Derived
	case s.Message().Delivery.Lost:
		return Lost
	case s.Message().Delivery.Copy:
		return Duplicated
	case s.Message().Delivery.Time > s.Time+1:
		return Delayed
	}
	return Sent
}

// merge adds a step that is not listed to the row that stands for it: an erased tuple to its outage,
// and the storing of a message to that message.
func (l *lister) merge(s *story.Step) {
	if outage := l.of[s.ErasedBy()]; outage != nil {
		stored := s.Change().Discarded || l.Story.IsStored(s.Tuple.Relation)
		if stored && !slices.Contains(l.Program.Stable, s.Tuple.Relation) {
			outage.Erased = append(outage.Erased, s.Tuple)
		}
		return
	}
	for _, cause := range s.Causes {
		m := l.of[cause.Step]
		if l.of[s] == nil && m != nil && m.Kind == story.Message && facts.Covers(m.Tuple, s.Tuple) {
			m.KeptBy = l.Story.KeptBy(s)
		}
	}
}

// sort orders and ranks the rows.
func (l *lister) sort() {
	slices.SortStableFunc(l.rows, func(a, b *Row) int {
		if (a.Node == "") != (b.Node == "") { // the rows of no node come last
			return cmp.Or(a.Time-b.Time, cmp.Compare(b.Node, a.Node))
		}
		return cmp.Or(a.Time-b.Time, cmp.Compare(a.Node, b.Node))
	})
	rank := 0
	byDistance := func(a, b *Row) int { return a.distance - b.distance }
	for _, r := range slices.SortedStableFunc(slices.Values(l.rows), byDistance) {
		if r.distance > story.Essential {
			rank++
			r.Rank = rank
		}
	}
}
