package figure

import (
	"fmt"
	"math"
	"slices"
	"strconv"

	"molly/internal/story"
	"molly/viz/internal/caption"
	"molly/viz/scene"
)

// chart lays out a step chart from top to bottom. Within a round, each element drops to the highest
// position that is below everything placed before it in its horizontal range.
type chart struct {
	*canvas
	script
	gutter float64 // the width of the round numbers
	lane   float64

	top, bottom float64     // of the current round
	placed      []scene.Box // in the current round
	ground      scene.Colour
	flights     []*flight
	absences    []absence

	bands, lines, boxes []scene.Item // the layers, from the back
	shows               map[string]bool

	shares []float64 // where late messages prefer to run, as a share of the lane from their receiver
	hidden int       // how often a text lies on such a message
}

// channelShares are the layouts to try. The first that hides no late message behind a text wins.
var channelShares = [][]float64{
	{0.5, 0.62, 0.38, 0.74, 0.26, 0.86}, {0.7, 0.78, 0.86, 0.62, 0.54}, {0.86, 0.8, 0.74, 0.68}, {0.3, 0.22, 0.38, 0.46},
}

// drawChart draws a script. The story, which may be nil, only supplies the marks.
func drawChart(content script, s *story.Story, o Options) (best *scene.Scene) {
	least := math.MaxInt
	for _, shares := range channelShares {
		c := &chart{canvas: newCanvas(s, o), script: content, shows: map[string]bool{}, shares: shares}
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
	c.measure()
	header := 1.55 * c.em
	c.bottom = header
	for time := 1; time <= c.last; time++ {
		if c.within(time) {
			c.round(time)
		}
	}
	c.landRemaining()
	rule := c.pen(c.ink, 0.5)
	rules := scene.Item{Class: "rule", Shapes: []scene.Shape{
		line(0, header, c.width, header, rule), line(0, c.bottom, c.width, c.bottom, rule),
	}}
	items := slices.Concat(c.bands, c.lifelines(header), []scene.Item{rules}, c.lines, c.boxes)
	return c.finish(items, c.bottom+0.1*c.em, c.footer, c.key())
}

// measure sets the width of the lanes.
func (c *chart) measure() {
	c.gutter = c.face.Width(strconv.Itoa(c.last), c.em, false) + 0.6*c.em
	widest := 2 * c.em
	for i := 1; i < len(c.nodes); i++ {
		both := c.face.Width(c.nodes[i-1]+c.nodes[i], c.em, true)
		widest = math.Max(widest, both/2+0.4*c.em)
	}
	for _, n := range c.nodes[:min(1, len(c.nodes))] {
		widest = math.Max(widest, c.face.Width(n, c.em, true)-c.gutter)
		widest = math.Max(widest, c.face.Width(c.nodes[len(c.nodes)-1], c.em, true))
	}
	count := float64(max(len(c.nodes), 1))
	if c.width <= 0 {
		c.width = math.Max(34*c.em, c.gutter+count*math.Max(widest, 8*c.em))
	}
	c.width = math.Max(c.width, c.gutter+count*widest)
	var texts []string
	for _, m := range c.messages {
		texts = append(texts, m.label)
	}
	for _, ch := range c.chips {
		texts = append(texts, ch.text)
	}
	for _, text := range texts { // a word that cannot be broken widens the chart
		c.width = math.Max(c.width, c.gutter+c.wrap(text, true, c.ink, c.room()-2*c.em, "").w+1.2*c.em)
	}
	c.lane = (c.width - c.gutter) / count
}

func (c *chart) x(node string) float64 {
	return c.gutter + c.lane*(float64(slices.Index(c.nodes, node))+0.5)
}

// room is the greatest width of a text.
func (c *chart) room() float64 { return c.width - c.gutter - 1.2*c.em }

// inside moves the left edge of something so that it stays within the lanes.
func (c *chart) inside(left, width float64) float64 {
	return math.Max(c.gutter, math.Min(left, c.width-width-0.15*c.em))
}

// drop returns the highest offset at which some boxes are below all that were placed above them.
func (c *chart) drop(parts ...scene.Box) float64 {
	y := math.Inf(-1)
	for _, part := range parts {
		y = math.Max(y, c.top+0.2*c.em-part.Y0)
		for _, other := range c.placed {
			if other.X0 < part.X1+0.25*c.em && part.X0 < other.X1+0.25*c.em {
				y = math.Max(y, other.Y1+0.12*c.em-part.Y0)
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

// round draws the arrivals of late messages, the boxes, the messages and the crashes of a round.
func (c *chart) round(time int) {
	c.top, c.placed, c.ground = c.bottom, nil, scene.White
	if len(c.bands)%2 == 1 {
		c.ground = c.band
	}
	c.land(time)
	for _, ch := range c.stacked(time, false) {
		c.chip(ch)
	}
	for _, w := range c.waves(time) {
		c.wave(w)
	}
	for _, ch := range c.stacked(time, true) {
		c.chip(ch)
	}
	if c.placed == nil {
		return
	}
	c.bottom = math.Max(c.bottom+0.15*c.em, c.top+1.35*c.em)
	number := strconv.Itoa(time)
	c.bands = append(c.bands, scene.Item{Class: "time", Data: attributes("time", number), Shapes: []scene.Shape{
		line(0, c.top, c.width, c.top, c.pen(c.ground, 0.1)), // the pages read the band's top from it
		scene.Rectangle(box(0, c.top, c.width, c.bottom-c.top), 0).Filled(c.ground),
		scene.Text{
			String: number, At: point(c.gutter-0.4*c.em, c.top+1.05*c.em), Anchor: scene.End, Size: c.em, Colour: c.soft,
		},
	}})
}

// absence is a part of a lifeline in which its node is down or paused.
type absence struct {
	node     string
	from, to float64 // to is 0 until the node is back
	kind     absenceKind
}

type absenceKind uint8

const (
	present absenceKind = iota
	crashed
	down
	paused
	back
)

func (c *chart) lifelines(header float64) (items []scene.Item) {
	for _, name := range c.nodes {
		x, y := c.x(name), header
		var shapes []scene.Shape
		for _, a := range c.absences {
			if a.node != name {
				continue
			}
			shapes = append(shapes, line(x, y, x, a.from, c.pen(c.rule, 0.5)))
			if y = a.to; y == 0 {
				y = c.bottom
			}
			if a.kind == paused {
				bar := scene.Rectangle(box(x-0.22*c.em, a.from, 0.44*c.em, y-a.from), 0)
				shapes = append(shapes, bar.Filled(scene.White).Drawn(c.pen(c.bad, 0.5)))
			} else if a.kind == down {
				shapes = append(shapes, line(x, a.from, x, y, c.pen(c.bad, 0.5, 1, 1.5)))
			}
		}
		shapes = append(shapes, line(x, y, x, c.bottom, c.pen(c.rule, 0.5)))
		label := scene.Text{String: name, At: point(x, 1.1*c.em), Anchor: scene.Middle, Size: c.em, Bold: true, Colour: c.ink}
		items = append(items,
			scene.Item{Class: "life", Data: attributes("node", name), Shapes: shapes},
			scene.Item{
				Class: "node", Title: name, Data: attributes("node", name), Shapes: []scene.Shape{label},
				Node: &scene.Node{ID: "node " + name, Label: name, Box: label.Box(c.face), Form: "plaintext"},
			})
	}
	return items
}

// key explains the symbols that the chart uses, and counts the messages that it leaves out.
func (c *chart) key() (entries []caption.Entry) {
	sample := scene.Rectangle(scene.Around(point(0, 0), 1.4*c.em, 0.8*c.em), 0.15*c.em)
	if c.shows["change"] {
		entries = append(entries, caption.Entry{Text: "new state", Sample: []scene.Shape{sample.Filled(c.state)}})
	}
	if c.shows["input"] {
		entries = append(entries, caption.Entry{Text: "» input"})
	}
	if c.shows["lost"] {
		entries = append(entries, caption.Entry{Text: "lost", Sample: []scene.Shape{
			line(-0.9*c.em, 0, 0.5*c.em, 0, c.pen(c.bad, 0.6, 2, 1.5)), c.cross(point(0.6*c.em, 0)),
		}})
	}
	if c.shows["self"] {
		ring := scene.Circle(point(0.4*c.em, 0), 0.36*c.em).Drawn(c.pen(c.soft, 0.55))
		entries = append(entries, caption.Entry{Text: "to itself", Sample: []scene.Shape{ring}})
	}
	if n := c.omitted; n == 1 {
		entries = append(entries, caption.Entry{Text: "1 message not shown"})
	} else if n > 1 {
		entries = append(entries, caption.Entry{Text: fmt.Sprintf("%d messages not shown", n)})
	}
	return entries
}
