package provenance

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
)

// maxComparisons bounds the number of extra runs for one summary.
const maxComparisons = 40

// attributeFaults finds where each fault and input makes a difference. It runs the scenario without
// the fault and follows the difference between the two runs from the violation back to its source.
// An input that is already in the slice needs no such chain.
func (s *slicer) attributeFaults(violated datalog.Fact) {
	scenario, comparisons := s.run.Scenario, 0
	// Crashes and outages come first because they can mask message faults. Inputs come last.
	inTransit := func(f failure.Fault) bool { return f.Kind.OfLink() || f.Kind.OfMessage() }
	order := func(f failure.Fault) bool { return !inTransit(f) && f.Kind != failure.Input }
	faults := slices.Clone(scenario)
	slices.SortStableFunc(faults, func(f, g failure.Fault) int {
		return 2*trueFirst(order(f), order(g)) + trueFirst(inTransit(f), inTransit(g))
	})
	for _, f := range faults {
		inSlice := f.Kind == failure.Input && slices.ContainsFunc(s.slice(), func(e *event) bool { return e.Input == f })
		if order(f) || inSlice {
			s.roots = append(s.roots, s.fault(f))
		}
		if f.Kind == failure.Input {
			scenario = s.run.Scenario // restore the redundant faults, so that their effects are not blamed on the input
		}
		without := slices.DeleteFunc(slices.Clone(scenario), func(g failure.Fault) bool { return g == f })
		var run *eval.Run
		comparisons++
		if comparisons <= maxComparisons {
			run, _ = s.run.Evaluator.Run(s.ctx, s.run.Spec, without)
		}
		if run == nil { // a limit was exceeded, so the effect stays unknown
			s.roots = append(s.roots, s.fault(f))
			continue
		}
		other, _ := newBuilder(s.ctx, run, nil)
		start, differs := s.difference(other, violated)
		if differs {
			s.considerNearest(other)
		}
		if differs && !inSlice {
			s.trace(other, start, f)
		}
		if differs || inSlice {
			continue
		}
		// Leaving the fault out of later comparisons exposes faults that it masks.
		scenario = without
		s.out.Redundant = append(s.out.Redundant, f)
	}
	slices.SortFunc(s.out.Redundant, failure.Fault.Compare)
}

// difference returns the violated tuple, or its matching pre tuple, if it holds in only one of this
// run and the other run.
func (s *slicer) difference(other *builder, violated datalog.Fact) (Claim, bool) {
	parts := []datalog.Fact{violated}
	if violated.Relation == s.program.Post {
		parts = append(parts, datalog.Fact{Relation: s.program.Pre, Args: violated.Args, Time: violated.Time})
	}
	for _, f := range parts {
		if holds := s.has(f); holds != other.has(f) {
			return Claim{f, holds}, true
		}
	}
	return Claim{}, false
}

// divergence is a firing that occurs in only one of two runs.
type divergence struct {
	instantiation
	has, lacks *builder
}

// effect is a tuple's presence or absence in the violating run that is reversed without a fault.
type effect struct {
	Claim
	by      *divergence // the firing that derives the tuple in one of the runs, if any
	literal int         // the premise of that firing that fails in the other run
}

// causalChain follows a tuple that only one run has back to a firing whose premises hold in both
// runs, and returns the way forward from there. Each step goes down a well-founded derivation, a
// stratum or a round, so the walk ends.
func (s *slicer) causalChain(other *builder, c Claim) (chain []effect) {
	for {
		has, lacks := s.builder, other
		if !c.Holds {
			has, lacks = lacks, has
		}
		f := has.find(c.Fact)[0]
		c.Fact = has.run.Fact(f)
		by := diverge(has, lacks, f)
		chain = append(chain, effect{Claim: c, by: by})
		if by == nil {
			break
		}
		list := by.lacks.obstacles(by.has.run, by.instantiation, by.Time)
		if len(list) == 0 {
			break
		}
		next := list[0]
		if len(next.Args) == 1 && !next.Holds { // a mere flag does not tell which message would have supplied the values
			next = list[max(0, slices.IndexFunc(list, func(o obstacle) bool { return s.supplies(o, c.Fact) }))]
		}
		chain[len(chain)-1].literal = next.literal
		c = Claim{next.Fact, next.Holds == (by.lacks == s.builder)}
	}
	slices.Reverse(chain)
	return chain
}

