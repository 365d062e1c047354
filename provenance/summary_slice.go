package provenance

import (
	"context"
	"fmt"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
)

// slicer computes a causal slice by walking a run's lineage backward from the conflict. It takes
// one derivation of each tuple, and goes back to the round in which the tuple began to hold.
type slicer struct {
	*builder
	out     *Summary
	horizon int    // the time of the violation
	static  []bool // by relation: constant configuration, or derived only from that and the crashes
	state   []bool // by relation: an @next rule derives it
	kept    []bool // by relation: it is keyed, or a rule persists it

	roots    []*event // the slice is these events and their transitive causes
	byKey    map[string]*event
	byFact   map[eval.FactID]*event
	times    map[string][]int
	unfolded map[eval.FactID]bool

	nearest     *builder // the run without the violation that shares the most steps with the slice
	differences int      // the number of steps that it lacks
}

// event is a [Step] of the summary while the causal slice is being built.
type event struct {
	Step
	causes []*event // the events that this one depends on; may contain nil
	// nearMisses are rules that almost fired. They count as causes, except when deciding whether a
	// derived tuple or a counter has changed.
	nearMisses []*event
	// internal marks an event that the summary omits, such as a tuple of a generated relation. Its
	// effects inherit its causes.
	internal      bool
	guard         bool     // it keeps a required tuple absent, or a conflicting tuple present
	erasedBy      *event   // the outage that ends an expired tuple
	votes, stores []*event // see Step.Votes and Step.ballots
	survived      []string // the sequences of rules that have kept the tuple; see survival
}

func newSlicer(ctx context.Context, run *eval.Run, horizon int) *slicer {
	b, _ := newBuilder(ctx, run, nil) // it can fail only for an invalid eval.Space, and none is passed
	p := b.program
	s := &slicer{
		builder: b, out: &Summary{Program: p, Invariant: NoRuleID}, horizon: horizon,
		static: staticRelations(p), state: make([]bool, len(p.Relations)), kept: make([]bool, len(p.Relations)),
		byKey: map[string]*event{}, byFact: map[eval.FactID]*event{},
		times: map[string][]int{}, unfolded: map[eval.FactID]bool{},
	}
	for i := range p.Rules {
		if r := &p.Rules[i]; r.Timing == datalog.Inductive && r.Pos.IsValid() && // rules generated for faults have no position
			s.purpose(r.Head.Relation) != datalog.BacklogHelper && !s.purpose(r.Head.Relation).OrdersQueue() {
			stored, _ := s.inSource(datalog.Fact{Relation: r.Head.Relation})
			s.state[stored.Relation] = true
			s.kept[stored.Relation] = s.kept[stored.Relation] || s.carries(r)
		}
	}
	return s
}

// staticRelations marks the relations that do not change while a node is up.
func staticRelations(p *datalog.Program) []bool {
	static := make([]bool, len(p.Relations))
	for r := range static {
		static[r] = datalog.RelID(r) != p.Now && datalog.RelID(r) != p.Boot
	}
	for _, f := range p.Facts {
		static[f.Relation] = static[f.Relation] && f.Time == 1 && slices.Contains(p.Persistent, f.Relation)
	}
	for _, f := range p.Lasting {
		static[f.Relation] = static[f.Relation] && f.Time == 1
	}
	for _, in := range p.Inputs {
		static[in.Relation] = false
	}
	dynamic := func(l datalog.Literal) bool { return l.Kind != datalog.Comparison && !static[l.Atom.Relation] }
	for changed := true; changed; {
		changed = false
		for i := range p.Rules {
			r := &p.Rules[i]
			if static[r.Head.Relation] &&
				(r.Timing != datalog.Deductive && !persists(r) || slices.ContainsFunc(r.Body, dynamic)) {
				static[r.Head.Relation], changed = false, true
			}
		}
	}
	return static
}

