package sweep

import (
	"context"
	"slices"

	"molly/failure"
)

// Row is the part of the table with one EOT. For each number of crashes, in increasing order, it
// has the cells with an EFF of 1 … EOT.
type Row struct {
	EOT   int
	Cells [][]Cell // by crashes and EFF

	overflows bool // the largest cell, which includes all scenarios of the row, has an overflow
}

// Grid decides the whole table and calls visit for each row. It returns the error that ended it
// early, if any; the remaining cells of the current row are then undecided.
//
// For a fixed EOT, a larger EFF and more crashes admit more scenarios. A certified cell therefore
// certifies all smaller ones, unless it is non-vacuous only under faults: smaller cells may then be
// vacuous, and are verified directly. An overflow carries over to all larger cells. So does a
// counterexample, if the row's largest cell shows that the row has no overflow. For each number of
// crashes, bisection thus finds the first EFF with a violation. There is no such monotonicity in
// EOT.
func (s *Sweep) Grid(ctx context.Context, visit func(Row)) error {
	for eot := 1; eot <= s.options.MaxEOT; eot++ {
		row, err := s.row(ctx, eot)
		visit(row)
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *Sweep) row(ctx context.Context, eot int) (Row, error) {
	row := Row{EOT: eot}
	for crashes := s.options.MinCrashes; crashes <= s.options.MaxCrashes; crashes++ {
		cells := make([]Cell, eot)
		for i := range cells {
			cells[i] = Cell{Spec: s.spec(eot, i+1, crashes), Answer: Undecided}
		}
		row.Cells = append(row.Cells, cells)
	}
	largest, err := s.decide(ctx, s.spec(eot, eot, s.options.MaxCrashes))
	if err != nil {
		return row, err
	}
	row.overflows = largest.Answer == Overflow
	row.spread(largest)
	for _, cells := range row.Cells {
		if err := s.bisect(ctx, &row, cells); err != nil {
			return row, err
		}
	}
	return row, nil
}

// bisect finds the first EFF with a violation, propagating each answer through the row.
func (s *Sweep) bisect(ctx context.Context, row *Row, cells []Cell) error {
	for {
		first := slices.IndexFunc(cells, func(c Cell) bool { return c.Answer == Undecided })
		if first < 0 {
			return nil
		}
		last := first
		for last+1 < len(cells) && cells[last+1].Answer == Undecided {
			last++
		}
		c, err := s.decide(ctx, cells[(first+last)/2].Spec)
		if err != nil {
			return err
		}
		row.spread(c)
	}
}

// spread records an answer in its cell and in the cells that it implies.
func (r *Row) spread(c Cell) {
	for _, cells := range r.Cells {
		for i := range cells {
			switch to := &cells[i]; {
			case to.Spec == c.Spec:
				*to = c
			case to.Answer == Undecided && r.follows(c, to.Spec):
				to.Answer, to.Vacuous, to.From = c.Answer, c.Vacuous, &c.Spec
			}
		}
	}
}

// follows reports whether a cell's answer also applies to another failure model of the row.
func (r *Row) follows(c Cell, spec failure.Spec) bool {
	switch c.Answer {
	case Holds:
		// With fewer faults, the invariant may become vacuous.
		return within(spec, c.Spec) && len(c.OnlyUnder) == 0
	case Breaks:
		return within(c.Spec, spec) && !r.overflows
	case Overflow:
		return within(c.Spec, spec)
	}
	return false
}

// within reports whether every scenario of a is admissible under b, which has the same EOT.
func within(a, b failure.Spec) bool { return a.EFF <= b.EFF && a.Crashes <= b.Crashes }
