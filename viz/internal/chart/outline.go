package chart

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/viz/internal/caption"
	"molly/viz/scene"
)

// Row is a milestone of an outline: a box, with the messages that lead to it. The class of the box
// can also be "junction", and it may have no node. A row without a text has only arrows.
type Row struct {
	Chip
	Messages []*Message
	Label    string // of the messages
	Context  string
	// Until, if not 0, is the round in which the absence that the row begins is over, or else its bar.
	Until int
	// Repeats is set for a row of the loop of a stuck run. These come last, and have no round.
	Repeats bool
}

// outline lays out rows from top to bottom. It has the lifelines and the arrows of a step chart.
type outline struct {
	*chart
	rows   []Row
	levels []float64 // the middle of the box of each drawn row

	isInLoop bool // the label of the loop is drawn
}

// narrowestLane is the least width, in font sizes, at which a box clearly belongs to one lifeline.
const narrowestLane = 7.5

// rowPadding is the space above and below a row, in font sizes.
const rowPadding = 0.24

// DrawOutline lays out rows in time order, with the nodes and the footer of a script. If the nodes
// leave no room for boxes on their lifelines, the words go beside the lifelines.
func DrawOutline(content Script, rows []Row, o Options) *scene.Scene {
	for _, r := range rows { // only to measure them
		content.Chips = append(content.Chips, r.Chip, Chip{Text: r.Label}, Chip{Text: r.Context})
	}
	base := &chart{Canvas: NewCanvas(o), Script: content, shows: map[string]bool{}}
	c := &outline{chart: base, rows: rows}
	c.measure()
	drawRow := c.rowOnLifelines
	if c.lane < narrowestLane*c.Em && c.narrowLanes() {
		drawRow = c.rowBesideLifelines
	}
	heads := c.heads()
	c.bottom = c.header
	for len(c.levels) < len(rows) {
		c.drawRound(drawRow)
	}
	if c.Loop.Text != "" && !c.isInLoop { // a loop without rows
		c.beginLoop()
	}
	bars := c.spans()
	rule := c.Pen(c.Ink, 0.5)
	rules := scene.Item{Class: "rule", Shapes: []scene.Shape{
		Line(0, c.header, c.W, c.header, rule), Line(0, c.bottom, c.W, c.bottom, rule),
	}}
	items := slices.Concat(c.bands, c.lifelines(), bars, heads, []scene.Item{rules}, c.allLines(), c.boxes)
	return c.Finish(items, c.bottom+0.1*c.Em, c.Footer, c.key())
}

// drawRound draws the next rows that share a round, on a band with its number, or else all rows that repeat.
func (c *outline) drawRound(drawRow func(Row) float64) {
	first, top := len(c.levels), c.bottom
	time, repeats := c.rows[first].Time, c.rows[first].Repeats
	c.ground = []scene.Colour{scene.White, c.Band}[len(c.bands)%2]
	if inFirstTurn := c.Loop.Start > 0 && time >= c.Loop.Start; !c.isInLoop && (repeats || inFirstTurn) {
		c.beginLoop()
	}
	for _, r := range c.rows[first:] {
		if r.Repeats != repeats || (r.Time != time && !repeats) {
			break
		}
		c.bottom += rowPadding * c.Em
		c.levels = append(c.levels, drawRow(r))
		c.bottom += rowPadding * c.Em
	}
	if repeats {
		band := scene.Rectangle(Box(0, top, c.W, c.bottom-top), 0).Filled(c.ground)
		c.bands = append(c.bands, scene.Item{Class: "turn", Shapes: []scene.Shape{band}})
	} else {
		c.addBand(time, top, c.levels[first]+0.33*c.Em)
	}
}

func (c *outline) beginLoop() {
	c.top, c.placed, c.isInLoop = c.bottom, nil, true
	c.markLoop()
}

// spans returns the bars of the views and operations, and records the absences of the nodes.
func (c *outline) spans() (bars []scene.Item) {
	for i, r := range c.rows {
		if r.Until == 0 {
			continue
		}
		from := c.levels[i]
		for _, node := range r.Nodes {
			to := c.endOf(i, node)
			if r.Absence != Present {
				c.absences = append(c.absences, absence{node: node, from: from, to: to, kind: r.Absence})
				continue
			}
			if i == len(c.rows)-1 { // only a stub would show
				continue
			}
			bar := Box(c.x(node)-barWidth*c.Em/2, from, barWidth*c.Em, to-from)
			bars = append(bars, scene.Item{
				Class: "bar", Title: r.Text, Data: Attributes("node", node),
				Shapes: []scene.Shape{scene.Rectangle(bar, 0).Filled(c.Rule)},
			})
		}
	}
	return bars
}

