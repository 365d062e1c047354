package certify

import (
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
)

// This file relates a certificate for some invariants to the whole program. The identity of a program
// does not depend on the selection.

// InvariantNames lists the invariants of a program.
func InvariantNames(p *datalog.Program) []string {
	names := []string{}
	for _, q := range p.Invariants() {
		names = append(names, q.Name)
	}
	return names
}

// Select returns the part of a program that the certificate is about. The error is an *InvalidError.
func (c *Certificate) Select(p *dedalus.Program) (*dedalus.Program, error) {
	selected, err := p.Select(c.Selected...)
	if err == nil {
		return selected, nil
	}
	if other := c.checkProgram(p); other != nil {
		return nil, other
	}
	return nil, invalid("%v", err)
}

// Omitted names the invariants of a program that the certificate is not about.
func (c *Certificate) Omitted(p *datalog.Program) (names []string) {
	for _, name := range InvariantNames(p) {
		if c.Selected != nil && !slices.Contains(c.Selected, name) {
			names = append(names, name)
		}
	}
	return names
}

// checkSelection returns an error if the certificate selects other invariants than the program has.
func (c *Certificate) checkSelection(p *datalog.Program) error {
	if names := InvariantNames(p); c.Selected != nil && !slices.Equal(c.Selected, names) {
		return invalid("the certificate covers the invariants %q, not %q", c.Selected, names)
	}
	return nil
}
