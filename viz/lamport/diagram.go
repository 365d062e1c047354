package lamport

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/viz"
	"molly/viz/internal/caption"
	"molly/viz/scene"
)

// diagram is a space-time diagram under construction.
type diagram struct {
	viz.Trace
	Options
	setting
	size  float64
	face  *scene.Typeface
	theme scene.Theme

	lane      map[string]int
	x         []float64 // by lane
	width     float64
	minWidth  float64 // the minimum width
	padding   float64 // the left padding that centers a diagram narrower than Width
	windowed  bool    // the execution continues after the last time shown
	crashed   map[string]int
	outages   [][]viz.Outage          // by lane
	switches  map[[2]int][]viz.Outage // by lane and the time at which they begin or end
	axisWidth float64                 // of the widest label on the time axis
	inputs    map[int][]input
	bands     []band
	captionX  float64    // the x coordinate of the band captions
	bandEnd   float64    // the y coordinate at which they end
	names     [][]string // of the lanes, wrapped
	arrows    []*arrow   // by time of sending, then lane
	sent      map[int][]*arrow
	labelled  map[int][]*arrow // by the row that holds their label
	inFlight  map[int][]*arrow // by row: the arrows in flight
	cells     []outcomeRow
	title     []scene.Item
	states    map[int][]state // by time
	strip     map[int]float64 // by time: the height from its arrivals to its sends
	legend    []string        // the texts of the numbered labels
	numbers   map[string]int  // position in legend, from 1
	counted   bool            // some label has a count

	top  float64   // of the first time
	rows []row     // from top to bottom
	y    []float64 // by time, from First
	tags map[int][]tag

	items []scene.Item
}

// row is the space between one drawn time and the next.
type row struct {
	time   int
	label  string // replaces the time on the axis
	more   int    // the number of later times that it also represents
	gap    bool   // it collapses times without events
	folded bool   // its times lie in a fold, so they are not idle
	height float64
	labels grouping
	tried  []tag // its labels as placed for this height, or nil if they are not placed yet
}

// name is the row's label on the time axis.
func (r row) name() string {
	if r.more == 0 {
		return cmp.Or(r.label, strconv.Itoa(r.time))
	}
	return fmt.Sprintf("%d…%d", r.time, r.time+r.more)
}

// planned lays out the rows and columns of a diagram. busy marks the times that must be drawn.
func planned(t viz.Trace, o Options, s setting, busy map[int]bool) *diagram {
	d := &diagram{
		Trace: t, Options: o, setting: s, size: o.Points(), face: scene.NewTypeface(o.Family), theme: o.Theme(),
		lane: map[string]int{}, crashed: map[string]int{}, outages: make([][]viz.Outage, len(t.Nodes)), inputs: map[int][]input{},
		sent: map[int][]*arrow{}, labelled: map[int][]*arrow{}, inFlight: map[int][]*arrow{}, tags: map[int][]tag{},
		switches: map[[2]int][]viz.Outage{}, numbers: map[string]int{},
	}
	for i, n := range t.Nodes {
		d.lane[n] = i
	}
	for _, c := range t.Crashes {
		d.crashed[c.Node] = c.Time
	}
	for _, m := range t.Messages {
		if !m.Lost && m.Ending != viz.AfterEnd {
			d.Last = max(d.Last, m.Arrives)
		}
	}
	for _, o := range t.Outages {
		if lane, ok := d.lane[o.Node]; ok {
			d.outages[lane] = append(d.outages[lane], o)
			for _, time := range slices.Compact([]int{o.From, o.Until}) {
				at := [2]int{lane, time}
				d.switches[at] = append(d.switches[at], o)
			}
		}
	}
	d.gatherInputs()
	d.bundle()
	d.plan(busy)
	d.gatherStates()
	for _, n := range t.Nodes {
		d.names = append(d.names, d.face.WrapWords(n, d.size, d.name*d.size, 3))
	}
	d.outcomes(func(int) float64 { return d.column * d.size })
	d.gatherBands()
	if d.packed {
		d.packColumns()
	} else {
		d.columns()
	}
	if d.Width > 0 {
		d.outcomes(d.underLane)
		d.boxInputs()
	}
	d.gatherFolds()
	for time := range d.states {
		d.packStrip(time)
	}
	lines := 1
	for _, name := range d.names {
		lines = max(lines, len(name))
	}
	d.title, d.top = d.caption().Heading(d.Title)
	d.top += d.size * (3.6 + 1.15*float64(lines))
	if d.row > 0 {
		d.top -= 0.7 * d.size
	}
	return d
}

