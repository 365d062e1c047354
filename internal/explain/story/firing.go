package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/explain/trail"
	"molly/internal/facts"
)

// firing is a rule of the source program with the bindings by which it derives a tuple. Only an
// aggregate has several.
type firing struct {
	tuple    datalog.Fact
	bindings []facts.Binding
	causes   []Cause
	below    *trail.Trail[firing] // of a recursive view: the firings that it reads
}

// Firing describes the rule behind a step, or behind a view that the step reads.
type Firing struct {
	Rule   *datalog.Rule // nil if no rule of the source program takes the step
	Node   string
	Tuple  datalog.Fact
	Causes []Cause

	source firing
	guard  *facts.Guard
}

// noteFiring records the rule that derives a fact, after the rules that it reads through.
func (x *Index) noteFiring(r *reads, fact datalog.Fact, bindings []facts.Binding) {
	rule := bindings[0].Rule
	tuple, ok := x.Source(fact)
	i := x.Copied(rule)
	forwards := i >= 0 && rule.Timing == datalog.Asynchronous && x.IsSource(rule.Body[i].Atom.Relation)
	passesOn := i >= 0 && !forwards && !x.Deletes(rule)
	if !ok || passesOn || !rule.Pos.IsValid() || rule.Generated() {
		return
	}
	f := firing{tuple: tuple, bindings: bindings, causes: slices.Clone(r.causes)}
	// Otherwise each tuple of a recursion would list all earlier ones.
	if r.firings.Passes(rule) {
		f.below, r.firings = r.firings, nil
	}
	r.firings = r.firings.With(f, rule, tuple)
}

// DeletedOn reports whether a delete rule causes a Loss, and returns its first other premise, if any.
func (x *Index) DeletedOn(loss *Step) (premise datalog.Fact, deleted bool) {
	if loss.Kind != Loss {
		return premise, false
	}
	for _, f := range x.readsOf(loss).firings.List() {
		if !x.Deletes(f.bindings[0].Rule) || !facts.Covers(loss.Tuple, f.tuple) {
			continue
		}
		deleted = true
		for _, p := range f.bindings[0].Premises {
			if other := x.Run.Fact(p); x.IsSource(other.Relation) && !facts.Covers(loss.Tuple, other) {
				return other, true
			}
		}
	}
	return premise, deleted
}

// Firings returns the rule that takes a step or fails to, and the views that the step reads,
// premises first.
func (s *Story) Firings(step *Step) (own Firing, views []Firing) {
	var others []firing
	for _, f := range s.Index.readsOf(step).firings.List() {
		if s.Index.takes(f, step) {
			own = s.describe(f)
			others = append(others, f.below.List()...)
		} else {
			others = append(others, f)
		}
	}
	if g := step.Guard; g != nil {
		own = Firing{Rule: g.Attempt.Rule, guard: g}
	}
	return own, s.views(others)
}

// Below returns the views that a recursive view reads. [Story.Firings] leaves them out.
func (s *Story) Below(view Firing) []Firing { return s.views(view.source.below.List()) }

func (s *Story) views(firings []firing) (list []Firing) {
	for _, f := range firings {
		if s.Index.IsView(f.tuple.Relation) && s.Index.Has(f.tuple) {
			list = append(list, s.describe(f))
		}
	}
	return list
}

func (s *Story) describe(f firing) Firing {
	return Firing{Rule: f.bindings[0].Rule, Node: s.Index.NodeOf(f.tuple),
		Tuple: f.tuple, Causes: f.causes, source: f}
}

// Premises writes the premises of a firing with values for their variables, or only the one that fails.
func (s *Story) Premises(f Firing) (list []string) {
	if g := f.guard; g != nil {
		return []string{s.Index.Premise(g.Attempt, g.Literal)}
	}
	for _, b := range f.source.bindings {
		list = s.Index.AddPremises(list, b)
	}
	return list
}

// KeptBy returns the rule or declaration that carries the tuple of a Gain into a later
// round, or nil.
func (s *Story) KeptBy(step *Step) *datalog.Rule {
	b := s.builder
	for time := step.Tuple.Time + 1; b.Has(facts.At(step.Tuple, time)); time++ {
		binding, ok := b.Writing(b.Find(facts.At(step.Tuple, time))[0])
		if ok && binding.Rule.Timing == datalog.Inductive && b.Copied(binding.Rule) >= 0 && binding.Rule.Pos.IsValid() {
			return binding.Rule
		}
	}
	return nil
}

// IsDetail reports whether a step only stores a message of the same relation.
func (s *Step) IsDetail() bool { return s.Change().OnArrival && !s.Conflict && s.Change().Old == nil }

// Blocks reports whether the guard of a Refusal keeps its tuple from being derived.
func (s *Story) Blocks(step *Step) bool {
	g := step.Guard
	return step.Kind == Refusal && g != nil && !g.Keeps && !s.builder.Deletes(g.Attempt.Rule) &&
		!s.builder.inVain(g, step.Tuple)
}

// Tests returns the comparisons that let a node take a step of the conflict, or prepare a message. For another
// change of the derivation, it returns those that read a skewed clock.
func (x *Index) Tests(s *Step) (list []*facts.Guard) {
	decides := (s.Conflict && s.Kind == Gain) || s.Kind == Prepare
	mayBeEarly := s.selected && s.IsChange() && s.Guard == nil && x.isSkewed(s.Node, s.Time)
	if !decides && !mayBeEarly {
		return nil
	}
	for _, f := range x.readsOf(s).firings.List() {
		b := f.bindings[0]
		if x.Constant[b.Rule.Head.Relation] && !x.takes(f, s) { // it holds in every round, so it is no reason
			continue
		}
		for i, l := range b.Rule.Body {
			if l.Kind != datalog.Comparison || x.IsTrivial(b, i) {
				continue
			}
			g := x.Guard(b, i)
			isKnown := slices.ContainsFunc(list, func(known *facts.Guard) bool { return known.Source() == g.Source() })
			if !isKnown && (decides || slices.ContainsFunc(g.Operands, x.isClock)) {
				list = append(list, g)
			}
		}
	}
	return list
}

// isSkewed reports whether a fault has changed the clock of a node by some time.
func (x *Index) isSkewed(node string, time int) bool {
	return slices.ContainsFunc(x.Run.Scenario, func(f failure.Fault) bool {
		return (f.Kind == failure.Clock || f.Kind == failure.Offset) && f.Node == node && f.Time <= time
	})
}

func (x *Index) isClock(f eval.FactID) bool {
	return x.Program.Relations[x.Run.Relation(f)].Name == x.Program.LocalTime
}

// takes reports whether a firing is that of a step, and not of a view that the step reads.
func (x *Index) takes(f firing, s *Step) bool {
	removes := s.Kind == Loss && !s.Change().Discarded
	return facts.Covers(s.Tuple, f.tuple) && s.Kind != Refusal && removes == x.Deletes(f.bindings[0].Rule)
}

// ruleOf returns the rule that takes a step or fails to, or nil.
func (x *Index) ruleOf(s *Step) *datalog.Rule {
	if s.Guard != nil {
		return s.Guard.Attempt.Rule
	}
	for _, f := range slices.Backward(x.readsOf(s).firings.List()) {
		if x.takes(f, s) {
			return f.bindings[0].Rule
		}
	}
	return nil
}