// supplies reports whether an obstacle is a missing message with a value of a tuple.
func (s *slicer) supplies(o obstacle, tuple datalog.Fact) bool {
	return !o.Holds && s.sent(o.Relation) &&
		slices.ContainsFunc(o.Args[1:], func(v datalog.Value) bool { return slices.Contains(tuple.Args[1:], v) })
}

// trace adds a fault to the slice at the firing on which it acts, with its effects.
func (s *slicer) trace(other *builder, c Claim, fault failure.Fault) {
	chain := s.causalChain(other, c)
	e := s.faultAt(chain[0].by, fault, other.run.Scenario)
	if len(e.Faults) > 0 && !slices.Contains(e.Faults, fault) {
		s.roots = append(s.roots, s.fault(fault)) // the chain ends at a redundant fault that masks this one
	} else if e.Effects == nil {
		for i, c := range chain { // a difference that persists for several rounds is listed once
			repeated := i > 0 && chain[i-1].Holds == c.Holds && covers(c.Fact, chain[i-1].Fact)
			if !repeated && s.purpose(c.Relation) == "" {
				e.Effects = append(e.Effects, c.Claim)
			}
		}
	}
	if fault.Kind == failure.Outage {
		outage := s.fault(fault)
		s.noteErased(outage, other, chain)
		if e.Time < outage.Time { // the outage lost a message that was already in flight
			outage.causes, e = append(outage.causes, e), outage
		}
	}
	s.addEffects(e, chain)
}

// addEffects adds a fault's causal chain to the slice. Of each series of consecutive absent tuples
// it keeps one representative, and also the first if a negated premise blocks it.
func (s *slicer) addEffects(cause *event, chain []effect) {
	s.roots = append(s.roots, cause)
	add := func(e *event) {
		if e == nil || e.Time < cause.Time || cause.follows(e) {
			return
		}
		if !e.follows(cause) {
			e.causes = append(e.causes, cause)
		}
		e.affected, cause = true, e
		s.roots = append(s.roots, e)
	}
	var absences []datalog.Fact
	byInput := cause.Kind == StepInput
	flush := func() {
		if len(absences) > 0 {
			add(s.missing(s.representative(absences)))
		}
		absences = nil
	}
	for i, c := range chain {
		if !c.Holds && i > 0 && chain[i-1].Holds && c.by.rule.Body[c.literal].Kind == datalog.Negative {
			if s.program.BuiltIn(chain[i-1].Relation) && s.observerOnly[c.Relation] {
				s.disqualify(cause, c.by)
			} else {
				e := s.prevented(c)
				add(e)
				if e == cause && byInput && !e.internal { // an input's own description names no effect
					e.guard, byInput = true, false
				}
			}
		}
		if tuple, public := s.inSource(c.Fact); !c.Holds && public && !s.has(tuple) && !s.isInvariant(tuple.Relation) {
			absences = append(absences, tuple)
		}
		for _, claim := range s.out.Conflict {
			if !claim.Holds && !c.Holds && claim.Time == c.Time && covers(claim.Fact, c.Fact) {
				if cause.Kind != StepBlocked && cause.Kind != StepExpired {
					flush()
				}
				add(s.missing(claim.Fact))
				return
			}
		}
		if c.Holds {
			flush()
			if !s.partOfInvariant(s.find(c.Fact)[0]) {
				add(s.gained(s.find(c.Fact)[0]))
			}
		}
	}
	flush()
}

// representative picks one of the consecutive absent tuples in a causal chain: the last persistent
// one at the first tuple's node, or else the last persistent one, or else the last.
func (s *slicer) representative(absences []datalog.Fact) datalog.Fact {
	weight := func(f datalog.Fact) int {
		switch {
		case !s.kept[f.Relation]:
			return 0
		case locationOf(f) != locationOf(absences[0]) || s.sent(f.Relation):
			return 1
		}
		return 2
	}
	best := absences[0]
	for _, f := range absences {
		advanced := covers(withoutNumbers(best), f) && !covers(best, f) // a later value of the same counter does not replace its first value
		if weight(f) >= weight(best) && !advanced {
			best = f
		}
	}
	return best
}

