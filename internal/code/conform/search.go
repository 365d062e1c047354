package conform

import (
	"container/heap"
	"math/bits"
	"slices"

	"molly/internal/runs/machine"
)

// search looks for spec steps that explain some consecutive events of a node. It is best-first within
// each event, and takes turns among the events, so that an infinite space in one of them does not
// keep it from revising the others. If it runs out of steps to try, there is no explanation.
//
// Invariant: every vertex ends a run of the spec node that explains all events before its level. If an
// explanation exists and none has been found, then one passes through a queued move. The first half
// makes a found path an explanation, and the second makes empty queues a proof. A vertex is therefore
// left unexpanded for only three reasons:
//
//   - It is dominated: another has the same position, has sent as much, and has as much in its inbox.
//     Sent messages can be lost and an inbox can be ignored, so having more never hurts.
//   - It is dead: an over-approximation of its future misses the code's state.
//   - It explains its event, and the next event allows the same steps.
//
// Priorities only order the moves. They affect how soon the search ends, but not its answer. A step that
// cannot be evaluated breaks the second half, so err rules out a proof. In a slice only the second half
// holds, so a slice can refute a history but not explain it.
type search struct {
	*history
	levels []level
	owed   []*machine.Packet // the messages of all events, in order
	slice  *machine.Slice    // if set, the search ignores everything outside it
	// prune enables the use of bounds to discard states, which is slow but makes spaces finite.
	prune bool

	visited  map[position][]*vertex
	vertices []*vertex
	masks    map[*machine.Outcome]bitset
	steps    int
	end      *vertex
	err      error // the first step that could not be evaluated
}

// level is the part of a search that explains one event.
type level struct {
	observation
	goal  []*machine.Set
	owed  int // the length of the prefix of search.owed that must be sent by its end
	queue queue
}

// position is a state during one event.
type position struct {
	level int
	state *machine.State
}

// vertex is a position and the path to it.
type vertex struct {
	position
	said     bitset // indexes search.owed
	own      inbox
	distance int // the number of tuples by which it differs from the code
	cost     int // of the steps since the distance last fell
	resume   int // the index of the event's tuple to try first, so that a batch is handled in order
	parent   *vertex
	input    *machine.Packet
	outcome  *machine.Outcome // nil if the vertex begins an event
}

// bitset is immutable, and nil is empty.
type bitset []uint64

func (b bitset) has(i int) bool { return i/64 < len(b) && b[i/64]&(1<<(i%64)) != 0 }

func (b bitset) within(other bitset) bool {
	for i, word := range b {
		if other == nil || word&^other[i] != 0 {
			return false
		}
	}
	return true
}

func (b bitset) union(other bitset) bitset {
	if other.within(b) {
		return b
	} else if b.within(other) {
		return other
	}
	b = slices.Clone(b)
	for i := range b {
		b[i] |= other[i]
	}
	return b
}

// move is the next input to try at a vertex.
type move struct {
	priority, order int
	from            *vertex
	input           int // indexes the inputs; see search.input
}

type queue []move

func (q queue) Len() int      { return len(q) }
func (q queue) Swap(i, j int) { q[i], q[j] = q[j], q[i] }
func (q queue) Less(i, j int) bool {
	return q[i].priority < q[j].priority || (q[i].priority == q[j].priority && q[i].order < q[j].order)
}

// Push and Pop only complete heap.Interface: they would allocate for each move.
func (q *queue) Push(any) {}
func (q *queue) Pop() any { return nil }

func (q *queue) push(m move) {
	*q = append(*q, m)
	heap.Fix(q, len(*q)-1)
}

func (q *queue) pop() move {
	m, last := (*q)[0], len(*q)-1
	q.Swap(0, last)
	*q = (*q)[:last]
	if last > 0 {
		heap.Fix(q, 0)
	}
	return m
}

// searchLatest begins a search that extends the current explanation to the latest event.
func (h *history) searchLatest(o observation) *search {
	return h.newSearch([]observation{o}, h.state, h.own, nil)
}

