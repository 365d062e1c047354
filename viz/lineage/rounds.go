package lineage

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"

	"molly/internal/base/numeral"
	"molly/viz"
)

// joinRounds merges nodes that differ only in time: goals with the same tuple, and steps with the
// same rule, conclusion and premises. It drops the steps that then form self-loops, because the
// times in the label already show the persistence.
func (f *folder) joinRounds() {
	r := &rounds{folder: f, parent: make([]int, len(f.Nodes)), class: make([]int, len(f.Nodes)), number: map[signature]int{}}
	r.lap = make([]int, len(f.Nodes))
	r.nested = map[signature]int{}
	r.classify()
	r.lap = r.laps()
	if slices.ContainsFunc(r.lap, func(lap int) bool { return lap > 0 }) {
		r.classify()
	}
	members := make([][]int, len(r.number))
	for i := range f.Nodes {
		if !f.gone[i] {
			members[r.class[i]] = append(members[r.class[i]], i)
		}
	}
	first := func(i int) int { return members[r.class[i]][0] }
	for _, list := range members {
		for _, i := range list[1:] {
			f.gone[i] = true
		}
		if len(list) > 1 {
			f.join(list)
		}
	}
	for i := range f.Nodes {
		if f.gone[i] {
			continue
		}
		n := &f.Nodes[i]
		var children []int
		for _, c := range n.Children {
			c = first(c)
			if back := n.Kind != viz.Goal && r.parent[i] >= 0 && c == first(r.parent[i]); !back && !slices.Contains(children, c) {
				children = append(children, c)
			}
		}
		n.Children = children
	}
	for k, root := range f.Roots {
		f.Roots[k] = first(root)
	}
	slices.Sort(f.Roots)
	f.Roots = slices.Compact(f.Roots)
	r.dropEmpty()
}

// rounds partitions the nodes into classes that differ only in time.
type rounds struct {
	*folder
	parent []int // of steps and leaves
	class  []int
	lap    []int             // see laps
	number map[signature]int // of the classes
	nested map[signature]int // of the steps and leaves below a step
}

// signature is equal for the nodes of a class.
type signature struct {
	kind               viz.GraphKind
	absent, cut, crash bool
	alike              string
	detail             string // the suffix of a goal, the label of a leaf, or the encoded premises of a step
	number             int    // the lap of a goal, or the index of a node that resembles no other
	above              int    // the class of the parent of a step or leaf
}

// numberOf numbers signatures in order of first use.
func numberOf(known map[signature]int, s signature) int {
	n, found := known[s]
	if !found {
		n = len(known)
		known[s] = n
	}
	return n
}

func (r *rounds) classify() {
	clear(r.number)
	for i := range r.Nodes {
		r.parent[i], r.class[i] = -1, -1
	}
	for i := range r.Nodes {
		if r.gone[i] {
			continue
		}
		for _, c := range r.Nodes[i].Children {
			if r.Nodes[c].Kind != viz.Goal {
				r.parent[c] = i
			}
		}
	}
	for i := range r.Nodes {
		if !r.gone[i] {
			r.classOf(i)
		}
	}
}

// classOf returns a node's class. A goal is classified by its tuple, and a step by its rule and the
// classes of its parent and premises.
func (r *rounds) classOf(i int) int {
	if r.class[i] >= 0 {
		return r.class[i]
	}
	key := r.signature(i)
	if r.Nodes[i].Kind != viz.Goal {
		key.above = -1
		if r.parent[i] >= 0 {
			key.above = r.classOf(r.parent[i])
		}
	}
	r.class[i] = numberOf(r.number, key)
	return r.class[i]
}

func (r *rounds) signature(i int) signature {
	n := &r.Nodes[i]
	s := signature{kind: n.Kind, absent: n.Absent, cut: n.Cut, crash: n.Crash, alike: n.Alike}
	switch {
	case n.Kind == viz.Leaf:
		s.detail = n.Label
	case n.Alike == "":
		s.number = i
	case n.Kind == viz.Goal:
		s.detail, s.number = n.Suffix, r.lap[i]
	default:
		s.detail = r.encodePremises(n)
	}
	return s
}

// encodePremises returns a key for the set of a step's children.
func (r *rounds) encodePremises(step *viz.GraphNode) string {
	below := make([]int, 0, 8)
	for _, c := range step.Children {
		if r.Nodes[c].Kind == viz.Goal {
			below = append(below, r.classOf(c))
		} else {
			below = append(below, -1-numberOf(r.nested, r.signature(c)))
		}
	}
	slices.Sort(below)
	key := make([]byte, 0, 32)
	for _, n := range slices.Compact(below) {
		key = binary.AppendVarint(key, int64(n))
	}
	return string(key)
}

// maxTitles limits the titles of a merged box.
const maxTitles = 8

// join merges some nodes into the first of them.
func (f *folder) join(list []int) {
	n := &f.Nodes[list[0]]
	n.Children = slices.Clip(n.Children) // the caller's graph has the same memory
	var titles []string
	for _, i := range list {
		m := &f.Nodes[i]
		f.times[list[0]] = append(f.times[list[0]], m.Time)
		if m.Kind == viz.Goal {
			for _, c := range m.Children {
				f.times[list[0]] = append(f.times[list[0]], f.held[c]...)
			}
		}
		titles = append(titles, m.Title)
		n.Given, n.Frontier = n.Given || m.Given, n.Frontier || m.Frontier
		n.Keeps = n.Keeps && m.Keeps
		n.Faults = union(n.Faults, m.Faults)
		if i != list[0] {
			n.Children = append(n.Children, m.Children...)
		}
	}
	slices.Sort(f.times[list[0]])
	f.times[list[0]] = slices.Compact(f.times[list[0]])
	n.Time = slices.Max(f.times[list[0]]) // keeps the roots on top
	if more := len(titles) - maxTitles; more > 1 {
		titles = append(titles[:maxTitles:maxTitles], fmt.Sprintf("and %d more", more))
	}
	n.Title = strings.Join(titles, "\n")
}

// dropEmpty removes the persistence steps that became self-loops.
func (r *rounds) dropEmpty() {
	for again := true; again; {
		again = false
		for i := range r.Nodes {
			n := &r.Nodes[i]
			if r.gone[i] {
				continue
			}
			kept := slices.DeleteFunc(slices.Clone(n.Children), func(c int) bool {
				step := &r.Nodes[c]
				return step.Keeps && len(step.Children) == 0
			})
			if len(kept) < len(n.Children) {
				again = true
				for _, c := range n.Children {
					if !slices.Contains(kept, c) {
						r.gone[c] = true
						n.Faults = union(n.Faults, r.Nodes[c].Faults)
					}
				}
				n.Children = kept
			}
		}
	}
}

// spans formats sorted times as ranges, or as a summary if there are more than three ranges.
func spans(times []int) string {
	text := numeral.Ranges(times)
	if strings.Count(text, ",") >= 3 {
		return fmt.Sprintf("%d…%d ×%d", times[0], times[len(times)-1], len(times))
	}
	return text
}