// newEvent starts an event that happens at a tuple's own node and time.
func (s *slicer) newEvent(kind StepKind, f datalog.Fact) *event {
	e := &event{Step: Step{Kind: kind, Time: f.Time, Rule: NoRuleID, KeptBy: NoRuleID}}
	var public bool
	e.Tuple, public = s.inSource(f)
	clock := s.program.Relations[f.Relation].Name == s.program.LocalTime // a built-in, although rules define it
	e.State, e.internal = s.state[e.Tuple.Relation], !public || clock
	if node := locationOf(f); s.nodes[node] {
		e.Node = node
	}
	return e
}

// record deduplicates events: it returns the first recorded event that equals e.
func (s *slicer) record(e *event) *event {
	key := fmt.Sprint(e.Kind, e.Node, e.Time, s.out.Position(e.Step), e.Tuple.Relation, e.Tuple.Args, e.Tuple.Time, e.Faults)
	if s.byKey[key] == nil {
		s.byKey[key] = e
	}
	return s.byKey[key]
}

// gained returns the event by which a fact came to hold, or nil for constant configuration.
func (s *slicer) gained(f eval.FactID) *event {
	e, known := s.byFact[f]
	if !known && s.ctx.Err() == nil {
		s.byFact[f] = nil
		e = s.origin(f)
		s.byFact[f] = e
	}
	return e
}

func (s *slicer) origin(f eval.FactID) *event {
	fact := s.run.Fact(f)
	if fact.Relation == s.program.Boot {
		if outage, down := s.run.Scenario.OutageAt(locationOf(fact), fact.Time-1); down {
			return s.fault(outage)
		}
	}
	if s.program.BuiltIn(fact.Relation) || s.static[fact.Relation] {
		return nil
	}
	before := s.find(atTime(fact, fact.Time-1))
	d, derived := s.derive(f)
	if !derived {
		lasts := slices.ContainsFunc(s.program.Lasting, func(l datalog.Fact) bool { return covers(l, fact) })
		if lasts && len(before) > 0 {
			return s.gained(before[0])
		}
		return s.given(fact)
	}
	if s.program.Dequeues(d.rule) && s.program.QueueOf(fact.Relation) != nil {
		return s.handled(fact, d)
	}
	if s.waits(d) {
		return s.gained(d.firings[0].Premises[0])
	}
	if p, ok := s.continued(f, d); ok {
		e := s.gained(p)
		if e != nil && s.carries(d.rule) && !s.isStorageRule(d.rule) {
			e.KeptBy = d.rule.ID
		}
		if e != nil && e.Kind == StepFact && s.purpose(fact.Relation) == "" && !s.has(e.Tuple) {
			e.Time, e.Tuple.Time = fact.Time, fact.Time // the fact has waited for the end of a pause
		}
		return s.survival(f, d, e)
	}
	e := s.derived(fact, d)
	if counter := counterStart(e); counter != nil && d.rule.Timing == datalog.Inductive {
		return counter
	}
	// A deductive rule adds no event if it derived the tuple from the same events a round earlier.
	recent := func(c *event) bool { return c != nil && max(c.Time, c.Tuple.Time) >= fact.Time }
	if len(before) > 0 && d.rule.Timing == datalog.Deductive && !slices.ContainsFunc(e.causes, recent) {
		if old := s.gained(before[0]); old != nil && old.Rule == e.Rule && slices.Equal(old.causes, e.causes) {
			return old
		}
	}
	return e
}

// keepingLevels is the most deductive rules through which a tuple is carried to the next round.
const keepingLevels = 3

// continued finds the fact that a derivation merely copies: the same tuple in the previous round
// or in a generated relation.
func (s *slicer) continued(f eval.FactID, d derivation) (eval.FactID, bool) {
	fact, _ := s.inSource(s.run.Fact(f))
	if before := s.find(atTime(fact, fact.Time-1)); d.rule.Timing == datalog.Inductive && len(before) > 0 &&
		(s.kept[fact.Relation] || s.reads(d, before[0], keepingLevels)) {
		return before[0], true
	}
	if d.row != nil || d.rule.Timing == datalog.Asynchronous {
		return 0, false
	}
	for _, p := range d.firings[0].Premises {
		if premise, _ := s.inSource(s.run.Fact(p)); covers(premise, fact) {
			return p, true
		}
	}
	return 0, false
}

