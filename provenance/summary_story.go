package provenance

import (
	"slices"
	"strings"

	"molly/internal/story"
)

// addStory takes from the selection of the figures what the slice cannot find: the messages that
// fail to make progress, and a count that is too low.
func (s *slicer) addStory() {
	if s.out.Violated.Holds {
		return
	}
	if told, err := story.Tell(s.ctx, s.run, s.out.Violated.Fact); err == nil {
		s.out.shortfall, s.out.refusals = told.DescribeShortfall(), told.Refusals()
	}
}

// withRefusals adds the refusals of the nodes for which some moments have none, with the steps that
// lead to them.
func (s *Summary) withRefusals(moments []Moment) []Moment {
	given := moments
	moments = slices.Clone(moments)
	for _, phrases := range s.refusals {
		refusal := phrases[len(phrases)-1]
		if slices.ContainsFunc(given, func(m Moment) bool { return m.Node == refusal.Node && m.refuses() }) {
			continue
		}
		for _, p := range phrases {
			i := slices.IndexFunc(moments, func(m Moment) bool { return m.Time > p.Time || m.Time == p.Time && m.Node >= p.Node })
			if i < 0 {
				i = len(moments)
			}
			if i == len(moments) || moments[i].Time != p.Time || moments[i].Node != p.Node {
				moments = slices.Insert(moments, i, Moment{Node: p.Node, Time: p.Time})
			}
			m := &moments[i]
			if p != refusal && slices.ContainsFunc(m.Clauses, func(c Clause) bool { return c.mentions(p.Subject) }) {
				continue
			}
			m.Clauses = append(slices.Clip(m.Clauses), Clause{Text: p.Text})
			for j := i; j < len(moments) && (j == i || moments[j].echo); j++ {
				moments[j].echo = false // they no longer repeat the moment before them
			}
		}
	}
	return moments
}

func (m Moment) refuses() bool {
	return slices.ContainsFunc(m.Clauses, func(c Clause) bool {
		return c.Step != nil && (c.Step.Kind == StepBlocked || c.Step.Kind == StepKept || c.Step.Keeps)
	})
}

// mentions reports whether a clause has a tuple, possibly as part of a broadcast.
func (c Clause) mentions(tuple string) bool {
	name, arguments, _ := strings.Cut(tuple, "(")
	_, rest, _ := strings.Cut(arguments, ",")
	return strings.Contains(c.Text, tuple) || strings.Contains(c.Text, name+"(_,"+rest) || strings.Contains(c.Text, name+"(_)")
}
