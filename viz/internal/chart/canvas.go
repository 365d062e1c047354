package chart

import (
	"math"
	"strconv"

	"molly/viz/internal/caption"
	"molly/viz/scene"
)

// Canvas has what the figures share: fonts, colours, text blocks, and the heading and footer.
type Canvas struct {
	Options
	Face *scene.Typeface
	Em   float64 // the font size
	scene.Theme
	Result   scene.Colour // the ink of the conflict or the goal, on a fill of Danger
	W        float64      // the width so far
	numbered int          // the last number given to a step
}

// NewCanvas returns an empty canvas.
func NewCanvas(o Options) *Canvas {
	c := &Canvas{Options: o, Face: scene.NewTypeface(o.Family), Em: o.FontSize(), Theme: o.Theme(), W: o.Width}
	c.Result = c.Bad
	if o.Goal {
		c.Result, c.Danger = c.Good, c.Success
	}
	return c
}

// Pen returns a pen whose width and dashes are in points at the printed font size.
func (c *Canvas) Pen(colour scene.Colour, width float64, dash ...float64) scene.Pen {
	scale := c.Em / scene.Legible
	p := scene.Pen{Colour: colour, Width: width * scale}
	for _, d := range dash {
		p.Dash = append(p.Dash, d*scale)
	}
	return p
}

// Point returns a position.
func Point(x, y float64) scene.Point { return scene.Point{X: x, Y: y} }

// Line returns a straight line.
func Line(x0, y0, x1, y1 float64, pen scene.Pen) scene.Path {
	return scene.Polyline(Point(x0, y0), Point(x1, y1)).Drawn(pen)
}

// Box returns the box with a top left corner and a size.
func Box(x, y, w, h float64) scene.Box { return scene.Box{X0: x, Y0: y, X1: x + w, Y1: y + h} }

// Attributes takes names and values in turn, and skips the empty values.
func Attributes(pairs ...string) (list []scene.Attribute) {
	for i := 0; i < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			list = append(list, scene.Attribute{Name: pairs[i], Value: pairs[i+1]})
		}
	}
	return list
}

// Block is wrapped text, with the number of its step before the first line.
type Block struct {
	Lines  []string
	Bold   bool
	Colour scene.Colour
	Number string
	W, H   float64
}

// Wrap breaks a text between words. A word that exceeds the width makes the block wider.
func (c *Canvas) Wrap(text string, bold bool, colour scene.Colour, width float64, number string) Block {
	b := Block{Bold: bold, Colour: colour, Number: number}
	indent := c.badgeWidth(number)
	room := width - indent
	if bold { // WrapWords measures regular text
		room *= c.Face.Width(text, c.Em, false) / math.Max(c.Face.Width(text, c.Em, true), 1)
	}
	for range 8 {
		b.Lines = c.Face.WrapWords(text, c.Em, room, math.MaxInt)
		b.W = indent + c.Face.WidthOf(b.Lines, c.Em, bold)
		if b.W <= width || !bold {
			break
		}
		room *= 0.96
	}
	b.H = c.Em * (1 + scene.Leading*float64(len(b.Lines)-1))
	return b
}

func (c *Canvas) badgeWidth(number string) float64 {
	if number == "" {
		return 0
	}
	return c.Face.Width(number, c.Em, true) + 0.75*c.Em
}

// NextNumber returns the next number for a step, or "" if it gets none.
func (c *Canvas) NextNumber(marked bool) string {
	if !c.Number || (c.Marks && !marked) {
		return ""
	}
	c.numbered++
	return strconv.Itoa(c.numbered)
}

// Text draws a block with its top left corner at a position.
func (c *Canvas) Text(b Block, x, y float64) (shapes []scene.Shape) {
	baseline := y + scene.Ascent*c.Em
	if indent := c.badgeWidth(b.Number); indent > 0 {
		badge := Box(x, y-0.04*c.Em, indent-0.25*c.Em, c.Em)
		shapes = append(shapes, scene.Rectangle(badge, c.Em/2).Filled(c.Ink), scene.Text{
			String: b.Number, At: Point(badge.Centre().X, baseline+0.03*c.Em), Anchor: scene.Middle,
			Size: c.Em, Bold: true, Colour: scene.White,
		})
		x += indent
	}
	for i, text := range b.Lines {
		at := Point(x, baseline+float64(i)*scene.Leading*c.Em)
		shapes = append(shapes, scene.Text{String: text, At: at, Size: c.Em, Bold: b.Bold, Colour: b.Colour})
	}
	return shapes
}

func (c *Canvas) arrowhead(from, tip scene.Point, colour scene.Colour) scene.Path {
	return scene.Arrowhead(from, tip, 0.72*c.Em).Filled(colour)
}

func (c *Canvas) cross(at scene.Point) scene.Path {
	return scene.Cross(at, 0.3*c.Em).Drawn(c.Pen(c.Bad, 1.1))
}

// Finish puts the heading above some items, and paragraphs and a legend below them.
func (c *Canvas) Finish(items []scene.Item, height float64, footer []Paragraph, key []caption.Entry) *scene.Scene {
	for _, p := range footer {
		if p.Text == "" {
			continue
		}
		b := c.Wrap(p.Text, p.Class == "violation", p.Colour, c.W-0.6*c.Em, "")
		items = append(items, scene.Item{Class: p.Class, Title: p.Text, Shapes: c.Text(b, 0.3*c.Em, height+0.25*c.Em)})
		height += b.H + 0.25*c.Em
		c.W = math.Max(c.W, b.W+0.6*c.Em)
	}
	layout := caption.New(c.Style, c.Face, c.Em, c.W)
	legend, legendHeight := layout.Legend(key)
	items = append(items, scene.Moved(legend, -0.3*c.Em, height)...)
	heading, top := layout.Heading(c.Title)
	title := c.Title
	if title == "" && footer != nil {
		title = footer[0].Text
	}
	return &scene.Scene{
		Title: title, W: c.W, H: top + height + legendHeight + 0.25*c.Em, Face: c.Face,
		Items: append(heading, scene.Moved(items, 0, top)...),
	}
}

// Paragraph is text below a figure.
type Paragraph struct {
	Class, Text string
	Colour      scene.Colour
}

// word returns an English phrase or its neutral form.
func (c *Canvas) word(english, neutral string) string {
	if c.Neutral {
		return neutral
	}
	return english
}
