package report

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"molly/viz/scene"
	"molly/viz/svg"
)

// drawnData is a diagram as the script reads it. Lengths are in tenths of a point.
type drawnData struct {
	Width  int `json:"width"`
	Height int `json:"height"`
	// Title and Family are indices into the shared strings.
	Title  int `json:"title"`
	Family int `json:"family"`
	// Times lists each time with its y coordinate, from the top.
	Times [][2]int `json:"times"`
	// Shapes holds the paths and texts in drawing order. Each is a style, the x and y of its start,
	// and a string: the relative path data, or the text. A text is followed by its width.
	Shapes []int `json:"shapes"`
	// Items group the shapes for the filters. Each is the index of its first number in Shapes, its
	// class, its title, and pairs of an attribute that names a node and its value.
	Items [][]int `json:"items"`
	// Parts are the hover targets. Each has a time, a title and a flag for removal by faults,
	// followed by a path index or by a box: left, top, width, height.
	Parts [][]int `json:"parts"`
	// Root is the index of the root among Parts, or -1.
	Root int `json:"root"`
}

// drawer converts a scene to drawnData.
type drawer struct {
	*shared
	scene *scene.Scene // scaled by 10
	out   drawnData
	paths int
}

// picture is a scene as the script draws it.
func (s *shared) picture(p *scene.Scene) drawnData {
	return (&drawer{shared: s, scene: p.Scaled(10)}).draw()
}

func (d *drawer) draw() drawnData {
	s := d.scene
	d.out = drawnData{
		Width: round(s.W), Height: round(s.H), Title: d.strings.number(s.Title), Family: d.strings.number(svg.Family(s.Face)),
		Times: [][2]int{}, Shapes: []int{}, Items: [][]int{}, Parts: [][]int{}, Root: -1,
	}
	for _, it := range s.Items {
		first := d.paths
		d.group(it)
		for _, shape := range it.Shapes {
			switch shape := shape.(type) {
			case scene.Path:
				d.path(shape)
			case scene.Text:
				d.text(shape)
			}
		}
		d.point(it, first)
	}
	return d.out
}

func (d *drawer) group(it scene.Item) {
	if len(it.Shapes) == 0 {
		return
	}
	title := ""
	if strings.HasPrefix(it.Class, "message") { // an arrow has no text
		title = it.Title
	}
	item := []int{len(d.out.Shapes), d.strings.number(it.Class), d.strings.number(title)}
	for _, a := range it.Data {
		namesNode := slices.Contains([]string{"node", "from", "to", "sender", "receiver"}, a.Name)
		if namesNode && !strings.HasPrefix(it.Class, "edge") {
			item = append(item, d.strings.number(a.Name), d.strings.number(a.Value))
		}
	}
	d.out.Items = append(d.out.Items, item)
}

// point records an item as a hover target if it is a message, a crash or a lineage node.
func (d *drawer) point(it scene.Item, first int) {
	kind, _, _ := strings.Cut(it.Class, " ")
	switch {
	case kind == "time":
		// A space-time diagram has a line at each time; a lineage diagram has bands instead.
		if path, ok := it.Shapes[0].(scene.Path); ok && len(path.Steps) == 2 {
			d.out.Times = append(d.out.Times, [2]int{number(it, "time"), round(path.Steps[0].To.Y)})
		}
	case kind == "message" && it.Edge != nil: // its first shape is its line
		d.out.Parts = append(d.out.Parts, []int{number(it, "sent"), d.strings.number(it.Title), 0, first})
	case it.Node != nil && it.Title != "" && kind != "node":
		cut, b := 0, it.Node.Box
		if strings.Contains(it.Class, "cut") {
			cut = 1
		}
		if strings.Contains(it.Class, "root") && d.out.Root < 0 {
			d.out.Root = len(d.out.Parts)
		}
		d.out.Parts = append(d.out.Parts, []int{
			number(it, "time"), d.strings.number(it.Title), cut, round(b.X0), round(b.Y0), round(b.Width()), round(b.Height()),
		})
	}
}

func (d *drawer) path(p scene.Path) {
	if len(p.Steps) == 0 {
		return
	}
	start := p.Steps[0].To
	x, y := round(start.X), round(start.Y)
	d.out.Shapes = append(d.out.Shapes, d.style(svg.PathStyle(p)), x, y, d.strings.number(relativePath(p, x, y)))
	d.paths++
}

// relativePath encodes a path in coordinates relative to its start, so that translated paths share one
// string.
func relativePath(p scene.Path, x, y int) string {
	var b []byte
	startX, startY := x, y
	step := func(q scene.Point) {
		for i, n := range [...]int{round(q.X) - x, round(q.Y) - y} {
			if i > 0 || b[len(b)-1] <= '9' {
				b = append(b, ' ')
			}
			b = strconv.AppendInt(b, int64(n), 10)
		}
	}
	for i, s := range p.Steps {
		switch s.Kind {
		case scene.Move:
			if i > 0 {
				b = append(b, 'm')
				step(s.To)
			}
			startX, startY = round(s.To.X), round(s.To.Y)
		case scene.Line:
			b = append(b, 'l')
			step(s.To)
		case scene.Curve:
			b = append(b, 'c')
			step(s.C1)
			step(s.C2)
			step(s.To)
		case scene.Close:
			b = append(b, 'z')
			x, y = startX, startY
			continue
		}
		x, y = round(s.To.X), round(s.To.Y)
	}
	return string(b)
}

func (d *drawer) text(t scene.Text) {
	if t.String == "" {
		return
	}
	width := d.scene.Face.Width(t.String, t.Size, t.Bold)
	d.out.Shapes = append(d.out.Shapes, d.style(svg.TextStyle(t)), round(t.At.X), round(t.At.Y), d.strings.number(t.String), round(width))
}

// number returns an integer attribute of an item, or 0.
func number(it scene.Item, name string) int {
	for _, a := range it.Data {
		if a.Name == name {
			n, _ := strconv.Atoi(a.Value) // the diagram packages write valid integers
			return n
		}
	}
	return 0
}

func round(x float64) int { return int(math.Round(x)) }
