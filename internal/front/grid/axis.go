package grid

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"molly"
	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/intlist"
	"molly/internal/base/numeral"
	"molly/internal/base/setting"
	"molly/internal/spec/roles"
)

// Kind is the kind of setting that an axis varies.
type Kind string

// The kinds.
const (
	Constant Kind = "const"
	Size     Kind = "role"
	Delay    Kind = "delay"
	Skew     Kind = "skew"
)

// Axis is a setting with several values.
type Axis struct {
	Kind   Kind
	Name   string // of the constant or role; otherwise ""
	Values []int  // distinct, and in increasing order
}

// Flag names the flag that sets the axis.
func (a Axis) Flag() string {
	switch a.Kind {
	case Constant:
		return "-D " + a.Name
	case Size:
		return "--sizes"
	}
	return "--" + string(a.Kind)
}

// title is the heading of the column with the values.
func (a Axis) title() string {
	switch a.Kind {
	case Constant:
		return a.Name
	case Size:
		return "Size"
	case Delay:
		return "Delay"
	}
	return "Skew"
}

// heading is that of the column for one value.
func (a Axis) heading(value int) string {
	if a.Kind == Size {
		return fmt.Sprint("size ", value)
	}
	return a.describe(value)
}

// describe writes some values, as in "Grace=0..2", "skew 1" or "3 and 5 nodes in the role server".
func (a Axis) describe(values ...int) string {
	switch a.Kind {
	case Constant:
		return a.Name + "=" + intlist.Format(values)
	case Size:
		return roles.Sizes{Role: a.Name, Counts: values}.Describe()
	}
	return string(a.Kind) + " " + intlist.Format(values)
}

// Point has a value for each axis.
type Point []int

// Axes are one or two axes. The first has the rows of a table.
type Axes []Axis

// OnlySizes reports whether the size of a role is the only axis.
func (axes Axes) OnlySizes() bool { return len(axes) == 1 && axes[0].Kind == Size }

func (axes Axes) index(kind Kind) int {
	return slices.IndexFunc(axes, func(a Axis) bool { return a.Kind == kind })
}

// Check returns an error if there are too many axes or points.
func (axes Axes) Check() error {
	var flags []string
	points := 1
	for _, a := range axes {
		flags, points = append(flags, a.Flag()), points*len(a.Values)
	}
	switch {
	case len(axes) > 2:
		return fmt.Errorf("at most two settings can vary, but %s do; give the others one value", numeral.And(flags))
	case points > intlist.Limit:
		return fmt.Errorf("%s give %d cells, but the limit is %d; list fewer values", numeral.And(flags), points, intlist.Limit)
	}
	return nil
}

// flags returns those that select one point.
func (axes Axes) flags(at Point) string {
	var words []string
	for i, a := range axes {
		switch a.Kind {
		case Constant:
			words = append(words, fmt.Sprintf("%s=%d", a.Flag(), at[i]))
		case Size:
			words = append(words, fmt.Sprintf("%s %s=%d", a.Flag(), a.Name, at[i]))
		default:
			words = append(words, fmt.Sprintf("%s %d", a.Flag(), at[i]))
		}
	}
	return strings.Join(words, " ")
}

// points lists all combinations, row by row.
func (axes Axes) points() []Point {
	points := []Point{nil}
	for _, a := range axes {
		var longer []Point
		for _, p := range points {
			for _, v := range a.Values {
				longer = append(longer, append(slices.Clone(p), v))
			}
		}
		points = longer
	}
	return points
}

// maxRegions is the number of rectangles above which a count of points is easier to read than their list.
const maxRegions = 4