// plan creates the rows. A run of more than Quiet times without events becomes one row, and so does
// any such run within a fold.
func (d *diagram) plan(busy map[int]bool) {
	for t := d.First; t <= d.Last; t++ {
		fold, empty := d.foldAt(t), 0
		for t+empty < d.Last && !busy[t+empty] && d.foldAt(t+empty) == fold {
			empty++
		}
		r := row{time: t, label: d.TimeLabels[t], folded: fold >= 0 && empty > 0}
		if (r.folded && empty > 1) || (d.Quiet > 0 && empty > d.Quiet) {
			r.more, r.gap = empty-1, true
		}
		d.axisWidth = max(d.axisWidth, d.face.Width(r.name(), d.labelSize(), false))
		d.rows = append(d.rows, r)
		t += r.more
	}
}

// arrow is the messages that one node sends to another at one time, with the same fate.
type arrow struct {
	messages      []viz.Message
	from, to      int // lanes
	sent, arrives int
	late          int // rounds
	lost, faint   bool
	copied        bool
	ending        viz.Ending
	label         string
	lines         []string // the label, wrapped
	atSender      bool     // the label is on the sender's lifeline
	route         []scene.Point
	path          scene.Path
}

// span is the number of rounds in which an arrow is in flight, at least one.
func (a *arrow) span() int { return max(1, a.arrives-a.sent) }

// longSpan is the length, in rows, above which label placement ignores an arrow in crowded rows.
// Otherwise a growing backlog of messages would take quadratic time and memory.
const longSpan = 32

// bundle groups the messages into arrows.
func (d *diagram) bundle() {
	type key struct {
		from, to, sent, arrives, late int
		lost, copied                  bool
		ending                        viz.Ending
	}
	known := map[key]*arrow{}
	for _, m := range d.Messages {
		from, ok := d.lane[m.From]
		to, okTo := d.lane[m.To]
		if !ok || !okTo || (m.Faint && d.Strong) {
			continue
		}
		k := key{from, to, m.Sent, m.Arrives, m.Late, m.Lost, m.Copy, m.Ending}
		a := known[k]
		if a == nil {
			a = &arrow{from: from, to: to, sent: m.Sent, arrives: m.Arrives, late: m.Late, lost: m.Lost, copied: m.Copy, ending: m.Ending, faint: true}
			known[k] = a
			d.arrows = append(d.arrows, a)
		}
		a.messages = append(a.messages, m)
		a.faint = a.faint && m.Faint
	}
	slices.SortStableFunc(d.arrows, func(a, b *arrow) int {
		return cmp.Or(cmp.Compare(a.sent, b.sent), cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to))
	})
	uncrowded := d.First // the first row, from the current arrow on, with room for long arrows
	for _, a := range d.arrows {
		a.label, a.lines = d.labelOf(a)
		d.sent[a.sent] = append(d.sent[a.sent], a)
		middle := max(a.sent+min(a.span()/2, max(d.Last-1-a.sent, 0)), d.First)
		d.labelled[middle] = append(d.labelled[middle], a)
		first := max(a.sent, d.First)
		if a.span() > longSpan {
			uncrowded = max(uncrowded, first)
			for len(d.inFlight[uncrowded]) > manyArrows {
				uncrowded++
			}
			if first = uncrowded; middle < first {
				d.inFlight[middle] = append(d.inFlight[middle], a)
			}
		}
		for t := first; t < a.sent+a.span() && t <= max(d.Last, a.sent); t++ {
			d.inFlight[t] = append(d.inFlight[t], a)
		}
	}
}

