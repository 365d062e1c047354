package outline

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/explain/story"
	"molly/internal/facts"
	"molly/internal/facts/linear"
)

// project creates the milestones that do not depend on the others.
func project(s *story.Story) *builder {
	b := &builder{
		Outline: &Outline{
			Story: s, Until: map[*story.Step]int{}, operations: map[*story.Step]endpoint{},
		},
		graph:    newGraph(s),
		steps:    s.All(),
		places:   map[place]*Milestone{},
		owner:    map[*story.Step]*Milestone{},
		citer:    map[*story.Step]*Milestone{},
		followed: map[*story.Step]bool{},
	}
	isUnexplained := s.Stuck != nil && len(s.ShownWaits()) == 0
	if !awaits(s) || isUnexplained || s.Edit().State != nil {
		b.chooseVocabulary()
	}
	b.addDecision()
	endpoints := b.findOperations()
	b.addReasons()
	b.addFaults()
	for _, r := range b.Vocabulary {
		b.addChanges(r)
	}
	switch {
	case s.Stuck != nil:
		b.addWaits()
	case awaits(s):
		b.addOscillation()
	case s.Order != nil:
		b.addOperations(endpoints)
	default:
		b.addConflict()
	}
	for _, step := range s.Steps {
		if step.Still().Merges || step.Refusal().Withholds != nil {
			b.addHistory(step)
		}
	}
	b.addRequested()
	return b
}

// addFaults adds the faults of nodes, with the relevant state that they erase.
func (b *builder) addFaults() {
	for _, s := range b.steps {
		r := s.Tuple.Relation
		switch {
		case b.Story.Hides(s):
		case s.Kind == story.Fault:
			if kind := s.Faults[0].Kind; !kind.OfLink() && !kind.OfMessage() {
				b.put(Fault, s)
			}
		case !b.isErasure(s):
		case s.InDerivation(), slices.Contains(b.Vocabulary, r), slices.Contains(b.carriers, r):
			b.put(Fault, s)
		}
	}
}

// isErasure reports whether an outage makes a change of stored state.
func (b *builder) isErasure(s *story.Step) bool {
	isOutage := func(c *story.Step) bool {
		return c.Kind == story.Fault && c.Faults[0].Kind == failure.Outage &&
			c.Node == s.Node && c.Time == s.Time
	}
	return s.IsChange() && b.isState(s.Tuple.Relation) && slices.ContainsFunc(b.premises(s), isOutage)
}

// addChanges adds the history of a relation.
func (b *builder) addChanges(r datalog.RelID) {
	changes := b.Story.History(r)
	if b.isGhost(r) && !slices.Contains(b.Story.Edit().State, r) {
		changes = b.conflicting(changes)
	}
	gains := map[facts.TupleAt]*story.Step{}
	for _, s := range changes {
		tuple := facts.KeyOf(facts.At(s.Tuple, 0))
		switch {
		case s.Conflict:
			b.put(State, s)
		case b.Story.Hides(s), b.isPosthumous(s):
			continue
		case b.isInitial(s):
			b.Start = append(b.Start, s)
		case s.Kind == story.Loss && !b.index.Stored[r] && gains[tuple] != nil:
			b.Until[gains[tuple]] = s.Tuple.Time
		default:
			b.put(State, s)
		}
		delete(gains, tuple)
		if s.Kind == story.Gain {
			gains[tuple] = s
		}
	}
}

// conflicting returns the changes of a ghost that make the conflict, or that first record one of its
// values at any node.
func (b *builder) conflicting(changes []*story.Step) []*story.Step {
	firsts := map[*story.Step]bool{}
	for _, c := range b.Story.Conflict {
		records := func(s *story.Step) bool {
			lasts := b.index.Has(facts.At(s.Tuple, b.Story.Violated.Time))
			return c.Holds && s.Kind == story.Gain && alike(c.Fact, s.Tuple) && lasts
		}
		if i := slices.IndexFunc(changes, records); i >= 0 {
			firsts[changes[i]] = true
		}
	}
	var held facts.Set
	return filter(changes, func(s *story.Step) bool {
		old := s.Change().Old
		ends := (s.Kind == story.Loss && held.Covers(s.Tuple)) || (old != nil && held.Covers(*old))
		keep := s.Conflict || firsts[s] || ends
		if keep {
			held.Add(s.Tuple)
		}
		return keep
	})
}

