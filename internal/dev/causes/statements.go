package causes

import (
	"math"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/internal/facts"
)

// forgotten checks that an outage does not forget both a write and the value that it replaces.
func (c *checker) forgotten() {
	x := c.Story.Index
	losses := slices.DeleteFunc(slices.Clone(c.Story.All()), func(s *story.Step) bool {
		return !x.Forgets(s) || x.Program.Relations[s.Tuple.Relation].Key == nil
	})
	for _, write := range losses {
		key := x.KeyPattern(write.Tuple)
		isReplaced := func(s *story.Step) bool {
			return !s.Change().Discarded && s.Time == write.Time && facts.Covers(key, s.Tuple)
		}
		hadOneValue := len(x.Find(at(key, key.Time-1))) == 1
		if write.Change().Discarded && hadOneValue && slices.ContainsFunc(losses, isReplaced) {
			c.report("two values of a key", "%s forgets them at time %d", write.Node, write.Time)
		}
	}
}

// CheckPeriods checks that the text of a cause has the period of each timer in the rule of one of its steps.
func CheckPeriods(told *story.Story, text string) (problems []Problem) {
	timers := told.Run.Program().Timers()
	for _, line := range told.Lines {
		for _, s := range line.Steps {
			own, _ := told.Firings(s)
			if own.Rule == nil || s.Guard != nil {
				continue
			}
			for _, timer := range timers {
				isTimer := func(l datalog.Literal) bool { return l.Kind == datalog.Positive && l.Atom.Relation == timer.Timeout }
				isUsed := slices.ContainsFunc(own.Rule.Body, isTimer) && !told.Index.Program.Relations[timer.Timeout].Ghost
				if period := wording.Every(timer.Every); isUsed && timer.Every > 1 && !strings.Contains(text, period) {
					problems = append(problems, Problem{"missing period", s.Node + " acts " + period})
				}
			}
		}
	}
	return problems
}

func (c *checker) periods() {
	page := &wording.Page{Width: math.MaxInt}
	wording.Cause(c.Story, "", page)
	c.problems = append(c.problems, CheckPeriods(c.Story, page.String())...)
}
