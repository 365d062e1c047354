package provenance

import "strings"

// TextOptions configure [Graph.Text]. The zero value prints everything, with box-drawing
// characters.
type TextOptions struct {
	// Depth limits the levels of goals below a root; 0 means no limit.
	Depth int
	// ASCII restricts the tree drawing to ASCII characters.
	ASCII bool
	// chains omits the line for a rule if only one of its premises is shown.
	chains bool
	// width, if not 0, limits the bindings of an aggregate and the failed derivations of a goal.
	width int
}

type textWriter struct {
	graph   *Graph
	options TextOptions
	out     strings.Builder
	room    int // the lines that may follow; the text is incomplete if it is negative

	explained map[NodeID]int // by goal: the index of its explanation
	count     int            // the number of explanations printed so far
	referred  map[int]bool   // explanations that are cited
	number    map[int]int    // the printed numbers of cited explanations
}

func newTextWriter(g *Graph, o TextOptions, lines int, referred map[int]bool) *textWriter {
	t := &textWriter{graph: g, options: o, room: lines, explained: map[NodeID]int{}, referred: referred, number: map[int]int{}}
	if referred == nil {
		t.referred = map[int]bool{}
	}
	return t
}

func (t *textWriter) cross() string {
	if t.options.ASCII {
		return "x "
	}
	return "✗ "
}
