package guided

import (
	"math"
	"math/rand/v2"

	"molly/internal/runs/rounds"
)

// cell is one abstract value of a view, with a cheap state that has it.
type cell struct {
	key      uint64
	snapshot *snapshot
	cost     int32 // the least of all states that have entered it; see [costOf]
	size     int32 // the tuples of the value
	visits   int32 // the runs that have entered the cell, or started from it
	// A state that costs less than bar replaces the snapshot. It rises with each run from the cell, because
	// the cheapest state can be a dead end in a variable that the view lacks.
	bar int32
}

// view is a projection of the state on some variables.
type view struct {
	variables []int
	cells     []cell
	index     map[uint64]int32 // of the cells, by key
	capacity  int
}

// views is an [archive] whose cells are the abstract values of some variables.
// Its lanes get equal shares of the runs and of the memory:
// one has a view of the whole core, one has each pair from the core, and one each single variable. The
// coarse views reach far quickly, and the fine ones keep combinations that the others would merge.
type views struct {
	*abstraction
	lanes  [][]*view
	random *rand.Rand
	holdings
}

const (
	viewSequel   = 8
	laneCapacity = 1 << 14 // cells
	// The start of a run is the most promising of this many random cells of one view.
	tournament = 24
	// A cell gets about half as many visits for every 2 further tuples, or every 23 units of cost. Most
	// bugs show in a small state, and large states are far more numerous.
	sizePenalty = 0.3
	costPenalty = 0.03
)

func newViews(v *abstraction, random *rand.Rand) *views {
	var singles, pairs [][]int
	for i := range v.names {
		singles = append(singles, []int{i})
	}
	for i, first := range v.core {
		for _, second := range v.core[:i] {
			pairs = append(pairs, []int{first, second})
		}
	}
	a := &views{abstraction: v, random: random}
	for _, lists := range [][][]int{{v.core}, pairs, singles} {
		var lane []*view
		for _, list := range lists {
			lane = append(lane, &view{variables: list, index: map[uint64]int32{}, capacity: 1 + laneCapacity/len(lists)})
		}
		if lane != nil {
			a.lanes = append(a.lanes, lane)
		}
	}
	return a
}

func (c *cell) penalty() float64 {
	return sizePenalty*float64(c.size) + costPenalty*float64(c.cost)
}

// pick returns a small and cheap state in a rarely visited cell, or nil.
func (a *views) pick() *snapshot {
	v := oneOf(a.random, oneOf(a.random, a.lanes...)...)
	var best *cell
	least := math.Inf(1)
	for range min(tournament, len(v.cells)) {
		c := &v.cells[a.random.IntN(len(v.cells))]
		if score := math.Log(float64(c.visits)) + c.penalty(); score < least {
			best, least = c, score
		}
	}
	if best == nil {
		return nil
	}
	best.visits++
	best.bar++
	return best.snapshot
}

// enter records that a run has reached a cell. If its state is worth saving, enter returns the
// archive's cell. The snapshot of a new cell is nil.
func (a *views) enter(v *view, reached cell) *cell {
	if i, known := v.index[reached.key]; known {
		c := &v.cells[i]
		c.visits++
		if reached.cost >= c.bar {
			return nil
		}
		c.bar = reached.cost
		c.cost = min(c.cost, reached.cost)
		return c
	}
	reached.visits = 1
	reached.bar = reached.cost
	i := len(v.cells)
	if i < v.capacity {
		v.cells = append(v.cells, reached)
	} else {
		// Visits count against a cell too, so that a full view still moves on to new states.
		i = a.random.IntN(len(v.cells))
		old := &v.cells[i]
		if math.Log(float64(old.visits))+old.penalty() <= reached.penalty() {
			return nil
		}
		delete(v.index, old.key)
		a.release(old.snapshot)
		*old = reached
	}
	v.index[reached.key] = int32(i)
	return &v.cells[i]
}

func (a *views) resume(from *snapshot) { a.load(&from.state) }

func (a *views) offer(s *rounds.State, save func() *snapshot) (sequel int) {
	a.load(s)
	for _, lane := range a.lanes {
		for _, v := range lane {
			if !a.anyChanged(v.variables) {
				continue
			}
			key, size := a.hash(v.variables)
			c := a.enter(v, cell{key: key, size: int32(size), cost: int32(costOf(s))})
			if c == nil {
				continue
			}
			if c.snapshot == nil {
				sequel = viewSequel
			}
			a.release(c.snapshot)
			c.snapshot = a.hold(save())
		}
	}
	return sequel
}

func (a *views) usage() usage { return usage{a.work, a.tuples, len(a.symbols)} }
