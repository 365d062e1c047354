package guided

import (
	"math"
	"math/rand/v2"

	"molly/internal/base/meter"
	"molly/internal/runs/rounds"
)

// pairs is an [archive] whose cells are pairs of atoms that hold at one node or, for the core,
// anywhere. One state covers thousands of pairs, so the archive stays small enough to continue each
// state many times, although the atoms see all variables.
type pairs struct {
	holdings
	atoms         *atoms
	random        *rand.Rand
	local, global [maxAtoms]*pairRow
	cells         []pair    // the first is unused
	seeds         [][]*seed // by level
	runs          int

	// Of the state that is being offered.
	level int
	seed  *seed // nil unless it has a new pair
}

// pairRow has the pairs of one atom, by their other atom.
type pairRow struct {
	// A state below the level levels-closed can still change the pair. Most cannot.
	closed [maxAtoms]uint8
	cell   [maxAtoms]int32
}

// pair is a cell.
type pair struct {
	seed   *seed // the first state of the least level that has it
	level  uint8
	hits   uint8 // how often runs have entered it at that level; 0 once it is common
	weight uint8
}

// seed is a saved state.
type seed struct {
	*snapshot
	worth int // the sum for its pairs
	runs  int
}

const (
	levels         = 32
	roundsPerLevel = 12
	pairSequel     = 4
	coreWeight     = 6 // of an atom
	// A pair is common once it has a hit for every runsPerHit runs, or maxHits.
	runsPerHit = 400
	maxHits    = 16

	levelsPerPick = 3
	worthPower    = 0.85
	levelPenalty  = 0.2
)

// levelOf is a coarse [costOf]. An event counts twice if it leaves fewer for the rest of the run.
func levelOf(s *rounds.State) int {
	return min(s.Events+s.Limited()+s.Time/roundsPerLevel, levels-1)
}

func newPairs(a *atoms, random *rand.Rand) *pairs {
	return &pairs{atoms: a, random: random, cells: make([]pair, 1)}
}

func (p *pairs) usage() usage { return usage{work: p.atoms.work, tuples: p.tuples} }

func (p *pairs) resume(from *snapshot) {
	p.runs++
	p.atoms.resume(from)
}

func (p *pairs) offer(s *rounds.State, save func() *snapshot) (sequel int) {
	a := p.atoms
	a.advance(s)
	p.level, p.seed = levelOf(s), nil
	last := len(a.now) - 1
	for i := range last {
		p.enter(&p.local, &a.now[i], &a.before[i])
	}
	p.enter(&p.global, &a.now[last], &a.before[last])
	if p.seed == nil {
		return 0
	}
	p.seed.snapshot = p.hold(save())
	p.seed.falls = a.falls
	for len(p.seeds) <= p.level {
		p.seeds = append(p.seeds, nil)
	}
	p.seeds[p.level] = append(p.seeds[p.level], p.seed)
	return pairSequel
}

// enter counts the pairs that have begun to hold.
func (p *pairs) enter(rows *[maxAtoms]*pairRow, now, before *atomSet) {
	var fresh, old atomSet
	for i := range now {
		fresh[i], old[i] = now[i]&^before[i], now[i]&before[i]
	}
	if fresh == (atomSet{}) {
		return
	}
	list := fresh.appendTo(make([]atom, 0, 256))
	count := len(list)
	list = old.appendTo(list)
	p.atoms.work += meter.Work((count+2)*len(list)) / 64
	headroom := uint8(levels - p.level)
	for i, x := range list[:count] {
		closed := &rowOf(rows, x).closed
		for _, y := range list[i:] {
			if closed[y] < headroom {
				p.hit(rows, x, y)
			}
		}
	}
}

func rowOf(rows *[maxAtoms]*pairRow, x atom) *pairRow {
	if rows[x] == nil {
		rows[x] = &pairRow{}
	}
	return rows[x]
}

// hit counts a pair that is rare at the current level, or new.
func (p *pairs) hit(rows *[maxAtoms]*pairRow, x, y atom) {
	p.atoms.work++
	row, mirror := rows[x], rowOf(rows, y)
	if row.cell[y] == 0 {
		row.cell[y] = int32(len(p.cells))
		mirror.cell[x] = row.cell[y]
		p.cells = append(p.cells, pair{level: levels, weight: p.weight(x) * p.weight(y)})
	}
	c := &p.cells[row.cell[y]]
	if c.seed != nil {
		c.seed.worth -= c.worth()
	}
	if p.level < int(c.level) {
		if p.seed == nil {
			p.seed = &seed{}
		}
		*c = pair{seed: p.seed, level: uint8(p.level), weight: c.weight}
	}
	c.hits++
	row.closed[y] = levels - c.level - 1
	if int(c.hits) >= min(2+p.runs/runsPerHit, maxHits) {
		c.hits = 0
		row.closed[y]++
	}
	mirror.closed[x] = row.closed[y]
	c.seed.worth += c.worth()
}

func (p *pairs) weight(x atom) uint8 {
	if p.atoms.core.has(x) {
		return coreWeight
	}
	return 1
}

// worth falls with the square of the hits.
func (c *pair) worth() int {
	weight, hits := int(c.weight), int(c.hits)
	if hits == 0 {
		return weight
	}
	return weight * (1 + maxHits*maxHits/(hits*hits))
}

// pick holds a tournament among the seeds of a few random levels, so that crowded levels do not take
// all runs.
func (p *pairs) pick() *snapshot {
	if len(p.seeds) == 0 {
		return nil
	}
	p.atoms.work += 2 * tournament
	var best *seed
	least := math.Inf(1)
	// Each pair has a seed, so some level has one.
	for drawn := 0; drawn < levelsPerPick || best == nil; drawn++ {
		level := p.random.IntN(len(p.seeds))
		for range tournament / levelsPerPick {
			s := p.draw(level)
			if s == nil {
				break
			}
			if score := s.score(level); score < least {
				best, least = s, score
			}
		}
	}
	best.runs++
	return best.snapshot
}

// score is low for a state of a low level that has many rare pairs, and has had few runs.
func (s *seed) score(level int) float64 {
	return math.Log(float64(1+s.runs)) - worthPower*math.Log(float64(s.worth)) + levelPenalty*float64(level)
}

// draw returns a random seed of a level, or nil. It drops those that have lost all their pairs.
func (p *pairs) draw(level int) *seed {
	for list := p.seeds[level]; len(list) > 0; list = p.seeds[level] {
		i, last := p.random.IntN(len(list)), len(list)-1
		if list[i].worth > 0 {
			return list[i]
		}
		p.release(list[i].snapshot)
		list[i] = list[last]
		list[last] = nil
		p.seeds[level] = list[:last]
	}
	return nil
}
