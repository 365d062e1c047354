package dedalus

import (
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/internal/base/nearest"
)

// Misplaced warns about inputs whose location (first column) is not a node. Global data often has
// such a location, so facts and messages are reported only if the location resembles a node name,
// or was a node until its role was resized.
func (p *Program) Misplaced(nodes []string) Diagnostics { return p.Unignored(p.misplaced(nodes)) }

func (p *Program) misplaced(nodes []string) (list Diagnostics) {
	if len(nodes) == 0 {
		return p.quotedStars(nil)
	}
	seen, byLowerCase := map[string]bool{}, map[string]string{}
	for _, n := range slices.Backward(nodes) {
		seen[n], byLowerCase[strings.ToLower(n)] = true, n
	}
	list = p.quotedStars(nodes)
	seen[everyNode] = seen[everyNode] || list != nil
	check := func(kind string, id datalog.RelID, location datalog.Value, at datalog.Position) {
		if location.Type() != datalog.Text || seen[location.Text()] {
			return
		}
		seen[location.Text()] = true
		meant, similar := byLowerCase[strings.ToLower(location.Text())]
		if !similar {
			meant, similar = misspelledNode(location.Text(), nodes)
		}
		if !similar && kind != "input" && !slices.Contains(p.replacedNodes, location.Text()) {
			return
		}
		hint := "the first column is the location; the nodes are " + strings.Join(nodes, ", ")
		if similar {
			hint = fmt.Sprintf("did you mean the node %q?", meant)
		}
		name := p.loaded.SourceName(id)
		list = append(list, p.warning(at, name, "no-node",
			fmt.Sprintf("the %s %s is located at %v, which is not a node", kind, name, location), hint))
	}
	for _, in := range p.loaded.Inputs {
		if p.loaded.Relations[in.Relation].For == "" {
			check("input", in.Relation, in.Args[0], in.Pos)
		}
	}
	for _, facts := range [][]datalog.Fact{p.loaded.Facts, p.loaded.Lasting} {
		for _, f := range facts {
			check("fact", f.Relation, f.Args[0], f.Pos)
		}
	}
	for i := range p.loaded.Rules {
		if r := &p.loaded.Rules[i]; r.Timing == datalog.Asynchronous {
			if to, fixed := r.Fixed(r.Head.Args[0].Term); fixed {
				check("receiver of", r.Head.Relation, to, r.Pos)
			}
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