// counterStart returns the event that started a counter, if an event only advances that counter and
// depends on nothing else.
func counterStart(e *event) *event {
	for cause := e; cause == e || cause.View; {
		var only *event
		for _, c := range cause.causes {
			if c != nil && c != only && c.Kind != StepExpired {
				if only != nil {
					return nil
				}
				only = c
			}
		}
		if cause = only; cause == nil {
			return nil
		}
		if cause.State && !cause.IsMessage() && covers(withoutNumbers(cause.Tuple), e.Tuple) {
			return cause
		}
	}
	return nil
}

func withoutNumbers(f datalog.Fact) datalog.Fact {
	f.Args = slices.Clone(f.Args)
	for i, v := range f.Args {
		if v.Type() != datalog.Text {
			f.Args[i] = datalog.Value{}
		}
	}
	return f
}

// reads reports whether a derivation uses a fact, directly or through a few deductive rules.
func (s *slicer) reads(d derivation, f eval.FactID, levels int) bool {
	return slices.ContainsFunc(s.deciding(d), func(in instantiation) bool {
		return slices.ContainsFunc(in.Premises, func(p eval.FactID) bool {
			if p == f || levels == 0 {
				return p == f
			}
			below, ok := s.derive(p)
			return ok && below.rule.Timing == datalog.Deductive && s.reads(below, f, levels-1)
		})
	})
}

// given records the event for a program fact or an input.
func (s *slicer) given(fact datalog.Fact) *event {
	for i, in := range s.program.Inputs {
		if chosen := s.input(i, Goal{fact}); chosen.Kind.OfInput() && s.run.Scenario.Has(chosen) {
			e := s.newEvent(StepInput, fact)
			e.Tuple, e.Tuple.Pos, e.internal = s.offered(fact), in.Pos, false
			if chosen.Kind.IsFault() {
				e.Kind, e.Faults = StepFault, []failure.Fault{chosen}
			} else {
				e.Input = chosen
			}
			return s.record(e)
		}
	}
	for _, stated := range s.factsOf(fact.Relation, fact.Args) {
		if stated.Time <= fact.Time {
			fact.Pos = stated.Pos
		}
	}
	return s.record(s.newEvent(StepFact, fact))
}

// derived records the event for a derivation in the run.
func (s *slicer) derived(fact datalog.Fact, d derivation) *event {
	deciding := s.deciding(d)
	if d.row == nil || len(deciding) == 1 && slices.Equal(s.message(d.rule, deciding[0].vars), fact.Args) {
		return s.record(s.firing(s.run, deciding[0]))
	}
	e := s.newEvent(StepDerived, fact)
	e.Rule = d.rule.ID
	if d.rule.Timing == datalog.Inductive {
		e.Time--
	}
	for _, in := range deciding {
		if d.rule.Timing != datalog.Asynchronous {
			s.addPremises(e, s.run, in)
			continue
		}
		message := s.record(s.firing(s.run, in)) // the receiver computes the aggregate
		e.causes, e.fromEvent = append(e.causes, message), true
		e.reads = append(e.reads, read{Fact: fact, from: message})
	}
	e.View = !e.State
	s.noteQuorum(e, d)
	s.noteOverwrite(e)
	return s.record(e)
}

