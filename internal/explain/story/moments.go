package story

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/facts"
)

// Moment is what one node does in one round. Its content depends only on that step of the node.
type Moment struct {
	Node     string // empty for a tuple that only serves the invariant
	Time     int
	Received []*Step // the messages that the node reads without a Handle
	Restarts bool
	Steps    []*Step
}

// listing collects the moments of a run.
type listing struct {
	builder *builder
	last    int
	moments map[place]*Moment
}

type place struct {
	node string
	time int
}

// listRun lists everything that takes effect by the time of the violation, and every fault and input.
func (b *builder) listRun() {
	l := &listing{builder: b, last: b.story.Violated.Time, moments: map[place]*Moment{}}
	for _, m := range b.Messages {
		// A crashed node computes on, which matters only if the invariant reads the result.
		if m.Time < l.last && (m.selected || !b.CrashedBefore(m.Node, m.Time) || b.isObserved(m.Node)) {
			l.add(m)
		} else if b.Paused != datalog.NoRelation { // it may have been prepared in time
			for _, c := range b.readsOf(m).causes {
				if c.Kind == Prepare && c.Time < l.last {
					l.add(c.Step)
				}
			}
		}
	}
	l.addChanges()
	for _, e := range l.listEvents() {
		l.addEvent(e)
	}
	for _, s := range b.story.Steps {
		if s.Conflict && (s.Node != "" || s.Kind == Gain) {
			l.add(s)
		}
	}
	l.addScenario()
	for _, m := range l.moments {
		// The effects of a message that arrives in the last round may come after the violation.
		if m.Steps != nil || m.Time < l.last {
			b.sortSteps(m.Received)
			b.sortSteps(m.Steps)
			b.story.Moments = append(b.story.Moments, m)
		}
	}
	slices.SortFunc(b.story.Moments, compareMoments)
	b.fold(b.story.Moments)
	b.indexRun()
}

func compareMoments(p, q *Moment) int { return cmp.Or(p.Time-q.Time, cmp.Compare(p.Node, q.Node)) }

// indexRun records the setbacks and the repetitions of the whole run.
func (b *builder) indexRun() {
	b.setbacks = map[datalog.RelID][]*Step{}
	b.firsts = map[*Step]*Step{}
	b.refusedIn = map[*Step][]*Step{}
	for _, m := range b.story.Moments {
		for _, s := range m.Steps {
			if (s.Kind == Refusal && s.Guard != nil) || s.ErasedBy() != nil {
				b.setbacks[s.Tuple.Relation] = append(b.setbacks[s.Tuple.Relation], s)
			}
			if s.Trigger != nil && s.Kind == Refusal {
				message := cmp.Or(s.Trigger.Trigger, s.Trigger)
				b.refusedIn[message] = append(b.refusedIn[message], s)
			}
			b.firsts[s] = b.story.Representative(s)
		}
	}
}

// isObserved reports whether the conflict has a tuple that a node must derive again in each round.
func (b *builder) isObserved(node string) bool {
	return slices.ContainsFunc(b.story.Conflict, func(c Claim) bool {
		return !b.Stored[c.Relation] && b.NodeOf(c.Fact) == node
	})
}

func (l *listing) moment(node string, time int) *Moment {
	key := place{node, time}
	if l.moments[key] == nil {
		l.moments[key] = &Moment{Node: node, Time: time}
		l.moments[key].Restarts = slices.ContainsFunc(l.builder.Run.Scenario, func(f failure.Fault) bool {
			return f.Kind == failure.Outage && f.Node == node && f.Until == time
		})
	}
	return l.moments[key]
}

// resolve sets the causes of a step that is not in the derivation.
func (x *Index) resolve(s *Step) {
	if s.Causes == nil && !s.selected {
		s.Causes = slices.DeleteFunc(slices.Clone(x.readsOf(s).causes), func(c Cause) bool { return c.Step == s })
		for _, c := range s.Causes {
			if s.Time == 1 { // see [Step.Initial]
				x.resolve(c.Step)
			}
		}
	}
}

// add lists a step, and the steps without a tuple of their own that it reads.
func (l *listing) add(s *Step) {
	if s.inRun || l.builder.ctx.Err() != nil {
		return
	}
	l.builder.resolve(s)
	s.inRun = true
	m := l.moment(s.Node, s.Time)
	m.Steps = append(m.Steps, s)
	for _, c := range l.builder.readsOf(s).causes {
		if c.Kind == Prepare || c.Kind == Timeout || c.Kind == Handle || (s.Kind == Handle && c.Step == s.Trigger) {
			l.add(c.Step)
		}
	}
}

