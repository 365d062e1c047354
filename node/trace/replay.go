package trace

import (
	"bytes"
	"fmt"
	"slices"

	"molly/internal/base/excerpt"
	"molly/node"
)

// Difference is the first step at which a replay diverges from the trace.
type Difference struct {
	N             int // the event's index
	What          string
	Recorded, Now string // both may be empty
}

func (d *Difference) Error() string {
	text := fmt.Sprintf("the replay differs at event %d: %s", d.N, d.What)
	if d.Recorded != "" || d.Now != "" {
		text += fmt.Sprintf("\n  recorded: %s\n  now:      %s", d.Recorded, d.Now)
	}
	return text
}

// Replay re-executes a trace by event IDs in a new world, up to the first step that differs, which
// it returns as a *Difference. If the trace does not fit the system at all, it returns a nil world
// and another error.
func Replay(s *node.System, t *Trace) (*node.World, error) { return Follow(s, t, nil) }

// Follow is like Replay, and calls see after each event that matches its record.
func Follow(s *node.System, t *Trace, see func(*node.World, *node.Event)) (*node.World, error) {
	if !slices.Equal(s.Nodes, t.Nodes) {
		return nil, fmt.Errorf("the trace has nodes %v, but the system has %v", t.Nodes, s.Nodes)
	}
	if order := s.Order.String(); order != t.Order {
		return nil, fmt.Errorf("the trace has delivery order %q, but the system has %q", t.Order, order)
	}
	actions, err := t.Actions()
	if err != nil {
		return nil, err
	}
	w := node.NewWorld(s)
	w.Digests = slices.ContainsFunc(t.Records, func(r Record) bool { return r.Digest != 0 })
	for i, a := range actions {
		e, err := w.Do(a)
		if err != nil {
			return w, &Difference{N: i, What: err.Error()}
		}
		if err := w.Err(); err != nil {
			return w, err
		}
		if d := t.Compare(s.Nodes, e); d != nil {
			return w, d
		}
		if see != nil {
			see(w, e)
		}
	}
	return w, nil
}

// Compare returns the first difference between a replayed event and its record, or nil. names are
// the system's node names.
func (t *Trace) Compare(names []string, e *node.Event) *Difference {
	// A fair suffix that violates an invariant extends past the last record.
	was, is := t.Records[min(e.Index, len(t.Records)-1)], RecordOf(names, e)
	if len(was.Ops) == 0 {
		is.Ops = nil // the trace may predate the node's reports
	}
	return was.Compare(is)
}

// Compare returns the first difference from a later record of the same event, or nil.
func (r Record) Compare(is Record) *Difference {
	was := r
	differ := func(what string, a, b any) *Difference {
		return &Difference{was.N, what, fmt.Sprint(a), fmt.Sprint(b)}
	}
	switch {
	case was.ID != is.ID:
		return differ("the event ID", was.ID, is.ID)
	case was.Type != is.Type:
		return differ("the type", was.Type, is.Type)
	case !bytes.Equal(was.Body, is.Body):
		return differ("the body", excerpt.JSON(was.Body), excerpt.JSON(is.Body))
	case (was.Broken == "") != (is.Broken == ""): // the text has paths and log output
		return differ("whether the node fails", was.Broken, is.Broken)
	case !slices.EqualFunc(was.Sent, is.Sent, Made.equal):
		return differ("the messages sent", was.Sent, is.Sent)
	case !slices.EqualFunc(was.Set, is.Set, Made.equal):
		return differ("the timers set", was.Set, is.Set)
	case !slices.Equal(was.Gone, is.Gone):
		return differ("the timers cleared", was.Gone, is.Gone)
	case len(was.Ops)+len(is.Ops) > 0 && fmt.Sprint(was.Ops) != fmt.Sprint(is.Ops):
		return differ("the client operations", was.Ops, is.Ops)
	case was.Digest != 0 && is.Digest != 0 && was.Digest != is.Digest: // both were recorded
		return differ("the state of "+is.Node, was.Digest, is.Digest)
	case (was.Violation == nil) != (is.Violation == nil), was.Violation != nil && was.Violation.Fingerprint != is.Violation.Fingerprint:
		return differ("the violation", fingerprintOf(was.Violation), fingerprintOf(is.Violation))
	}
	return nil
}

func fingerprintOf(v *node.Violation) string {
	if v == nil {
		return "nothing"
	}
	return v.Fingerprint
}

func (m Made) equal(other Made) bool {
	return m.ID == other.ID && m.To == other.To && m.Type == other.Type && bytes.Equal(m.Body, other.Body)
}

// String describes the message or timer.
func (m Made) String() string {
	text := m.Type
	if len(m.Body) > 0 {
		text += " " + excerpt.JSON(m.Body)
	}
	if m.To != "" {
		text += " to " + m.To
	}
	return text
}