// outcomeRow is an outcome with its cells laid out.
type outcomeRow struct {
	name  string
	cells []outcomeCell
	lines int
}

type outcomeCell struct {
	lane    int // or -1
	node    string
	lines   []string
	missing bool
	text    string
	tuples  []string
	first   int // the index of its first line in the lane
}

// maxCells limits the entries of one outcome under one node.
const maxCells = 4

// outcomes lays out the rows below the lanes. room returns the width available in a lane.
func (d *diagram) outcomes(room func(lane int) float64) {
	d.cells = nil
	for _, o := range d.Outcomes {
		r := outcomeRow{name: o.Name}
		used, left := map[int]int{}, map[int]int{}
		number := map[int]int{}
		cells := slices.Clone(o.Cells)
		if d.packed && slices.ContainsFunc(cells, func(c viz.Cell) bool { return d.overflows(c, room) }) {
			cells = spanning(cells)
		}
		// Violations come first, so that they are never cut off.
		slices.SortStableFunc(cells, func(a, b viz.Cell) int { return falseFirst(!a.Missing, !b.Missing) })
		for _, c := range cells {
			cell := d.outcomeCell(c, room)
			lane := cell.lane
			number[lane]++
			if number[lane] > maxCells {
				left[lane]++
				continue
			}
			cell.first = used[lane]
			used[lane] += len(cell.lines)
			r.cells = append(r.cells, cell)
		}
		for lane := -1; lane < len(d.Nodes); lane++ {
			if n := left[lane]; n > 0 {
				r.cells = append(r.cells, outcomeCell{lane: lane, lines: []string{plus(n)}, first: used[lane], text: plus(n)})
				used[lane]++
			}
			if lane >= 0 {
				r.lines = max(r.lines, used[lane])
			}
		}
		r.lines = max(r.lines+used[-1], 1)
		d.cells = append(d.cells, r)
	}
}

// overflows reports whether a cell is too large for the room under its node.
func (d *diagram) overflows(c viz.Cell, room func(lane int) float64) bool {
	cell := d.outcomeCell(c, room)
	return cell.lane >= 0 && (len(cell.lines) > d.lines || d.face.WidthOf(cell.lines, d.size, false) > room(cell.lane))
}

// spanning converts cells under nodes to cells across the lanes that name their nodes.
func spanning(cells []viz.Cell) (list []viz.Cell) {
	nodes := map[viz.Cell][]string{}
	for _, c := range cells {
		content := viz.Cell{Text: c.Label(), Missing: c.Missing}
		if !slices.Contains(list, content) {
			list = append(list, content)
		}
		if c.Node != "" {
			nodes[content] = append(nodes[content], c.Node)
		}
	}
	for i, c := range list {
		if nodes[c] != nil {
			list[i].Text = strings.Join(nodes[c], ", ") + ": " + c.Label()
		}
	}
	return list
}

// outcomeCell wraps a cell for its lane, or else for the whole width.
func (d *diagram) outcomeCell(c viz.Cell, room func(lane int) float64) outcomeCell {
	cell := outcomeCell{lane: -1, missing: c.Missing, text: c.Label()}
	if c.Tuple != "" {
		cell.tuples = []string{c.Tuple}
	}
	lane, located := d.lane[c.Node]
	switch {
	case located:
		cell.lane, cell.node = lane, c.Node
		cell.lines = d.face.WrapWords(c.Label(), d.size, max(room(lane), d.column*d.size), maxCellLines)
	case d.Width > 0:
		cell.lines = d.face.Wrap(c.Label(), d.size, max(0.9*(d.Width-d.margin()-3*d.size), 5*d.size), maxCellLines)
	default:
		cell.lines = d.face.Wrap(c.Label(), d.size, 60*d.size, 1)
	}
	return cell
}

const maxCellLines = 4

// margin is the width of the time axis, left of the first lane.
func (d *diagram) margin() float64 {
	w := d.face.Width("time", d.size, false)
	for _, r := range d.cells {
		w = max(w, d.face.Width(r.name, d.size, false))
	}
	return max(w, d.axisWidth) + d.side*d.size
}

