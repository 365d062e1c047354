package actor

import (
	"fmt"
	"time"

	"molly/node"
)

// Now returns the virtual time at which the step began. An exhaustive search does not model time,
// so it is inconclusive once a node has called Now.
func (c *Context) Now() time.Duration {
	c.effect.ReadClock = true
	return c.n.now
}

// SetAfter is like Set with a duration, which untimed searches ignore. A pending timer keeps its
// deadline.
func (c *Context) SetAfter(timer string, after time.Duration) { c.setTimed(timer, after, 0, false) }

// Reset sets or restarts a timer. It fires after the duration plus a random part of jitter.
// Untimed searches treat it as Set.
func (c *Context) Reset(timer string, after, jitter time.Duration) {
	c.setTimed(timer, after, jitter, true)
}

func (c *Context) setTimed(timer string, after, jitter time.Duration, reset bool) {
	for _, t := range c.effect.Set {
		if t.Type == timer && !reset && t.After != max(after, time.Nanosecond) {
			c.effect.Mistakes = append(c.effect.Mistakes, fmt.Sprintf("timer %q is set twice in one step, "+
				"but a node has only one timer of each name: use different names, or Reset", timer))
		}
	}
	c.Set(timer)
	t := &c.effect.Set[len(c.effect.Set)-1]
	t.After, t.Jitter, t.Reset = max(after, time.Nanosecond), jitter, reset // at least 1 ns, because a zero duration lets the simulation choose
}

// SendSized is like Send for a message of size bytes. If queueLimit is not zero, a timed simulation
// drops the message when more than that many bytes would be queued for the receiver.
func (c *Context) SendSized(to string, message any, size, queueLimit int) {
	if size < 0 || queueLimit < 0 {
		panic(fmt.Sprintf("message %T has a negative size or queue limit", message))
	}
	c.Send(to, message)
	m := &c.effect.Send[len(c.effect.Send)-1]
	m.Size, m.QueueLimit = size, queueLimit
}

// Goal returns a stopping condition that holds when reached is true of every actor of type T.
func Goal[T Actor](text string, reached func(T) bool) *node.Goal {
	return &node.Goal{Text: text, Reached: func(w *node.World, i int) bool {
		a, ok := w.Node(i).(*actor).it.(T)
		return !ok || reached(a)
	}}
}

func (a *actor) SetClock(now time.Duration) { a.now = now }
