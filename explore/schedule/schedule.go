// Package schedule replays all or part of a recorded execution on a best-effort basis (DEMi, Scott
// et al. 2016, §3.2.1). External events are repeated as recorded. Each internal event takes a
// pending message or timer that matches the recorded one, or is skipped. Unexpected items are never
// delivered.
package schedule

import (
	"slices"

	"molly/node"
)

// Step is a recorded event that a replay expects.
type Step struct {
	Action   node.Action
	Timer    bool // this field and those below describe the message or timer
	From, To int
	Type     string
	Key      node.Key
}

// External reports whether the step is an external event.
func (s *Step) External() bool { return s.Action.Kind.External() }

// Of returns the steps of an execution.
func Of(events []*node.Event) []Step {
	list := make([]Step, len(events))
	for i, e := range events {
		s := Step{Action: e.Action}
		if it := e.Item; it != nil {
			s.Timer, s.From, s.To, s.Type, s.Key = it.Timer, it.From, it.To, it.Type, it.Keys()
		}
		list[i] = s
	}
	return list
}

// Level is how closely a message or timer must match the recorded one. Every level requires the
// same sender, receiver and type.
type Level int

// The levels, strictest first.
const (
	Identity Level = iota // the same causal history (node.ID)
	Bytes                 // the same body
	Masked                // the same body after masking (node.Key)
	Type                  // any body
)

func (l Level) String() string { return [...]string{"identity", "bytes", "masked", "type"}[l] }

// Levels are all levels, in the order in which they are tried.
func Levels() []Level { return []Level{Identity, Bytes, Masked, Type} }

// Matcher matches recorded steps to pending messages and timers. It is not safe for concurrent use.
type Matcher struct {
	Levels  []Level
	enabled []*node.Item
}

// Find returns the oldest pending item that matches an internal step at the strictest possible
// level, or nil.
func (m *Matcher) Find(w *node.World, s *Step) *node.Item {
	deliver := s.Action.Kind == node.Deliver || s.Action.Kind == node.Fire
	onlyOldest := deliver && !s.Timer && w.System.Order == node.FIFO
	sameLink := func(it *node.Item) bool { return it.To == s.To && it.From == s.From && it.Timer == s.Timer }
	fits := func(it *node.Item) bool {
		return it.Type == s.Type && (!deliver || (w.Status(it.To) == node.Up && (it.Timer || !w.IsCut(it.From, it.To))))
	}
	byID := slices.Contains(m.Levels, Identity)
	if byID && !onlyOldest {
		if it, ok := w.Lookup(s.Action.Item); ok && sameLink(it) && fits(it) {
			return it
		}
	}
	m.enabled = m.enabled[:0]
	for _, it := range w.Pending() {
		if !sameLink(it) {
			continue
		}
		if fits(it) {
			if byID && it.ID == s.Action.Item {
				return it
			}
			m.enabled = append(m.enabled, it)
		}
		if onlyOldest {
			break
		}
	}
	for _, level := range m.Levels {
		for _, it := range m.enabled {
			switch level {
			case Bytes:
				if it.Keys().Bytes != s.Key.Bytes {
					continue
				}
			case Masked:
				if it.Keys().Masked != s.Key.Masked {
					continue
				}
			case Identity:
				continue // looked up above
			}
			return it
		}
	}
	return nil
}

// Follow executes the steps up to the first violation, and reports for each whether it ran. The
// world must be fresh, without even its setup.
func (m *Matcher) Follow(w *node.World, steps []Step) (done []bool) {
	done = make([]bool, len(steps))
	for i := range steps {
		done[i] = m.Do(w, &steps[i])
		if w.Violation() != nil {
			break
		}
	}
	return done
}

// Do executes a step if it is possible, and reports whether it did.
func (m *Matcher) Do(w *node.World, s *Step) bool {
	a := s.Action
	if !s.External() {
		it := m.Find(w, s)
		if it == nil {
			return false
		}
		a.Item = it.ID
	}
	_, err := w.Do(a)
	return err == nil // for example, a node that is down cannot crash
}
