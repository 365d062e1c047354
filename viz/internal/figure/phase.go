package figure

import (
	"slices"

	"molly/internal/explain/story"
)

// fitRoutesOfWait lets the lineage of a wait grow to the height of a run, if it would otherwise lack a
// route. The other routes are the recovery by which the wait ends after a fault.
func fitRoutesOfWait(s *story.Story, o Options) Options {
	fitted := fitGoal(s, o)
	_, isWait := s.Index.EndedWait(s.Outcome.Tuples[0])
	if o.Height > 0 || !isWait || fitted.routes == min(len(s.Outcome.Routes), story.MaxRoutes-1) {
		return fitted
	}
	o.Height = o.limit(tallestRun)
	taller := fitGoal(s, o)
	if taller.routes <= fitted.routes {
		return fitted
	}
	taller.Height = 0
	return taller
}

// keepLastPhase ends the fold of a claim or a wait before the last timeout or input of its derivation. That
// begins the phase that the goal is about, such as a recovery. Unless the author has chosen a height, the
// figure may grow to that of a run for it.
func keepLastPhase(s *story.Story, o Options) Options {
	goal := s.Outcome.Tuples[0]
	_, isWait := s.Index.EndedWait(goal)
	if o.Height > 0 || (!isWait && goal.Relation != s.Run.Program().Sometimes()) {
		return o
	}
	steps, start := withoutAsides(s, s.Drawn(story.OnChain)), 0
	for _, step := range steps {
		if step.Kind == story.Input || step.Kind == story.Timeout {
			start = max(start, step.Time)
		}
	}
	if start >= o.foldBefore {
		return o
	}
	unfolded := o
	unfolded.foldBefore = start
	if earlier, _ := slices.BinarySearch(messageRounds(steps), start); earlier < leastFolded {
		unfolded.foldBefore = 0
	}
	if picture, _ := arrangedLineage(s, steps, unfolded); picture.H > o.limit(tallestRun) {
		return o
	}
	return unfolded
}
