package grid

import (
	"context"
	"errors"
	"slices"

	"molly/failure"
	"molly/internal/decide"
	"molly/internal/output/text"
	"molly/verify"
)

// Failure is a violating run of a cell.
type Failure struct {
	Subject  text.Subject // has the bounds of the run
	Scenario failure.Scenario
	Violated []verify.Violation
	// Loops means that the violation lasts only while inputs keep coming.
	Loops bool
}

// Command returns the command, such as run or explain, for that run.
func (f *Failure) Command(name string) string { return f.Subject.Command(name, f.Scenario) }

// replayOthers refutes cell i if a counterexample that was found for another cell fails there too. It returns an
// error if a limit has kept it from following a violation to its end.
func (t *Table) replayOthers(ctx context.Context, i int) (undecided error) {
	cell := &t.Cells[i]
	others := t.byDistance(i, Counterexample)
	if t.NoReplay || others == nil {
		return nil
	}
	problem, err := decide.ProblemOf(cell.Program.Program, cell.Options.Settings())
	if err != nil {
		return nil // the search reports it
	}
	problem.Outcomes, problem.MaxFacts = cell.Options.Outcomes, cell.Options.MaxFacts
	for _, k := range others {
		other := t.Cells[k]
		if other.Origin != nil || ctx.Err() != nil {
			continue
		}
		found, err := other.Failure.replay(ctx, cell.Problem, problem)
		if found != nil {
			*cell = Cell{Problem: cell.Problem, Verdict: Counterexample, Failure: found}
			cell.Origin, cell.Overruled = other.Point, true
			return nil
		}
		if errors.As(err, new(*decide.UndecidedError)) {
			undecided = err
		}
	}
	return undecided
}

// replay returns the run with the same faults and inputs in another cell, or nil if that is no counterexample.
func (f *Failure) replay(ctx context.Context, cell Problem, problem decide.Problem) (*Failure, error) {
	if !slices.Equal(f.Subject.Nodes, problem.Nodes) {
		return nil, nil
	}
	spec := f.Subject.Spec
	spec.Delay, spec.Skew, spec.Inputs = problem.Spec.Delay, problem.Spec.Skew, nil
	found, err := decide.Retest(ctx, problem, decide.Run{Spec: spec, Faults: f.Scenario}, f.Loops)
	if found == nil {
		return nil, err
	}
	subject := f.Subject
	subject.Define, subject.Program, subject.Spec = cell.Program.Define, problem.Program, spec
	return &Failure{Subject: subject, Scenario: f.Scenario, Violated: found.Violated, Loops: found.Loops}, nil
}