// isPosthumous reports whether a crashed node makes a change that the invariant does not read.
func (b *builder) isPosthumous(s *story.Step) bool {
	reads := func(c story.Claim) bool {
		atNode := facts.IsAny(c.Args[0]) || c.Args[0] == s.Tuple.Args[0]
		return c.Relation == s.Tuple.Relation && atNode
	}
	return b.index.CrashedBefore(b.index.NodeOf(s.Tuple), s.Time) &&
		!slices.ContainsFunc(b.Story.Conflict, reads)
}

// addConflict marks the steps of the conflict, which can also be messages and inputs.
func (b *builder) addConflict() {
	for _, claim := range b.Story.Conflict {
		for _, c := range claim.Causes {
			supplies := claim.Holds && isInput(c.Step) && facts.Covers(claim.Fact, c.Tuple)
			if c.Conflict || supplies {
				b.put(State, c.Step).Conflict = true
			}
		}
	}
}

// endpoint is the call of an operation, or one of its returns.
type endpoint struct {
	*linear.Operation
	result *datalog.Fact // nil for the call
}

// findOperations returns the steps of the calls and returns of a history that is not linearizable.
func (b *builder) findOperations() (steps []*story.Step) {
	if b.Story.Order == nil {
		return nil
	}
	for _, op := range b.Story.Operations() {
		add := func(event datalog.Fact, result *datalog.Fact) {
			if s := b.stepOf(event); s != nil && (b.Story.InConflict(op) || !b.Story.Hides(s)) {
				b.operations[s] = endpoint{op, result}
				steps = append(steps, s)
			}
		}
		add(op.Call, nil)
		for _, result := range []*datalog.Fact{op.Return, op.Second} {
			if result != nil {
				add(*result, result)
			}
		}
	}
	return steps
}

// addOperations adds the steps of [builder.findOperations].
func (b *builder) addOperations(steps []*story.Step) {
	for _, s := range steps {
		op, m := b.operations[s], b.put(State, s)
		m.Conflict = m.Conflict || (b.Story.InConflict(op.Operation) && (op.result != nil || op.Return == nil))
		if m.Time < s.Tuple.Time { // a deciding step stays in the round of its rule, and only stores the tuple
			delete(b.operations, s)
		}
	}
}

// stepOf returns the step in which a node obtains a tuple, or nil.
func (b *builder) stepOf(tuple datalog.Fact) *story.Step {
	for _, s := range slices.Concat(b.steps, b.Story.History(tuple.Relation)) {
		obtains := s.Kind == story.Gain || s.Kind == story.Input || s.Kind == story.Handle
		if obtains && s.Tuple.Equal(tuple) {
			return s
		}
	}
	return nil
}

// addRequested adds the steps that the author keeps or marks, and the events of a shown relation.
func (b *builder) addRequested() {
	edit := b.Story.Edit()
	selectors := slices.Concat(edit.Keep, edit.Mark)
	for _, s := range b.steps {
		names := func(sel story.Selector) bool { return sel.Matches(b.index.Program, s) }
		r := s.Tuple.Relation
		shown := s.Kind == story.Gain && slices.Contains(edit.State, r) && !slices.Contains(b.Vocabulary, r)
		if b.Story.IsKept(s) && (shown || slices.ContainsFunc(selectors, names)) {
			b.put(Junction, s)
		}
	}
}

// addDecision adds the step that a fixed program takes differently. If that is an omitted action,
// the milestone has its triggers, and the guard that fails if there is one.
func (b *builder) addDecision() {
	d := b.Story.Decision
	if d == nil {
		return
	}
	if d.Keeps {
		for _, s := range d.Bug {
			b.put(Fault, s).Deciding = true
		}
		return
	}
	p := place{time: d.Time, phase: writePhase, node: d.Node}
	if len(d.Bug) > 0 {
		first := d.Bug[0]
		p = place{time: first.Time, phase: phaseOf(Junction, first), node: first.Node, apart: true}
	}
	m := b.at(Junction, p)
	m.Deciding = true
	m.Steps = slices.Clone(d.Taken())
	for _, s := range m.Steps {
		b.owner[s] = m
	}
}

// addReasons adds the changes that make the guard of an attack fail.
func (b *builder) addReasons() {
	if d := b.Story.Decision; d != nil {
		for _, s := range slices.DeleteFunc(d.Reasons(), b.Story.Hides) {
			b.put(State, s)
		}
	}
}
