package warn

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/report"
	"molly/internal/base/nearest"
)

// Misplaced warns about inputs whose location (first column) is not a node. Global data often has
// such a location, so facts and messages are reported only if the location resembles a node name,
// was a node until its role was resized, or seems to be exchanged with another column.
func (p *Spec) Misplaced(nodes []string) (list []report.Finding) {
	if len(nodes) == 0 {
		return p.quotedStars(nil)
	}
	seen, byLowerCase := map[string]bool{}, map[string]string{}
	for _, n := range slices.Backward(nodes) {
		seen[n], byLowerCase[strings.ToLower(n)] = true, n
	}
	list = p.quotedStars(nodes)
	seen[EveryNode] = seen[EveryNode] || list != nil
	check := func(kind string, id datalog.RelID, location datalog.Value, at datalog.Position) {
		if location.Type() != datalog.Text || seen[location.Text()] {
			return
		}
		seen[location.Text()] = true
		meant, similar := byLowerCase[strings.ToLower(location.Text())]
		if !similar {
			meant, similar = misspelledNode(location.Text(), nodes)
		}
		if !similar && kind == "fact" && isLoneStray(p.Loaded, id, location, nodes) {
			meant = nearest.Word(location.Text(), nodes)
			similar = meant != "" && len(meant) != len(location.Text()) // with the same length, it is another of a series
		}
		if !similar && kind != "input" && !slices.Contains(p.ReplacedNodes, location.Text()) {
			return
		}
		hint := "the first column is the location; the nodes are " + strings.Join(nodes, ", ")
		if similar {
			hint = fmt.Sprintf("did you mean the node %q?", meant)
		}
		name := p.Loaded.SourceName(id)
		list = append(list, p.warning(at, name, "no-node",
			fmt.Sprintf("the %s %s is located at %v, which is not a node", kind, name, location), hint))
	}
	for _, f := range exchangedFacts(p.Loaded, nodes) {
		if name := p.Loaded.SourceName(f.Relation); !seen[f.Args[0].Text()] {
			seen[f.Args[0].Text()] = true
			list = append(list, p.warning(f.Pos, name, "no-node",
				fmt.Sprintf("the fact %s is located at %v, which is not a node", name, f.Args[0]),
				"the other facts of "+name+" have their node in the first column; are two columns exchanged?"))
		}
	}
	for _, in := range p.Loaded.Inputs {
		if p.Loaded.Relations[in.Relation].For == "" {
			check("input", in.Relation, in.Args[0], in.Pos)
		}
	}
	for _, facts := range [][]datalog.Fact{p.Loaded.Facts, p.Loaded.Lasting} {
		for _, f := range facts {
			check("fact", f.Relation, f.Args[0], f.Pos)
		}
	}
	for i := range p.Loaded.Rules {
		if r := &p.Loaded.Rules[i]; r.Timing == datalog.Asynchronous {
			if to, fixed := r.Fixed(r.Head.Args[0].Term); fixed {
				check("receiver of", r.Head.Relation, to, r.Pos)
			}
		}
	}
	return list
}

// isLoneStray reports whether a relation has facts at nodes, and at just one other location.
func isLoneStray(p *datalog.Program, id datalog.RelID, location datalog.Value, nodes []string) (atNodes bool) {
	for f := range p.AllFacts() {
		if f.Relation != id || f.Args[0] == location {
			continue
		}
		if !slices.Contains(nodes, f.Args[0].Text()) {
			return false
		}
		atNodes = true
	}
	return atNodes
}

// exchangedFacts finds the facts that have a node not in the first column, but in one in which the facts of
// their relation that are located at nodes have none.
func exchangedFacts(p *datalog.Program, nodes []string) (list []datalog.Fact) {
	isNode := func(v datalog.Value) bool { return v.Type() == datalog.Text && slices.Contains(nodes, v.Text()) }
	type column struct {
		relation datalog.RelID
		index    int
	}
	// These count the facts that are located at a node, and the nodes in their columns.
	located, withNode := map[datalog.RelID]int{}, map[column]int{}
	for f := range p.AllFacts() {
		if !isNode(f.Args[0]) {
			continue
		}
		located[f.Relation]++
		for i, v := range f.Args {
			if isNode(v) {
				withNode[column{f.Relation, i}]++
			}
		}
	}
	for f := range p.AllFacts() {
		i := slices.IndexFunc(f.Args, isNode)
		if i > 0 && located[f.Relation] > 0 && withNode[column{f.Relation, i}] == 0 {
			list = append(list, f)
		}
	}
	return list
}

// misspelledNode finds a node that is one edit away from a name. A different last letter does not
// count, because it usually marks a plural or another member of a series.
func misspelledNode(name string, nodes []string) (string, bool) {
	for _, n := range nodes {
		long, short := n, name
		if len(long) < len(short) {
			long, short = short, long
		}
		if nearest.Typo(long, []string{short}) != "" && !strings.HasPrefix(short, long[:len(long)-1]) {
			return n, true
		}
	}
	return "", false
}
