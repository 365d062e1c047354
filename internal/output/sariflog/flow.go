package sariflog

import (
	"fmt"
	"slices"
	"strings"
)

const (
	// maxSteps bounds a flow. GitHub shows 1,000 steps of a result, and rejects a log in which a
	// result has more than 10,000.
	maxSteps = 1000
	// lastSteps is the part of a shortened flow that has no gaps.
	lastSteps = maxSteps / 2
)

// flow converts the steps. A step without a source position gets that of the finding.
func (b *builder) flow(f Finding) CodeFlow {
	var thread ThreadFlow
	for _, i := range shown(f.Steps) {
		s := f.Steps[i]
		at, line := s.Pos, s.Line
		if !at.IsValid() {
			at, line = f.Pos, f.Line
		}
		importance := "important"
		if s.Decides {
			importance = "essential"
		}
		thread.Locations = append(thread.Locations, FlowLocation{
			Location: Location{Physical: b.physical(at, 1, line), Message: new(message(s.Text))},
			Kinds:    []string{s.Kind}, Order: i + 1, Importance: importance,
		})
	}
	text := f.Flow
	if n := len(thread.Locations); n < len(f.Steps) {
		text = strings.TrimSpace(fmt.Sprintf("%s\nOnly %d of %d steps are listed.", text, n, len(f.Steps)))
	}
	return CodeFlow{message(text), []ThreadFlow{thread}}
}

// shown returns the indices of the steps of a flow. A long execution keeps its last steps, and the
// latest of the earlier ones that decide it.
func shown(steps []Step) (indices []int) {
	for i := len(steps) - 1; i >= 0 && len(indices) < maxSteps; i-- {
		if len(steps) <= maxSteps || len(indices) < lastSteps || steps[i].Decides {
			indices = append(indices, i)
		}
	}
	slices.Reverse(indices)
	return indices
}