// searchHistory begins a search for a new explanation of all events. The slice can be nil.
func (h *history) searchHistory(slice *machine.Slice) *search {
	return h.newSearch(h.events, h.m.At(h.m.Start(h.node), h.events[0].time), nil, slice)
}

// newSearch begins a search from a state that has entered the first event.
func (h *history) newSearch(events []observation, start *machine.State, own inbox, slice *machine.Slice) *search {
	s := &search{history: h, slice: slice, visited: map[position][]*vertex{}, levels: make([]level, len(events))}
	for i, o := range events {
		for _, p := range o.sends {
			if slice == nil || slice.Decides(p) {
				s.owed = append(s.owed, p)
			}
		}
		s.levels[i] = level{observation: o, goal: s.restrict(o.state.view), owed: len(s.owed)}
	}
	s.visit(vertex{position: position{0, start}, own: own})
	return s
}

func (s *search) restrict(view []*machine.Set) []*machine.Set {
	if s.slice == nil {
		return view
	}
	view = slices.Clone(view)
	for i, id := range s.spec.Observed {
		view[i] = s.slice.Restrict(id, view[i])
	}
	return view
}

// run continues until the search has tried a total number of steps. It returns the end of an
// explanation, or nil.
func (s *search) run(limit int) *vertex {
	for s.end == nil && s.steps < limit && !s.exhausted() {
		// Short searches ignore the context, so that an interrupted command can still replay its result.
		if s.steps > shortSteps && s.ctx.Err() != nil {
			break
		}
		for i := range s.levels {
			if l := &s.levels[i]; len(l.queue) > 0 && s.end == nil {
				s.try(l, l.queue.pop())
			}
		}
	}
	return s.end
}

func (s *search) exhausted() bool {
	for i := range s.levels {
		if len(s.levels[i].queue) > 0 {
			return false
		}
	}
	return true
}

// refuted reports whether the search has shown that there is no explanation.
func (s *search) refuted() bool { return s.end == nil && s.err == nil && s.exhausted() }

// input returns the i-th input to try at a vertex: nothing, the tuples of the event, the node's
// own messages, the may facts that are due, and then the older tuples, newest first. That is the order
// in which code is likely to use them.
func (s *search) input(v *vertex, i int) (p *machine.Packet, ok bool) {
	l, due := &s.levels[v.level], s.m.Due(v.state)
	if len(v.own) > 0 {
		due = slices.Concat(v.own, due)
	}
	switch n := len(l.fresh); {
	case i == 0:
		return nil, true
	case i <= n:
		return l.fresh[(v.resume+i-1)%n], true
	case i <= n+len(due):
		return due[i-1-n], true
	case i <= n+len(due)+l.heard:
		return s.heard[l.heard-(i-n-len(due))], true
	}
	return nil, false
}

// Weights of the priority of a move. A step also costs the logarithm of its input's index. Distance
// weighs most, because most steps of a batch each remove a difference. Steps are not free, because a
// hidden counter could otherwise run forever at the same distance.
const (
	tupleCost = 6
	stepCost  = 2
)

func (s *search) enqueue(v *vertex, input, order int) {
	priority := tupleCost*v.distance + v.cost + bits.Len(uint(input))
	s.levels[v.level].queue.push(move{priority, order, v, input})
}

// try takes one step, and queues the vertex again for its next input. A node can have heard thousands
// of tuples, so expanding a vertex with all of them at once would waste most of the steps.
func (s *search) try(l *level, m move) {
	v := m.from
	in, ok := s.input(v, m.input)
	for ok && in != nil && s.slice != nil && !s.slice.Reads(in) {
		m.input++
		in, ok = s.input(v, m.input)
	}
	if !ok {
		return
	}
	s.steps++
	s.enqueue(v, m.input+1, s.steps)
	outcomes, err := s.m.Step(v.state, in)
	if err != nil {
		s.fail(err)
		return
	}
	resume := v.resume
	if m.input <= len(l.fresh) {
		resume += m.input
	}
	for _, o := range outcomes {
		s.visit(vertex{
			resume: resume, own: v.own.after(in, o),
			position: position{v.level, o.Next}, said: v.said.union(s.mask(o)),
			cost: v.cost + stepCost + bits.Len(uint(m.input)), parent: v, input: in, outcome: o,
		})
	}
}

