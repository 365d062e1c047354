package trace

import "molly/node"

// Causality is the happens-before relation of an execution (Lamport 1978): an event follows the
// previous event of its node and the event that created its message or timer.
//
// It uses vector clocks, so its size is events × nodes rather than quadratic in the events.
type Causality struct {
	events []*node.Event
	clocks [][]int
	uses   map[int][]int // for each event without a node: the events that use its items
}

// NewCausality computes the relation for a prefix of an execution with the given number of nodes.
func NewCausality(nodes int, events []*node.Event) *Causality {
	c := &Causality{events: events, clocks: make([][]int, len(events)), uses: map[int][]int{}}
	last := make([][]int, nodes)
	for i, e := range events {
		clock := make([]int, nodes)
		join := func(other []int) {
			for n, t := range other {
				clock[n] = max(clock[n], t)
			}
		}
		if e.Cause >= 0 {
			join(c.clocks[e.Cause])
			if events[e.Cause].Node < 0 {
				c.uses[e.Cause] = append(c.uses[e.Cause], i)
			}
		}
		if e.Node >= 0 {
			join(last[e.Node])
			clock[e.Node]++
			last[e.Node] = clock
		}
		c.clocks[i] = clock
	}
	return c
}

// Clock returns an event's vector clock, which counts the event itself.
func (c *Causality) Clock(i int) []int { return c.clocks[i] }

// Before reports whether event i happened before event j.
func (c *Causality) Before(i, j int) bool {
	if i >= j {
		return false
	}
	if n := c.events[i].Node; n >= 0 {
		return c.clocks[j][n] >= c.clocks[i][n]
	}
	for _, k := range c.uses[i] {
		if k == j || c.Before(k, j) {
			return true
		}
	}
	return false
}
