package symmetry

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/shortcut"
)

// maxWork limits the search, measured in node occurrences visited.
const maxWork = 3_000_000

// search is the search for the symmetries of one program.
type search struct {
	nodes   []string
	clauses []clause // only those that mention a node
	size    int      // number of literals plus node occurrences in clauses
	hashes  []uint64 // scratch space: a hash for each literal of a clause
	verify  *verifier
	work    int // remaining budget
}

// Find returns the symmetries of a program on the given nodes. They also preserve spec.Lossy,
// spec.Crashable and spec.Pausable.
func Find(p *datalog.Program, nodes []string, spec failure.Spec) *Group {
	nodes = slices.Clone(nodes)
	slices.Sort(nodes)
	nodes = slices.Compact(nodes)
	s := newSearch(p, nodes, spec)
	start := make(colouring, len(nodes))
	chosen := inInputs(p, s.verify.number)
	unsupported := shortcut.Symmetry.Supports(p, spec) != nil
	for n, pinned := range ordered(p, s.verify.number) {
		if unsupported || pinned || chosen[n] {
			start = start.mark(n, n)
		}
	}
	start = s.refine(start)
	g := &Group{nodes: nodes}
	s.transpositions(g, start)
	s.stabilizers(g, start)
	return g
}

func newSearch(p *datalog.Program, nodes []string, spec failure.Spec) *search {
	statements := statementsOf(p, nodes, spec)
	number := make(map[string]int32, len(nodes))
	for i, n := range nodes {
		number[n] = int32(i)
	}
	v := &verifier{
		statements: statements, program: p, nodes: nodes, number: number,
		facts: map[string]bool{}, factsOf: make([][]int, len(nodes)),
		rules: map[string]bool{}, rulesOf: make([][]int, len(nodes)),
	}
	s := &search{nodes: nodes, verify: v, work: maxWork}
	r := &reader{number: number}
	// Drop duplicate clauses, because colours depend on the number of occurrences.
	for i, st := range statements {
		if c := r.statement(st); c.holes() && !v.facts[string(v.fact(i, stays))] {
			v.facts[string(v.buf)] = true
			s.add(c, i, v.factsOf)
		}
	}
	for i := range p.Rules {
		if c := r.rule(&p.Rules[i]); c.holes() {
			if text := canonical(&p.Rules[i], stays); !v.rules[text] {
				v.rules[text] = true
				s.add(c, i, v.rulesOf)
			}
		}
	}
	return s
}

// add registers clause number i, and appends i to the list of each node that occurs in it.
func (s *search) add(c clause, i int, of [][]int) {
	s.clauses = append(s.clauses, c)
	for len(s.hashes) < len(c.literals) {
		s.hashes = append(s.hashes, 0)
	}
	for _, l := range c.literals {
		s.size += 1 + len(l.nodes)
		for _, n := range l.nodes {
			if list := of[n]; len(list) == 0 || list[len(list)-1] != i {
				of[n] = append(list, i)
			}
		}
	}
}

// transpositions finds the classes of interchangeable nodes and adds the swaps of adjacent class
// members as generators.
//
// Interchangeability is an equivalence relation, since (a c) = (a b)(b c)(a b). Each node is
// therefore tested only against the first node of each class.
func (s *search) transpositions(g *Group, colours colouring) {
	g.class = make([]int, len(s.nodes))
	last := make([]int, len(s.nodes)) // the last node of each class, by its first node
	for n := range s.nodes {
		g.class[n] = n
		for first := range n {
			if g.class[first] == first && colours[first] == colours[n] && s.verify.same(transposition(len(s.nodes), first, n)) {
				g.class[n] = first
				g.generators = append(g.generators, transposition(len(s.nodes), last[first], n))
				last[first] = n
				break
			}
		}
		if g.class[n] == n {
			last[n] = n
		}
	}
}

func transposition(nodes, i, j int) []int {
	image := identity(nodes)
	image[i], image[j] = j, i
	return image
}

func identity(nodes int) []int {
	image := make([]int, nodes)
	for i := range image {
		image[i] = i
	}
	return image
}
