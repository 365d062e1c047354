package failure

import "slices"

// The inputs of a program that is prepared for a few runs lack the faults of all other runs. Those
// faults still belong to the failure model, so a statement about the model must account for them.

// WithUnlisted returns the inputs with a record of the faults that their list may lack. Each example
// stands for a kind of fault, or for a fault rule, and has the time 1. The examples are not inputs,
// so no scenario can have them.
func (in *Inputs) WithUnlisted(examples []Choice) *Inputs {
	if len(examples) == 0 {
		return in
	}
	var partial Inputs
	if in != nil {
		partial = *in
	}
	partial.unlisted = NewInputs(examples)
	return &partial
}

// HasUnlistedFaults reports whether the failure model may allow faults that its Inputs lack. A search
// of the listed faults then cannot show that no scenario has some effect, or that a scenario is minimal.
func (s Spec) HasUnlistedFaults() bool { return s.unlistedFaults() != nil }

// unlistedFaults returns the examples of unlisted faults that the bounds allow.
func (s Spec) unlistedFaults() (allowed []Choice) {
	if s.Inputs == nil {
		return nil
	}
	s.Inputs = s.Inputs.unlisted
	for _, c := range s.Inputs.List() {
		if s.InBounds(c.Fault.At(1)) {
			allowed = append(allowed, c)
		}
	}
	return allowed
}

// allowsUnlisted reports whether the failure model may allow an unlisted fault of a kind.
func (s Spec) allowsUnlisted(k Kind) bool {
	return slices.ContainsFunc(s.unlistedFaults(), func(c Choice) bool { return c.Fault.Kind == k })
}
