package figure

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/explain/outline"
	"molly/internal/explain/story"
	"molly/viz/internal/caption"
	"molly/viz/internal/chart"
	"molly/viz/scene"
)

// maxRounds limits the columns of a state table whose rounds the author has not chosen.
const maxRounds = 5

// table is a state table: a row for each node and relation, and a column for each of a few rounds.
type table struct {
	*canvas
	rows    []tableRow
	colours map[string]scene.Colour // by value
	wraps   bool                    // the columns that exceed the width continue below
}

type tableRow struct {
	node     string
	relation datalog.RelID
}

// Table draws the relations that change, at the rounds after the changes nearest to the conflict.
func Table(s *story.Story, o Options) Figure { return drawTable(s, o, s.State, s.All(), nil) }

// OutlineTable draws the vocabulary of an outline at the end of each of its phases.
func OutlineTable(summary *outline.Outline, o Options) Figure {
	s, steps := summary.Story, slices.Concat(summary.Start, summary.Steps())
	var relations []datalog.RelID
	for _, step := range steps {
		r := step.Tuple.Relation
		wanted := step.IsChange() && (slices.Contains(summary.Vocabulary, r) || s.IsKept(step))
		if wanted && !slices.Contains(relations, r) {
			relations = append(relations, r)
		}
	}
	if relations == nil {
		return Table(s, o)
	}
	return drawTable(s, o, relations, steps, summary.Phases())
}

// drawTable draws some relations. Unless the author chooses the rounds, they are those of the phases, if
// there are any.
func drawTable(s *story.Story, o Options, relations []datalog.RelID, steps []*story.Step, phases []int) Figure {
	t := &table{canvas: newCanvas(s, o)}
	var changes []*story.Step
	for _, step := range steps {
		if step.IsChange() && slices.Contains(relations, step.Tuple.Relation) {
			changes = append(changes, step)
		}
	}
	rounds := slices.Compact(slices.Sorted(slices.Values(o.Rounds)))
	t.findRows(relations, changes)
	if len(rounds) == 0 && phases != nil {
		rounds, t.wraps = phases, true
	} else if len(rounds) == 0 {
		rounds = t.chooseRounds(changes)
	}
	t.rows = slices.DeleteFunc(t.rows, func(r tableRow) bool {
		return !slices.ContainsFunc(rounds, func(time int) bool { return s.Holding(r.relation, r.node, time) != nil })
	})
	// In a comparison, a row that is constant in one run may vary in the other.
	if varying := slices.DeleteFunc(slices.Clone(t.rows), t.isBackground); len(varying) > 0 && !o.BesideFix {
		t.rows = varying
	}
	return Figure{Scene: t.draw(rounds, changes), Steps: changes, rounds: rounds}
}

// isBackground reports whether a row never changes, and neither the story nor the author needs it.
func (t *table) isBackground(r tableRow) bool {
	for time := 2; time <= t.words.Violated.Time; time++ {
		if !slices.Equal(t.cell(r, time), t.cell(r, 1)) {
			return false
		}
	}
	inRow := func(f datalog.Fact) bool {
		return f.Relation == r.relation && f.Args[0] == datalog.String(r.node)
	}
	return !t.words.Requested(r.relation) &&
		!slices.ContainsFunc(t.words.Conflict, func(c story.Claim) bool { return inRow(c.Fact) }) &&
		!slices.ContainsFunc(t.words.Steps, func(s *story.Step) bool {
			return s.Kind == story.Still && inRow(s.Tuple)
		})
}

// findRows lists each shown relation at the nodes that take part in the story.
func (t *table) findRows(relations []datalog.RelID, changes []*story.Step) {
	for _, node := range t.nodesOf(t.words.All()) {
		for _, relation := range relations {
			changed := func(s *story.Step) bool { return s.Node == node && s.Tuple.Relation == relation }
			if t.words.IsStored(relation) || slices.ContainsFunc(changes, changed) {
				t.rows = append(t.rows, tableRow{node, relation})
			}
		}
	}
}