// firing returns the event for a firing in source, which may be a run with one fault removed. The
// firing's premises must also hold in the violating run.
func (s *slicer) firing(source *eval.Run, in instantiation) *event {
	head := datalog.Fact{Relation: in.rule.Head.Relation, Args: s.message(in.rule, in.vars), Time: in.Then}
	e := s.newEvent(StepDerived, head)
	e.Time, e.Rule = in.Time, in.Rule
	if in.rule.Everywhere && in.rule.Timing == datalog.Deductive {
		e.Kind = StepFact
		return e
	}
	s.addPremises(e, source, in)
	if in.rule.Timing != datalog.Asynchronous {
		e.View = !e.State
		if s.purpose(head.Relation) != "" && !s.has(e.Tuple) { // another write or a fault prevails
			e.internal, e.View = true, true
		}
		s.noteOverwrite(e)
		return e
	}
	e.Kind, e.Node = StepSent, show(source.Sender(in.id))
	s.noteHeld(e)
	for _, d := range s.run.DeliveriesOf(source.Sender(in.id), datalog.Fact{Relation: head.Relation, Args: head.Args, Time: in.Time}) {
		if d.Time == in.Then && d.By != (failure.Fault{}) && !d.Lost {
			e.setFault(d.By, d)
			break
		}
	}
	return e
}

// addPremises adds a firing's premises and their causes to an event. A negated premise gets a
// cause only if the node once had the tuple, or a rule almost derived it; attributeFaults adds the
// absences that faults and inputs cause.
func (s *slicer) addPremises(e *event, source *eval.Run, in instantiation) {
	premises := in.Premises
	for i := range in.rule.Body {
		l, text := &in.rule.Body[i], s.literalText(in.rule, in.vars, i)
		switch {
		case l.Kind == datalog.Positive:
			fact := source.Fact(premises[0])
			text, premises = s.out.tuple(fact), premises[1:]
			for _, f := range s.find(fact) {
				s.addRead(e, f)
			}
		case l.Kind == datalog.Comparison && s.routine(in, *l):
			continue
		case l.Kind == datalog.Comparison:
			t := s.testOf(in.rule, in.vars, *l, in.Time)
			text = t.ground
			if l.Op != datalog.Equal {
				e.addTest(t)
			}
		case s.purpose(l.Atom.Relation) == datalog.RejectedHelper:
			e.decides = true
		case s.state[l.Atom.Relation] && l.Atom.At <= in.Time:
			e.causes = append(e.causes, s.ended(atomAt(&l.Atom, in.vars, in.Time)))
		case l.Atom.At == 0:
			e.nearMisses = append(e.nearMisses, s.nearMiss(atomAt(&l.Atom, in.vars, in.Time)))
		}
		if !s.generated(*l) && !slices.Contains(e.Premises, text) {
			e.Premises = append(e.Premises, text)
		}
	}
	s.placeGhost(e)
}

// placeGhost moves the write of a ghost tuple to the node whose step it records, which is that of
// its latest premise. The tuple's first column need not name that node.
func (s *slicer) placeGhost(e *event) {
	ghost := func(f datalog.Fact) bool { return s.program.Relations[f.Relation].Ghost }
	latest := 0
	for _, r := range e.reads {
		if !ghost(e.Tuple) || ghost(r.Fact) || r.from == nil || !s.nodes[locationOf(r.Fact)] {
			continue
		}
		if r.from.Tuple.Time > latest {
			e.Node, latest = locationOf(r.Fact), r.from.Tuple.Time
		}
	}
}

// noteHeld shows the step that derived a message, if a pause kept the message from leaving.
func (s *slicer) noteHeld(message *event) {
	for _, e := range message.causes {
		if e != nil && e.internal && s.purpose(e.Tuple.Relation) == datalog.OutboxHelper && e.Time < message.Time {
			e.Kind, e.Tuple, e.internal, e.View = StepHeld, atTime(message.Tuple, e.Time), false, false
			e.guard = true
		}
	}
}