// disqualify notes the tuples that an invariant ignores because their node has crashed.
func (s *slicer) disqualify(crash *event, at *divergence) {
	for _, p := range at.Premises {
		f := at.has.run.Fact(p)
		if crash.Kind == StepFault && crash.obstacles == nil && locationOf(f) == crash.Node && s.has(f) && !s.static[f.Relation] {
			s.addObstacle(crash, Claim{f, true})
		}
	}
}

// isInvariant reports whether a relation is pre, post or never.
func (s *slicer) isInvariant(r datalog.RelID) bool {
	return r == s.program.Pre || r == s.program.Post || r == s.program.Never
}

// prevented records that a tuple of this run, through a negated premise, blocks a firing that
// occurs in the run without the fault.
func (s *slicer) prevented(c effect) *event {
	tuple, public := s.inSource(c.Fact)
	switch {
	case !public || s.has(tuple) || s.isInvariant(tuple.Relation) || c.by.has == s.builder:
		return nil
	case s.state[tuple.Relation] && s.has(atTime(tuple, tuple.Time-1)):
		return s.ended(tuple)
	}
	failures := []failedPremise{{kind: Holds, premise: c.literal}}
	return s.blocked(attempt{failedDerivation{c.by.vars, failures}, c.by.rule, c.Fact, c.by.Time}, 1)
}

// diverge finds the firing that explains why only one run has a fact. For an aggregate, that may
// be an additional binding in the other run. It returns nil if no rule derives the fact.
func diverge(has, lacks *builder, f eval.FactID) *divergence {
	d, ok := has.derive(f)
	if !ok {
		return nil
	}
	if d.row != nil {
		if other, ok := lacks.group(d.rule, d.row.Time, has.run.Args(f)); ok {
			if extra := extraBinding(has, lacks, d, other); extra != nil {
				return extra
			}
			return extraBinding(lacks, has, other, d)
		}
	}
	return &divergence{has.deciding(d)[0], has, lacks}
}

// extraBinding compares an aggregate group in two runs, and finds a binding in one that would
// change the result in the other.
func extraBinding(has, lacks *builder, group, other derivation) *divergence {
	counted := lacks.counted(other.rule, *other.row)
	for _, in := range has.deciding(group) {
		shared := func(o instantiation) bool {
			return slices.EqualFunc(in.Premises, o.Premises, func(p, q eval.FactID) bool {
				return has.run.Fact(p).Equal(lacks.run.Fact(q))
			})
		}
		if counted.changedBy(in.vars) && !slices.ContainsFunc(other.firings, shared) {
			return &divergence{in, has, lacks}
		}
	}
	return nil
}

// faultAt records a fault at the firing that it disturbs. shared lists the faults of both runs.
func (s *slicer) faultAt(at *divergence, fault failure.Fault, shared failure.Scenario) *event {
	if at != nil && at.rule.Timing == datalog.Asynchronous {
		if e := s.messageFault(at, shared); e != nil {
			return e
		}
	}
	return s.fault(fault)
}