// chooseRounds takes the round of the violation, and then those just after the changes of the
// lowest levels, as long as their states differ and the table fits.
func (t *table) chooseRounds(changes []*story.Step) []int {
	last := t.words.Violated.Time
	if t.Times[1] > 0 {
		last = min(last, t.Times[1])
	}
	rounds := []int{last}
	changes = slices.Clone(changes)
	slices.Reverse(changes)
	level := func(s *story.Step) int {
		if !s.InDerivation() || t.words.Look(s).Hidden {
			return math.MaxInt32
		}
		return s.Level
	}
	slices.SortStableFunc(changes, func(a, b *story.Step) int { return level(a) - level(b) })
	var candidates []int
	for _, s := range t.words.Shown(story.Essential) {
		if s.IsRemark() && s.Kind != story.Lack {
			candidates = append(candidates, s.Time)
		}
	}
	for _, s := range changes {
		candidates = append(candidates, s.Tuple.Time)
	}
	add := func(times []int, distance int) {
		for _, time := range times {
			near := func(other int) bool {
				return max(time-other, other-time) < distance || t.snapshot(other) == t.snapshot(time)
			}
			more := append(slices.Clone(rounds), time)
			if time < last && t.Within(time) && len(rounds) < maxRounds && t.snapshot(time) != t.snapshot(0) &&
				!slices.ContainsFunc(rounds, near) && (t.Width <= 0 || t.leastWidth(more) <= t.Width) {
				rounds = more
			}
		}
	}
	for _, s := range changes {
		if s.Conflict && (s.Change().Old != nil || s.Kind == story.Loss) { // the value that the conflict overwrites
			add([]int{s.Tuple.Time - 1}, 1)
		}
	}
	candidates = append(candidates, max(t.Times[0], 1))
	add(candidates, 2) // neighboring rounds differ little, so they come last
	add(candidates, 1)
	slices.Sort(rounds)
	return rounds
}

func (t *table) snapshot(time int) string {
	var cells [][]string
	for _, r := range t.rows {
		cells = append(cells, t.cell(r, time))
	}
	return fmt.Sprint(cells)
}

// cell returns the values of a row at a time.
func (t *table) cell(r tableRow, time int) (values []string) {
	for _, f := range t.words.Holding(r.relation, r.node, time) {
		values = append(values, t.words.Cell(f))
	}
	return values
}

func (t *table) heading(time int) string { return fmt.Sprint(t.words.Word("round ", "@"), time) }

func (t *table) valueWidth(value string) float64 { return t.Face.Width(value, t.Em, false) + 0.6*t.Em }

// margins returns where the relation names and the first column begin.
func (t *table) margins() (names, cells float64) {
	for _, r := range t.rows {
		names = math.Max(names, t.Face.Width(t.words.Name(r.node), t.Em, true)+0.8*t.Em)
		cells = math.Max(cells, t.Face.Width(t.words.Relation(r.relation), t.Em, false)+0.8*t.Em)
	}
	return names, names + cells
}

// columnWidth returns the width of a column with one value per line, and with one line per cell.
func (t *table) columnWidth(time int) (least, most float64) {
	least = t.Face.Width(t.heading(time), t.Em, true)
	for _, r := range t.rows {
		sum := 0.0
		for _, v := range t.cell(r, time) {
			least, sum = math.Max(least, t.valueWidth(v)), sum+t.valueWidth(v)+0.2*t.Em
		}
		most = math.Max(most, sum)
	}
	return least + 0.7*t.Em, math.Max(least, most) + 0.7*t.Em
}

func (t *table) leastWidth(rounds []int) float64 {
	_, width := t.margins()
	for _, time := range rounds {
		least, _ := t.columnWidth(time)
		width += least
	}
	return width
}

