package cnf

import (
	"cmp"
	"slices"

	"molly/failure"
	"molly/hazard/solver"
)

// A Measure is one component of failure.Measure, which counterexamples minimize.
type Measure uint8

// The measures, in order of priority.
const (
	Faults Measure = iota
	Inputs
	NotLate // faults other than delays
	Rounds
	NotBack // faults other than outages
	Down
	measures
)

// Of returns the measure of a scenario.
func (m Measure) Of(s failure.Scenario) int {
	of := s.Measure()
	return [measures]int{of.Faults, of.Inputs, of.Faults - of.Late, of.Rounds, of.Faults - of.Outages, of.Down}[m]
}

// Matters reports whether scenarios that tie on the earlier measures can differ in this one.
func (m Measure) Matters(spec failure.Spec) bool {
	switch m {
	case Inputs:
		return spec.Inputs.HasOptional()
	case NotLate:
		return spec.Delay > 0
	case Rounds:
		return spec.Delay > 0 || spec.Twice
	case NotBack:
		return spec.Restarts > 0
	case Down:
		return spec.Restarts > 0 || spec.Pauses > 0
	}
	return true
}

// measured is the incremental counter for one measure.
type measured struct {
	counter                           counter
	chains, ladders, inputs, declared int                              // how many of each are counted
	paused                            map[failure.Fault]solver.Literal // by node and round: is paused
}

// AtMostOf returns a literal that implies that a measure is at most k. ok is false if it always is.
func (q *Question) AtMostOf(m Measure, k int) (atMost solver.Literal, ok bool) {
	if m == Faults {
		return q.AtMost(k)
	}
	of := &q.measured[m]
	of.counter.insert(q.unitsOf(m, of))
	over, ok := of.counter.atLeast(q, k+1)
	return -over, ok
}

// unitsOf returns the literals that each add one to a measure and are not yet in its counter.
func (q *Question) unitsOf(m Measure, of *measured) (units []solver.Literal) {
	f := &q.faults
	if m == Inputs {
		// The inputs of one declaration share a totalizer subtree, whose outputs mean that it is used.
		added := slices.SortedFunc(slices.Values(f.inputs[of.inputs:]), func(a, b Variable) int {
			return cmp.Or(cmp.Compare(a.D, b.D), a.Compare(b.Fault))
		})
		for i, v := range added {
			if i > 0 && v.D != added[i-1].D {
				of.counter.insert(units)
				units = nil
			}
			units = append(units, v.Happens)
		}
		of.inputs = len(f.inputs)
		return units
	}
	for _, c := range f.chains[of.chains:] {
		units = append(units, q.unitsOfChain(m, c)...)
	}
	of.chains = len(f.chains)
	for _, l := range f.ladders[of.ladders:] {
		switch m {
		case NotLate:
			units = append(units, l.rung.top())
		case NotBack:
			units = append(units, q.permanentCrash(l))
		case Down:
			units = append(units, q.downAt(l)...)
		}
	}
	of.ladders = len(f.ladders)
	for _, v := range f.declared[of.declared:] {
		if m == NotLate || m == NotBack {
			units = append(units, v.Happens)
		}
		for t := v.Time; m == Down && t < v.Until; t++ {
			round := v.Round(t)
			if of.paused == nil {
				of.paused = map[failure.Fault]solver.Literal{}
			}
			if of.paused[round] == 0 {
				of.paused[round] = q.NewVar()
				units = append(units, of.paused[round])
			}
			q.Add(-v.Happens, of.paused[round])
		}
	}
	of.declared = len(f.declared)
	return units
}

func (q *Question) unitsOfChain(m Measure, c *chain) []solver.Literal {
	lost := c.lost()
	switch {
	case m == NotBack, m == NotLate && !c.isDelay():
		return c.literals[:1]
	case m == NotLate && lost != 0:
		return []solver.Literal{lost}
	case m == Rounds && lost == 0:
		return c.literals
	case m == Rounds:
		var units []solver.Literal
		for _, l := range c.literals[:len(c.literals)-1] {
			unit := q.NewVar() // delayed by at least this much, and not lost
			q.Add(-l, lost, unit)
			units = append(units, unit)
		}
		return units
	}
	return nil
}

// EachInput encodes all inputs, including those that no constraint depends on.
func (q *Question) EachInput() {
	for _, c := range q.spec.Inputs.Until(q.spec.EOT) {
		for _, f := range c {
			q.variable(f)
		}
	}
}
