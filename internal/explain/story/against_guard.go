package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// An attack is a violation by a spec from which the user has removed a guard. Its fix is the spec as written.

// IsAttack reports whether a story, which may lack a deciding step, is that of an attack.
func (s *Story) IsAttack() bool { return s.Run.Program().Without != nil }

// refusalByGuard returns a refusal by the rule at which the trail of an attack begins, because that has the removed guard.
// The rules behind the visible steps can also fail for other reasons. It returns known if that will do, or if it finds none.
func (c *comparison) refusalByGuard(builders [2]*builder, d *Decision, origin *facts.Trail, known *Step) *Step {
	edited := origin.Binding.Rule.Pos
	isEdited := func(r *datalog.Rule) bool { return r.Pos.File == edited.File && r.Pos.Line == edited.Line }
	if origin.Side != ownRun || (known != nil && isEdited(known.Guard.Attempt.Rule)) {
		return known
	}
	written := builders[otherRun]
	tuple, isSource := builders[ownRun].Source(builders[ownRun].Run.Fact(origin.Fact))
	if !isSource || c.Relation[ownRun][tuple.Relation] == datalog.NoRelation {
		return known
	}
	tuple.Relation = c.Relation[ownRun][tuple.Relation]
	rules := slices.DeleteFunc(slices.Clone(written.Writers(tuple.Relation)), func(r *datalog.Rule) bool { return !isEdited(r) })
	if r := written.refusalOf(d.Node, d.Time, tuple, rules); r != nil && c.SharesOperands(r.Guard) {
		return r
	}
	return known
}

// Reasons returns the changes of state by which the guard of an attack fails in the spec as written, or that the guard
// keeps through an outage. They are steps of the attack too, but its cause can lack them, because no rule may read them
// without the guard.
func (d *Decision) Reasons() []*Step {
	switch {
	case !d.violating.IsAttack():
	case d.Keeps:
		return d.erasedWrites()
	case d.Refusal != nil && d.Refusal.Guard != nil && d.Refusal.Guard.Counted == datalog.NoRelation: // the step cites its quorum
		return d.refusingChanges()
	}
	return nil
}

func (d *Decision) erasedWrites() (list []*Step) {
	b := d.violating.builder
	for _, loss := range d.Bug {
		for _, f := range b.Find(facts.At(loss.Tuple, loss.Time-1)) {
			if write := b.gain(f); write.isNews() {
				list = append(list, write)
			}
		}
	}
	return list
}

// isNews reports whether a step is a change that neither begins the run nor only stores a message.
func (s *Step) isNews() bool {
	isStart := s.Tuple.Time == 1 && s.Change().Old == nil
	return s.IsChange() && !isStart && !s.Change().OnArrival
}

func (d *Decision) refusingChanges() (list []*Step) {
	builders := [2]*builder{d.violating.builder, d.Fixed.builder}
	for _, cause := range d.Fixed.builder.guardReads(d.Refusal.Guard).causes {
		if !cause.isNews() || cause.weak {
			continue
		}
		if twin := d.runs.twin(builders, otherRun, cause.Step); twin != nil && !slices.Contains(list, twin) {
			list = append(list, twin)
		}
	}
	return list
}

// OnlyInAttack reports whether a step is a message or a change of an attack that the spec as written lacks in that round.
func (s *Story) OnlyInAttack(step *Step) bool {
	d := s.Decision
	if d == nil || !s.IsAttack() || (step.Kind != Message && !step.IsChange()) {
		return false
	}
	if step.Kind == Message {
		return !d.runs.hasTwin([2]*builder{s.builder, d.Fixed.builder}, ownRun, step)
	}
	found, comparable := d.runs.Across(ownRun, step.Tuple)
	return comparable && (found == nil) == (step.Kind == Gain)
}
