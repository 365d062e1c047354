package chart

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"molly/internal/base/numeral"
	"molly/viz/internal/caption"
	"molly/viz/scene"
)

// chart lays out a step chart from top to bottom. Within a round, each element drops to the highest
// position that is below everything placed before it in its horizontal range.
type chart struct {
	*Canvas
	Script
	gutter float64 // the width of the round numbers
	lane   float64
	header float64 // the height of the column heads

	chipsAt            map[int][]Chip     // by round, including the messages of nodes to themselves
	sentAt, arrivingAt map[int][]*Message // by round

	top, bottom float64     // of the current round
	placed      []scene.Box // in the current round
	ground      scene.Colour
	flights     []*flight // those that had not landed when the round began
	lastLanding int       // the latest arrival of a bent message that is no longer in flights
	absences    []absence
	bars        []bar

	bands, lines, boxes []scene.Item // the layers, from the back
	late                []scene.Item // the layer between bands and lines, from the front
	shows               map[string]bool
	earlier             int // the items of the previous panels, so that IDs stay unique

	shares []float64 // where late messages prefer to run, as a share of the lane from their receiver
	hidden int       // how often a text lies on such a message
}

// channelShares are the layouts to try. The first that hides no late message behind a text wins.
var channelShares = [][]float64{
	{0.5, 0.62, 0.38, 0.74, 0.26, 0.86}, {0.7, 0.78, 0.86, 0.62, 0.54}, {0.86, 0.8, 0.74, 0.68}, {0.3, 0.22, 0.38, 0.46},
}

// Draw lays out a script.
func Draw(content Script, o Options) (best *scene.Scene) {
	least := math.MaxInt
	for _, shares := range channelShares {
		c := &chart{Canvas: NewCanvas(o), Script: content, shows: map[string]bool{}, shares: shares}
		if picture := c.draw(); c.hidden < least {
			best, least = picture, c.hidden
		}
		if least == 0 {
			break
		}
	}
	return best
}

func (c *chart) draw() *scene.Scene {
	for _, p := range c.Panels { // the lanes must suit all
		c.Last, c.Messages, c.Chips = max(c.Last, p.Last), slices.Concat(c.Messages, p.Messages), slices.Concat(c.Chips, p.Chips)
	}
	c.measure()
	items := c.heads()
	c.bottom = c.header
	rules := scene.Item{Class: "rule", Shapes: []scene.Shape{Line(0, c.header, c.W, c.header, c.Pen(c.Ink, 0.5))}}
	for _, p := range c.Panels {
		items = append(items, c.panel(p)...)
	}
	if c.Panels == nil {
		c.rounds()
	}
	rules.Shapes = append(rules.Shapes, Line(0, c.bottom, c.W, c.bottom, c.Pen(c.Ink, 0.5)))
	if c.Panels == nil {
		items = slices.Concat(c.bands, c.lifelines(), items, c.drawBars(), []scene.Item{rules}, c.allLines(), c.boxes)
	} else {
		items = append(items, rules)
	}
	return c.Finish(items, c.bottom+0.1*c.Em, c.Footer, c.key())
}

// rounds draws the messages and boxes of one run.
func (c *chart) rounds() {
	c.openEarlierBars()
	c.sentAt, c.arrivingAt = map[int][]*Message{}, map[int][]*Message{}
	for _, m := range c.Messages {
		c.sentAt[m.Sent] = append(c.sentAt[m.Sent], m)
		c.arrivingAt[m.Arrives] = append(c.arrivingAt[m.Arrives], m)
	}
	c.chipsAt = map[int][]Chip{}
	for _, chip := range slices.Concat(c.Chips, c.selfMessages()) {
		c.chipsAt[chip.Time] = append(c.chipsAt[chip.Time], chip)
	}
	for time := 1; time <= c.Last; time++ {
		if c.Within(time) {
			c.round(time)
		}
	}
	c.landRemaining()
}

// allLines returns the arrows and leaders, from the back.
func (c *chart) allLines() []scene.Item {
	behind := slices.Clone(c.late)
	slices.Reverse(behind)
	return append(behind, c.lines...)
}

// measure sets the width of the lanes.
func (c *chart) measure() {
	c.gutter = c.Face.Width(strconv.Itoa(c.Last), c.Em, false) + 0.6*c.Em
	widest := 2 * c.Em
	for i := 1; i < len(c.Nodes); i++ {
		both := c.Face.Width(c.Nodes[i-1]+c.Nodes[i], c.Em, true)
		widest = math.Max(widest, both/2+0.4*c.Em)
	}
	for _, n := range c.Nodes[:min(1, len(c.Nodes))] {
		widest = math.Max(widest, c.Face.Width(n, c.Em, true)-c.gutter)
		widest = math.Max(widest, c.Face.Width(c.Nodes[len(c.Nodes)-1], c.Em, true))
	}
	count := float64(max(len(c.Nodes), 1))
	if c.W <= 0 {
		c.W = math.Max(34*c.Em, c.gutter+count*math.Max(widest, 8*c.Em))
	}
	c.W = math.Max(c.W, c.gutter+count*widest)
	var texts []string
	for _, m := range c.Messages {
		texts = append(texts, m.Label)
	}
	for _, ch := range c.Chips {
		texts = append(texts, ch.Text)
	}
	for _, text := range texts { // a word that cannot be broken widens the chart
		c.W = math.Max(c.W, c.gutter+c.Wrap(text, true, c.Ink, c.room()-2*c.Em, "").W+1.2*c.Em)
	}
	c.lane = (c.W - c.gutter) / count
}

