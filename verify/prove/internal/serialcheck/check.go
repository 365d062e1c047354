// Package serialcheck checks that a [serial.System] is correct, for certificates and for the tests of
// package interleave.
//
// It visits every state, and runs the rules with the reference evaluator. It shares only the reduction with
// the search, and omits the search's elimination of dead messages.
package serialcheck

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"molly/datalog"
	"molly/internal/base/meter"
	"molly/verify/prove/internal/serial"
)

// maxStates limits the states of a check, together with the combinations of views in them.
const maxStates = 8_000_000

// ErrViolated reports that a system is not correct.
var ErrViolated = errors.New("a sequence of steps violates a never rule or causes an error")

// checker holds the states that are known. It stops at the first error.
type checker struct {
	*serial.System
	ctx context.Context
	err error

	stepRules, pauseRules, observerRules, monitorRules *rules

	databases numbered[[]datalog.Fact] // local states, inputs, views, records and the monitor's states
	messages  numbered[datalog.Fact]
	nodes     numbered[node]

	outcomes  map[[3]int][]outcome // by node, local state and input
	moves     map[int][]move       // by the number of a node
	posted    map[[2]int]int       // by the numbers of a node and a batch
	batches   numbered[[]letter]
	monitored map[[2]int]int // by state and record
	observed  map[string]bool

	known map[string]bool
	queue []string // the states to expand: the number of each node, and the monitor's state
}

// node is a node with its local state and the messages for it.
type node struct {
	index, state int
	inbox        []letter
}

// halted is the local state after a move that exceeds a cap.
const halted = -1

// move is a transition of a node.
type move struct {
	outcome
	after int // the node
}

// numbered numbers items by their keys, from 0.
type numbered[T any] struct {
	numbers map[string]int
	items   []T
}

func (n *numbered[T]) number(key string, item T) int {
	if n.numbers == nil {
		n.numbers = map[string]int{}
	}
	if _, known := n.numbers[key]; !known {
		n.numbers[key], n.items = len(n.items), append(n.items, item)
	}
	return n.numbers[key]
}

// Check returns the number of states of a correct system. The error is [ErrViolated], the context's, or
// names a limit.
func Check(ctx context.Context, s *serial.System) (states int, err error) {
	c := &checker{
		System: s, ctx: ctx, outcomes: map[[3]int][]outcome{}, moves: map[int][]move{}, posted: map[[2]int]int{},
		monitored: map[[2]int]int{}, observed: map[string]bool{}, known: map[string]bool{},
		stepRules: newRules(s, s.Step), pauseRules: newRules(s, s.Pause),
		observerRules: newRules(s, s.Observer), monitorRules: newRules(s, s.Monitor),
	}
	empty := c.database(nil)
	var first []int
	for i := range s.Nodes {
		first = append(first, c.node(node{i, empty, nil}))
	}
	c.add(append(first, empty))
	for len(c.queue) > 0 && c.spend(len(s.Nodes)) {
		state := decode(c.queue[0])
		c.queue = c.queue[1:]
		c.observeAll(state[:len(s.Nodes)], nil)
		c.expand(state)
	}
	return len(c.known), c.err
}

func (c *checker) fail(err error) {
	if c.err == nil {
		c.err = err
	}
}

// spend charges some operations on tables, and reports whether the check can go on.
func (c *checker) spend(operations int) bool {
	const cost = 10
	meter.Charge(c.ctx, cost*meter.Work(operations))
	c.fail(context.Cause(c.ctx))
	if len(c.known)+len(c.observed) > maxStates {
		c.fail(fmt.Errorf("there are more than %d states", maxStates))
	}
	return c.err == nil
}

func encode(numbers []int) string {
	var key []byte
	for _, n := range numbers {
		key = binary.AppendVarint(key, int64(n))
	}
	return string(key)
}

func decode(key string) (numbers []int) {
	for rest := []byte(key); len(rest) > 0; {
		n, size := binary.Varint(rest)
		numbers, rest = append(numbers, int(n)), rest[size:]
	}
	return numbers
}

func (c *checker) add(state []int) {
	if key := encode(state); !c.known[key] {
		c.known[key], c.queue = true, append(c.queue, key)
	}
}

func (c *checker) node(n node) int {
	n.inbox = normalized(n.inbox)
	return c.nodes.number(encode([]int{n.index, n.state})+keyOf(n.inbox), n)
}

// expand adds the successors of a state.
func (c *checker) expand(state []int) {
	monitor := len(c.Nodes)
	for i, number := range state[:monitor] {
		for _, m := range c.movesOf(number) {
			// The run ends with this round. The other moves of the round matter only to the monitor.
			if m.state == halted && m.record == 0 {
				continue
			}
			next := slices.Clone(state)
			next[i], next[monitor] = m.after, c.monitor(state[monitor], m.record)
			for to, batch := range m.sends {
				next[to] = c.post(next[to], batch)
			}
			c.add(next)
		}
	}
}

// movesOf returns the moves of a node.
func (c *checker) movesOf(number int) []move {
	list, known := c.moves[number]
	n := c.nodes.items[number]
	if known || n.state == halted {
		return list
	}
	add := func(o outcome, inbox []letter) {
		list = append(list, move{o, c.node(node{n.index, o.state, inbox})})
	}
	if c.Paused != datalog.NoRelation {
		for _, o := range c.outcomesOf(n, pausing) {
			add(o, n.inbox)
		}
	}
	inRoundOne := c.Paused == datalog.NoRelation && c.Started != datalog.NoRelation && n.state == 0
	_, canIdle := c.receive(n.inbox, nil)
	for _, taken := range c.selections(n.inbox) {
		rest, possible := c.receive(n.inbox, taken)
		if !possible || inRoundOne && taken != nil {
			continue
		}
		for _, o := range c.outcomesOf(n, c.input(n.inbox, taken)) {
			// Without FIFO links, a state with more delayed messages has all moves of one with fewer.
			if taken == nil || c.Spec.FIFO || !canIdle || !slices.ContainsFunc(c.outcomesOf(n, 0), o.equal) {
				add(o, rest)
			}
		}
	}
	c.moves[number] = list
	return list
}

// observeAll evaluates the observer on some views together with each choice of views for some further nodes.
func (c *checker) observeAll(nodes, views []int) {
	if c.Observer == nil || !c.spend(1) {
		return
	}
	if len(nodes) > 0 {
		var seen []int
		for _, m := range c.movesOf(nodes[0]) {
			if !slices.Contains(seen, m.view) {
				seen = append(seen, m.view)
				c.observeAll(nodes[1:], append(views, m.view))
			}
		}
	} else if key := encode(views); !c.observed[key] {
		c.observed[key] = true
		c.run(c.observerRules, slices.Concat(c.Roles, c.union(views...)))
	}
}

// monitor returns the monitor's state after the calls and returns of one move.
func (c *checker) monitor(state, record int) int {
	if record == 0 {
		return state
	}
	key := [2]int{state, record}
	if _, known := c.monitored[key]; !known {
		result := c.run(c.monitorRules, slices.Concat(c.Roles, c.union(state, record)))
		c.monitored[key] = c.database(result.next)
	}
	return c.monitored[key]
}
