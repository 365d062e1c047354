package provenance

import (
	"slices"

	"molly/internal/base/numeral"
)

// Fold lists the messages and state changes of a slice that an outline does not show. An outline
// has at most one.
type Fold struct {
	First, Last int    // the times of its first and last step
	Text        string // the number of its state changes, as in "3 state changes", or "no state change"
	Steps       []int  // indices into Summary.Steps
	Messages    int    // the number of steps that send a message
	Links       []Link // the moments before First that the steps depend on
}

// Caption returns the text of the fold with its number of messages.
func (f Fold) Caption() string {
	if f.Messages == 0 {
		return f.Text
	}
	return f.Text + "; " + numeral.Count(f.Messages, "message")
}

// IsEvent reports whether a step is a message, a state change, an input or a fault. An outline
// shows or folds every event. The other steps are initial state, absences, and tuples that deductive
// rules compute from events.
func (s Step) IsEvent() bool {
	switch s.Kind {
	case StepBlocked, StepMissing:
		return false
	case StepExpired:
		return s.State && !s.View && s.ReplacedBy == nil && !s.restated
	}
	return !s.View && !s.setup
}

// folds counts the events that are not covered. It does not describe them, because any summary of
// steps at different nodes and times suggests combinations that do not occur.
func (o *outliner) folds(covered []bool) []Fold {
	var f Fold
	for i, step := range o.Steps {
		if !o.foldable[i] || covered[i] {
			continue
		}
		if f.Steps == nil {
			f.First = step.Time
		}
		f.Steps, f.Last = append(f.Steps, i), step.Time
		if step.IsMessage() {
			f.Messages++
		}
	}
	if f.Steps == nil {
		return nil
	}
	f.Text = "no state change"
	if changes := len(f.Steps) - f.Messages; changes > 0 {
		f.Text = numeral.Count(changes, "state change")
	}
	return []Fold{f}
}

// union adds a node to a sorted set.
func union(nodes []string, node string) []string {
	if i, found := slices.BinarySearch(nodes, node); !found && node != "" {
		return slices.Insert(nodes, i, node)
	}
	return nodes
}

func to(receivers []string) string {
	if receivers == nil {
		return ""
	}
	return " to " + numeral.And(receivers)
}