// noteErased records the tuples in an outage's causal chain that the outage erases. other is the
// run without the outage, which shows what the node would have had in its first round down.
func (s *slicer) noteErased(outage *event, other *builder, chain []effect) {
	for _, c := range chain {
		tuple, public := s.inSource(c.Fact)
		if s.purpose(c.Relation) == datalog.BacklogHelper {
			tuple = c.Fact
		} else if !public || !s.state[tuple.Relation] || !s.volatile(tuple.Relation) {
			continue
		}
		if locationOf(tuple) != outage.Node {
			continue
		}
		found := other.find(atTime(tuple, outage.Time))
		if c.Holds { // after its restart, the node has another value for the tuple
			found = other.find(s.keyPattern(atTime(tuple, outage.Time)))
		}
		if len(found) != 1 || s.has(other.run.Fact(found[0])) {
			continue
		}
		erased := other.run.Fact(found[0])
		d, derived := other.derive(found[0])
		if derived && d.rule.Timing == datalog.Deductive && len(d.firings[0].Premises) > 0 &&
			s.purpose(other.run.Relation(d.firings[0].Premises[0])) == datalog.StoredHelper {
			d, derived = other.derive(d.firings[0].Premises[0])
		}
		if !derived || d.rule.Timing != datalog.Inductive {
			continue
		}
		if held := s.find(atTime(erased, outage.Time-1)); len(held) > 0 {
			outage.erases(erased, s.gained(held[0]))
		} else if in := other.deciding(d)[0]; len(s.obstacles(other.run, in, in.Time)) == 0 {
			write := s.firing(other.run, in)
			write.Kind, write.Tuple, write.internal, write.View = StepDiscarded, erased, false, false
			outage.erases(erased, cmp.Or(counterStart(write), s.record(write)))
		}
	}
}

// messageFault records the fault that disturbs a message. It returns nil if there is none.
func (s *slicer) messageFault(at *divergence, shared failure.Scenario) *event {
	sender, sent := at.has.run.Sender(at.id), datalog.Fact{Relation: at.rule.Head.Relation, Args: s.message(at.rule, at.vars), Time: at.Time}
	from := show(sender)
	if _, down := s.run.Scenario.OutageAt(from, at.Time); down {
		return nil
	}
	for _, d := range s.run.DeliveriesOf(sender, sent) {
		for _, f := range d.Faults() {
			if shared.Has(f) {
				continue
			}
			e := s.firing(at.has.run, at.instantiation)
			e.setFault(f, d)
			if f.Kind.OfNode() && f.Time <= e.Time {
				e.causes = append(e.causes, s.fault(f))
			}
			e.final = !s.out.Violated.Holds && at.Time+1 < s.horizon && s.live(from, s.horizon) &&
				!slices.ContainsFunc(s.run.Messages(), func(m eval.Message) bool {
					return m.Sent > at.Time && show(m.From) == from && s.program.Delivered(m.Relation) == e.Tuple.Relation &&
						slices.Equal(m.Args, e.Tuple.Args)
				})
			return s.record(e)
		}
	}
	return nil
}

// setFault marks a message event as lost, delayed or duplicated by a fault.
func (e *event) setFault(f failure.Fault, d failure.Delivery) {
	e.Kind, e.Faults, e.Tuple.Time = StepLost, []failure.Fault{f}, d.Time
	switch {
	case f.Kind.OfMessage() && d.Late > 0 && !d.Lost: // a loss and a later arrival
		e.Kind, e.Faults = StepDelayed, slices.DeleteFunc(d.Faults(), func(g failure.Fault) bool { return g.Kind.OfNode() })
	case f.Kind == failure.Late:
		e.Kind = StepDelayed
	case f.Kind == failure.Twice, f.Kind == failure.Arrive:
		e.Kind = StepDuplicated
	}
}

// fault records a fault or an input as a step of its own.
func (s *slicer) fault(f failure.Fault) *event {
	for i, in := range s.program.Inputs {
		if fact := (datalog.Fact{Relation: in.Relation, Args: in.Args, Time: f.Time}); s.input(i, Goal{fact}) == f {
			s.noteHandled(fact)
			return s.given(fact)
		}
	}
	return s.record(&event{Step: Step{
		Kind: StepFault, Node: f.Node, Time: f.Time, Faults: []failure.Fault{f},
		Tuple: datalog.Fact{Relation: datalog.NoRelation}, Rule: NoRuleID, KeptBy: NoRuleID,
	}})
}

// erases records that this outage erases a relevant tuple, and the event that wrote the tuple.
func (e *event) erases(f datalog.Fact, write *event) {
	if !slices.ContainsFunc(e.Erased, func(g datalog.Fact) bool { return covers(withoutNumbers(g), f) }) {
		e.Erased, e.causes = append(e.Erased, f), append(e.causes, write)
		if write != nil && write.fromEvent && len(e.Erased) == 1 {
			write.guard = true
		}
	}
}