// addRead makes a fact a premise of an event.
func (s *slicer) addRead(e *event, f eval.FactID) {
	cause := s.gained(f)
	e.causes = append(e.causes, cause)
	e.fromEvent = e.fromEvent || cause.prompted(s.run.Time(f))
	if cause != nil && cause.internal && cause.votes != nil {
		e.votes, e.stores, e.decides = cause.votes, cause.stores, true
	}
	if fact := s.run.Fact(f); s.purpose(fact.Relation) == "" && !s.program.BuiltIn(fact.Relation) {
		e.reads = append(e.reads, read{Fact: fact, from: cause})
	} else if cause != nil && cause.internal && cause.View {
		e.reads = append(e.reads, cause.reads...)
	}
}

// noteOverwrite records the tuple that a write replaces, unless the write merely increases a number.
func (s *slicer) noteOverwrite(e *event) {
	if !s.kept[e.Tuple.Relation] || !s.has(e.Tuple) {
		return
	}
	old, ok := s.counterpart(e.Tuple, e.Tuple.Time-1)
	if ok && s.gained(old) != counterStart(e) && regresses(s.run.Fact(old), e.Tuple) {
		e.Replaces, e.causes = new(s.run.Fact(old)), append(e.causes, s.gained(old))
	}
}

// counterpart finds the tuple that f replaces or is replaced by: the only one with f's key that
// holds at an adjacent time but not at f's time.
func (s *slicer) counterpart(f datalog.Fact, time int) (eval.FactID, bool) {
	others := slices.DeleteFunc(s.find(s.keyPattern(atTime(f, time))), func(other eval.FactID) bool {
		return s.has(atTime(s.run.Fact(other), f.Time))
	})
	if len(others) != 1 || s.has(atTime(f, time)) {
		return 0, false
	}
	return others[0], true
}

// keyPattern returns the pattern of the tuples that have the key of f. Without a declared key, the key is
// the location.
func (s *slicer) keyPattern(f datalog.Fact) datalog.Fact {
	f.Args = slices.Clone(f.Args)
	for column := range f.Args {
		if column > 0 && !slices.Contains(s.program.Relations[f.Relation].Key, column) {
			f.Args[column] = datalog.Value{}
		}
	}
	return f
}

// regresses reports whether the first column that differs between old and next is a string or a
// number that decreases.
func regresses(old, next datalog.Fact) bool {
	for i, v := range old.Args {
		if v != next.Args[i] {
			return v.Type() == datalog.Text || v.Compare(next.Args[i]) > 0
		}
	}
	return false
}

// routine reports whether a true comparison is too obvious to print beside its tuples. Thresholds
// and ties in protocol rules are never routine, because they may be the bug.
func (s *slicer) routine(in instantiation, l datalog.Literal) bool {
	if len(s.sourceComparison(in.rule, l).left) > 1 || s.comparesCount(in.rule, l) || l.Left.Kind == datalog.Expression || l.Right.Kind == datalog.Expression {
		return false
	}
	switch l.Op {
	case datalog.Equal, datalog.NotEqual:
		return true
	case datalog.Less:
		return l.Left.Value == datalog.Int(0)
	case datalog.Greater:
		return l.Right.Value == datalog.Int(0)
	}
	return s.observerOnly[in.rule.Head.Relation] && l.Left.Kind == datalog.Variable &&
		l.Right.Kind == datalog.Variable && in.vars[l.Left.Var] == in.vars[l.Right.Var]
}

// literalText formats a premise with values for its variables, or _ for unbound ones.
func (s *slicer) literalText(rule *datalog.Rule, vars []datalog.Value, literal int) string {
	l := rule.Body[literal]
	if s.program.TestsRole(l) {
		return s.program.FormatLiteral(eval.Shown(rule, vars), l)
	}
	if s.generated(l) {
		return s.helperText(l)
	}
	if l.Kind == datalog.Comparison || l.Atom.At > 0 {
		return s.program.FormatLiteral(eval.Shown(rule, vars), l)
	}
	text := s.out.tuple(atomAt(&l.Atom, vars, 0))
	if l.Kind == datalog.Negative {
		return "notin " + text
	}
	return text
}