// Describe writes a set of points that is ordered row by row, as in "Grace=1..2 at skew 0..1 and Grace=3 at
// skew 0..2". It names no other values.
func (axes Axes) Describe(points ...Point) string {
	type region struct{ rows, columns []int }
	var rows, regions []region
	for _, p := range points {
		if n := len(rows); n == 0 || rows[n-1].rows[0] != p[0] {
			rows = append(rows, region{rows: []int{p[0]}})
		}
		last := &rows[len(rows)-1]
		last.columns = append(last.columns, p[1:]...)
	}
	for _, row := range rows {
		i := slices.IndexFunc(regions, func(r region) bool { return slices.Equal(r.columns, row.columns) })
		if i < 0 {
			regions = append(regions, row)
		} else {
			regions[i].rows = append(regions[i].rows, row.rows...)
		}
	}
	if len(regions) > maxRegions {
		return fmt.Sprintf("%d combinations of %s and %s", len(points), axes[0].title(), axes[1].title())
	}
	var phrases []string
	for _, r := range regions {
		phrase := axes[0].describe(r.rows...)
		if len(axes) > 1 {
			phrase += " at " + axes[1].describe(r.columns...)
		}
		phrases = append(phrases, phrase)
	}
	return numeral.And(phrases)
}

// problemAt returns the problem for a point. An error in the spec is a *molly.LoadError.
func (t *Table) problemAt(ctx context.Context, p *molly.Program, o molly.Options, at Point) (Problem, error) {
	var constants []dedalus.Constant
	for i, a := range t.Axes {
		switch a.Kind {
		case Constant:
			constants = append(constants, dedalus.Constant{Name: a.Name, Value: datalog.Int(int64(at[i]))})
		case Delay:
			o.Delay = &at[i]
		case Skew:
			o.Skew = &at[i]
		}
	}
	p, err := withConstants(ctx, p, constants)
	if err != nil {
		return Problem{}, err
	}
	given := o.Settings()
	given.EOT, given.EFF = new(1), new(0) // only the nodes and the kinds of faults matter
	own, err := p.UnlistedSetting(given)
	if err != nil {
		return Problem{}, err
	}
	problem := Problem{Point: at, Program: p, Options: o}
	if i := t.Axes.index(Size); i >= 0 {
		problem.instance, err = roles.Instance{Source: p.Program, Nodes: own.Nodes, Spec: own.Spec}.Resize(ctx, t.role, at[i])
		if err != nil {
			return Problem{}, fmt.Errorf("the role %s cannot have the size %d: %w", t.role.Name, at[i], err)
		}
		problem.adoptInstance()
	}
	return problem, nil
}

// withConstants returns the program as it is loaded with further definitions.
func withConstants(ctx context.Context, p *molly.Program, constants []dedalus.Constant) (*molly.Program, error) {
	if constants == nil {
		return p, nil
	}
	other := *p
	other.Program, other.Warnings = p.WithConstants(ctx, constants...)
	if other.Program == nil {
		return nil, &molly.LoadError{Diagnostics: other.Warnings}
	}
	for _, k := range constants {
		other.Define = setting.Redefine(other.Define, k.Name+"="+k.Value.String())
	}
	return &other, nil
}

// adoptInstance gives a problem the nodes of its resized role.
func (p *Problem) adoptInstance() {
	resized, spec := *p.Program, p.instance.Spec
	resized.Program = p.instance.Source
	for _, r := range p.instance.Resized {
		resized.Define = setting.Redefine(resized.Define, dedalus.RolePrefix+r.String())
	}
	p.Program, p.Options.Nodes = &resized, p.instance.Nodes
	if spec.Crashable != "" {
		p.Options.Crashable = &spec.Crashable
	}
	if spec.Pausable != "" {
		p.Options.Pausable = &spec.Pausable
	}
	if spec.Lossy != "" {
		p.Options.Lossy = &spec.Lossy
	}
}

// String writes the axes without their values, as a certificate stores them.
func (axes Axes) String() string {
	var words []string
	for _, a := range axes {
		words = append(words, strings.TrimSpace(string(a.Kind)+" "+a.Name))
	}
	return strings.Join(words, ", ")
}
