package scene

import "math"

// Path is a line that may be stroked and filled.
type Path struct {
	Steps  []Step
	Stroke Pen // not drawn if it has no colour
	Fill   Colour
}

// Step is a path segment that ends at To. A curve has the control points C1 and C2.
type Step struct {
	Kind   StepKind
	To     Point
	C1, C2 Point
}

// StepKind is the type of a [Step].
type StepKind uint8

// The kinds of steps. Every path begins with a Move; Close returns to the last Move.
const (
	Move StepKind = iota
	Line
	Curve
	Close
)

func (p Path) moved(dx, dy float64) Shape {
	return p.mapped(func(q Point) Point { return q.Add(Point{dx, dy}) })
}

// mapped returns a copy of the path with f applied to every point.
func (p Path) mapped(f func(Point) Point) Path {
	steps := make([]Step, len(p.Steps))
	for i, s := range p.Steps {
		steps[i] = Step{s.Kind, f(s.To), f(s.C1), f(s.C2)}
	}
	p.Steps = steps
	return p
}

func (p Path) scaled(by float64) Shape {
	return p.mapped(func(q Point) Point { return q.times(by) }).Drawn(p.Stroke.scaled(by))
}

// Drawn returns the path with a stroke.
func (p Path) Drawn(pen Pen) Path { p.Stroke = pen; return p }

// Filled returns the path with a fill colour.
func (p Path) Filled(c Colour) Path { p.Fill = c; return p }

// Joined concatenates the steps of several paths.
func Joined(list ...Path) Path {
	var p Path
	for _, q := range list {
		p.Steps = append(p.Steps, q.Steps...)
	}
	return p
}

// Polyline connects points with straight lines.
func Polyline(points ...Point) Path {
	var p Path
	for i, q := range points {
		kind := Line
		if i == 0 {
			kind = Move
		}
		p.Steps = append(p.Steps, Step{Kind: kind, To: q})
	}
	return p
}

// Polygon is a closed [Polyline].
func Polygon(points ...Point) Path {
	p := Polyline(points...)
	p.Steps = append(p.Steps, Step{Kind: Close, To: points[0]})
	return p
}

// Bezier returns a cubic Bézier curve.
func Bezier(from, c1, c2, to Point) Path {
	return Path{Steps: []Step{{Kind: Move, To: from}, {Kind: Curve, To: to, C1: c1, C2: c2}}}
}

// Rectangle returns a box with rounded corners, or sharp ones if radius is 0.
func Rectangle(b Box, radius float64) Path {
	if radius <= 0 {
		return Polygon(Point{b.X0, b.Y0}, Point{b.X1, b.Y0}, Point{b.X1, b.Y1}, Point{b.X0, b.Y1})
	}
	r := min(radius, b.Width()/2, b.Height()/2)
	k := r * (1 - kappa)
	return Path{Steps: []Step{
		{Kind: Move, To: Point{b.X0 + r, b.Y0}},
		{Kind: Line, To: Point{b.X1 - r, b.Y0}},
		{Kind: Curve, C1: Point{b.X1 - k, b.Y0}, C2: Point{b.X1, b.Y0 + k}, To: Point{b.X1, b.Y0 + r}},
		{Kind: Line, To: Point{b.X1, b.Y1 - r}},
		{Kind: Curve, C1: Point{b.X1, b.Y1 - k}, C2: Point{b.X1 - k, b.Y1}, To: Point{b.X1 - r, b.Y1}},
		{Kind: Line, To: Point{b.X0 + r, b.Y1}},
		{Kind: Curve, C1: Point{b.X0 + k, b.Y1}, C2: Point{b.X0, b.Y1 - k}, To: Point{b.X0, b.Y1 - r}},
		{Kind: Line, To: Point{b.X0, b.Y0 + r}},
		{Kind: Curve, C1: Point{b.X0, b.Y0 + k}, C2: Point{b.X0 + k, b.Y0}, To: Point{b.X0 + r, b.Y0}},
		{Kind: Close, To: Point{b.X0 + r, b.Y0}},
	}}
}

// kappa is the control point distance with which a cubic curve approximates a quarter circle.
const kappa = 0.5522847498

// Circle returns a circle with center c.
func Circle(c Point, r float64) Path { return Rectangle(Around(c, 2*r, 2*r), r) }

// Cross returns ✗ centered on c.
func Cross(c Point, r float64) Path {
	return Joined(
		Polyline(Point{c.X - r, c.Y - r}, Point{c.X + r, c.Y + r}),
		Polyline(Point{c.X - r, c.Y + r}, Point{c.X + r, c.Y - r}),
	)
}

// Dagger returns † centered on c.
func Dagger(c Point, r float64) Path {
	return Joined(
		Polyline(Point{c.X, c.Y - r}, Point{c.X, c.Y + 1.2*r}),
		Polyline(Point{c.X - 0.65*r, c.Y - 0.42*r}, Point{c.X + 0.65*r, c.Y - 0.42*r}),
	)
}

// Tick returns ✓ centered on c.
func Tick(c Point, r float64) Path {
	return Polyline(Point{c.X - r, c.Y + 0.1*r}, Point{c.X - 0.3*r, c.Y + 0.8*r}, Point{c.X + r, c.Y - 0.8*r})
}

// Arrowhead returns a triangle at tip that points away from from.
func Arrowhead(from, tip Point, size float64) Path {
	d := from.Distance(tip)
	if d == 0 {
		d = 1
	}
	ux, uy := (tip.X-from.X)/d, (tip.Y-from.Y)/d
	back := Point{tip.X - size*ux, tip.Y - size*uy}
	side := 0.38 * size
	return Polygon(tip, Point{back.X - side*uy, back.Y + side*ux}, Point{back.X + side*uy, back.Y - side*ux})
}

// Flat approximates the path's last subpath with a polyline.
func (p Path) Flat() []Point {
	var list []Point
	at := Point{}
	for _, s := range p.Steps {
		switch s.Kind {
		case Move:
			list = append(list[:0], s.To)
		case Line:
			list = append(list, s.To)
		case Curve:
			const n = 8
			for i := 1; i <= n; i++ {
				list = append(list, bezierAt(at, s, float64(i)/n))
			}
		}
		at = s.To
	}
	return list
}

func bezierAt(from Point, s Step, t float64) Point {
	a, b, c, d := math.Pow(1-t, 3), 3*t*(1-t)*(1-t), 3*t*t*(1-t), t*t*t
	return Point{a*from.X + b*s.C1.X + c*s.C2.X + d*s.To.X, a*from.Y + b*s.C1.Y + c*s.C2.Y + d*s.To.Y}
}
