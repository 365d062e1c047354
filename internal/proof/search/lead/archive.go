package lead

import (
	"cmp"
	"math/rand/v2"
	"slices"

	"molly/internal/runs/rounds"
)

// archive has the saved states of the runs that follow one plan.
type archive struct {
	cells  map[uint64]*cell
	levels []level // the highest score first
}

type level struct {
	score int
	cells []*cell
}

type cell struct {
	state rounds.State
	at    position
	picks int
}

// save keeps a state, unless an earlier one has the same key.
func (a *archive) save(s *rounds.State, at position, score int, key uint64) {
	c := a.cells[key]
	if c == nil {
		c = &cell{}
		a.cells[key] = c
		i, found := slices.BinarySearchFunc(a.levels, score, func(l level, n int) int { return cmp.Compare(n, l.score) })
		if !found {
			a.levels = slices.Insert(a.levels, i, level{score: score})
		}
		a.levels[i].cells = append(a.levels[i].cells, c)
	} else if c.state.Time < s.Time {
		return
	}
	c.state.Set(s)
	c.at = at.clone()
}

// pick prefers high scores. It picks low ones too, because a run can be doomed long before it stalls.
func (a *archive) pick(r *rand.Rand) *cell {
	cells := a.levels[r.IntN(1+r.IntN(len(a.levels)))].cells
	c := oneOf(r, cells...)
	if other := oneOf(r, cells...); other.picks < c.picks {
		c = other
	}
	c.picks++
	return c
}
