package guided

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/runs/rounds"
)

// atoms follows a run, and describes its latest state by the atoms that hold.
type atoms struct {
	*vocabulary
	engine  *rounds.Engine
	digests map[rounds.Entry]*digest
	nodes   []*summary
	ghosts  *summary
	falls   []fall // snapshots share the list

	undelivered []feature // by RelID of a message
	twice       []feature // by atom: it holds at several nodes
	failures    feature

	// The atoms of this state and of the previous one: by node, then of the ghosts, and last of the
	// whole system.
	now, before []atomSet
	work        meter.Work
}

// fall records that the largest integer of a column has decreased, as when a log is truncated.
type fall struct {
	node int
	atom atom
}

func newAtoms(e *rounds.Engine, properties []datalog.RelID) *atoms {
	v := newVocabulary(e.Program, properties)
	a := &atoms{
		vocabulary: v, engine: e, digests: map[rounds.Entry]*digest{}, ghosts: v.newSummary(true),
		undelivered: make([]feature, len(e.Program.Relations)), twice: make([]feature, maxAtoms),
		now: make([]atomSet, len(e.Nodes)+2), before: make([]atomSet, len(e.Nodes)+2),
	}
	for range e.Nodes {
		a.nodes = append(a.nodes, v.newSummary(false))
	}
	return a
}

// resume begins to follow a run from a saved state.
func (a *atoms) resume(from *snapshot) {
	for i, node := range a.nodes { // a difference from the previous run is no fall
		a.summarize(node, from.state.Stored[i])
	}
	a.falls = from.falls
	a.advance(&from.state)
}

// advance describes the next state of the run.
func (a *atoms) advance(s *rounds.State) {
	a.now, a.before = a.before, a.now
	a.summarize(a.ghosts, s.Stored[len(s.Stored)-1])
	a.now[len(a.nodes)] = a.ghosts.own
	for i, node := range a.nodes {
		if a.summarize(node, s.Stored[i]) {
			a.noteFalls(i)
		}
	}
	for i, node := range a.nodes {
		a.now[i] = node.own
		a.compareWithGhosts(&a.now[i], node)
		a.compareWithPeers(&a.now[i], node)
		a.work += meter.Work(len(a.withGhosts)+len(a.columns)+len(a.nodes)*leastCore) / 16
	}
	for _, f := range a.falls {
		a.now[f.node].add(f.atom)
	}
	a.addUndelivered(s)
	a.describeSystem(s)
}

func (a *atoms) noteFalls(node int) {
	s := a.nodes[node]
	for i, n := range s.largest {
		if n >= s.previous[i] {
			continue
		}
		// Outside the core, relations are emptied routinely.
		c := a.columns[i]
		if n == absent && (!c.core || s.previous[i] <= 0) {
			continue
		}
		f := fall{node, a.atom(&c.fell, 1, c.core)}
		if !slices.Contains(a.falls, f) {
			a.falls = append(slices.Clip(a.falls), f)
		}
	}
}

// compareWithGhosts counts an empty column of the core as the smallest.
func (a *atoms) compareWithGhosts(set *atomSet, node *summary) {
	for i := range a.withGhosts {
		c := &a.withGhosts[i]
		own, ghost := node.largest[c.left], a.ghosts.largest[c.right]
		if ghost != absent && node.used[c.left] && (own != absent || c.core) {
			set.add(a.atom(&c.order, 1+cmp.Compare(own, ghost), c.core))
		}
	}
}

// compareWithPeers relates the core of a node to that of the others. It counts them up to two.
func (a *atoms) compareWithPeers(set *atomSet, node *summary) {
	for _, r := range a.relations {
		if !r.core || r.ghost {
			continue
		}
		if node.rows[r.index] != 0 {
			sharers, diverged := a.sharers(node, r.index)
			set.add(a.atom(&r.sharers, 2*min(sharers, 2)+min(diverged, 1), true))
		}
		for _, c := range r.columns {
			if node.used[c.index] {
				ahead, behind := a.rank(node, c.index)
				set.add(a.atom(&c.rank, 3*min(ahead, 2)+min(behind, 2), true))
			}
		}
	}
}

// sharers counts the peers that have all of a node's tuples, and those that have others instead.
func (a *atoms) sharers(node *summary, relation int) (sharers, diverged int) {
	for _, peer := range a.nodes {
		own, theirs := node.rows[relation], peer.rows[relation]
		switch {
		case peer == node:
		case own&^theirs == 0:
			sharers++
		case theirs&^own != 0:
			diverged++
		}
	}
	return sharers, diverged
}

// rank counts the peers that have a larger and a smaller integer in a column.
func (a *atoms) rank(node *summary, column int) (ahead, behind int) {
	for _, peer := range a.nodes {
		switch {
		case peer.largest[column] > node.largest[column]:
			ahead++
		case peer.largest[column] < node.largest[column] && peer.used[column]:
			behind++
		}
	}
	return ahead, behind
}

// addUndelivered adds the kinds of the messages that an asynchronous network still has.
func (a *atoms) addUndelivered(s *rounds.State) {
	a.work += meter.Work(len(s.Missing)) / 4
	for _, m := range s.Missing {
		kind := &a.undelivered[m.Bag.Entries[0].Relation]
		a.now[m.To].add(a.atom(kind, 0, false))
		failed := slices.ContainsFunc(s.Failures, func(f rounds.Failure) bool { return f.Node == m.From })
		if failed && a.aheadOfSender(m) {
			a.now[m.From].add(a.atom(kind, 1, true))
		}
	}
}

// aheadOfSender reports whether a message has an integer above all of that domain at its sender,
// which has thus forgotten it.
func (a *atoms) aheadOfSender(m *rounds.Message) bool {
	entry := m.Bag.Entries[0]
	if m.Bag.Note == nil {
		m.Bag.Note = a.engine.Tuples(entry)[0]
	}
	tuple, _ := m.Bag.Note.([]datalog.Value)
	for position, v := range tuple {
		if v.Number() <= 0 {
			continue
		}
		a.work += meter.Work(len(a.columns)) / 32
		stored, domain := int64(absent), a.domains[entry.Relation][position]
		for i, n := range a.nodes[m.From].largest {
			if n > stored && a.columns[i].domain == domain {
				stored = n
			}
		}
		if stored != absent && stored < v.Number() {
			return true
		}
	}
	return false
}

// describeSystem collects the atoms of the core that hold anywhere, and at several nodes.
func (a *atoms) describeSystem(s *rounds.State) {
	var anywhere, several atomSet
	last := len(a.now) - 1
	for node := range last {
		for i, word := range a.now[node][:a.last/64+1] {
			several[i] |= anywhere[i] & word
			anywhere[i] |= a.core[i] & word
		}
	}
	for _, x := range several.appendTo(make([]atom, 0, 128)) {
		anywhere.add(a.atom(&a.twice[x], 1, false))
	}
	anywhere.add(a.atom(&a.failures, min(len(s.Failures), maxFeatureValue), false))
	a.now[last] = anywhere
}
