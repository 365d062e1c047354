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

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/serial"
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

	stepRules, pauseRules, downRules, observerRules, monitorRules *rules

	databases numbered[[]datalog.Fact] // local states, inputs, views, records and the monitor's states
	messages  numbered[datalog.Fact]
	nodes     numbered[node]
	inputs    map[int][]int // the messages of each database that is an input

	outcomes  map[[3]int][]outcome // by node, local state and input
	moves     map[int][]move       // by the number of a node
	posted    map[[2]int]int       // by the numbers of a node and a batch
	batches   numbered[[]letter]
	monitored map[[2]int]int         // by state and record
	observed  map[string]observation // by views and crashed nodes
	resends   map[int][][]int        // by the number of a node; see saturate

	states numbered[string] // encoded
}

// state is a state of the system.
type state struct {
	nodes   []int
	monitor int
	faults  []int // so far, by budget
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
	input int // the number of the received messages, pausing or down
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
		n.numbers[key] = len(n.items)
		n.items = append(n.items, item)
	}
	return n.numbers[key]
}

// Check returns the number of states of a correct system. The error is [ErrViolated], [ErrStuck], the context's, or
// names a limit.
func Check(ctx context.Context, s *serial.System) (states int, err error) {
	c := explore(ctx, s)
	if s.Progress && c.err == nil {
		c.checkProgress()
	}
	return len(c.states.items), c.err
}

// explore returns a checker that has visited every state, or has an error.
func explore(ctx context.Context, s *serial.System) *checker {
	c := &checker{
		System: s, ctx: ctx, outcomes: map[[3]int][]outcome{}, moves: map[int][]move{}, posted: map[[2]int]int{},
		monitored: map[[2]int]int{}, observed: map[string]observation{}, resends: map[int][][]int{},
		inputs:    map[int][]int{},
		stepRules: newRules(s, s.Step), pauseRules: newRules(s, s.Pause), downRules: newRules(s, s.Down),
		observerRules: newRules(s, s.Observer), monitorRules: newRules(s, s.Monitor),
	}
	empty := c.database(nil)
	first := state{monitor: empty, faults: make([]int, len(s.Budgets))}
	for i := range s.Nodes {
		first.nodes = append(first.nodes, c.node(node{i, empty, nil}))
	}
	c.add(first)
	// Each state gets the next number when it is found, so the loop ends only if they are closed under moves.
	for i := 0; i < len(c.states.items) && c.spend(len(s.Nodes)); i++ {
		c.expand(c.state(i))
	}
	return c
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
	if len(c.states.items)+len(c.observed) > maxStates {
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
		numbers = append(numbers, int(n))
		rest = rest[size:]
	}
	return numbers
}

// add saturates a state, and returns its number.
func (c *checker) add(s state) int {
	c.saturate(s.nodes)
	key := encode(slices.Concat(s.nodes, []int{s.monitor}, s.faults))
	return c.states.number(key, key)
}

func (c *checker) state(number int) state {
	parts, n := decode(c.states.items[number]), len(c.Nodes)
	return state{parts[:n], parts[n], parts[n+1:]}
}

func (c *checker) node(n node) int {
	n.inbox = c.normalized(n.inbox)
	return c.nodes.number(encode([]int{n.index, n.state})+keyOf(n.inbox), n)
}

// expand checks every round that can follow a state, and adds its successors.
func (c *checker) expand(s state) {
	var moves [][]move
	for i, number := range s.nodes {
		moves = append(moves, c.movesOf(number))
		for _, m := range moves[i] {
			if _, affordable := c.afford(s.faults, m); !affordable {
				continue
			}
			if m.violates {
				c.fail(ErrViolated)
			}
			// A run ends with the round that exceeds a cap. Its other moves matter only to the monitor.
			endsRun := m.state == halted && m.record == 0 && m.faults == nil
			if !endsRun && !c.onlyResends(number, m) {
				c.successor(s, i, m)
			}
		}
	}
	c.eachRoundOf(moves, nil, s.faults, func(views, faults []int) {
		for _, crashed := range c.CrashSets(faults[serial.RestartBudget]) {
			c.observe(views, crashed)
		}
	})
}

// afford adds the faults of a move to earlier ones, and reports whether the budgets allow that.
func (c *checker) afford(earlier []int, m move) (faults []int, affordable bool) {
	faults = earlier
	for _, budget := range m.faults {
		faults = slices.Clone(faults)
		faults[budget]++
		if faults[budget] > c.Budgets[budget].Limit {
			return nil, false
		}
	}
	return faults, true
}

