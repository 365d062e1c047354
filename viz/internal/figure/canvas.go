package figure

import (
	"math"
	"slices"
	"strconv"

	"molly/internal/story"
	"molly/viz/internal/caption"
	"molly/viz/scene"
)

// canvas has what the figures share: fonts, colours, text blocks, and the heading and footer.
type canvas struct {
	Options
	words story.Wording
	face  *scene.Typeface
	em    float64 // the font size
	colours
	width    float64
	numbered int  // the last number given to a step
	marks    bool // some step is marked
}

type colours struct {
	ink, soft, rule, band, chain, bad        scene.Colour
	state, danger, remark, mark, remarkFrame scene.Colour
}

func newCanvas(s *story.Story, o Options) *canvas {
	c := &canvas{Options: o, face: scene.NewTypeface(o.Family), em: o.size(), width: o.Width}
	c.words = story.Wording{Story: s, Labels: o.Labels, Neutral: o.Neutral, AllColumns: o.AllColumns}
	c.marks = s != nil && slices.ContainsFunc(s.Steps, func(step *story.Step) bool { return step.Marked })
	rgb := scene.RGB
	c.colours = colours{
		ink: rgb(0x111111), soft: rgb(0x555555), rule: rgb(0xa8a8a8), band: rgb(0xf4f4f4),
		chain: rgb(0x14508c), bad: rgb(0xb3201a), state: rgb(0xdde7f2), danger: rgb(0xfde8e6),
		remark: rgb(0xfff6d6), remarkFrame: rgb(0x8a6d00), mark: rgb(0xffe066),
	}
	if o.Mono {
		c.chain, c.bad, c.remarkFrame = c.ink, c.ink, c.ink
		c.state, c.danger, c.remark, c.mark = rgb(0xe0e0e0), scene.White, scene.White, rgb(0xc4c4c4)
	}
	return c
}

// pen returns a pen whose width and dashes are in points at the printed font size.
func (c *canvas) pen(colour scene.Colour, width float64, dash ...float64) scene.Pen {
	scale := c.em / scene.Legible
	p := scene.Pen{Colour: colour, Width: width * scale}
	for _, d := range dash {
		p.Dash = append(p.Dash, d*scale)
	}
	return p
}

func point(x, y float64) scene.Point { return scene.Point{X: x, Y: y} }

func line(x0, y0, x1, y1 float64, pen scene.Pen) scene.Path {
	return scene.Polyline(point(x0, y0), point(x1, y1)).Drawn(pen)
}

func box(x, y, w, h float64) scene.Box { return scene.Box{X0: x, Y0: y, X1: x + w, Y1: y + h} }

func attributes(pairs ...string) (list []scene.Attribute) {
	for i := 0; i < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			list = append(list, scene.Attribute{Name: pairs[i], Value: pairs[i+1]})
		}
	}
	return list
}

// block is wrapped text, with the number of its step before the first line.
type block struct {
	lines  []string
	bold   bool
	colour scene.Colour
	number string
	w, h   float64
}

// wrap breaks a text between words. A word that exceeds the width makes the block wider.
func (c *canvas) wrap(text string, bold bool, colour scene.Colour, width float64, number string) block {
	b := block{bold: bold, colour: colour, number: number}
	indent := c.badgeWidth(number)
	room := width - indent
	if bold { // WrapWords measures regular text
		room *= c.face.Width(text, c.em, false) / math.Max(c.face.Width(text, c.em, true), 1)
	}
	for range 8 {
		b.lines = c.face.WrapWords(text, c.em, room, math.MaxInt)
		b.w = indent + c.face.WidthOf(b.lines, c.em, bold)
		if b.w <= width || !bold {
			break
		}
		room *= 0.96
	}
	b.h = c.em * (1 + scene.Leading*float64(len(b.lines)-1))
	return b
}