// columns positions the lanes, as close together as names, labels and outcomes allow.
func (d *diagram) columns() {
	n := len(d.Nodes)
	half := make([]float64, n) // by lane: the space needed on each side
	for i, lines := range d.names {
		half[i] = d.face.WidthOf(lines, d.size, true)/2 + 0.9*d.size
		if d.outages[i] != nil {
			half[i] = max(half[i], d.outageWidth()+0.9*d.size)
		}
	}
	before := make([]float64, n) // by lane: the space needed on the left
	for _, list := range d.inputs {
		for _, in := range list {
			before[in.lane] = max(before[in.lane], in.width+0.9*d.size)
		}
	}
	for _, r := range d.cells {
		for _, c := range r.cells {
			if c.lane >= 0 {
				half[c.lane] = max(half[c.lane], (d.face.WidthOf(c.lines, d.size, c.missing)+1.3*d.size)/2+0.5*d.size)
			}
		}
	}
	gap := make([]float64, n+1) // gap[i] is left of lane i
	for i := 1; i < n; i++ {
		gap[i] = max(d.apart*d.size, half[i-1]+max(half[i], before[i]))
		if d.row > 0 { // names and inputs are at different heights
			gap[i] = max(d.apart*d.size, half[i-1]+half[i], before[i]-0.5*d.size)
		}
	}
	d.spaceStates(gap)
	for _, a := range d.arrows {
		w := d.labelWidth(a)
		switch {
		case a.from == a.to:
			gap[a.from+1] = max(gap[a.from+1], w+(loopWidth+1.5)*d.size)
		case a.to > a.from:
			gap[a.from+1] = max(gap[a.from+1], d.share*w+d.beside*d.size)
		default:
			gap[a.from] = max(gap[a.from], d.share*w+d.beside*d.size)
		}
	}
	d.x = make([]float64, n)
	at := d.margin()
	for i := range d.x {
		if i == 0 {
			at += max(half[0], before[0]-min(d.row, 1.5)*d.size, gap[0])
		} else {
			at += gap[i]
		}
		d.x[i] = at
	}
	d.width = at + d.size
	if n > 0 {
		d.width = at + max(half[n-1], gap[n]) + 0.8*d.size
	}
	if spare := caption.TitleWidth(d.face, d.Title, d.size) - d.width - d.captionWidth(); spare > 0 && d.Width <= 0 {
		for i := 1; i < n; i++ {
			d.x[i] += spare * float64(i) / float64(n-1)
		}
		d.width += spare
	}
	for _, r := range d.cells {
		for _, c := range r.cells {
			if c.lane < 0 {
				d.width = max(d.width, d.margin()+d.face.WidthOf(c.lines, d.size, c.missing)+2.5*d.size)
			}
		}
	}
	captions := d.captionWidth()
	d.minWidth = d.width + captions
	d.spread()
	if captions > 0 {
		d.captionX = d.width
		d.width += captions
	}
}

// underLane is the width available for an outcome under a lane, once the lanes are positioned.
func (d *diagram) underLane(lane int) float64 {
	left, right := d.cellRoom(lane)
	room := right - left
	if !d.packed { // the lanes were placed for centred cells
		room = 2 * min(d.x[lane]-left, right-d.x[lane])
	}
	return 0.94 * (room - 2.3*d.size) // leave room for bold text
}

// cellRoom returns the interval of an outcome row that belongs to a lane.
func (d *diagram) cellRoom(lane int) (left, right float64) {
	left, right = d.margin()-0.7*d.size, d.right()-0.8*d.size
	if lane > 0 {
		left = (d.x[lane-1] + d.x[lane]) / 2
	}
	if lane < len(d.x)-1 {
		right = (d.x[lane] + d.x[lane+1]) / 2
	}
	return left, right
}

// falseFirst compares two Booleans for sorting.
func falseFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case b:
		return -1
	}
	return 1
}
