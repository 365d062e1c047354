package story

import (
	"iter"
	"slices"

	"molly/internal/facts"
)

// The sides of a comparison.
const (
	ownRun   = 0 // the run that the story explains
	otherRun = 1 // the run of the fixed program, or that without a fault
)

func opposite(side int) int { return otherRun - side }

// comparison relates the differences between two runs to their steps.
type comparison struct{ *facts.Comparison }

func compare(a, b *facts.History) *comparison { return &comparison{facts.Compare(a, b)} }

// ofViolation traces a violation of the first run. It returns nil if the second one has it too.
func (c *comparison) ofViolation(violated Claim) *facts.Trail {
	first := c.Sides[ownRun]
	if violated.Holds {
		return c.Trace(ownRun, first.Find(violated.Fact)[0])
	}
	if found, _ := c.Across(ownRun, violated.Fact); found != nil {
		return c.Trace(otherRun, found[0])
	}
	if violated.Relation == first.Program.Post {
		violated.Relation = first.Program.Pre
		for _, pre := range first.Find(violated.Fact) {
			return c.Trace(ownRun, pre)
		}
	}
	return nil
}

// effects lists the tuples of source relations on a trail, from its origin on. A difference that
// lasts for several rounds is listed once.
func (c *comparison) effects(start *facts.Trail) (list []Claim) {
	for _, link := range slices.Backward(start.Links()) {
		h := c.Sides[link.Side]
		fact := h.Run.Fact(link.Fact)
		claim, last := Claim{Fact: fact, Holds: link.Side == ownRun, Until: fact.Time}, len(list)-1
		if last >= 0 && list[last].Holds == claim.Holds && facts.Covers(list[last].Fact, fact) {
			list[last].Until = fact.Time
		} else if h.IsSource(fact.Relation) {
			list = append(list, claim)
		}
	}
	return list
}

// differences traces the violation of the first run, and then its messages and changes: those of the
// derivation first, each from the latest on. The guards of its waits come last. A trail is nil if the second run
// agrees. The violation alone is not enough, because the second run may have it too and recover later.
func (c *comparison) differences(s *Story) iter.Seq[*facts.Trail] {
	return func(yield func(*facts.Trail) bool) {
		if !yield(c.ofViolation(s.Violated)) {
			return
		}
		for _, step := range slices.Backward(slices.Concat(s.All(), s.Steps)) {
			if step.Kind != Message && !step.IsChange() {
				continue
			}
			r := step.Tuple.Relation
			if s.Index.Program.Relations[r].Ghost || s.Index.IsView(r) || step.Lost() {
				continue
			}
			if !yield(c.ofViolation(Claim{Fact: step.Tuple, Holds: s.Index.Has(step.Tuple)})) {
				return
			}
		}
		for _, wait := range s.ShownWaits() {
			if !yield(c.OfGuard(wait.Guard)) {
				return
			}
		}
	}
}

// lastStep returns the end of a trail or, if that is configuration, the link that reads it.
func (c *comparison) lastStep(start *facts.Trail) *facts.Trail {
	for _, link := range slices.Backward(start.Links()) {
		if h := c.Sides[link.Side]; link.Binding.Rule != nil && !h.Constant[h.Run.Relation(link.Fact)] {
			return link
		}
	}
	return start.End()
}
