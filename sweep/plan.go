package sweep

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"molly/dedalus/datalog"
)

// Plan describes a whole sweep: for each variant of a program, either a path for each number of
// crashes or the table.
type Plan struct {
	Options  // Known and Asked are ignored; the journal supplies them
	Grid     bool
	Variants []Variant // nil means the unmodified program
	Journal  *Journal  // its cells are not verified again; may be nil
}

// Result is the result of a whole sweep.
type Result struct {
	Variants []Swept
	// Stopped is the last resource limit that ended part of the sweep early, or nil.
	Stopped error
}

// Swept is the result for one variant: Paths, or the Rows of the table.
type Swept struct {
	Variant Variant
	Paths   []*Path
	Rows    []Row
	// Unsafe is a cell of the table with a violation of a never invariant, or nil.
	Unsafe  *Cell
	Program *datalog.Program // with the facts of the variant
}

// Passes returns the last cell that is certified and not vacuous, for each number of crashes that has one.
func (s Swept) Passes() (cells []Cell) {
	for _, p := range s.Paths {
		if p.Largest != nil {
			cells = append(cells, *p.Largest)
		}
	}
	last := map[int]Cell{} // by crashes
	for _, row := range s.Rows {
		for _, c := range slices.Concat(row.Cells...) {
			if c.Answer == Holds && !c.Vacuous {
				last[c.Spec.Crashes] = c
			}
		}
	}
	for _, crashes := range slices.Sorted(maps.Keys(last)) {
		cells = append(cells, last[crashes])
	}
	return cells
}

// Maximal returns the cells that are certified and not vacuous, except those within the bounds of another. The last
// is the last of [Swept.Passes].
func (s Swept) Maximal() (cells []Cell) {
	for _, row := range s.Rows {
		cells = append(cells, slices.Concat(row.Cells...)...)
	}
	cells = slices.DeleteFunc(cells, func(c Cell) bool { return c.Answer != Holds || c.Vacuous })
	var maximal []Cell
	for _, c := range append(cells, s.Passes()...) {
		isWithin := func(other Cell) bool {
			return other.Spec.EOT <= c.Spec.EOT && other.Spec.EFF <= c.Spec.EFF && other.Spec.Crashes <= c.Spec.Crashes
		}
		maximal = append(slices.DeleteFunc(maximal, isWithin), c)
	}
	return maximal
}

// Unsafe returns the first [Swept.Unsafe], or nil.
func (r *Result) Unsafe() *Cell {
	for _, v := range r.Variants {
		if v.Unsafe != nil {
			return v.Unsafe
		}
	}
	return nil
}

// Has reports whether some path has the given ending.
func (r *Result) Has(e Ending) bool { return r.first(e) != nil }

// Broken returns the minimal cell of the first broken path, or nil.
func (r *Result) Broken() *Cell {
	if p := r.first(Broken); p != nil {
		return p.Minimal
	}
	return nil
}

// Witness returns the [Path.Witness] of the first broken path, or nil.
func (r *Result) Witness() *Cell {
	if p := r.first(Broken); p != nil {
		return p.Witness()
	}
	return nil
}

// Worst returns the path that summarizes a sweep: the first one with the most severe ending or, if all are
// certified, the last one. It returns nil if there is no path.
func (r *Result) Worst() (worst *Path) {
	for _, ending := range []Ending{Overflows, Broken, Stopped, Inconclusive, NoGoodRun} {
		if p := r.first(ending); p != nil {
			return p
		}
	}
	for _, v := range r.Variants {
		for _, p := range v.Paths {
			worst = p
		}
	}
	return worst
}

func (r *Result) first(e Ending) *Path {
	for _, v := range r.Variants {
		for _, p := range v.Paths {
			if p.Ending == e {
				return p
			}
		}
	}
	return nil
}

// Kind is the kind of an event.
type Kind int

// The kinds of events, with the fields that each sets.
const (
	VariantBegins Kind = iota // Variant
	PathBegins                // Variant, Crashes
	CellLooked                // Variant, Cell: the next one on the path
	PathEnded                 // Variant, Path
	TableBegins               // Variant
	RowDecided                // Variant, Row
)

// Event reports the progress of a sweep.
type Event struct {
	Kind    Kind
	Variant Variant
	Crashes int
	Cell    Cell
	Path    *Path
	Row     Row
}

// Run executes a plan and reports its progress to tell. A resource limit ends a path or table early
// and is recorded in the result; any other error is returned.
func Run(ctx context.Context, p *datalog.Program, plan Plan, tell func(Event)) (*Result, error) {
	variants := plan.Variants
	if variants == nil {
		variants = []Variant{nil}
	}
	r := &Result{}
	for _, v := range variants {
		if err := r.sweep(ctx, p, plan, v, tell); err != nil {
			return nil, err
		}
	}
	return r, nil
}

// sweep sweeps one variant and adds it to the result.
func (r *Result) sweep(ctx context.Context, p *datalog.Program, plan Plan, v Variant, tell func(Event)) error {
	o := plan.Options
	o.Known = plan.Journal.Known(v.Name())
	o.Asked = func(c Cell) error { return plan.Journal.Write(v.Name(), c) }
	shifted, err := v.Shift(p)
	if err != nil {
		return err
	}
	if o.Source != nil {
		if o.Source, err = v.Shift(o.Source); err != nil {
			return err
		}
	}
	s, err := prepare(ctx, shifted, o)
	if err != nil {
		return err
	}
	swept := Swept{Variant: v, Program: shifted}
	defer func() { r.Variants = append(r.Variants, swept) }()
	tell(Event{Kind: VariantBegins, Variant: v})
	if plan.Grid {
		tell(Event{Kind: TableBegins, Variant: v})
		var failed error
		err := s.Grid(ctx, func(row Row) {
			swept.Rows = append(swept.Rows, row)
			tell(Event{Kind: RowDecided, Variant: v, Row: row})
			if swept.Unsafe == nil && failed == nil {
				swept.Unsafe, failed = s.unsafe(ctx, row)
			}
		})
		return r.stopped(cmp.Or(err, failed))
	}
	for crashes := plan.MinCrashes; crashes <= plan.MaxCrashes; crashes++ {
		tell(Event{Kind: PathBegins, Variant: v, Crashes: crashes})
		path := s.Path(ctx, crashes, func(c Cell) { tell(Event{Kind: CellLooked, Variant: v, Cell: c}) })
		if err := r.stopped(path.Err); err != nil {
			return err
		}
		swept.Paths = append(swept.Paths, path)
		tell(Event{Kind: PathEnded, Variant: v, Path: path})
	}
	return nil
}

// stopped records an error that is a resource limit, and returns any other.
func (r *Result) stopped(err error) error {
	if err == nil || !IsBound(err) {
		return err
	}
	r.Stopped = err
	return nil
}

// Reason describes the limit that ended a sweep, or returns "" for a nil error.
func Reason(err error) string {
	switch {
	case err == nil:
		return ""
	case errors.Is(err, context.Canceled):
		return "interrupted"
	case errors.Is(err, context.DeadlineExceeded):
		return "timed out"
	}
	return err.Error()
}
