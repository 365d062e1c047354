// Package raftsafety checks Raft's safety properties (Ongaro and Ousterhout 2014, figure 3) on
// executions of any implementation: election safety, log matching, leader completeness and state
// machine safety.
package raftsafety

import (
	"fmt"
	"maps"
	"slices"

	"molly/node"
)

// Peer is the view of a server that the properties need. Log indexes start at 1.
type Peer interface {
	Leads() bool
	Term() uint64
	Commit() uint64
	// First and Last are the indexes of the first and last log entries; earlier entries were
	// compacted. If the log is empty, Last is First - 1.
	First() uint64
	Last() uint64
	// Entry returns the term of a log entry and a hash of its content.
	Entry(index uint64) (term, hash uint64)
	// TermBefore is the term of the entry before the first.
	TermBefore() uint64
	// Changed is the first index at which the last step may have changed the log, or 0.
	Changed() uint64
}

// Checker checks one execution. It examines only the server that took a step, and remembers earlier
// leaders and entries. Its verdict does not depend on the order of independent steps, because each
// property is checked at both of the events that can violate it together.
type Checker struct {
	names     []string
	leaders   map[uint64]leader // by term
	entries   map[[2]uint64]logEntry
	committed map[uint64]logEntry // by index
	highest   uint64              // the highest committed index
	commits   []uint64            // by server: the commit index that has been checked
	led       []bool              // by server: it was the leader after its last step
}

// logEntry is an entry that some server has stored.
type logEntry struct {
	term, hash uint64
	before     uint64 // the term of the entry before it
	in         uint64 // if committed: the term of the commit, which may be later than the entry's
	node       int
}

// leader is the server that was elected in a term, with its log at that moment.
type leader struct {
	node  int
	first uint64 // the index of the first entry of the log
	log   []logEntry
}

// lacks reports whether the leader lacked an entry when it was elected. Compacted entries count as
// present.
func (l *leader) lacks(index uint64, k logEntry) bool {
	if index < l.first {
		return false
	}
	i := index - l.first
	return i >= uint64(len(l.log)) || l.log[i].term != k.term || l.log[i].hash != k.hash
}

// New returns a checker for one execution.
func New(names []string) *Checker {
	n := len(names)
	return &Checker{names, map[uint64]leader{}, map[[2]uint64]logEntry{}, map[uint64]logEntry{}, 0, make([]uint64, n), make([]bool, n)}
}

// Clone returns an independent copy, for an invariant checker that implements node.Forkable.
func (c *Checker) Clone() *Checker {
	return &Checker{
		c.names, maps.Clone(c.leaders), maps.Clone(c.entries), maps.Clone(c.committed), c.highest,
		slices.Clone(c.commits), slices.Clone(c.led),
	}
}

// Causal implements node.Causal for an invariant checker that embeds a Checker.
func (c *Checker) Causal([]node.Action) bool { return true }

// Check checks server i after its step. restarted is true if the step was a start or a restart.
func (c *Checker) Check(i int, p Peer, restarted bool) *node.Violation {
	if restarted {
		c.commits[i], c.led[i] = 0, false
	}
	// A second leader in a term immediately appends conflicting entries. Election safety is checked
	// first, so that the cause is reported instead of that symptom.
	for _, check := range [...]func(int, Peer) *node.Violation{c.leader, c.logs, c.commit} {
		if v := check(i, p); v != nil {
			return v
		}
	}
	return nil
}

// logs checks log matching: an index and a term determine an entry and all entries before it.
func (c *Checker) logs(i int, p Peer) *node.Violation {
	from := p.Changed()
	if from == 0 {
		return nil
	}
	for index := max(from, p.First()); index <= p.Last(); index++ {
		term, hash := p.Entry(index)
		before := p.TermBefore()
		if index > p.First() {
			before, _ = p.Entry(index - 1)
		}
		id := [2]uint64{index, term}
		k, seen := c.entries[id]
		if !seen {
			c.entries[id] = logEntry{term: term, hash: hash, before: before, node: i}
		} else if k.hash != hash || k.before != before {
			return &node.Violation{
				Fingerprint: "log matching", Nodes: []int{k.node, i},
				Text: fmt.Sprintf("the logs of %s and %s differ at or before index %d, where both have term %d", c.names[k.node], c.names[i], index, term),
			}
		}
	}
	return nil
}

// commit checks state machine safety: no two servers commit different entries at an index.
func (c *Checker) commit(i int, p Peer) *node.Violation {
	for index := max(c.commits[i]+1, p.First()); index <= min(p.Commit(), p.Last()); index++ {
		term, hash := p.Entry(index)
		k, seen := c.committed[index]
		if !seen {
			k = logEntry{term: term, hash: hash, in: p.Term(), node: i} // a leader commits first
			c.committed[index] = k
			c.highest = max(c.highest, index)
			if v := c.laterLeaders(index, k); v != nil {
				return v
			}
		} else if k.term != term || k.hash != hash {
			return &node.Violation{
				Fingerprint: "state machine safety", Nodes: []int{k.node, i},
				Text: fmt.Sprintf("%s and %s have committed different entries at index %d", c.names[k.node], c.names[i], index),
			}
		}
	}
	c.commits[i] = max(c.commits[i], p.Commit())
	return nil
}

// leader checks election safety, and leader completeness: a leader has every entry that was
// committed in an earlier term.
func (c *Checker) leader(i int, p Peer) *node.Violation {
	led := c.led[i]
	c.led[i] = p.Leads()
	if !p.Leads() || led {
		return nil
	}
	term := p.Term()
	if other, ok := c.leaders[term]; ok && other.node != i {
		return &node.Violation{
			Fingerprint: "election safety", Nodes: []int{other.node, i},
			Text: fmt.Sprintf("%s and %s are leaders of term %d", c.names[other.node], c.names[i], term),
		}
	}
	l := leader{node: i, first: p.First()}
	for index := l.first; index <= p.Last(); index++ {
		t, h := p.Entry(index)
		l.log = append(l.log, logEntry{term: t, hash: h})
	}
	c.leaders[term] = l
	for index := l.first; index <= c.highest; index++ {
		if k, ok := c.committed[index]; ok && k.in < term && l.lacks(index, k) {
			return c.incomplete(term, l, index, k)
		}
	}
	return nil
}

// laterLeaders checks a newly committed entry against the leaders of later terms that were already
// elected, and reports the first that lacks it.
func (c *Checker) laterLeaders(index uint64, k logEntry) *node.Violation {
	first := uint64(0)
	for term, l := range c.leaders {
		if term > k.in && l.lacks(index, k) && (first == 0 || term < first) {
			first = term
		}
	}
	if first == 0 {
		return nil
	}
	return c.incomplete(first, c.leaders[first], index, k)
}

func (c *Checker) incomplete(term uint64, l leader, index uint64, k logEntry) *node.Violation {
	return &node.Violation{
		Fingerprint: "leader completeness", Nodes: []int{k.node, l.node},
		Text: fmt.Sprintf("%s leads term %d without the entry of index %d, which %s has committed", c.names[l.node], term, index, c.names[k.node]),
	}
}
