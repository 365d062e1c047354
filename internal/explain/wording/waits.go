package wording

import (
	"cmp"
	"fmt"
	"slices"

	"molly/internal/explain/story"
	"molly/internal/explain/waits"
)

// waitsInOrder returns the waits that are true only of their own rounds, and then those of the end.
func (p Prose) waitsInOrder() []*story.Step {
	round := func(wait *story.Step) int {
		if wait.Refusal().AtEnd {
			return p.Violated.Time
		}
		return wait.Time
	}
	return slices.SortedStableFunc(slices.Values(p.ShownWaits()), func(a, b *story.Step) int { return round(a) - round(b) })
}

// waitClauses writes a wait with the message that it refuses, and with its evidence.
func (p Prose) waitClauses(wait *story.Step) (list []Phrase) {
	if m := wait.Refusal().On; m != nil {
		list = append(list, Phrase{Text: "on " + p.event(m)})
	}
	list = append(list, p.clauses(p.Phrases([]*story.Moment{wait.Alone()})[0])...)
	if len(p.Waits) > 1 && wait.Refusal().Wait.Test == waits.WaivedOnce {
		// The whole sentence on each line would bury the guards.
		return append(list, Phrase{Text: "confirmed by a rerun"})
	}
	return append(list, Phrase{Text: Labeler{Story: p.Story}.Evidence(wait)})
}

// Evidence writes the result of the test of a wait. It describes a rerun, because skipping a check is no fix.
func (w Labeler) Evidence(s *story.Step) string {
	var change string
	switch wait := s.Refusal().Wait; wait.Test {
	case waits.Untested, waits.Unconfirmed:
		return w.Word(string(wait.Test), "?")
	case waits.WaivedOnce:
		change = "skips this check once"
	case waits.WaivedForTurn:
		change = "skips this check" + w.atNodes(wait) + " for one turn of the loop"
	case waits.WaivedForGood:
		change = "keeps skipping this check" + w.atNodes(wait)
	case waits.Taken:
		change = "takes this option"
	case waits.Delivered:
		change = "delivers " + w.Payload(wait.Message)
		if wait.Others > 0 {
			change += fmt.Sprintf(" and %d more", wait.Others)
		}
	}
	return w.Word("confirmed: a rerun that "+change+" ends the wait", "")
}

func (w Labeler) atNodes(wait waits.Wait) string {
	if len(wait.Lift.Nodes) == 1 {
		return ""
	}
	return fmt.Sprintf(" at %d nodes", len(wait.Lift.Nodes))
}

// LimitNote returns the lines about a run that is stuck only at the limit of a counter, or nil.
func (p Prose) LimitNote() []string {
	if p.Stuck == nil || p.Stuck.Limit == nil {
		return nil
	}
	l := p.Stuck.Limit
	return []string{
		fmt.Sprintf("Note: the run is stuck at the guard %s (%s), which stops a counter.", l.Guard, l.Position.Short()),
		fmt.Sprintf("A rerun that raises this limit from %d to %d ends the wait, "+
			"so the counterexample may be an artifact of the limit.", l.Limit, l.Raised),
		fmt.Sprintf("If the real protocol has no such limit, raise %s and verify again.", cmp.Or(l.Constant, "it")),
		// A cap cannot prove progress here, because the rerun exceeds it without a further fault or input.
		fmt.Sprintf("To prove safety, use --cap %s=%d instead of a low limit, because a cap only excludes runs.",
			l.Store, l.Limit),
	}
}
