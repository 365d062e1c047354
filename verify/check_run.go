package verify

import (
	"context"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
)

// Judged is an execution with the result of checking its invariant.
type Judged struct {
	Scenario failure.Scenario
	// Run is the execution, or nil if the search discarded it.
	Run *eval.Run
	// Violated lists the required tuples that are missing at EOT, sorted by relation name and tuple,
	// followed by the `never` tuples that hold.
	Violated []Violation
	// Vacuous means that the invariant's precondition does not hold in this execution.
	Vacuous bool
}

// LastViolation returns the time after which no event can be a cause of the violations.
func (j *Judged) LastViolation() (time int) {
	for _, v := range j.Violated {
		time = max(time, v.Goal().Time)
	}
	return time
}

// Warnings returns the run's warnings in a stable order, or nil if the run was discarded.
func (j *Judged) Warnings() []Warning {
	if j.Run == nil {
		return nil
	}
	return append(misdirected(j.Run.Program(), j.Run.Misdirected()), SharedParts(j.Run)...)
}

// dropRun returns j without the run, to save memory.
func (j Judged) dropRun() Judged {
	j.Run = nil
	return j
}

// Judge runs one scenario and checks the invariant as a search with the same options would. It uses
// the options Spec, Nodes, Outcomes and MaxFacts. The run is complete: relations that only the
// invariant reads are derived at every time.
//
// It fails with a *ProgramError, an *eval.LimitError or the context's error, or if the scenario is
// not admissible.
func Judge(ctx context.Context, p *datalog.Program, o Options, sc failure.Scenario) (*Judged, error) {
	w, err := NewWorld(ctx, p, o)
	if err != nil {
		return nil, err
	}
	return w.Judge(ctx, sc)
}