// endOf returns the level at which the span of a row ends: at its node's row of that round, or else
// between the rows around it.
func (c *outline) endOf(row int, node string) float64 {
	until := c.rows[row].Until
	ends := func(r Row) bool { return r.Time == until && slices.Contains(r.Nodes, node) }
	if i := slices.IndexFunc(c.rows, ends); i > row {
		return c.levels[i]
	}
	for i := row + 1; i < len(c.rows); i++ {
		if c.rows[i].Time >= until || c.rows[i].Repeats {
			return (c.levels[i-1] + c.levels[i]) / 2
		}
	}
	return c.bottom
}

func (c *outline) lookOf(r Row) (fill scene.Colour, frame scene.Pen, ink scene.Colour) {
	fill, frame, ink = c.look(r.Class, r.Marked)
	switch {
	case r.Marked:
	case r.Faded:
		return c.faded(ink)
	case r.Class == "junction":
		frame = c.Pen(c.Rule, 0.5)
	case r.Class == "input", r.Class == "fault":
		frame = c.Pen(ink, 0.6)
	}
	return cmp.Or(fill, scene.White), frame, ink
}

func (c *outline) numberOf(r Row) string {
	if r.Class == "note" || r.Text == "" {
		return ""
	}
	return c.NextNumber(r.Marked)
}

// wrapBox wraps the text of a row for a box of some width, and returns the size that the box needs.
func (c *outline) wrapBox(r Row, number string, width float64) (text Block, w, h float64) {
	_, _, ink := c.lookOf(r)
	text = c.Wrap(r.Text, r.Class == "change violating", ink, width-0.6*c.Em, number)
	return text, text.W + 0.6*c.Em, text.H + 0.3*c.Em
}

// box draws the text of a row for some of its nodes, and anchors it to the lifelines of some.
func (c *outline) box(r Row, nodes, anchored []string, text Block, b scene.Box) {
	fill, frame, _ := c.lookOf(r)
	c.shows["wait"] = c.shows["wait"] || r.Class == "remark"
	var shape scene.Shape = scene.Rectangle(b, 0.18*c.Em).Filled(fill).Drawn(frame)
	if r.Class == "note" {
		style := c.Style
		style.Size = c.Em
		shape = caption.NoteFrame(style, b)
	}
	shapes := append([]scene.Shape{shape}, c.anchors(b, anchored, cmp.Or(frame.Colour, c.Soft))...)
	c.shows["faded"] = c.shows["faded"] || (r.Faded && !r.Marked)
	c.boxes = append(c.boxes, scene.Item{
		Class: classOf(r.Chip), Title: fmt.Sprintf("%s %s@%d", r.Text, strings.Join(nodes, ", "), r.Time),
		Data:   Attributes("node", cmp.Or(nodes...), "time", strconv.Itoa(r.Time), "faults", r.Faults),
		Tuples: r.Tuples,
		Shapes: slices.Concat(shapes, c.Text(text, b.Centre().X-text.W/2, b.Y0+0.17*c.Em)),
		Node:   &scene.Node{ID: fmt.Sprint("box ", len(c.boxes)), Label: r.Text, Box: b, Form: "box", Style: frame},
	})
}

// remote returns the messages of a row that need an arrow. The lost ones come first, so that the
// others cover them.
func (r Row) remote() (list []*Message) {
	for _, lost := range []bool{true, false} {
		for _, m := range r.Messages {
			if m.From != m.To && m.Lost == lost {
				list = append(list, m)
			}
		}
	}
	return list
}

// inkOf returns the color of some messages, which shows whether any is late, or all are lost or faded.
func (c *outline) inkOf(messages ...*Message) scene.Colour {
	isLate := func(m *Message) bool { return !m.Lost && (m.Bends || m.Duplicate) }
	arrives := func(m *Message) bool { return !m.Lost }
	ink := c.Chain
	if slices.ContainsFunc(messages, isLate) || (messages != nil && !slices.ContainsFunc(messages, arrives)) {
		ink = c.Bad
	}
	if messages != nil && !slices.ContainsFunc(messages, func(m *Message) bool { return !m.Faded }) {
		return lighter(ink)
	}
	return ink
}

func (c *outline) arrow(m *Message, route ...scene.Point) {
	a := &arrow{Message: m, text: m.Label, causes: m.Faults, tuples: []string{m.Tuple}}
	c.message(a, route, c.Pen(c.inkOf(m), arrowWidth), m.Bends)
}
