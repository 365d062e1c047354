package wording

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
)

// ownFaults writes the faults of the run, to which a cut adds its own, or returns "".
func (w Labeler) ownFaults() string {
	const mostFaults = 3
	isInput := func(f failure.Fault) bool { return !f.Kind.IsFault() }
	faults := slices.DeleteFunc(slices.Clone(w.Run.Scenario), isInput)
	switch {
	case len(faults) == 0:
		return ""
	case w.Neutral:
		return " + " + w.Faults(faults, w.Run)
	case len(faults) > mostFaults:
		return ", in addition to this run’s " + numeral.Count(len(faults), "fault")
	}
	return ", in addition to this run’s " + w.Faults(faults, w.Run)
}

// fixedInputs states that a cut does not vary the inputs and choices, or returns "" if there are none.
func (w Labeler) fixedInputs() string {
	p := w.Run.Program()
	isChosen := func(r datalog.Relation) bool { return r.Choice != nil && !r.Choice.Fault.IsDeclared() }
	isOptional := func(in datalog.Input) bool {
		return p.Relations[in.Relation].Choice == nil && !in.Fault.Kind.IsDeclared()
	}
	if !slices.ContainsFunc(p.Relations, isChosen) && !slices.ContainsFunc(p.Inputs, isOptional) {
		return ""
	}
	return "; inputs and choices are fixed as in this run"
}
