package dedalus

import (
	"cmp"

	"molly/dedalus/datalog"
)

// Select returns the program with only the named invariants and claims: see [datalog.Program.Select].
func (p *Program) Select(names ...string) (*Program, error) {
	selected, err := p.program.Select(names...)
	if err != nil || selected == p.program {
		return p, err
	}
	q := *p
	q.program, q.loaded, q.order, q.selected = selected, selected, nil, names
	q.unselected = cmp.Or(p.unselected, p.loaded)
	if p.loaded != p.program {
		q.loaded, err = p.loaded.Select(names...)
	}
	return &q, err
}

// WithEndedWaits is [datalog.Program.WithEndedWaits].
func (p *Program) WithEndedWaits(wait datalog.RelID) (_ *Program, ended datalog.RelID) {
	q := *p
	q.program, ended = p.program.WithEndedWaits(wait)
	q.order = nil
	return &q, ended
}

// Selected returns the names that were passed to Select.
func (p *Program) Selected() []string { return p.selected }