// edges returns the left edge of each column, and the right edge of the last one.
func (t *table) edges(rounds []int) []float64 {
	_, left := t.margins()
	least, wanted := t.leastWidth(rounds), 0.0
	for _, time := range rounds {
		narrow, full := t.columnWidth(time)
		wanted += full - narrow
	}
	if t.W <= 0 {
		t.W = math.Max(least+math.Min(wanted, 30*t.Em), 30*t.Em)
	}
	t.W = math.Max(t.W, least)
	spare := t.W - least
	share, even := math.Min(1, spare/math.Max(wanted, 0.01)), math.Max(0, spare-wanted)/float64(len(rounds))
	edges := []float64{left}
	for i, time := range rounds {
		narrow, full := t.columnWidth(time)
		edges = append(edges, edges[i]+narrow+share*(full-narrow)+even)
	}
	return edges
}

// panel draws the columns of some rounds from the first on, and returns their height.
func (t *table) panel(rounds []int, first int) ([]scene.Item, float64) {
	edges := t.edges(rounds[first:])
	names, _ := t.margins()
	plain := func(text string, bold bool, colour scene.Colour, x, y float64) scene.Shape {
		return scene.Text{String: text, At: chart.Point(x, y+0.93*t.Em), Size: t.Em, Bold: bold, Colour: colour}
	}
	y := 1.55 * t.Em
	head := scene.Item{Class: "heading", Shapes: []scene.Shape{chart.Line(0, y, t.W, y, t.Pen(t.Ink, 0.5))}}
	for i, time := range rounds[first:] {
		head.Shapes = append(head.Shapes, plain(t.heading(time), true, t.Ink, edges[i], 0.15*t.Em))
	}
	items := []scene.Item{head}
	for i, r := range t.rows {
		item := scene.Item{Class: "row", Data: chart.Attributes("node", t.words.Name(r.node))}
		if i == 0 || t.rows[i-1].node != r.node {
			if i > 0 {
				item.Shapes = append(item.Shapes, chart.Line(0, y, t.W, y, t.Pen(t.Rule, 0.4)))
			}
			y += 0.25 * t.Em
			item.Shapes = append(item.Shapes, plain(t.words.Name(r.node), true, t.Ink, 0.3*t.Em, y))
		}
		item.Shapes = append(item.Shapes, plain(t.words.Relation(r.relation), false, t.Soft, names+0.2*t.Em, y))
		items = append(items, item)
		bottom := y + 1.5*t.Em
		for column := range rounds[first:] {
			cells, end := t.paintCell(r, rounds[:first+column+1], chart.Box(edges[column], y, edges[column+1]-edges[column], 0))
			items, bottom = append(items, cells...), math.Max(bottom, end)
		}
		y = bottom
	}
	items = append(items, scene.Item{Class: "rule", Shapes: []scene.Shape{chart.Line(0, y, t.W, y, t.Pen(t.Ink, 0.5))}})
	return items, y
}

func (t *table) draw(rounds []int, changes []*story.Step) *scene.Scene {
	t.chooseColours(rounds)
	var items []scene.Item
	y := 0.0
	for first, end := 0, 0; first < len(rounds); first = end {
		end = len(rounds)
		for t.wraps && t.Width > 0 && end > first+1 && t.leastWidth(rounds[first:end]) > t.Width {
			end--
		}
		panel, height := t.panel(rounds[:end], first)
		items = append(items, scene.Moved(panel, 0, y)...)
		y += height
	}
	footer := append([]chart.Paragraph{t.violation(), t.redundancy(), t.cut()}, t.caveats()...)
	for _, n := range t.remarks() {
		footer = append(footer, chart.Paragraph{Class: "note", Text: fmt.Sprintf("%s @%d: %s", t.words.Name(n.Node), n.Time, n.Text), Colour: t.Ink})
	}
	sample := scene.Rectangle(scene.Around(chart.Point(0, 0), 1.4*t.Em, 0.8*t.Em), 0).Drawn(t.Pen(t.Ink, 1))
	key := []caption.Entry{{Text: "new since the previous column", Sample: []scene.Shape{sample}}}
	if len(rounds) < 2 {
		key = nil
	}
	var relations []datalog.RelID
	for _, r := range t.rows {
		relations = append(relations, r.relation)
	}
	return t.Finish(items, y+0.1*t.Em, append(footer, t.columns(t.words.CellKey(relations))), key)
}

