package reduce

import (
	"slices"

	"molly/explore/schedule"
	"molly/node"
)

// run is an execution of Alg. 1 (TFB). It shares a prefix with its parent, so common prefixes are
// stored once.
type run struct {
	parent *run
	length int           // of the shared prefix
	own    []node.Action // the actions after the prefix
}

// do replays a prefix of the execution exactly.
func (p *run) do(w *node.World, length int) {
	if p.parent != nil {
		p.parent.do(w, min(length, p.length))
	}
	for i := p.length; i < length; i++ {
		if _, err := w.Do(p.own[i-p.length]); err != nil {
			panic("cannot replay an execution: " + err.Error())
		}
	}
}

// point is a backtrack point, where another message of the same type could have been delivered.
type point struct {
	run          *run
	length       int     // of the execution before it
	item         node.ID // the other message
	prefix       uint64  // a hash of the execution before it, and the other message
	stageIndexes []int   // the stage indexes of the steps up to and including the delivery
	rest         []step  // the steps expected after it
}

// backtracking is Alg. 1 for one set of events. The first execution follows the expected steps.
// Each later one branches from an earlier one at a delivery, delivers another pending message with
// the same receiver and type, and then follows the remaining steps.
type backtracking struct {
	reduction *reduction
	points    []point
	seen      map[uint64]bool // prefixes of executions
	items     []*node.Item
}

// withoutBacktracking minimizes with one schedule per event set: first as STSSched does, which TFB
// extends, and then with matching by type alone. Backtracking multiplies the cost of every failed
// test, so it would spend the budget while the trace is still long.
func (r *reduction) withoutBacktracking() {
	schedules, all := r.options.Schedules, r.options.Levels
	r.options.Schedules = 1
	strict := slices.DeleteFunc(slices.Clone(all), func(l schedule.Level) bool { return l == schedule.Type })
	for _, levels := range slices.CompactFunc([][]schedule.Level{strict, all}, slices.Equal) {
		r.attempt.matcher.Levels = levels
		if len(levels) > 0 {
			r.removeCoarsely()
			r.alternate()
			clear(r.failed)
		}
	}
	r.options.Schedules = schedules
}

// backtrack tries up to Options.Schedules schedules of the steps, and reports whether one
// reproduces the violation.
func (r *reduction) backtrack(steps []step) bool {
	b := &backtracking{reduction: r, seen: map[uint64]bool{}}
	r.attempt.begin()
	if b.follow(&run{}, 0, nil, steps) {
		return true
	}
	for n := 1; n < r.options.Schedules && len(b.points) > 0 && !r.stopped(); {
		p := b.points[0]
		b.points = b.points[1:]
		if b.seen[p.prefix] {
			continue
		}
		n++
		r.attempt.begin()
		p.run.do(r.attempt.world, p.length)
		branch := &run{parent: p.run, length: p.length, own: []node.Action{{Kind: node.Deliver, Item: p.item}}}
		if _, err := r.attempt.world.Do(branch.own[0]); err != nil {
			panic("a message that was pending is not: " + err.Error())
		}
		b.seen[p.prefix] = true
		if b.follow(branch, p.prefix, p.stageIndexes, p.rest) {
			return true
		}
	}
	return false
}

// follow continues a run with the expected steps, and records its backtrack points.
func (b *backtracking) follow(at *run, prefix uint64, stageIndexes []int, steps []step) bool {
	w := b.reduction.attempt.world
	b.reduction.countExecution()
	events := len(w.Events())
	note := func(i int) {
		for _, e := range w.Events()[events:] { // the previous step, if it was executed
			at.own = append(at.own, e.Action)
			prefix = node.Combine(prefix, uint64(e.ID))
			b.seen[prefix] = true
			stageIndexes = append(stageIndexes, steps[i-1].stageIndex)
		}
		events = len(w.Events())
		b.branch(at, prefix, stageIndexes, steps[i:])
	}
	if w.Violation() == nil {
		if done := b.reduction.attempt.follow(steps, note); len(w.Events()) > events {
			stageIndexes = append(stageIndexes, steps[done[len(done)-1]].stageIndex)
		}
	}
	if !b.reduction.attempt.fails() {
		return false
	}
	// Delta debugging is under way, and its groups refer to the old positions.
	list := stepsOf(w.Events())
	for i, stageIndex := range stageIndexes {
		list[i].stageIndex = stageIndex
	}
	b.reduction.adopt(list)
	return true
}

// branch records a backtrack point for each other message with the first step's receiver and type
// whose bytes differ from the matched message's, or from the expected bytes if none matched.
func (b *backtracking) branch(at *run, prefix uint64, stageIndexes []int, steps []step) {
	s := &steps[0]
	if s.Action.Kind != node.Deliver {
		return // a node has one timer of a type at most
	}
	w := b.reduction.attempt.world
	chosen, bytes := b.reduction.attempt.matcher.Find(w, &s.Step), s.Key.Bytes
	if chosen != nil {
		bytes = chosen.Keys().Bytes
	}
	b.items = w.Enabled(b.items[:0])
	for _, it := range b.items {
		if it.Timer || it == chosen || it.To != s.To || it.Type != s.Type || it.Keys().Bytes == bytes {
			continue
		}
		b.points = append(b.points, point{
			run: at, length: len(w.Events()), item: it.ID, prefix: node.Combine(prefix, uint64(it.ID)), rest: steps[1:],
			stageIndexes: append(slices.Clip(stageIndexes), s.stageIndex),
		})
	}
}
