package sample

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/proof/trusted/sentset"
)

// maxListed limits the subgroup whose renamings are listed, because the search tests each guess under all of them.
const maxListed = 24

// Symmetry is a group of renamings of strings that seem to map runs to runs. It has every permutation within each of
// some classes. It is only a guess: the check of a proof does not use it. The universe is closed under it.
//
// Seven symmetric nodes have 5,040 renamings. So only a subgroup is listed, and after it the swaps that it lacks.
type Symmetry struct {
	// Images has, by listed renaming and tuple, the renamed tuple. Renaming 0 is the identity.
	Images  [][]uint16
	Inverse []int
	// Swaps has listed renamings that generate the group. It is nil if the whole group is listed.
	Swaps []int

	model     *sentset.Model
	renamings []renaming
	classes   classes
}

// classes maps each string that is symmetric to an earlier one to the first of its class.
type classes map[datalog.Value]datalog.Value

// swaps returns, in a fixed order, the renamings that exchange a string with the first of its class.
func (c classes) swaps() (list []renaming) {
	for _, v := range slices.SortedFunc(maps.Keys(c), datalog.Value.Compare) {
		list = append(list, renaming{v: c[v], c[v]: v})
	}
	return list
}

// Class returns the first value that is symmetric to one, which can be that value itself.
func (y *Symmetry) Class(v datalog.Value) datalog.Value { return renaming(y.classes).of(v) }

// Moves reports whether a value is symmetric to another.
func (y *Symmetry) Moves(v datalog.Value) bool {
	return slices.ContainsFunc(y.renamings, func(r renaming) bool { return r.of(v) != v })
}

// renaming has only the strings that it moves.
type renaming map[datalog.Value]datalog.Value

func (r renaming) of(v datalog.Value) datalog.Value {
	if image, moved := r[v]; moved {
		return image
	}
	return v
}

func (r renaming) tuple(t sentset.Tuple) sentset.Tuple {
	t.Args = slices.Clone(t.Args)
	for i, v := range t.Args {
		t.Args[i] = r.of(v)
	}
	return t
}

func (r renaming) then(next renaming) renaming {
	both := renaming{}
	for _, factor := range []renaming{r, next} {
		for v := range factor {
			if image := next.of(r.of(v)); image != v {
				both[v] = image
			}
		}
	}
	return both
}

func newSymmetry(m *sentset.Model, c classes) *Symmetry {
	listed, swaps := []renaming{{}}, c.swaps()
	var unlisted []renaming
	for _, swap := range swaps {
		if larger := generate(append(slices.Clip(listed), swap)); larger != nil {
			listed = larger
		} else {
			unlisted = append(unlisted, swap)
		}
	}
	listed = append(listed, unlisted...)
	y := &Symmetry{model: m, renamings: listed, classes: c, Images: make([][]uint16, len(listed))}
	for _, r := range listed {
		y.Inverse = append(y.Inverse, slices.IndexFunc(listed, func(s renaming) bool { return len(r.then(s)) == 0 }))
	}
	if unlisted == nil {
		return y
	}
	for _, swap := range swaps {
		y.Swaps = append(y.Swaps, slices.IndexFunc(listed, func(r renaming) bool { return maps.Equal(r, swap) }))
	}
	return y
}

// generate returns the group of some renamings, or nil if it is too large.
func generate(generators []renaming) []renaming {
	group := []renaming{{}}
	for i := 0; i < len(group); i++ {
		for _, g := range generators {
			product := group[i].then(g)
			if !slices.ContainsFunc(group, func(r renaming) bool { return maps.Equal(r, product) }) {
				group = append(group, product)
			}
		}
		if len(group) > maxListed {
			return nil
		}
	}
	return group
}

// Add adds a tuple to the universe, with its images and its older forms, and returns its index.
func (y *Symmetry) Add(t sentset.Tuple) uint16 {
	index := y.model.Add(t)
	for i := len(y.Images[0]); i < len(y.model.Universe); i++ {
		addOlder(y.model, y.model.Universe[i])
		for g, r := range y.renamings {
			y.Images[g] = append(y.Images[g], uint16(y.model.Add(r.tuple(y.model.Universe[i]))))
		}
	}
	return uint16(index)
}

// Value returns the image of a value under a renaming.
func (y *Symmetry) Value(v datalog.Value, renaming int) datalog.Value {
	return y.renamings[renaming].of(v)
}

// Renamed returns the image of a sample.
func (y *Symmetry) Renamed(s *Sample, renaming int) *Sample {
	if renaming == 0 {
		return s
	}
	return &Sample{State: y.rename(s.State, renaming), parent: s, renaming: renaming}
}

func (y *Symmetry) rename(s State, renaming int) State {
	images := NewBits(len(y.Images[renaming]))
	for _, tuple := range s {
		images.Add(int(y.Images[renaming][tuple]))
	}
	return images.state()
}
