package sample

import (
	"maps"
	"slices"

	"molly/datalog"
	"molly/internal/induction/sentset"
)

// maxRenamings limits a group, because each lemma has a copy for each of its elements.
const maxRenamings = 24

// Symmetry is a group of renamings of strings that seem to map runs to runs. It is only a guess: the
// check of a proof does not use it. The universe is closed under it.
type Symmetry struct {
	// Images has, by renaming and tuple, the renamed tuple. Renaming 0 is the identity.
	Images  [][]uint16
	Inverse []int

	model     *sentset.Model
	renamings []renaming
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

func newSymmetry(m *sentset.Model, group []renaming) *Symmetry {
	y := &Symmetry{model: m, renamings: group, Images: make([][]uint16, len(group))}
	for _, r := range group {
		y.Inverse = append(y.Inverse, slices.IndexFunc(group, func(s renaming) bool { return len(r.then(s)) == 0 }))
	}
	return y
}

// guessGroup takes two strings to be symmetric if the first round treats them alike, and so do the
// rules. Package symmetry is stricter: it rejects an order of names even if that only breaks ties.
func guessGroup(first *sentset.System) []renaming {
	tuples, keys, names := firstTuples(first), map[string]bool{}, map[datalog.Value]bool{}
	for _, t := range tuples {
		keys[t.Key()] = true
		for _, v := range t.Args {
			names[v] = v.Type() == datalog.Text
		}
	}
	excludeConstants(first.Model, names)
	maps.DeleteFunc(names, func(_ datalog.Value, free bool) bool { return !free })
	sorted := slices.SortedFunc(maps.Keys(names), datalog.Value.Compare)
	group := []renaming{{}}
	for i, b := range sorted {
		for _, a := range sorted[:i] {
			swap := renaming{a: b, b: a}
			if slices.ContainsFunc(tuples, func(t sentset.Tuple) bool { return !keys[swap.tuple(t).Key()] }) {
				continue
			}
			if larger := generate(append(slices.Clip(group), swap)); larger != nil {
				group = larger
			}
		}
	}
	return group
}

// firstTuples lists the nodes, the inputs and the possible tuples of a round.
func firstTuples(s *sentset.System) (list []sentset.Tuple) {
	for _, name := range s.Model.Nodes {
		list = append(list, sentset.Tuple{Kind: sentset.Running, Args: []datalog.Value{datalog.String(name)}})
	}
	for _, in := range s.Inputs {
		list = append(list, in.Tuple)
	}
	for id := range datalog.RelID(len(s.Model.Program.Relations)) {
		breaksTies := s.Model.Program.Relations[id].Purpose == datalog.RejectedHelper
		if breaksTies || !s.Model.Tracks(id) {
			continue
		}
		for _, f := range s.Tuples(id) {
			list = append(list, sentset.Tuple{Kind: sentset.Stored, Relation: id, Args: f.Args})
		}
	}
	return list
}

// excludeConstants unmarks the strings that some rule names.
func excludeConstants(m *sentset.Model, names map[datalog.Value]bool) {
	for _, r := range m.Program.Rules {
		for _, h := range r.Head.Args {
			names[h.Term.Value] = false
		}
		for _, l := range r.Body {
			for _, t := range append([]datalog.Term{l.Left, l.Right}, l.Atom.Args...) {
				names[t.Value] = false
			}
		}
	}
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
		if len(group) > maxRenamings {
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
