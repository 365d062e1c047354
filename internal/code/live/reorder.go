package live

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"molly/internal/code/live/workload"
)

// Divergence returns the index of the first message or reply that a replay did not repeat, or the
// number of events if there is none.
func (t *Trace) Divergence(replay *Trace) int {
	m := newMask(t.Config, t.Inputs)
	repeated := map[string]bool{"": true}
	for _, e := range replay.Events {
		repeated[m.output(e)] = true
	}
	lastRound := 0 // earlier final reads race with messages in flight
	for i, e := range t.Events {
		if e.Kind == Final {
			lastRound = i
		}
	}
	for i, e := range t.Events {
		if early := e.Kind == Complete && e.Input == 0 && i < lastRound; !early && !repeated[m.output(e)] {
			return i
		}
	}
	return len(t.Events)
}

// Follows reports whether a replay had the recorded schedule, up to the final reads.
func (t *Trace) Follows(replay *Trace) bool {
	if !t.Config.Exact() {
		return replay.Stats.Absent == 0
	}
	return slices.EqualFunc(t.Script(t.Inputs), replay.Script(replay.Inputs), func(a, b step) bool {
		return a.At == b.At && a.Kind == b.Kind && a.Input == b.Input && a.key == b.key
	})
}

// output identifies a message, or a reply with its result. It is "" for other events.
func (m mask) output(e Event) string {
	switch e.Kind {
	case Send:
		return m.key(e)
	case Complete:
		if values := workload.Taints(e.Body); len(values) > 0 {
			return fmt.Sprintln(e.Node, e.Input, values)
		}
		return fmt.Sprintln(e.Node, e.Input, e.Text, string(e.Body))
	}
	return ""
}

const (
	maxArrivals = 8                     // before an output, that Reorderings considers
	maxOverlap  = 50 * time.Millisecond // between two arrivals whose handlers may have raced
)

// Reorderings returns other orders in which a node may have handled the last requests and messages
// before one of its outputs, likeliest first. They only postpone arrivals, so each message is still
// sent before it is delivered.
func (s Script) Reorderings(output Event) []Script {
	var arrivals []int // latest first
	for i, e := range slices.Backward(s) {
		if e.Node == output.Node && e.At <= output.At && (e.Kind == Invoke || e.Kind == Deliver) {
			arrivals = append(arrivals, i)
			if len(arrivals) == maxArrivals {
				break
			}
		}
	}
	type move struct {
		steps []int
		after int
		cost  time.Duration // close and recent arrivals are the likeliest to have raced
	}
	var moves []move
	for i, winner := range arrivals {
		var overtaken []int
		for _, loser := range arrivals[i+1:] {
			gap := (s[winner].At - s[loser].At).Abs()
			answered := s[loser].Kind == Invoke && slices.ContainsFunc(s[loser:winner], func(e step) bool {
				return e.Kind == Complete && e.Input == s[loser].Input
			})
			if gap > maxOverlap || answered {
				continue
			}
			cost := (gap + time.Millisecond) << i
			overtaken = append(overtaken, loser)
			if len(overtaken) > 1 {
				moves = append(moves, move{overtaken, winner, cost})
			}
			moves = append(moves, move{[]int{loser}, winner, cost})
		}
	}
	slices.SortStableFunc(moves, func(a, b move) int { return cmp.Compare(a.cost, b.cost) })
	var scripts []Script
	for _, m := range moves[:min(len(moves), maxArrivals)] {
		scripts = append(scripts, s.postpone(m.steps, m.after))
	}
	return scripts
}

// postpone moves steps, given in descending order, behind a later step.
func (s Script) postpone(steps []int, after int) Script {
	s = slices.Clone(s)
	for _, i := range steps {
		moved := s[i]
		copy(s[i:], s[i+1:after+1])
		s[after] = moved
		after--
	}
	return s
}
