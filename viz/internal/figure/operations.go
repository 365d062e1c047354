package figure

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/explain/story"
	"molly/viz/internal/chart"
)

// operations returns the boxes for the calls and returns at some nodes, and the steps that they do not replace.
func (c *canvas) operations(nodes []string, steps []*story.Step) (chips []chart.Chip, others []*story.Step) {
	others = slices.Clone(steps)
	for i, o := range c.words.Operations() {
		if !slices.Contains(nodes, o.Client) {
			continue
		}
		add := func(event datalog.Fact, text string, conflicts bool) {
			chip := chart.Chip{Nodes: []string{c.words.Name(o.Client)}, Time: event.Time, Text: text, Class: "operation", Operation: i + 1}
			if conflicts && c.words.InConflict(o) {
				chip.Class = "change violating"
			}
			others = slices.DeleteFunc(others, func(s *story.Step) bool {
				same := (s.Kind == story.Gain || s.Kind == story.Input) && s.Tuple.Equal(event)
				if same {
					chip.Marked, chip.Faults = chip.Marked || c.words.IsMarked(s), chip.Faults+failure.Names(s.Faults)
				}
				return same
			})
			chips = append(chips, chip)
		}
		add(o.Call, c.words.Call(o), o.Return == nil)
		for _, done := range []*datalog.Fact{o.Return, o.Second} {
			if done != nil {
				add(*done, c.words.Return(o, *done), true)
			}
		}
	}
	return chips, others
}
