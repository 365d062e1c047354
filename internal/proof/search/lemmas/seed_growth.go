package lemmas

import (
	"math/bits"
	"slices"

	"molly/dedalus/datalog"
)

// A lemma for three servers can read "s1 is not elected while s2 and s3 have sent it no vote". For five, the same
// cube is false. There s2 and s3 stand for a set of nodes, which must grow with a majority: any three nodes.
//
// So the nodes of a cube are divided into fixed and counted ones. The literals about a counted node form a case, and
// the grown lemma forbids the other literals together with some number of nodes that each satisfy one of the cases.

// maxNamed limits the nodes of a cube that is grown, because each subset of them is a candidate.
const maxNamed = 6

// template is a cube whose counted nodes are variables.
type template struct {
	fixed  []seedLiteral
	cases  []nodeCase
	others []datalog.Value // the nodes of the role that the fixed literals do not name, ordered by their classes
}

// nodeCase has the literals that name one counted node.
type nodeCase struct {
	node     datalog.Value
	literals []seedLiteral
}

// at returns the literals for another node.
func (c nodeCase) at(node datalog.Value) []seedLiteral {
	literals := slices.Clone(c.literals)
	for i := range literals {
		literals[i].Args = slices.Clone(literals[i].Args)
		for k, v := range literals[i].Args {
			if v == c.node {
				literals[i].Args[k] = node
			}
		}
	}
	return literals
}

// grow adopts a cube as it is or, failing that, with the fewest further nodes with which no sample satisfies it. A
// set can grow like a majority, like the nodes outside a majority, or like the whole role.
func (w *sower) grow(x *seed) {
	literals := w.translate(x)
	if c, possible := w.cubeOf(literals); !possible || w.adoptAll(x, []cube{c}) {
		return
	}
	named := slices.DeleteFunc(slices.Clone(w.role), func(node datalog.Value) bool { return !names(literals, node) })
	if len(named) > maxNamed {
		return
	}
	size := len(w.role)
	old := size - (len(w.sampler.System.Model.Nodes) - len(x.from.nodes))
	growths := []int{size/2 - old/2, (size+1)/2 - (old+1)/2, size - old}
	slices.Sort(growths)
	for _, growth := range slices.Compact(growths) {
		if growth > 0 && w.growBy(x, literals, named, growth) {
			return
		}
	}
}

// growBy tries each subset of the named nodes as the counted ones, and reports whether one has given lemmas. Those
// imply the lemmas of its own subsets.
func (w *sower) growBy(x *seed, literals []seedLiteral, named []datalog.Value, growth int) bool {
	var adopted []uint
	for counted := uint(1)<<len(named) - 1; counted > 0; counted-- {
		if slices.ContainsFunc(adopted, func(more uint) bool { return more&counted == counted }) {
			continue
		}
		t, separable := w.templateOf(literals, named, counted)
		if !separable {
			continue
		}
		if cubes := w.instances(t, bits.OnesCount(counted)+growth); cubes != nil && w.adoptAll(x, cubes) {
			adopted = append(adopted, counted)
		}
	}
	return adopted != nil
}

func names(literals []seedLiteral, node datalog.Value) bool {
	return slices.ContainsFunc(literals, func(l seedLiteral) bool { return slices.Contains(l.Args, node) })
}

// templateOf counts the named nodes whose bit is set. It reports false if a literal names two of them.
func (w *sower) templateOf(literals []seedLiteral, named []datalog.Value, counted uint) (t template, separable bool) {
	t.fixed = slices.Clone(literals)
	for i, node := range named {
		if counted>>i&1 == 0 {
			continue
		}
		if slices.ContainsFunc(t.cases, func(c nodeCase) bool { return names(c.literals, node) }) {
			return t, false
		}
		isAbout := func(l seedLiteral) bool { return slices.Contains(l.Args, node) }
		own := nodeCase{node, slices.DeleteFunc(slices.Clone(t.fixed), func(l seedLiteral) bool { return !isAbout(l) })}
		t.fixed, t.cases = slices.DeleteFunc(t.fixed, isAbout), append(t.cases, own)
	}
	for _, node := range w.role {
		i := slices.Index(named, node)
		if i < 0 || counted>>i&1 == 1 {
			t.others = append(t.others, node)
		}
	}
	return t, true
}

// instances returns the cubes in which some number of the other nodes satisfy a case, one for each orbit.
func (w *sower) instances(t template, count int) (cubes []cube) {
	fixed, possible := w.cubeOf(t.fixed)
	if !possible {
		return nil
	}
	choices := make([][]cube, len(t.others)) // by node: the distinct cubes of its cases
	for i, node := range t.others {
		for _, c := range t.cases {
			own, possible := w.cubeOf(c.at(node))
			if possible && !slices.ContainsFunc(choices[i], func(known cube) bool { return slices.Equal(known, own) }) {
				choices[i] = append(choices[i], own)
			}
		}
	}
	y := w.sampler.Symmetry
	// Symmetric nodes take their choices in falling order, and those without one come last.
	var extend func(c cube, next, missing, previous int)
	extend = func(c cube, next, missing, previous int) {
		w.work += 10
		if missing == 0 {
			cubes = append(cubes, slices.Compact(slices.Sorted(slices.Values(c))))
			return
		}
		if next+missing > len(t.others) {
			return
		}
		last := len(choices[next]) - 1
		if next > 0 && y.Class(t.others[next]) == y.Class(t.others[next-1]) {
			last = min(last, previous)
		}
		for choice := range last + 1 {
			extend(slices.Concat(c, choices[next][choice]), next+1, missing-1, choice)
		}
		extend(c, next+1, missing, -1)
	}
	extend(fixed, 0, count, 0)
	return cubes
}