// redundancy lists the messages of a goal, because a table has no arrows.
func (t *table) redundancy() chart.Paragraph {
	var list []string
	for _, s := range t.words.Shown(story.OnChain) {
		if t.withRedundancy(s) != t.words.Label(s) && !slices.Contains(list, t.withRedundancy(s)) {
			list = append(list, t.withRedundancy(s))
		}
	}
	return chart.Paragraph{Class: "redundancy", Text: strings.Join(list, "; "), Colour: t.Ink}
}

// paintCell draws the values of a row at the last of some rounds, and returns their lower edge.
func (t *table) paintCell(r tableRow, rounds []int, area scene.Box) (items []scene.Item, bottom float64) {
	time, x, y := rounds[len(rounds)-1], area.X0, area.Y0
	tuples := t.words.Holding(r.relation, r.node, time)
	for i, value := range t.cell(r, time) {
		w := t.valueWidth(value)
		if x > area.X0 && x+w > area.X1-0.4*t.Em {
			x, y = area.X0, y+1.5*t.Em
		}
		class, frame, ink, fill := "value", t.Pen(t.Rule, 0.4), t.Ink, cmp.Or(t.colours[value], scene.White)
		if len(rounds) > 1 && !slices.Contains(t.cell(r, rounds[len(rounds)-2]), value) {
			class, frame = "value new", t.Pen(t.Ink, 1)
		}
		if slices.ContainsFunc(t.words.Conflict, func(c story.Claim) bool { return c.Holds && c.Equal(tuples[i]) }) {
			class, frame.Colour, ink = class+" violating", t.Result, t.Result
		}
		if t.isMarked(tuples[i]) {
			class, fill = class+" marked", t.Mark
		}
		b := chart.Box(x, y, w, 1.25*t.Em)
		items = append(items, scene.Item{
			Class: class, Title: fmt.Sprintf("%s %s@%d", t.words.Tuple(tuples[i], r.node), t.words.Name(r.node), time),
			Data: chart.Attributes("node", t.words.Name(r.node), "time", fmt.Sprint(time)),
			Node: &scene.Node{ID: fmt.Sprint(r, time, i), Label: value, Box: b, Form: "box", Style: frame},
			Shapes: []scene.Shape{
				scene.Rectangle(b, 0.12*t.Em).Filled(fill).Drawn(frame),
				scene.Text{String: value, At: chart.Point(x+0.3*t.Em, y+0.93*t.Em), Size: t.Em, Colour: ink},
			},
		})
		x += w + 0.2*t.Em
	}
	return items, y + 1.5*t.Em
}

func (t *table) isMarked(tuple datalog.Fact) bool {
	return slices.ContainsFunc(t.words.Steps, func(s *story.Step) bool {
		return t.words.IsMarked(s) && s.Kind == story.Gain && s.Tuple.Relation == tuple.Relation &&
			s.Tuple.Time <= tuple.Time && slices.Equal(s.Tuple.Args, tuple.Args)
	})
}

// chooseColours gives each value one colour of its own in the whole table. If the colours run out, the
// values in the fewest rows stay white, as does the mark of a tuple without values.
func (t *table) chooseColours(rounds []int) {
	var values []string
	rows := map[string]int{}
	for _, r := range t.rows {
		if t.words.Run.Program().Relations[r.relation].Arity() == 1 {
			continue
		}
		inRow := map[string]bool{}
		for _, time := range rounds {
			for _, value := range t.cell(r, time) {
				if rows[value] == 0 {
					values = append(values, value)
				}
				if !inRow[value] {
					rows[value]++
				}
				inRow[value] = true
			}
		}
	}
	slices.SortStableFunc(values, func(a, b string) int { return rows[b] - rows[a] })
	t.colours = map[string]scene.Colour{}
	for i, value := range values[:min(len(values), len(t.Values))] {
		t.colours[value] = t.Values[i]
	}
}
