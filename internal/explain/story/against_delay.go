package story

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/facts"
)

// beyondDelay returns a decision that the fix does not merely delay, or else the given one with its delay.
//
// A fix often slows down harmless steps too, and a violation needs those as well. So the other tuples
// of the conflict get a turn: first as they are, and then at the end of longer runs, when a step that the fix
// adds has had its effect.
func (s *Story) beyondDelay(ctx context.Context, d *Decision, c *comparison, builders [2]*builder) *Decision {
	if s.builder.progress() || len(d.Bug) == 0 || d.Keeps {
		return d
	}
	last := s.Violated.Time + catchUpTime(d.Fixed.Run.Program())
	fixed := s.continued(ctx, d.Fixed.Run, last)
	if fixed == nil {
		return d
	}
	d.DelayedUntil = c.delayOf(d, fixed)
	if d.DelayedUntil == 0 {
		return d
	}
	var starts []*facts.Trail
	for _, claim := range s.Conflict {
		starts = append(starts, c.ofViolation(claim))
	}
	if own := s.continued(ctx, s.Run, last); own != nil {
		starts = append(starts, c.lasting(s.Conflict, compare(own.History, fixed.History))...)
	}
	for _, start := range starts {
		other := s.decideFrom(c, builders, start)
		if other != nil && other.Time <= s.Violated.Time && c.delayOf(other, fixed) == 0 {
			return other
		}
	}
	return d
}

// continued returns a builder for [Story.extended], or nil.
func (s *Story) continued(ctx context.Context, run *eval.Run, last int) *builder {
	longer := s.extended(ctx, run, last)
	if longer == nil {
		return nil
	}
	return newBuilder(ctx, longer, longer.Deliveries)
}

// delayOf returns the round by which a longer fixed run has taken all steps that only the violating run takes
// in a decision, or 0 if it never does.
func (c *comparison) delayOf(d *Decision, fixed *builder) (time int) {
	for _, step := range d.Bug {
		tuple := step.Tuple
		tuple.Relation = c.Relation[ownRun][tuple.Relation]
		if tuple.Relation == datalog.NoRelation {
			return 0
		}
		steps := fixed.byRelation[tuple.Relation]
		if step.IsChange() {
			steps = fixed.changesOf(tuple.Relation, fixed.Run.EOT())
		}
		i := slices.IndexFunc(steps, func(late *Step) bool {
			same := late.Kind == step.Kind && late.Node == step.Node && facts.Covers(tuple, late.Tuple)
			return same && late.Time > step.Time
		})
		if i < 0 {
			return 0
		}
		time = max(time, steps[i].Time)
	}
	return time
}

// lasting traces the claims that distinguish two longer runs at their end, as far as the given runs have
// those differences.
func (c *comparison) lasting(claims []Claim, longer *comparison) (list []*facts.Trail) {
	for _, claim := range claims {
		claim.Time = longer.Sides[ownRun].Run.EOT()
		if longer.Sides[ownRun].Has(claim.Fact) != claim.Holds {
			continue
		}
		for _, link := range longer.ofViolation(claim).Links() {
			fact := longer.Sides[link.Side].Run.Fact(link.Fact)
			if found := c.Sides[link.Side].Find(fact); found != nil {
				list = append(list, c.Trace(link.Side, found[0]))
				break
			}
		}
	}
	return list
}
