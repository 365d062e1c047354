package symmetry

import (
	"iter"
	"math/big"

	"molly/internal/base/unionfind"
)

// Group is a group of symmetries of a program.
//
// Invariants: nodes is sorted, and class and generators hold indices into it. Every generator and
// every transposition within a class is a symmetry. The generators that fix nodes[:i] generate the
// whole stabilizer of nodes[:i].
type Group struct {
	nodes      []string
	class      []int // by node: the first node that it may be exchanged with, or itself
	generators [][]int
	complete   bool
}

// Trivial reports whether the group contains only the identity.
func (g *Group) Trivial() bool { return len(g.generators) == 0 }

// Complete reports whether the search finished, so that the group has all symmetries that fix the
// nodes whose names are compared by order.
func (g *Group) Complete() bool { return g.complete }

// Generators returns permutations that generate the group, in a fixed order.
func (g *Group) Generators() []Permutation {
	list := make([]Permutation, len(g.generators))
	for i, image := range g.generators {
		list[i] = g.permutation(image)
	}
	return list
}

func (g *Group) permutation(image []int) Permutation {
	p := Permutation{}
	for from, to := range image {
		if from != to {
			p[g.nodes[from]] = g.nodes[to]
		}
	}
	return p
}

// Interchangeable returns the maximal sets of two or more nodes such that the group contains every
// permutation of the set. Sets and nodes are sorted.
func (g *Group) Interchangeable() [][]string {
	return g.blocks(g.class)
}

// Orbits returns the orbits of the nodes, including singletons. Sets and nodes are sorted.
func (g *Group) Orbits() [][]string {
	orbit := unionfind.Sets[int]{}
	for _, image := range g.generators {
		mergeOrbits(orbit, image)
	}
	blocks := make([][]string, 0, len(g.nodes))
	at := map[int]int{}
	for i, name := range g.nodes {
		first := orbit.Find(i)
		if first == i {
			at[i] = len(blocks)
			blocks = append(blocks, nil)
		}
		blocks[at[first]] = append(blocks[at[first]], name)
	}
	return blocks
}

// blocks groups the nodes by the first node of their block, and drops singletons.
func (g *Group) blocks(first []int) [][]string {
	var blocks [][]string
	for i := range g.nodes {
		if first[i] != i {
			continue
		}
		var block []string
		for j := i; j < len(g.nodes); j++ {
			if first[j] == i {
				block = append(block, g.nodes[j])
			}
		}
		if len(block) > 1 {
			blocks = append(blocks, block)
		}
	}
	return blocks
}

// Order returns the size of the group: the product of each node's orbit size under the stabilizer
// of the earlier nodes.
func (g *Group) Order() *big.Int {
	order := big.NewInt(1)
	for i := range g.nodes {
		orbit := unionfind.Sets[int]{}
		for _, image := range g.generators {
			if fixes(image, i) {
				mergeOrbits(orbit, image)
			}
		}
		size := 0
		for j := range g.nodes {
			if orbit.Find(j) == orbit.Find(i) {
				size++
			}
		}
		order.Mul(order, big.NewInt(int64(size)))
	}
	return order
}

// fixes reports whether a permutation fixes the first n nodes.
func fixes(image []int, n int) bool {
	for i, to := range image[:n] {
		if i != to {
			return false
		}
	}
	return true
}

// Orbit yields x and then its distinct images under the group, in a fixed order. apply renames a
// value, and key identifies it.
func Orbit[T any](g *Group, x T, apply func(Permutation, T) T, key func(T) string) iter.Seq[T] {
	return func(yield func(T) bool) {
		generators := g.Generators()
		seen := map[string]bool{key(x): true}
		for queue := []T{x}; len(queue) > 0; queue = queue[1:] {
			if !yield(queue[0]) {
				return
			}
			for _, p := range generators {
				image := apply(p, queue[0])
				if k := key(image); !seen[k] {
					seen[k] = true
					queue = append(queue, image)
				}
			}
		}
	}
}

// mergeOrbits joins each node with its image. The smallest node represents each orbit.
func mergeOrbits(orbits unionfind.Sets[int], image []int) {
	for from, to := range image {
		i, j := orbits.Find(from), orbits.Find(to)
		orbits.Union(max(i, j), min(i, j))
	}
}
