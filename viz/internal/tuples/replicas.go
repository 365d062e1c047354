package tuples

import (
	"fmt"
	"slices"
	"strings"
)

// termSeparator joins the tuples of a box that no single term describes.
const termSeparator = "; "

// Format writes a tuple. An argument may be a set of nodes, such as {a,b}.
type Format func(relation string, args []string) string

// MergeReplicas joins the tuples that differ only in the names of nodes, and whose premises do too.
// An edge then means that each tuple of its head depends on some tuple of its tail. The graph stays
// as it is unless some box would have at least the given number of tuples.
func (g *Graph) MergeReplicas(least int, format Format) {
	representative := g.replicas()
	members := make([][][]string, len(g.Nodes))
	for i, n := range g.Nodes {
		var args []string
		for _, a := range n.Args {
			args = append(args, a.Text)
		}
		members[representative[i]] = append(members[representative[i]], args)
	}
	if !slices.ContainsFunc(members, func(rows [][]string) bool { return len(rows) >= least }) {
		return
	}
	for i, rows := range members {
		if len(rows) < 2 {
			continue
		}
		var terms []string
		for _, args := range products(rows) {
			terms = append(terms, format(g.Nodes[i].Relation, args))
		}
		g.Nodes[i].Tuple = strings.Join(terms, termSeparator)
	}
	g.contract(representative)
}

// replicas returns the first node of each node's class, by partition refinement.
func (g *Graph) replicas() []int {
	layers := g.layers()
	class := g.partition(func(i int) string {
		n := g.Nodes[i]
		if n.Note != "" { // a note is about one node
			return fmt.Sprint(i)
		}
		var key strings.Builder
		key.WriteString(fmt.Sprintln(n.Relation, layers[i], n.Until, n.Root, n.Strong, n.Lost))
		for _, a := range n.Args {
			if !a.IsNode {
				key.WriteString(a.Text)
			}
			key.WriteString("\n")
		}
		return key.String()
	})
	premises := g.premises()
	for {
		finer := g.partition(func(i int) string {
			var edges []string
			for _, e := range premises[i] {
				edges = append(edges, fmt.Sprintln(class[e.To], e.Message, e.Strong, e.Fault))
			}
			slices.Sort(edges)
			return fmt.Sprintln(class[i], slices.Compact(edges))
		})
		if slices.Equal(finer, class) {
			return class
		}
		class = finer
	}
}

// partition returns, for each node, the first node with the same key.
func (g *Graph) partition(keyOf func(node int) string) []int {
	class, first := make([]int, len(g.Nodes)), map[string]int{}
	for i := range g.Nodes {
		key := keyOf(i)
		if _, known := first[key]; !known {
			first[key] = i
		}
		class[i] = first[key]
	}
	return class
}

// products joins the rows that differ in one column, which becomes a set. Each resulting row stands
// for all combinations of its sets.
func products(rows [][]string) [][]string {
	slices.SortFunc(rows, slices.Compare)
	for column := len(rows[0]) - 1; column >= 0; column-- {
		var joined, sets [][]string
		for _, row := range rows {
			value := row[column]
			row[column] = ""
			i := slices.IndexFunc(joined, func(other []string) bool { return slices.Equal(other, row) })
			if i < 0 {
				i = len(joined)
				joined, sets = append(joined, row), append(sets, nil)
			}
			sets[i] = append(sets[i], value)
		}
		for i, set := range sets {
			joined[i][column] = set[0]
			if len(set) > 1 {
				joined[i][column] = "{" + strings.Join(set, ",") + "}"
			}
		}
		rows = joined
	}
	return rows
}
