package check

import "slices"

// infer adds the dependencies that a model forces but the reads do not show, and reports whether
// there were any. The graph must have no cycle that the model forbids.
func (c *txnChecker) infer(model Isolation) bool {
	if model == SnapshotIsolation && c.level == model {
		return c.inferCommits()
	}
	return !c.lists && model >= Serializable && c.inferVersions()
}

// inferVersions adds the edges that a serial order forces: no write lies between a read and the
// write that it observed. It reports whether it added any. The graph must be acyclic.
func (c *txnChecker) inferVersions() (added bool) {
	for k, reaches := range c.reachability(StrictSerializable) {
		before := func(a, b int) bool { return reaches(2*a, 2*b) }
		writers := c.writers(k)
		for _, r := range k.reads {
			if len(r.values) == 0 {
				continue
			}
			w := k.writer[r.values[0]]
			for _, other := range writers {
				switch {
				case other == w || other == r.txn:
				case before(w, other) && !before(r.txn, other):
					c.add(r.txn, other, readWrite)
					added = true
				case before(other, r.txn) && !before(other, w):
					c.add(other, w, writeWrite)
					added = true
				}
			}
		}
	}
	return added
}

// inferCommits orders the writers of each key, which cannot overlap under snapshot isolation. In
// follow, state 2t acts as the snapshot of transaction t and state 2t+1 as its commit.
func (c *txnChecker) inferCommits() (added bool) {
	for k, reaches := range c.reachability(SnapshotIsolation) {
		sees := func(t, writer int) bool { return reaches(2*writer+1, 2*t) }
		misses := func(t, writer int) bool { return reaches(2*t, 2*writer) || reaches(2*t, 2*writer+1) }
		readers := map[int][]int{} // by the writer of the version
		for _, r := range k.reads {
			if n := len(r.values); n > 0 {
				w := k.writer[r.values[n-1]]
				readers[w] = append(readers[w], r.txn)
			}
		}
		writers := c.writers(k)
		for _, first := range writers {
			seesFirst := func(t int) bool { return sees(t, first) }
			for _, second := range writers {
				forced := misses(first, second) || slices.ContainsFunc(readers[second], seesFirst)
				if first == second || !forced {
					continue
				}
				if !sees(second, first) {
					c.add(first, second, firstCommitter)
					added = true
				}
				for _, reader := range readers[first] {
					if reader != second && !misses(reader, second) {
						c.add(reader, second, readWrite)
						added = true
					}
				}
			}
		}
	}
	return added
}