func (c *chart) x(node string) float64 {
	return c.gutter + c.lane*(float64(slices.Index(c.Nodes, node))+0.5)
}

// room is the greatest width of a text.
func (c *chart) room() float64 { return c.W - c.gutter - 1.2*c.Em }

// inside moves the left edge of something so that it stays within the lanes.
func (c *chart) inside(left, width float64) float64 {
	return math.Max(c.gutter, math.Min(left, c.W-width-0.15*c.Em))
}

// drop returns the highest offset at which some boxes are below all that were placed above them.
func (c *chart) drop(parts ...scene.Box) float64 {
	y := math.Inf(-1)
	for _, part := range parts {
		y = math.Max(y, c.top+0.2*c.Em-part.Y0)
		for _, other := range c.placed {
			if other.X0 < part.X1+0.25*c.Em && part.X0 < other.X1+0.25*c.Em {
				y = math.Max(y, other.Y1+0.12*c.Em-part.Y0)
			}
		}
	}
	return y
}

// place drops some boxes together, and returns their offset.
func (c *chart) place(parts ...scene.Box) float64 {
	y := c.drop(parts...)
	for _, part := range parts {
		part.Y0, part.Y1 = part.Y0+y, part.Y1+y
		c.placed = append(c.placed, part)
		c.bottom = math.Max(c.bottom, part.Y1)
	}
	return y
}

// round draws the restarts, the arrivals of late messages, the boxes, the messages and the crashes of a round. A message that
// an outage loses arrives below the box of that outage.
func (c *chart) round(time int) {
	c.top, c.placed, c.ground = c.bottom, nil, scene.White
	if len(c.bands)%2 == 1 {
		c.ground = c.Band
	}
	if time == c.Violated && c.continuesAfter(time) {
		c.markViolation()
	}
	if time == c.Loop.Start {
		c.markLoop()
	}
	c.enterFlights(time)
	chips := c.stacked(time, false)
	for _, ch := range chips {
		if ch.Absence == Back {
			c.chip(ch)
		}
	}
	c.land(time, false)
	for _, ch := range chips {
		if ch.Absence != Back {
			c.chip(ch)
		}
	}
	c.land(time, true)
	for _, w := range c.waves(time) {
		c.wave(w)
	}
	c.landCrossing()
	for _, ch := range c.stacked(time, true) {
		c.chip(ch)
	}
	if c.placed == nil {
		return
	}
	c.bottom = math.Max(c.bottom+0.15*c.Em, c.top+1.35*c.Em)
	c.addBand(time, c.top, c.top+1.05*c.Em)
}

// addBand draws the background of a round down to the current bottom, and its number on a baseline.
func (c *chart) addBand(time int, top, baseline float64) {
	number := strconv.Itoa(time)
	c.bands = append(c.bands, scene.Item{Class: "time", Data: Attributes("time", number), Shapes: []scene.Shape{
		Line(0, top, c.W, top, c.Pen(c.ground, 0.1)), // the pages read the band's top from it
		scene.Rectangle(Box(0, top, c.W, c.bottom-top), 0).Filled(c.ground),
		scene.Text{
			String: number, At: Point(c.gutter-0.4*c.Em, baseline), Anchor: scene.End, Size: c.Em, Colour: c.Soft,
		},
	}})
}

// markLoop draws the line below which all rounds repeat.
func (c *chart) markLoop() {
	text := c.Wrap(c.Loop.Text, false, c.Soft, c.room(), "")
	x := c.W - text.W - 0.3*c.Em
	y := c.place(Box(x, 0, text.W, text.H+0.1*c.Em))
	ground := scene.Rectangle(Box(x-0.1*c.Em, y, text.W+0.2*c.Em, text.H), 0).Filled(c.ground)
	shapes := []scene.Shape{ground, Line(0, c.top, c.W, c.top, c.Pen(c.Ink, 0.6, 3, 1.5))}
	c.boxes = append(c.boxes, scene.Item{Class: "loop", Title: c.Loop.Text, Shapes: append(shapes, c.Text(text, x, y)...)})
}