func (s *search) fail(err error) {
	if s.err == nil {
		s.err = err
	}
}

// mask returns the owed messages that a step sends.
func (s *search) mask(o *machine.Outcome) (mask bitset) {
	if o.Silent() || s.owed == nil {
		return nil
	}
	if mask, known := s.masks[o]; known {
		return mask
	}
	for i, p := range s.owed {
		if s.m.Sends(o, p) {
			if mask == nil {
				mask = make(bitset, (len(s.owed)+63)/64)
			}
			mask[i/64] |= 1 << (i % 64)
		}
	}
	if len(s.levels) > 1 {
		if s.masks == nil {
			s.masks = map[*machine.Outcome]bitset{}
		}
		s.masks[o] = mask
	}
	return mask
}

// visit adds a vertex, unless an earlier one dominates it.
func (s *search) visit(next vertex) {
	if s.slice != nil {
		next.state = s.slice.Project(next.state)
		next.own = slices.DeleteFunc(slices.Clone(next.own), func(p *machine.Packet) bool { return !s.slice.Reads(p) })
	}
	others := s.visited[next.position]
	dominates := func(other *vertex) bool { return next.said.within(other.said) && next.own.within(other.own) }
	if s.end != nil || slices.ContainsFunc(others, dominates) {
		return
	}
	v := new(next)
	s.visited[v.position] = append(others, v)
	view, err := s.m.View(v.state)
	if err != nil {
		s.fail(err)
		return
	}
	view, l := s.restrict(view), &s.levels[v.level]
	v.distance = s.distance(l, view, v.said)
	s.vertices = append(s.vertices, v)
	if v.outcome != nil && v.distance < v.parent.distance {
		v.cost = 0 // a long batch that makes progress must not lose its turn
	}
	if v.distance > 0 {
		if !s.dead(l, v, view) {
			s.enqueue(v, 0, -s.steps)
		}
		return
	}
	if v.level+1 == len(s.levels) {
		s.end = v
		return
	}
	following := &s.levels[v.level+1].observation
	if !following.continues(&l.observation) {
		s.enqueue(v, 0, -s.steps) // further steps cannot wait until after a restart, or until a later time
	}
	state, own := s.enter(following, v.state, v.own)
	s.visit(vertex{position: position{v.level + 1, state}, said: v.said, own: own, parent: v})
}

// distance counts the differences from the code that are not waived. It is 0 if the event is explained.
func (s *search) distance(l *level, view []*machine.Set, said bitset) (n int) {
	for i := range l.owed {
		if !said.has(i) {
			n++
		}
	}
	for i, have := range view {
		if !s.mayHave[i] {
			n += l.goal[i].Extra(have)
		}
		if !s.mayLack[i] {
			n += have.Extra(l.goal[i])
		}
	}
	return n
}

// boundsCost is the number of steps that one computation of bounds counts as.
const boundsCost = 20

// dead reports whether no steps lead from a vertex to the view of its event.
func (s *search) dead(l *level, v *vertex, view []*machine.Set) bool {
	goal := machine.Goal{Heard: s.heard[:l.heard], View: l.state.view, Loose: s.loose}
	if s.m.Overshoots(view, &goal) {
		return true
	}
	if !s.prune || v.outcome == nil {
		return false
	}
	// Bounds are worth computing only after a step that has added a tuple that the code lacks.
	before, _ := s.m.View(v.parent.state) // the parent has a distance
	strays := false
	for i := range view {
		strays = strays || (view[i] != before[i] && view[i].Extra(l.goal[i]) > before[i].Extra(l.goal[i]))
	}
	if !strays {
		return false
	}
	s.steps += boundsCost
	goal.Heard = append(slices.Clip(goal.Heard), v.own...)
	bounds, ok := s.m.Bound(v.state, sets(goal.Heard, l.state.view))
	if !ok {
		return false
	}
	_, verdict := s.m.Advance(bounds, &goal)
	return verdict == machine.Impossible
}
