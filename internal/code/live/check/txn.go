package check

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"molly/history"
)

// Isolation is a consistency model for transactions. Each implies the previous ones.
type Isolation int

// The models, with the anomalies of Adya's classification that each adds.
const (
	ReadUncommitted    Isolation = iota // G0
	ReadCommitted                       // G1a, G1b, G1c
	SnapshotIsolation                   // cycles without adjacent anti-dependencies
	Serializable                        // all cycles
	StrictSerializable                  // cycles with real-time edges
)

// Isolations names the models, in order.
var Isolations = []string{
	"read-uncommitted", "read-committed", "snapshot-isolation", "serializable", "strict-serializable",
}

// Micro is a step of a transaction: [function, key, value].
type Micro struct {
	F      string // r, w or append
	Key    int
	Values []int // empty for null
	List   bool  // the value was a list
}

// UnmarshalJSON implements json.Unmarshaler.
func (m *Micro) UnmarshalJSON(text []byte) error {
	var value json.RawMessage
	parts := []any{&m.F, &m.Key, &value}
	if err := json.Unmarshal(text, &parts); err != nil || len(parts) != 3 {
		return errors.New("expected [function, key, value]")
	}
	if len(value) == 0 || string(value) == "null" {
		return nil
	}
	m.List = value[0] == '['
	if m.List {
		return json.Unmarshal(value, &m.Values)
	}
	m.Values = []int{0}
	return json.Unmarshal(value, &m.Values[0])
}

// A keyHistory has the accesses to one key. Transactions are indices into the history.
type keyHistory struct {
	key     int
	writer  map[int]int   // by value
	written map[int][]int // by transaction
	reads   []txnRead
	pairs   int // the size of the closure that reachability last yielded with the key
}

// A txnRead is what a transaction saw of the writes of others.
type txnRead struct {
	txn    int
	values []int
}

type txnChecker struct {
	graph
	level     Isolation
	lists     bool
	keys      []*keyHistory
	committed []bool // acknowledged, or indefinite and observed
}

// Transactions checks transactions over lists or registers. Written values are unique per key.
// Every anomaly is real. Some go undetected if reads do not reveal the order of writes.
func Transactions(ops []history.Operation, lists bool, level Isolation) *Anomaly {
	return transactions(ops, lists, model{level: level})
}

func transactions(ops []history.Operation, lists bool, m model) *Anomaly {
	c := &txnChecker{
		graph: graph{ops, make([][]edge, len(ops))},
		level: m.level, lists: lists, committed: make([]bool, len(ops)),
	}
	if a := c.index(); a != nil {
		return a
	}
	for _, k := range c.keys {
		if a := c.checkReads(k); a != nil {
			return a
		}
	}
	for _, k := range c.keys {
		if !lists {
			c.registerEdges(k)
		} else if a := c.listEdges(k); a != nil {
			return a
		}
	}
	// The weakest violated model gives the most specific anomaly.
	for level := range m.level + 1 {
		if a := c.checkCycles(model{level: level}); a != nil {
			return a
		}
	}
	if m.order != 0 {
		return c.checkCycles(m)
	}
	return nil
}

func (c *txnChecker) checkCycles(m model) *Anomaly {
	if m.order == process {
		c.addProcessOrder()
	} else if m.order == realTime || m.level == StrictSerializable {
		c.addRealTime()
	}
	for again := true; again; again = c.infer(m.level) {
		if cycle := c.cycle(m.level); cycle != nil {
			return c.explain(cycle, m)
		}
	}
	return nil
}

// index collects reads and writes, and checks that transactions see their own writes.
func (c *txnChecker) index() *Anomaly {
	byKey := map[int]*keyHistory{}
	for t, op := range c.ops {
		steps := op.Input
		if op.Outcome == history.OK {
			steps, c.committed[t] = op.Output, true
		}
		for _, m := range Decode[[]Micro](steps) {
			k := byKey[m.Key]
			if k == nil {
				k = &keyHistory{key: m.Key, writer: map[int]int{}, written: map[int][]int{}}
				byKey[m.Key], c.keys = k, append(c.keys, k)
			}
			own := k.written[t]
			if m.F != "r" {
				k.writer[m.Values[0]], k.written[t] = t, append(own, m.Values[0])
				continue
			}
			if op.Outcome != history.OK {
				continue
			}
			if !c.lists && len(own) > 0 {
				own = own[len(own)-1:]
			}
			others := len(m.Values) - len(own)
			if others < 0 || !slices.Equal(m.Values[others:], own) {
				text := fmt.Sprintf("%s does not read its own write of key %d", op.Output, m.Key)
				return anomaly("internal", text, op).onKey(m.Key)
			}
			if c.lists || len(own) == 0 {
				k.reads = append(k.reads, txnRead{t, m.Values[:others]})
			}
		}
	}
	return nil
}

