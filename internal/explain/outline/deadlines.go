package outline

import (
	"slices"

	"molly/internal/explain/story"
)

// addDeadlines adds the deadlines that decide the conflict: those until which its views hold, and those that
// the steps on the way to it wait for, with these steps. No message shows why they happen when they do:
//
//	 7  c1  lease: 17; on extended from m2
//	11  m1  expiry(c1): 13; on elected(epoch 2) from db
//	14  m1  ended(epoch 2, c1)
func (b *builder) addDeadlines() {
	var added []*story.Step
	for _, c := range b.Story.Conflict {
		added = append(added, b.Story.PendingDeadlines(c)...)
	}
	work := stepsOf(filter(b.ordered(), func(m *Milestone) bool { return m.Conflict }))
	for seen := map[*story.Step]bool{}; len(work) > 0; work = work[1:] {
		if s := work[0]; !seen[s] {
			seen[s] = true
			if writes := b.passedDeadlines(s); len(writes) > 0 {
				added = slices.Concat(added, writes, []*story.Step{s})
			}
			work = append(work, b.enablers(s)...)
		}
	}
	slices.SortStableFunc(added, inOrder)
	for _, s := range added {
		if b.owner[s] == nil && !b.isInitial(s) && !b.Story.Hides(s) {
			b.addJunction(s)
		}
	}
}

func (g *graph) passedDeadlines(s *story.Step) []*story.Step {
	return slices.DeleteFunc(g.told.PassedDeadlines(s), g.isInitial)
}
