package tikz

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/viz/internal/decimal"
	"molly/viz/scene"
)

// part is a type of shape within an item.
type part struct {
	name string
	// last follows the document's styles. One style serves all parts of an item, so each part undoes the
	// options that are meant for the others.
	last string
}

var (
	linePart  = part{"line", "fill=none"}
	tipPart   = part{"tip", "fill=pgfstrokecolor, draw=none"} // an arrowhead has the colour of its line
	areaPart  = part{"area", ""}
	labelPart = part{"text", "draw=none, fill=none"}
)

// styles holds the colours and styles of a picture, in the order of their first use.
type styles struct {
	roles       map[scene.Colour]string
	colours     []scene.Colour
	names       map[string]string // by definition
	firstByLook map[string]string // by part and default options
	taken       names
	definitions []string
}

func newStyles() *styles {
	return &styles{
		roles: scene.Style{}.Theme().Roles(),
		names: map[string]string{}, firstByLook: map[string]string{}, taken: names{},
	}
}

// colour returns the name of a colour, which is that of its role if it has one.
func (s *styles) colour(c scene.Colour) string {
	if c == scene.White {
		return "white"
	}
	if c == scene.Black {
		return "black"
	}
	if !slices.Contains(s.colours, c) {
		s.colours = append(s.colours, c)
	}
	r, g, b := c.Parts()
	return "molly-" + cmp.Or(s.roles[c], fmt.Sprintf("%02x%02x%02x", r, g, b))
}

// of returns the name of the style for a part of an item. The style applies some default options, and then
// the document's style for each word of the class.
func (s *styles) of(class string, p part, options ...string) string {
	look := p.name + ": " + strings.Join(options, ", ")
	if class == "key" && p != labelPart && s.firstByLook[look] != "" {
		return s.firstByLook[look] // a sample in the legend must change with the items that it explains
	}
	words := strings.Fields(cmp.Or(class, "item"))
	for i := range words {
		words[i] = identifier(words[i])
		options = append(options, "molly/"+words[i]+"/.try")
	}
	if p.last != "" {
		options = append(options, p.last)
	}
	definition := strings.Join(options, ", ")
	if s.names[definition] == "" {
		s.names[definition] = s.taken.unique(strings.Join(append(words, p.name), "-"))
		s.definitions = append(s.definitions, s.names[definition]+"/.style={"+definition+"}")
	}
	s.firstByLook[look] = cmp.Or(s.firstByLook[look], s.names[definition])
	return s.names[definition]
}

// ofPath returns the name of the style of a visible path.
func (s *styles) ofPath(it scene.Item, p scene.Path) string {
	switch {
	case p.Fill == 0 && p.Steps[len(p.Steps)-1].Kind != scene.Close:
		return s.of(it.Class, linePart, s.pen(p.Stroke)...)
	case p.Fill == 0:
		return s.of(it.Class, areaPart, s.pen(p.Stroke)...)
	case it.Edge != nil && p.Stroke.Colour == 0 && p.Fill == it.Edge.Style.Colour:
		return s.of(it.Class, tipPart, "draw="+s.colour(p.Fill))
	}
	return s.of(it.Class, areaPart, append([]string{"fill=" + s.colour(p.Fill)}, s.pen(p.Stroke)...)...)
}

func (s *styles) pen(pen scene.Pen) []string {
	if pen.Colour == 0 {
		return nil
	}
	options := []string{"draw=" + s.colour(pen.Colour), "line width=" + decimal.Format(pen.Width) + "bp"}
	if pen.Dash != nil {
		var dash []string
		for i, d := range pen.Dash {
			dash = append(dash, [...]string{"on", "off"}[i%2], decimal.Format(d)+"bp")
		}
		options = append(options, "dash pattern="+strings.Join(dash, " "))
	}
	return options
}

var families = [...]string{scene.Sans: `\sffamily`, scene.Serif: `\rmfamily`, scene.Mono: `\ttfamily`}

// ofText returns the name of the style of a text. It sets "node font", so that the document's "font" adds to it.
func (s *styles) ofText(it scene.Item, t scene.Text, family scene.Family) string {
	font := fmt.Sprintf(`\fontsize{%s}{%s}%s\selectfont`, decimal.Format(t.Size), decimal.Format(t.Size*1.2), families[family])
	if t.Bold {
		font += `\bfseries`
	}
	return s.of(it.Class, labelPart, "text="+s.colour(t.Colour), "node font="+font+`\mollyplan`)
}

// source returns the definitions. They are local to the picture, and yield to the document's colours.
func (s *styles) source() string {
	var out strings.Builder
	for _, c := range s.colours {
		r, g, b := c.Parts()
		fmt.Fprintf(&out, "  \\providecolor{%s}{RGB}{%d,%d,%d}\n", s.colour(c), r, g, b)
	}
	out.WriteString("  \\tikzset{\n")
	for _, definition := range append([]string{extentStyle}, s.definitions...) {
		out.WriteString("    " + definition + ",\n")
	}
	return out.String() + "  }\n"
}
