package sweep

import (
	"context"
	"slices"

	"molly/failure"
	"molly/internal/decide"
	"molly/internal/spec/implies"
	"molly/verify"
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
// For a fixed EOT, more crashes admit more violations, and so does a larger EFF unless a transient
// relation has a bound. A certified cell certifies the cells that it covers, unless they may differ
// in vacuity. An overflow carries over to all larger cells. So does a counterexample, if the row's
// largest cell shows that the row has no overflow. For each number of crashes, bisection thus finds
// the first EFF with a violation. There is no such monotonicity in EOT.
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
	row.spread(s.traits, largest)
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
		row.spread(s.traits, c)
	}
}

// spread records an answer in its cell and in the cells that it implies.
func (r *Row) spread(traits implies.Program, c Cell) {
	for _, cells := range r.Cells {
		for i := range cells {
			switch to := &cells[i]; {
			case to.Spec == c.Spec:
				*to = c
			case to.Answer == Undecided && r.follows(traits, c, to.Spec):
				to.Answer, to.Vacuous, to.From = c.Answer, c.Vacuous, &c.Spec
			}
		}
	}
}

// follows reports whether a cell's answer also applies to another failure model of the row.
func (r *Row) follows(traits implies.Program, c Cell, spec failure.Spec) bool {
	switch c.Answer {
	case Holds:
		// With fewer faults, only the failure-free run is sure to keep the invariant non-vacuous.
		sameVacuity := c.Vacuous || (len(c.OnlyUnder) == 0 && traits.SameWithoutFaults(c.Spec, spec))
		return sameVacuity && traits.Covers(c.Spec, spec) == nil
	case Breaks:
		return !r.overflows && traits.Covers(spec, c.Spec) == nil
	case Overflow:
		return traits.Covers(spec, c.Spec) == nil
	}
	return false
}

// unsafe returns the largest cell of a row if some scenario of it violates a never invariant, and otherwise nil. The
// other counterexamples may only end before the protocol has recovered.
func (s *Sweep) unsafe(ctx context.Context, row Row) (*Cell, error) {
	names := decide.NeverNames(s.source())
	largest := row.Cells[len(row.Cells)-1][row.EOT-1]
	if names == nil || largest.Answer != Breaks {
		return nil, nil
	}
	safety, err := s.source().Select(names...)
	if err != nil {
		return nil, err
	}
	o := s.options.Verify
	o.Spec, o.Spec.Inputs, o.All = largest.Spec, nil, false
	v, err := decide.Verify(ctx, decide.Given(safety, o))
	if err != nil || v.Kind != verify.Counterexample {
		return nil, err
	}
	return &Cell{Spec: largest.Spec, Answer: Breaks, Scenario: v.Findings[0].Scenario}, nil
}
