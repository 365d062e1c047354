package lineage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/viz"
	"molly/viz/internal/reach"
)

// Readable is the number of boxes that can be read at a glance. In a graph with more than repeating
// boxes, nodes that differ only in time are merged.
const (
	Readable  = 40
	repeating = 24
)

// folding records what folding removed from a graph.
type folding struct {
	repeated map[int]int   // by persistence step: the number of steps that it represents
	held     map[int][]int // by persistence step: the times of the goals that it skips
	times    map[int][]int // by node: the times that it represents
	hidden   map[int]int   // by node: the number of hidden nodes below it
	nodes    int           // the total number of removed nodes
}

func newFolding() folding {
	return folding{repeated: map[int]int{}, held: map[int][]int{}, times: map[int][]int{}, hidden: map[int]int{}}
}

func times(n int) string { return fmt.Sprintf(" ×%d", n) }

func more(n int) string { return fmt.Sprintf(" [+%d]", n) }

// fold shrinks a graph, unless the limit is 0. It always merges chains of persistence steps and, in
// a large graph, nodes that differ only in time. While the graph exceeds the limit, it then merges
// the bindings of aggregates, hides the premises of goals that depend on no message, hides those
// goals, cuts off nodes far from the roots except on paths to faults, and finally removes rule
// nodes.
func fold(g viz.Graph, limit int) (viz.Graph, folding) {
	f := newFolder(g)
	f.joinAlike(limit)
	f.fold(limit, f.hideBelowQuiet, f.hideQuiet, func() { f.cutOff(limit) }, f.leaveRulesOut)
	return f.compact()
}

// Fits reports whether a graph has at most limit boxes after merging repetitions, without hiding
// anything.
func Fits(g viz.Graph, limit int) bool {
	f := newFolder(g)
	f.joinAlike(limit)
	return f.remaining() <= limit
}

// joinAlike merges the nodes that persist or repeat.
func (f *folder) joinAlike(limit int) {
	if limit > 0 {
		f.joinSteps()
	}
	f.fold(limit, f.joinBindings)
	f.fold(min(limit, repeating), f.joinRounds)
}

func newFolder(g viz.Graph) *folder {
	f := &folder{Graph: g, folding: newFolding()}
	f.Nodes = slices.Clone(g.Nodes)
	f.Roots = slices.Clone(g.Roots)
	f.gone = make([]bool, len(f.Nodes))
	return f
}

// fold applies steps in order while the graph has more than limit nodes.
func (f *folder) fold(limit int, steps ...func()) {
	for _, step := range steps {
		if limit > 0 && f.remaining() > limit {
			step()
		}
	}
}

type folder struct {
	viz.Graph
	folding
	gone []bool
}

func (f *folder) remaining() int {
	n := 0
	for _, g := range f.gone {
		if !g {
			n++
		}
	}
	return n
}

// parents counts each node's parents.
func (f *folder) parents() []int {
	count := make([]int, len(f.Nodes))
	for _, r := range f.Roots {
		count[r] += 2 // so that a root is never merged away
	}
	for i := range f.Nodes {
		if f.gone[i] {
			continue
		}
		for _, c := range f.Nodes[i].Children {
			count[c]++
		}
	}
	return count
}

// joinSteps replaces a chain of persistence steps with one step, if nothing else depends on the
// goals between them.
func (f *folder) joinSteps() {
	parents := f.parents()
	for i := range f.Nodes {
		step := &f.Nodes[i]
		if f.gone[i] || !step.Keeps || len(step.Children) != 1 {
			continue
		}
		n, titles := 1, []string{step.Title}
		for {
			goal := step.Children[0]
			g := &f.Nodes[goal]
			if parents[goal] != 1 || len(g.Children) != 1 || g.Frontier || g.Given || g.Absent != step.Absent {
				break
			}
			next := g.Children[0]
			below := &f.Nodes[next]
			if !below.Keeps || parents[next] != 1 || len(below.Children) != 1 || below.Absent != step.Absent {
				break
			}
			f.gone[goal], f.gone[next] = true, true
			f.held[i] = append(append(f.held[i], g.Time), f.held[next]...)
			step.Children = below.Children
			titles = append(titles, below.Title)
			step.Faults = union(step.Faults, g.Faults, below.Faults)
			step.Cut, step.Late = step.Cut || below.Cut, step.Late || below.Late
			n += max(1, f.repeated[next])
			delete(f.repeated, next)
		}
		if n > 1 {
			f.repeated[i] = n
			step.Title = strings.Join(titles, "\n")
			step.Time = f.Nodes[step.Children[0]].Time
		}
	}
}

// union lists faults, each once.
func union(lists ...[]string) (all []string) {
	for _, list := range lists {
		for _, fault := range list {
			if !slices.Contains(all, fault) {
				all = append(all, fault)
			}
		}
	}
	return all
}