// checkReads finds the anomalies that need no cycle, and adds the read dependencies.
func (c *txnChecker) checkReads(k *keyHistory) *Anomaly {
	for _, r := range k.reads {
		seen := map[int]int{} // by writer: how many of its values
		for i, v := range r.values {
			w, known := k.writer[v]
			report := func(kind, problem string) *Anomaly {
				return anomaly(kind, fmt.Sprintf("%s reads %d from key %d, %s",
					c.ops[r.txn].Output, v, k.key, problem), c.ops[r.txn], c.ops[w]).onKey(k.key)
			}
			written, last := k.written[w], i == len(r.values)-1
			switch {
			case !known || w == r.txn:
				w = r.txn
				return report("unexpected-value", "which no other transaction wrote")
			case c.lists && slices.Index(written, v) != seen[w]:
				return report("misplaced-append", "twice or out of its transaction's order")
			case c.level == ReadUncommitted:
			case c.ops[w].Outcome == history.Fail:
				return report("G1a", "which an aborted transaction wrote")
			case last && v != written[len(written)-1]:
				return report("G1b", "which is an intermediate write")
			default:
				c.committed[w] = true
			}
			seen[w]++
			if last {
				c.add(w, r.txn, writeRead)
			}
		}
	}
	return nil
}

// writers returns the committed transactions that write a key.
func (c *txnChecker) writers(k *keyHistory) []int {
	all := slices.Sorted(maps.Keys(k.written))
	return slices.DeleteFunc(all, func(t int) bool { return !c.committed[t] })
}

// listEdges takes the version order from the longest read. Unobserved appends come after it.
func (c *txnChecker) listEdges(k *keyHistory) *Anomaly {
	var longest txnRead
	for i := range k.reads {
		r := &k.reads[i]
		// Under read uncommitted, a read may contain appends that are rolled back later.
		r.values = slices.DeleteFunc(r.values, func(v int) bool { return !c.committed[k.writer[v]] })
		if len(r.values) > len(longest.values) {
			longest = *r
		}
	}
	order := longest.values
	unobserved := slices.DeleteFunc(c.writers(k), func(t int) bool {
		return slices.Contains(order, k.written[t][len(k.written[t])-1])
	})
	appenders := func(position int) []int {
		if position < len(order) {
			return []int{k.writer[order[position]]}
		}
		return unobserved
	}
	for i, v := range order {
		for _, w := range appenders(i + 1) {
			c.add(k.writer[v], w, writeWrite)
		}
	}
	for _, r := range k.reads {
		if !slices.Equal(r.values, order[:len(r.values)]) {
			return anomaly("incompatible-order", fmt.Sprintf("key %d was read as both %v and %v",
				k.key, r.values, order), c.ops[r.txn], c.ops[longest.txn]).onKey(k.key)
		}
		for _, w := range appenders(len(r.values)) {
			c.addAntiDependency(k, r.txn, w)
		}
	}
	return nil
}

// registerEdges uses two facts: null is the first version, and a write follows the version that
// its transaction read.
func (c *txnChecker) registerEdges(k *keyHistory) {
	writers := c.writers(k)
	successors := map[int][]int{} // by value
	for _, r := range k.reads {
		if len(r.values) > 0 && k.written[r.txn] != nil {
			v := r.values[0]
			successors[v] = append(successors[v], r.txn)
			c.add(k.writer[v], r.txn, writeWrite)
		}
	}
	for _, r := range k.reads {
		later := writers
		if len(r.values) > 0 {
			later = successors[r.values[0]]
		}
		for _, w := range later {
			c.addAntiDependency(k, r.txn, w)
		}
	}
}

// addAntiDependency records that w overwrote the version of a key that a reader saw. If the reader
// also writes the key, first-committer-wins puts its write before that of w.
func (c *txnChecker) addAntiDependency(k *keyHistory, reader, w int) {
	c.add(reader, w, readWrite)
	if k.written[reader] != nil {
		c.add(reader, w, firstCommitter)
	}
}