// continuesAfter reports whether the chart has a later round.
func (c *chart) continuesAfter(time int) bool {
	later := func(other int) bool { return time < other && other <= c.Last && c.Within(other) }
	return slices.ContainsFunc(c.Chips, func(ch Chip) bool { return later(ch.Time) }) ||
		slices.ContainsFunc(c.Messages, func(m *Message) bool { return later(m.Sent) || (m.Bends && later(m.Arrives)) })
}

// markViolation shades and labels the round of the violation, so that the later rounds do not seem to lead to it.
func (c *chart) markViolation() {
	c.ground = c.Danger
	text := c.Wrap(c.word("violation", "×"), true, c.Result, c.room(), "")
	x := c.gutter
	for c.crossings(x, x+text.W) > 0 && x+text.W < c.W-c.Em {
		x += 0.5 * c.Em
	}
	c.label(text, x, c.place(Box(x, 0, text.W, text.H)), false, nil)
}

// absence is a part of a lifeline in which its node is down or paused.
type absence struct {
	node     string
	from, to float64 // to is 0 until the node is back
	kind     AbsenceKind
}

func (c *chart) lifelines() (items []scene.Item) {
	for _, name := range c.Nodes {
		x, y := c.x(name), c.header
		var shapes []scene.Shape
		for _, a := range c.absences {
			if a.node != name {
				continue
			}
			shapes = append(shapes, Line(x, y, x, a.from, c.Pen(c.Rule, 0.5)))
			if y = a.to; y == 0 {
				y = c.bottom
			}
			if a.kind == Paused {
				bar := scene.Rectangle(Box(x-0.22*c.Em, a.from, 0.44*c.Em, y-a.from), 0)
				shapes = append(shapes, bar.Filled(scene.White).Drawn(c.Pen(c.Bad, 0.5)))
			} else if a.kind == Down {
				shapes = append(shapes, Line(x, a.from, x, y, c.Pen(c.Bad, 0.5, 1, 1.5)))
			}
		}
		shapes = append(shapes, Line(x, y, x, c.bottom, c.Pen(c.Rule, 0.5)))
		items = append(items, scene.Item{Class: "life", Data: Attributes("node", name), Shapes: shapes})
	}
	return items
}

// key states what the chart leaves out, and explains its symbols and columns.
func (c *chart) key() (entries []caption.Entry) {
	sample := scene.Rectangle(scene.Around(Point(0, 0), 1.4*c.Em, 0.8*c.Em), 0.15*c.Em)
	omits := c.Omits
	if c.Omitted > 0 {
		omits = strings.TrimPrefix(omits+"; "+numeral.Count(c.Omitted, "message")+" not shown", "; ")
	}
	if omits != "" {
		entries = append(entries, caption.Entry{Text: omits})
	}
	if c.MarkKey != "" {
		entries = append(entries, caption.Entry{Text: c.MarkKey, Sample: []scene.Shape{sample.Filled(c.Mark)}})
	}
	if c.shows["faded"] {
		fill, frame, _ := c.faded(c.Ink)
		entries = append(entries, caption.Entry{Text: "only in the attack", Sample: []scene.Shape{sample.Filled(fill).Drawn(frame)}})
	}
	if c.bars != nil {
		bar := c.barShape(scene.Around(Point(0.4*c.Em, 0), barWidth*c.Em, c.Em))
		entries = append(entries, caption.Entry{Text: "operation", Sample: []scene.Shape{bar}})
	}
	if c.shows["change"] {
		entries = append(entries, caption.Entry{Text: "state change", Sample: []scene.Shape{sample.Filled(c.State)}})
	}
	if c.shows["framed"] {
		box := sample.Filled(scene.White).Drawn(c.Pen(c.Ink, 0.7))
		entries = append(entries, caption.Entry{Text: "input", Sample: []scene.Shape{box}})
	}
	if c.shows["input"] {
		entries = append(entries, caption.Entry{Text: "» input"})
	}
	if c.shows["lost"] {
		entries = append(entries, caption.Entry{Text: "lost", Sample: []scene.Shape{
			Line(-0.9*c.Em, 0, 0.5*c.Em, 0, c.Pen(c.Bad, 0.6, 2, 1.5)), c.cross(Point(0.6*c.Em, 0)),
		}})
	}
	if c.shows["wait"] {
		fill, frame, _ := c.look("remark", false)
		box := sample.Filled(fill).Drawn(frame)
		entries = append(entries, caption.Entry{Text: "blocked step", Sample: []scene.Shape{box}})
	}
	if c.shows["self"] {
		ring := scene.Circle(Point(0.4*c.Em, 0), 0.36*c.Em).Drawn(c.Pen(c.Soft, 0.55))
		entries = append(entries, caption.Entry{Text: "to itself", Sample: []scene.Shape{ring}})
	}
	for _, text := range c.Key {
		entries = append(entries, caption.Entry{Text: text})
	}
	return entries
}
