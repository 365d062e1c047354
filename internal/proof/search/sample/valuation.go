package sample

import (
	"molly/eval/circuit"
	"molly/internal/proof/trusted/sentset"
)

// Valuation evaluates the gates of a system on demand, for one state.
type Valuation struct {
	circuit *circuit.Circuit
	known   Bits // the literals that are known to be true
}

// NewValuation returns a valuation in which all inputs are false. It covers the gates that exist now.
func NewValuation(system *sentset.System, state State) *Valuation {
	v := &Valuation{system.Circuit, NewBits(2 * system.Circuit.Len())}
	v.Set(circuit.True, true)
	for _, tuple := range state {
		v.Set(system.Latches[tuple].Lit, true)
	}
	return v
}

// Set gives an input a value. No gate that reads it may have been evaluated.
func (v *Valuation) Set(l circuit.Lit, value bool) {
	if !value {
		l = l.Not()
	}
	v.known.Add(int(l))
	if v.known.Has(int(l.Not())) {
		v.known.flip(int(l.Not()))
	}
}

// Holds returns the value of a literal.
func (v *Valuation) Holds(l circuit.Lit) bool {
	if !v.known.Has(int(l)) && !v.known.Has(int(l.Not())) {
		children := v.circuit.Children(l)
		value := len(children) > 0
		for i := 0; value && i < len(children); i++ {
			value = v.Holds(children[i])
		}
		v.Set(l.Positive(), value)
	}
	return v.known.Has(int(l))
}

// Next returns the tuples of the universe that hold after a move.
func (v *Valuation) Next(move *sentset.Move) (next State) {
	for tuple, l := range move.Next {
		if v.Holds(l) {
			next = append(next, uint16(tuple))
		}
	}
	return next
}
