package serialcheck

import (
	"cmp"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
)

// maxSets limits the sets of messages or of options among which one step can choose.
const maxSets = 1 << 16

// letter is a copy of a message that was sent but not yet received.
type letter struct {
	message int
	sender  int  // see [serial.System.Origin]
	order   int  // on a FIFO link, it increases with the step that sent the letter
	arrived bool // the network cannot delay it any more
}

func (m letter) precedes(other letter) bool { return m.sender == other.sender && m.order < other.order }

// normalized returns a sorted inbox without surplus copies, in which the orders of each link count from 0.
func (c *checker) normalized(inbox []letter) (list []letter) {
	copies := map[letter]int{}
	for _, m := range inbox {
		copies[m]++
		if copies[m] > c.MaxCopies(m.sender) {
			continue
		}
		earlier := map[int]bool{}
		for _, other := range inbox {
			if other.precedes(m) {
				earlier[other.order] = true
			}
		}
		m.order = len(earlier)
		list = append(list, m)
	}
	slices.SortFunc(list, func(a, b letter) int { return cmp.Compare(a.key(), b.key()) })
	return list
}

func (m letter) key() string {
	if m.arrived {
		return encode([]int{m.sender, m.order, m.message, 1})
	}
	return encode([]int{m.sender, m.order, m.message, 0})
}

func keyOf(inbox []letter) (key string) {
	for _, m := range inbox {
		key += m.key()
	}
	return key
}

func (c *checker) message(f datalog.Fact) int { return c.messages.number(c.format(f), f) }

// receiver returns the index of the node that a message is for, or -1.
func (c *checker) receiver(message datalog.Fact) int {
	return slices.IndexFunc(c.Nodes, func(name string) bool { return datalog.String(name) == message.Args[0] })
}

// batchesOf returns the number of the letters that a step sends to each node.
func (c *checker) batchesOf(from int, sent []datalog.Fact) (numbers []int) {
	if len(sent) == 0 {
		return nil
	}
	batches := make([][]letter, len(c.Nodes))
	for _, f := range sent {
		to := c.receiver(f)
		m := letter{message: c.message(f), sender: c.Origin(from, to), arrived: to == from && c.Prompt(f.Relation)}
		batches[to] = append(batches[to], m)
	}
	for _, batch := range batches {
		numbers = append(numbers, c.batches.number(keyOf(batch), batch))
	}
	return numbers
}

// post returns a node with more letters.
func (c *checker) post(number, batch int) int {
	if len(c.batches.items[batch]) == 0 {
		return number
	}
	key := [2]int{number, batch}
	if _, known := c.posted[key]; !known {
		n := c.nodes.items[number]
		last := len(n.inbox) // above all orders
		n.inbox = slices.Clip(n.inbox)
		for _, m := range c.batches.items[batch] {
			if c.Spec.FIFO {
				m.order = last
			}
			n.inbox = append(n.inbox, m)
		}
		c.spend(len(n.inbox) * len(n.inbox))
		c.posted[key] = c.node(n)
	}
	return c.posted[key]
}

func (c *checker) queueOf(m letter) int { return c.Queue[c.messages.items[m.message].Relation] }

// selections lists the sets of indexes in an inbox that have at most one letter of each queue, or copies of
// it that can merge. The first is nil.
func (c *checker) selections(inbox []letter) (list [][]int) {
	var groups numbered[[][]int]
	for i, m := range inbox {
		name := fmt.Sprint("queue ", c.queueOf(m))
		if c.queueOf(m) == 0 {
			name = fmt.Sprint("letter ", i)
		}
		option := []int{i}
		merges := c.queueOf(m) != 0 && c.Merges(c.messages.items[m.message].Relation)
		for k := i - 1; merges && k >= 0 && inbox[k] == m; k-- {
			option = append(option, k) // equal letters are adjacent
		}
		group := groups.number(name, nil)
		groups.items[group] = append(groups.items[group], option)
	}
	sets, err := atMostOneOfEach(groups.items)
	c.fail(err)
	c.spend(len(sets) * len(inbox))
	for _, options := range sets {
		list = append(list, slices.Concat(options...))
	}
	return list
}

// atMostOneOfEach lists the sets with at most one item of each group. The first is nil.
func atMostOneOfEach[T any](groups [][]T) ([][]T, error) {
	sets := [][]T{nil}
	for _, group := range groups {
		if len(sets)*(len(group)+1) > maxSets {
			return sets[:1], fmt.Errorf("a step has more than %d sets of messages or options", maxSets)
		}
		for _, set := range sets {
			for _, item := range group {
				sets = append(sets, append(slices.Clip(set), item))
			}
		}
	}
	return sets, nil
}

// receive returns the letters that remain after a step, and whether a step can take exactly the given ones.
func (c *checker) receive(inbox []letter, taken []int) (rest []letter, possible bool) {
	for i, m := range inbox {
		if slices.Contains(taken, i) && !c.Stays(m.sender) {
			continue
		}
		busy := false // the step takes another letter of the same queue
		for _, k := range taken {
			sameQueue := c.queueOf(m) != 0 && c.queueOf(m) == c.queueOf(inbox[k])
			if sameQueue && m.precedes(inbox[k]) {
				return nil, false // a queue keeps the order of a FIFO link
			}
			busy = busy || sameQueue
			m.arrived = m.arrived || m.precedes(inbox[k])
		}
		if m.arrived && !busy {
			return nil, false // only another message of its queue can make an arrived one wait
		}
		rest = append(rest, m)
	}
	return rest, true
}

// input returns the number of the messages in some letters of an inbox.
func (c *checker) input(inbox []letter, taken []int) int {
	var facts []datalog.Fact
	var messages []int
	for _, i := range taken {
		facts = append(facts, c.messages.items[inbox[i].message])
		messages = append(messages, inbox[i].message)
	}
	number := c.database(facts)
	c.inputs[number] = messages
	return number
}

// onlyResends reports whether a move of a node changes nothing, except that it may add letters which stay in
// the network.
func (c *checker) onlyResends(number int, m move) bool {
	consumable := func(batch int) bool {
		return slices.ContainsFunc(c.batches.items[batch], func(l letter) bool { return !c.Stays(l.sender) })
	}
	return m.after == number && m.record == 0 && m.faults == nil && !slices.ContainsFunc(m.sends, consumable)
}

// saturate makes all such moves. That hides nothing: no node has to receive the new letters, so the result
// has every move that the nodes had before.
func (c *checker) saturate(nodes []int) {
	for before := []int(nil); c.Pooled() && !slices.Equal(before, nodes); {
		before = slices.Clone(nodes)
		for _, number := range before {
			for _, sends := range c.resendsOf(number) {
				for to, batch := range sends {
					nodes[to] = c.post(nodes[to], batch)
				}
			}
		}
	}
}

func (c *checker) resendsOf(number int) [][]int {
	list, known := c.resends[number]
	if !known {
		for _, m := range c.movesOf(number) {
			listed := slices.ContainsFunc(list, func(sends []int) bool { return slices.Equal(sends, m.sends) })
			if c.onlyResends(number, m) && !listed {
				list = append(list, m.sends)
			}
		}
		c.resends[number] = list
	}
	return list
}
