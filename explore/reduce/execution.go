package reduce

import (
	"molly/explore/schedule"
	"molly/node"
)

// step is an event of an execution.
type step struct {
	schedule.Step
	// stageIndex is the step's index at the start of the stage, which identifies it during the
	// stage.
	stageIndex int
	// content is a hash of the whole step.
	content uint64
}

func stepsOf(events []*node.Event) []step {
	list := make([]step, len(events))
	for i, s := range schedule.Of(events) {
		list[i] = step{Step: s, stageIndex: i, content: contentOf(&s)}
	}
	return list
}

func contentOf(s *schedule.Step) uint64 {
	lost := uint64(0)
	if s.Action.Lost {
		lost = 1
	}
	a := &s.Action
	return node.Combine(uint64(a.Kind), uint64(a.ID), uint64(a.Item), uint64(a.Node), uint64(a.To), node.HashString(a.Type), node.Hash(a.Body), lost,
		uint64(s.From), uint64(s.To), node.HashString(s.Type), s.Key.Bytes, s.Key.Masked, uint64(a.At), uint64(a.Skew))
}

// size orders executions by event count, then by the bytes of external payloads.
type size struct{ events, bytes int }

func sizeOf(steps []step) size {
	s := size{events: len(steps)}
	for i := range steps {
		if steps[i].External() {
			s.bytes += len(steps[i].Action.Body)
		}
	}
	return s
}

func externals(steps []step) (n int) {
	for i := range steps {
		if steps[i].External() {
			n++
		}
	}
	return n
}

// numbered sets each step's stageIndex to its current index.
func numbered(steps []step) []step {
	for i := range steps {
		steps[i].stageIndex = i
	}
	return steps
}