func (c *canvas) badgeWidth(number string) float64 {
	if number == "" {
		return 0
	}
	return c.face.Width(number, c.em, true) + 0.75*c.em
}

// number returns the next number for a step, or "" if it gets none.
func (c *canvas) number(marked bool) string {
	if !c.Number || c.marks && !marked {
		return ""
	}
	c.numbered++
	return strconv.Itoa(c.numbered)
}

// text draws a block with its top left corner at a position.
func (c *canvas) text(b block, x, y float64) (shapes []scene.Shape) {
	baseline := y + scene.Ascent*c.em
	if indent := c.badgeWidth(b.number); indent > 0 {
		badge := box(x, y-0.04*c.em, indent-0.25*c.em, c.em)
		shapes = append(shapes, scene.Rectangle(badge, c.em/2).Filled(c.ink), scene.Text{
			String: b.number, At: point(badge.Centre().X, baseline+0.03*c.em), Anchor: scene.Middle,
			Size: c.em, Bold: true, Colour: scene.White,
		})
		x += indent
	}
	for i, text := range b.lines {
		at := point(x, baseline+float64(i)*scene.Leading*c.em)
		shapes = append(shapes, scene.Text{String: text, At: at, Size: c.em, Bold: b.bold, Colour: b.colour})
	}
	return shapes
}

func (c *canvas) arrowhead(from, tip scene.Point, colour scene.Colour) scene.Path {
	return scene.Arrowhead(from, tip, 0.72*c.em).Filled(colour)
}

func (c *canvas) cross(at scene.Point) scene.Path {
	return scene.Cross(at, 0.3*c.em).Drawn(c.pen(c.bad, 1.1))
}

// finish puts the heading above some items, and paragraphs and a legend below them.
func (c *canvas) finish(items []scene.Item, height float64, footer []paragraph, key []caption.Entry) *scene.Scene {
	for _, p := range footer {
		if p.text == "" {
			continue
		}
		b := c.wrap(p.text, p.class == "violation", p.colour, c.width-0.6*c.em, "")
		items = append(items, scene.Item{Class: p.class, Title: p.text, Shapes: c.text(b, 0.3*c.em, height+0.25*c.em)})
		height += b.h + 0.25*c.em
		c.width = math.Max(c.width, b.w+0.6*c.em)
	}
	layout := caption.New(c.Style, c.face, c.em, c.width)
	legend, legendHeight := layout.Legend(key)
	items = append(items, scene.Moved(legend, -0.3*c.em, height)...)
	heading, top := layout.Heading(c.Title)
	title := c.Title
	if title == "" && footer != nil {
		title = footer[0].text
	}
	return &scene.Scene{
		Title: title, W: c.width, H: top + height + legendHeight + 0.25*c.em, Face: c.face,
		Items: append(heading, scene.Moved(items, 0, top)...),
	}
}

// paragraph is text below a figure.
type paragraph struct {
	class, text string
	colour      scene.Colour
}

func (c *canvas) violation() paragraph {
	if c.Footer != "" {
		return paragraph{"violation", c.Footer, c.ink}
	}
	return paragraph{"violation", c.words.Violation(), c.bad}
}

func (c *canvas) columns(steps []*story.Step) paragraph {
	if c.NoLegend {
		return paragraph{}
	}
	return paragraph{"key", c.words.Columns(steps), c.soft}
}

// nodesOf returns the nodes of some steps and of the notes, from left to right.
func (c *canvas) nodesOf(steps []*story.Step) (nodes []string) {
	used := map[string]bool{}
	for _, s := range steps {
		used[s.Node], used[s.To] = true, true
	}
	for _, n := range c.Notes {
		used[n.Node] = true
	}
	for _, n := range slices.Concat(c.Order, c.words.Run.Nodes()) {
		if (used[n] || slices.Contains(c.Order, n)) && !slices.Contains(nodes, n) {
			nodes = append(nodes, n)
		}
	}
	return nodes
}