// successor returns the number of the state after an affordable move of the i-th node.
func (c *checker) successor(s state, i int, m move) int {
	next := state{nodes: slices.Clone(s.nodes), monitor: c.monitor(s.monitor, m.record)}
	next.faults, _ = c.afford(s.faults, m)
	next.nodes[i] = m.after
	for to, batch := range m.sends {
		next.nodes[to] = c.post(next.nodes[to], batch)
	}
	c.spend(1)
	return c.add(next)
}

// movesOf returns the moves of a node.
func (c *checker) movesOf(number int) []move {
	list, known := c.moves[number]
	n := c.nodes.items[number]
	if known || n.state == halted {
		return list
	}
	add := func(input int, outcomes []outcome, inbox []letter) {
		for _, o := range outcomes {
			list = append(list, move{o, input, c.node(node{n.index, o.state, inbox})})
		}
	}
	if c.Paused != datalog.NoRelation {
		add(pausing, c.outcomesOf(n, pausing), n.inbox)
	}
	if c.CanRestart(n.index) {
		// The other letters can be lost too, which is like never receiving them.
		fromOthers := slices.DeleteFunc(slices.Clone(n.inbox), func(m letter) bool { return m.sender == n.index })
		add(down, c.outcomesOf(n, down), fromOthers)
	}
	// Without pauses, a node's first step is in round 1, before any message can arrive.
	inRoundOne := c.Paused == datalog.NoRelation && c.Started != datalog.NoRelation && n.state == 0
	// Without FIFO links, a state with more delayed messages has all moves of one with fewer. So safety needs no
	// step that could as well receive nothing.
	_, canIdle := c.receive(n.inbox, nil)
	skipsIdle := canIdle && !c.Spec.FIFO && !c.Progress
	isIdle := func(o outcome) bool { return slices.ContainsFunc(c.outcomesOf(n, 0), o.equal) }
	for _, taken := range c.selections(n.inbox) {
		rest, possible := c.receive(n.inbox, taken)
		if !possible || (inRoundOne && taken != nil) {
			continue
		}
		input := c.input(n.inbox, taken)
		outcomes := c.outcomesOf(n, input)
		if skipsIdle && taken != nil {
			outcomes = slices.DeleteFunc(slices.Clone(outcomes), isIdle)
		}
		add(input, outcomes, rest)
	}
	c.moves[number] = list
	return list
}

// eachRoundOf extends some views by those of one move of each further node, in every way that the budgets
// allow. It yields nothing if there is no observer.
func (c *checker) eachRoundOf(moves [][]move, views, faults []int, yield func(views, faults []int)) {
	if c.Observer == nil || !c.spend(1) {
		return
	}
	if len(moves) == 0 {
		yield(views, faults)
		return
	}
	for i, m := range moves[0] {
		looksAlike := func(other move) bool { return other.view == m.view && slices.Equal(other.faults, m.faults) }
		if total, affordable := c.afford(faults, m); affordable && !slices.ContainsFunc(moves[0][:i], looksAlike) {
			c.eachRoundOf(moves[1:], append(views, m.view), total, yield)
		}
	}
}

// observation is what progress needs of the observer's tuples.
type observation struct {
	unmet, unmetPost bool           // it has a tuple in Unmet, or in UnmetPost
	waits            []datalog.Fact // of SharedTransients
}

// observe evaluates the observer on a view of each node.
func (c *checker) observe(views []int, crashed serial.NodeSet) observation {
	key := encode(append(slices.Clip(views), int(crashed)))
	if _, known := c.observed[key]; !known {
		result := c.runGlobal(c.observerRules, c.union(views...), c.CrashFacts(crashed))
		unmetPost := len(only(result.now, c.UnmetPost)) > 0
		c.observed[key] = observation{result.unmet, unmetPost, only(result.now, c.SharedTransients...)}
	}
	return c.observed[key]
}

// runGlobal evaluates the observer or the monitor in a reachable round, and fails if it finds a violation.
func (c *checker) runGlobal(r *rules, facts ...[]datalog.Fact) round {
	result := c.run(r, append(slices.Concat(facts...), c.Roles...))
	if result.violates {
		c.fail(ErrViolated)
	}
	return result
}

// monitor returns the monitor's state after the calls and returns of one move.
func (c *checker) monitor(state, record int) int {
	if record == 0 {
		return state
	}
	key := [2]int{state, record}
	if _, known := c.monitored[key]; !known {
		result := c.runGlobal(c.monitorRules, c.union(state, record))
		c.monitored[key] = c.database(result.next)
	}
	return c.monitored[key]
}
