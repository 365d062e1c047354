package view

import (
	"fmt"
	"slices"

	"molly/viz"
)

// NoteError reports a note for which a lineage diagram has no box.
type NoteError struct{ Note Note }

func (e *NoteError) Error() string {
	return fmt.Sprintf("the diagram has no tuple of node %s at time %d", e.Note.Node, e.Note.Time)
}

// graph edits a rule/goal graph. The parents of a hidden tuple or rule adopt its children.
func (e *editor) graph(g viz.Graph) (viz.Graph, error) {
	if e.Hide == nil && len(e.labels) == 0 && e.Order == nil && e.Notes == nil {
		return g, nil
	}
	out := viz.Graph{Title: g.Title, Places: e.lanes(g.Places), Faults: e.placed(g.Faults)}
	number, source := map[int]int{}, []int(nil)
	add := func(i int) int {
		if _, known := number[i]; !known {
			number[i], source = len(source), append(source, i)
		}
		return number[i]
	}
	for _, r := range g.Roots {
		out.Roots = append(out.Roots, add(r))
	}
	for k := 0; k < len(source); k++ {
		n, seen := g.Nodes[source[k]], map[int]bool{source[k]: true}
		todo := slices.Clone(n.Children)
		for n.Children = nil; len(todo) > 0; todo = todo[1:] {
			c := g.Nodes[todo[0]]
			switch hidden := (c.Kind == viz.Goal || c.Kind == viz.Rule) && c.Faults == nil && e.hidden(c.Relation); {
			case seen[todo[0]]:
			case hidden && !slices.Contains(g.Roots, todo[0]):
				todo = append(todo, c.Children...)
			default:
				n.Children = append(n.Children, add(todo[0]))
			}
			seen[todo[0]] = true
		}
		n.Place = e.name(n.Place)
		out.Nodes = append(out.Nodes, n)
	}
	for _, note := range e.Notes {
		i := slices.IndexFunc(out.Nodes, func(n viz.GraphNode) bool {
			return n.Kind == viz.Goal && n.Place == e.name(note.Node) && n.Time == note.Time
		})
		if i < 0 {
			return out, &NoteError{note}
		}
		n := out.Nodes[i]
		out.Nodes[i].Children = append(n.Children, len(out.Nodes))
		out.Nodes = append(out.Nodes, viz.GraphNode{Kind: viz.Leaf, Label: note.Text, Title: note.Text, Place: n.Place, Time: n.Time})
	}
	return out, nil
}