// hideBelowQuiet hides the premises of goals that depend on no message.
func (f *folder) hideBelowQuiet() {
	quiet := f.quiet()
	f.removeEdges(func(i, _ int) bool { return quiet[i] && f.Nodes[i].Kind == viz.Goal })
}

// hideQuiet hides the goals that depend on no message.
func (f *folder) hideQuiet() {
	quiet := f.quiet()
	f.removeEdges(func(i, child int) bool { return quiet[child] && f.Nodes[child].Kind == viz.Goal })
}

// quiet marks the nodes, other than roots, that depend on no message, fault or frontier goal.
func (f *folder) quiet() []bool {
	var notable []int
	for i := range f.Nodes {
		n := &f.Nodes[i]
		if !f.gone[i] && (n.Kind == viz.Sent || n.Cut || n.Frontier || n.Crash || len(n.Faults) > 0) {
			notable = append(notable, i)
		}
	}
	above := f.above()
	quiet := reach.From(len(f.Nodes), notable, func(i int) []int { return above[i] })
	for i, reached := range quiet {
		quiet[i] = !reached && !slices.Contains(f.Roots, i)
	}
	return quiet
}

// cutOff keeps about limit nodes: the paths to faults, and then the nodes nearest to the roots.
func (f *folder) cutOff(limit int) {
	keep := f.pathsToFaults()
	queue := slices.Clone(f.Roots)
	seen := map[int]bool{}
	for _, r := range queue {
		seen[r] = true
	}
	for k := 0; k < len(queue); k++ {
		for _, c := range f.cutFirst(f.Nodes[queue[k]].Children) {
			for _, n := range append([]int{c}, f.premises(c)...) { // a step is kept together with its premises
				if !seen[n] && (keep[n] || (len(keep) < limit && (n == c || keep[c]))) {
					keep[n], seen[n] = true, true
					queue = append(queue, n)
				}
			}
		}
	}
	f.removeEdges(func(_, child int) bool { return !keep[child] })
}

// cutFirst sorts the nodes that faults removed before the others.
func (f *folder) cutFirst(list []int) []int {
	list = slices.Clone(list)
	rank := func(i int) int {
		if f.Nodes[i].Cut {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(list, func(a, b int) int { return cmp.Compare(rank(a), rank(b)) })
	return list
}

// premises lists the premises of a step, or nil for a goal.
func (f *folder) premises(i int) []int {
	if f.Nodes[i].Kind == viz.Goal {
		return nil
	}
	return f.Nodes[i].Children
}

// removeEdges removes the edges that at selects, and the nodes that become unreachable.
func (f *folder) removeEdges(at func(node, child int) bool) {
	stopped := map[int][]int{}
	for i := range f.Nodes {
		if f.gone[i] {
			continue
		}
		var kept []int
		for _, c := range f.Nodes[i].Children {
			if at(i, c) {
				stopped[i] = append(stopped[i], c)
			} else {
				kept = append(kept, c)
			}
		}
		f.Nodes[i].Children = kept
	}
	for i, reached := range reach.From(len(f.Nodes), f.Roots, func(i int) []int { return f.Nodes[i].Children }) {
		f.gone[i] = f.gone[i] || !reached
	}
	for i, below := range stopped {
		if f.gone[i] {
			continue
		}
		count := map[int]bool{}
		var hidden func(j int)
		hidden = func(j int) {
			if !f.gone[j] || count[j] {
				return
			}
			count[j] = true
			for _, next := range [][]int{f.Nodes[j].Children, stopped[j]} {
				for _, c := range next {
					hidden(c)
				}
			}
		}
		for _, c := range below {
			hidden(c)
		}
		f.hidden[i] += len(count)
	}
}

// above lists each node's parents.
func (f *folder) above() [][]int {
	list := make([][]int, len(f.Nodes))
	for i := range f.Nodes {
		if f.gone[i] {
			continue
		}
		for _, c := range f.Nodes[i].Children {
			list[c] = append(list[c], i)
		}
	}
	return list
}

// compact renumbers the remaining nodes.
func (f *folder) compact() (viz.Graph, folding) {
	number := make([]int, len(f.Nodes))
	g := f.Graph
	g.Nodes, g.Roots = nil, nil
	out := newFolding()
	for i := range f.Nodes {
		number[i] = len(g.Nodes)
		if f.gone[i] {
			out.nodes++
			continue
		}
		if n, ok := f.repeated[i]; ok {
			out.repeated[len(g.Nodes)] = n
		}
		if t := f.times[i]; len(t) > 1 {
			out.times[len(g.Nodes)] = t
		}
		if n := f.hidden[i]; n > 0 {
			out.hidden[len(g.Nodes)] = n
		}
		g.Nodes = append(g.Nodes, f.Nodes[i])
	}
	for i := range g.Nodes {
		var children []int
		for _, c := range g.Nodes[i].Children {
			children = append(children, number[c])
		}
		g.Nodes[i].Children = children
	}
	for _, r := range f.Roots {
		g.Roots = append(g.Roots, number[r])
	}
	return g, out
}
