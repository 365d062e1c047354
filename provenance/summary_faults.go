package provenance

import (
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
)

// maxComparisons bounds the number of extra runs for one summary.
const maxComparisons = 32

// attributeFaults finds where each fault made a difference. It runs the scenario without the
// fault and follows the difference between the two runs from the violation back to its source.
func (s *summarizer) attributeFaults(violated datalog.Fact) {
	scenario := s.run.Scenario
	faults := scenario.Of(failure.Crash, failure.Outage)
	for _, f := range faults {
		s.fault(f)
	}
	faults = append(faults, scenario.Of(failure.Late, failure.Omission, failure.Twice)...)
	for _, f := range faults[:min(len(faults), maxComparisons)] {
		without := slices.DeleteFunc(slices.Clone(scenario), func(g failure.Fault) bool { return g == f })
		run, err := s.run.Evaluator.Run(s.ctx, s.run.Spec, without)
		if err != nil {
			s.fault(f) // the other run exceeds a limit, so the effect stays unknown
			continue
		}
		other, _ := newBuilder(s.ctx, run, nil)
		if f.Kind == failure.Outage {
			s.correctErased(s.fault(f), other)
		}
		if start, differs := s.difference(other, violated); differs {
			s.trace(other, start, f)
			continue
		}
		// Leaving the fault out of later comparisons exposes faults that it masks.
		scenario = without
		s.out.Redundant = append(s.out.Redundant, f)
	}
	slices.SortFunc(s.out.Redundant, failure.Fault.Compare)
}

// difference finds the part of a violation that the other run does not share.
func (s *summarizer) difference(other *builder, violated datalog.Fact) (Claim, bool) {
	parts := []datalog.Fact{violated}
	if violated.Relation == s.program.Post {
		parts = append(parts, datalog.Fact{Relation: s.program.Pre, Args: violated.Args, Time: violated.Time})
	}
	for _, f := range parts {
		if holds := len(s.find(f)) > 0; holds != (len(other.find(f)) > 0) {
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

// trace follows a tuple that only one run has back to a firing whose premises hold in both
// runs. That is where the fault acts. Each step goes down a well-founded derivation, a stratum
// or a round, so the walk ends.
func (s *summarizer) trace(other *builder, c Claim, fault failure.Fault) {
	var effects []Claim
	var source *divergence
	for {
		has, lacks := s.builder, other
		if !c.Holds {
			has, lacks = lacks, has
		}
		f := has.find(c.Fact)[0]
		c.Fact = has.run.Fact(f)
		if n := len(effects); n > 0 && effects[n-1].Holds == c.Holds && covers(c.Fact, effects[n-1].Fact) {
			effects = effects[:n-1] // keep only the first round of a persisted difference
		}
		if s.purpose(c.Relation) == "" {
			effects = append(effects, c)
		}
		if source = diverge(has, lacks, f); source == nil {
			break
		}
		list := source.lacks.obstacles(source.has.run, source.instantiation, source.Time)
		if len(list) == 0 {
			break
		}
		c = Claim{list[0].Fact, list[0].Holds == (source.lacks == s.builder)}
	}
	slices.Reverse(effects)
	e := s.faultAt(source, fault, other.run.Scenario)
	if e.Faults[0] != fault {
		s.fault(fault) // the chain ends at a redundant fault that this one backs up
	}
	if e.Effects == nil {
		e.Effects = effects
	}
	for _, c := range effects {
		if !c.Holds || s.partOfInvariant(s.find(c.Fact)[0]) {
			continue
		}
		if effect := s.gained(s.find(c.Fact)[0]); effect != nil {
			effect.affected = true
			e.causes = append(e.causes, effect)
		}
	}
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

// extraBinding finds a binding of one group that would change the value of the other group.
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

// faultAt records a fault at the firing that it disturbs. shared are the faults of both runs.
func (s *summarizer) faultAt(at *divergence, fault failure.Fault, shared failure.Scenario) *event {
	if at != nil && at.rule.Timing == datalog.Asynchronous {
		if e := s.messageFault(at, shared); e != nil {
			return e
		}
	}
	e := s.fault(fault)
	if at == nil || at.has == s.builder || at.rule.Timing != datalog.Inductive {
		return e
	}
	head := at.Head
	if at.rule.Aggregates() {
		if d, ok := at.has.group(at.rule, at.Time, s.message(at.rule, at.vars)); ok {
			head = d.row.Head
		}
	}
	if head < 0 {
		return e
	}
	erased := at.has.run.Fact(head)
	erased.Relation = s.source(erased.Relation)
	if fault.Kind != failure.Outage || erased.Time != fault.Time || locationOf(erased) != fault.Node {
		return e
	}
	e.erases(erased)
	e.causes = append(e.causes, s.erasedWrite(at.has.run, at.instantiation, erased))
	for _, cause := range s.causesOf(at.has.run, at.instantiation) {
		if cause != nil {
			cause.affected = true
			e.causes = append(e.causes, cause)
		}
	}
	return e
}

// messageFault records the fault that disturbs a message. It returns nil if there is none.
func (s *summarizer) messageFault(at *divergence, shared failure.Scenario) *event {
	from, to := show(at.has.run.Sender(at.id)), show(s.message(at.rule, at.vars)[0])
	if _, down := s.run.Scenario.OutageAt(from, at.Time); down {
		return nil
	}
	for _, d := range s.run.Scenario.Deliveries(s.run.Spec, from, to, at.Time) {
		for _, f := range d.Faults() {
			if shared.Has(f) {
				continue
			}
			e := s.firing(at.has.run, at.instantiation)
			if len(e.Faults) > 0 || d.Copy && d.Lost { // the message has two fates
				second := *e
				second.Effects, second.Conflicting = nil, false
				e = &second
				s.events = append(s.events, e)
			}
			e.Kind, e.Faults, e.Tuple.Time = StepLost, []failure.Fault{f}, d.Time
			if f.Kind == failure.Late {
				e.Kind = StepDelayed
			} else if f.Kind == failure.Twice {
				e.Kind = StepDuplicated
			}
			s.roots = append(s.roots, e)
			return e
		}
	}
	return nil
}

// fault records a fault as a step of its own. An outage lists the state that it erases.
func (s *summarizer) fault(f failure.Fault) *event {
	e := &event{Step: Step{
		Kind: StepFault, Node: f.Node, Time: f.Time, Faults: []failure.Fault{f},
		Tuple: datalog.Fact{Relation: datalog.NoRelation}, Rule: NoRuleID, KeptBy: NoRuleID,
	}}
	if known := s.record(e); known != e {
		return known
	}
	s.roots = append(s.roots, e)
	for i, relation := range s.program.Relations {
		r := datalog.RelID(i)
		if f.Kind != failure.Outage || !s.state[r] || !s.volatile(r) {
			continue
		}
		for _, id := range matching(s.run.Lineage, r, f.Time-1, make([]datalog.Value, relation.Arity())) {
			if held := s.run.Fact(id); locationOf(held) == f.Node && len(s.find(atTime(held, f.Time))) == 0 {
				e.Erased = append(e.Erased, held)
			}
		}
	}
	return e
}

// erases puts a tuple first among those that an outage erases.
func (e *event) erases(f datalog.Fact) {
	others := slices.DeleteFunc(e.Erased, func(g datalog.Fact) bool { return covers(f, g) })
	e.Erased = slices.Insert(others, 0, f)
}