// addChanges lists the changes of stored state, and the writes and deletions that come to nothing.
func (l *listing) addChanges() {
	var changes []*Step
	for r := range datalog.RelID(len(l.builder.Stored)) {
		if l.builder.Stored[r] {
			changes = append(changes, l.builder.changesUntil(r, l.last)...)
		}
	}
	for _, s := range changes {
		changes = append(changes, l.builder.rewrites(s)...)
	}
	for _, f := range l.builder.Run.Scenario.Of(failure.Outage) {
		if f.Time <= l.last {
			changes = append(changes, l.builder.discardedBy(f)...)
		}
	}
	for time := 1; time < l.last; time++ {
		changes = append(changes, l.builder.overrides(time)...)
	}
	for _, s := range changes {
		l.builder.resolve(s)
	}
	for _, s := range changes {
		if s.Kind == Gain {
			l.builder.locate(s)
		}
		r := s.Tuple.Relation
		// A crashed node computes on, and can still write the ghost of another.
		owner := cmp.Or(l.builder.NodeOf(s.Tuple), s.Node)
		crashed := l.builder.CrashedBefore(s.Node, s.Time) && l.builder.CrashedBefore(owner, s.Time)
		if s.isStart() || (crashed && !s.selected) {
			continue
		}
		l.add(s)
		if l.builder.Stored[r] && s.Node != "" && !slices.Contains(l.builder.story.State, r) {
			l.builder.story.State = append(l.builder.story.State, r)
		}
	}
}

// isStart reports whether a step only states a tuple with which the run begins.
func (s *Step) isStart() bool { return s.Initial() && s.Tuple.Time == 1 }

// addScenario lists each fault and input, even after the violation, which may observe a later crash.
func (l *listing) addScenario() {
	for _, f := range l.builder.Run.Scenario {
		if l.builder.IsUnoffered(f) {
			continue
		}
		hits := func(m *Step) bool { return m.inRun && slices.Contains(m.Faults, f) }
		if l.builder.events[f] != nil || !slices.ContainsFunc(l.builder.Messages, hits) {
			l.add(l.builder.defaultStep(f))
		}
	}
}

// event is a message, an input, a timeout or a restart, with the fact by which the rules see it.
type event struct {
	place
	step  *Step // nil for a restart, and for a timer without `after`
	facts []eval.FactID
}

// listEvents lists the events up to the violation. A message in a queue counts when its node handles it.
func (l *listing) listEvents() (list []event) {
	for _, m := range l.builder.Messages {
		if m.Lost() || m.Message().Arrives > l.last || l.builder.Program.QueueOf(m.Tuple.Relation) != nil {
			continue
		}
		e := event{place: place{m.To, m.Message().Arrives}, step: m}
		tuple := facts.At(m.Tuple, m.Message().Arrives)
		if !l.builder.Stored[tuple.Relation] || !l.builder.Has(facts.At(tuple, m.Message().Arrives-1)) {
			e.facts = l.builder.Find(tuple)
		}
		list = append(list, e)
	}
	for r := range datalog.RelID(len(l.builder.Stored)) {
		queued := l.builder.Sent[r] && l.builder.Program.QueueOf(r) != nil
		timer := l.builder.Purpose(r) == datalog.TimeoutHelper && !l.builder.Program.Relations[r].Ghost
		for time := 1; time <= l.last &&
			(queued || l.builder.Input[r] || timer || r == l.builder.Program.Boot); time++ {
			for _, f := range l.builder.TuplesAt(r, time) {
				fact := l.builder.Run.Fact(f)
				e := event{place: place{l.builder.NodeOf(fact), time}, facts: []eval.FactID{f}}
				occurs := time > 1 // a boot
				if timer {
					e.step, occurs = l.builder.timeoutOf(f), l.builder.TimesOut(f)
				} else if r != l.builder.Program.Boot {
					e.step = l.builder.triggerOf(f)
					occurs = e.step != nil && (queued || e.step.Kind == Input)
				}
				if occurs && e.node != "" {
					list = append(list, e)
				}
			}
		}
	}
	return list
}

// timeoutOf returns the step of an expired timer, or nil.
func (x *Index) timeoutOf(f eval.FactID) *Step {
	for _, c := range x.read(f).causes {
		return c.Step
	}
	return nil
}

// addEvent lists an event, and the remarks on the rules that read it. A crashed node has only
// the events of the derivation, without remarks.
func (l *listing) addEvent(e event) {
	if l.builder.CrashedBefore(e.node, e.time) {
		if e.step == nil || !e.step.selected {
			return
		}
		e.facts = nil
	}
	if e.step != nil && e.step.Kind == Message {
		m := l.moment(e.node, e.time)
		if slices.Contains(m.Received, e.step) {
			return
		}
		m.Received = append(m.Received, e.step)
	} else if e.step != nil {
		l.add(e.step)
	}
	for _, f := range e.facts {
		for _, s := range l.remarksOn(e, f) {
			m := l.moment(e.node, e.time)
			if s.Refusal().Ignored || !slices.ContainsFunc(m.Steps, s.sameRefusal) {
				l.add(s)
			}
		}
	}
}
