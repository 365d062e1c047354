package target

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"molly"
	"molly/failure"
	"molly/internal/code/dedalus"
	"molly/internal/front/command"
	"molly/node"
	"molly/node/trace"
)

// Record converts the run of a scenario to a trace, and returns the target that the trace names.
//
// Asynchronous nodes do not have every fault and invariant of a run. Record therefore opens the
// target as molly replay does, and fails unless the trace replays there with a violation of the run.
func Record(ctx context.Context, q *molly.Question, sc failure.Scenario) (*trace.Trace, *command.Target, error) {
	o := Options{Include: q.Program.Include, Define: q.Program.Define, EOT: &q.Spec.EOT, Nodes: q.Nodes}
	for _, s := range q.Program.Sources() {
		if s.Path == "" && !s.Library { // standard input cannot be read twice
			o.Stdin = strings.NewReader(s.Text)
		}
	}
	t, err := Open(ctx, q.Program.Files, o)
	if err != nil {
		return nil, nil, err
	}
	tr, err := record(t, q, sc)
	if err == nil {
		err = checkViolation(ctx, q, sc, tr.Violation())
	}
	if err != nil {
		t.Close()
		return nil, nil, err
	}
	return tr, t, nil
}

// record runs a scenario on a target, and checks that the trace file would replay exactly.
func record(t *command.Target, q *molly.Question, sc failure.Scenario) (*trace.Trace, error) {
	if t.Program == nil {
		return nil, fmt.Errorf("%s is also the name of a sample: rename the file", q.Program.Name())
	}
	w, err := node.Begin(t.System)
	if err != nil {
		return nil, err
	}
	defer w.Close()
	if err := dedalus.Lockstep(w, q.Datalog(), q.Spec, sc); err != nil {
		return nil, err
	}
	tr := trace.Of(w, trace.Header{Options: t.Words, About: describeRun(q.Spec, sc)})
	var file bytes.Buffer
	if err := tr.Write(&file); err != nil {
		return nil, err
	}
	saved, err := trace.Read(&file)
	if err == nil {
		_, err = t.Check(saved)
	}
	return tr, err
}

// checkViolation fails if the run of a scenario has violations and the recorded one, which can be
// nil, is not among them.
func checkViolation(ctx context.Context, q *molly.Question, sc failure.Scenario, recorded *trace.Record) error {
	run, err := q.Run(ctx, sc)
	if err != nil || len(run.Violated) == 0 {
		return err
	}
	var violations []string
	for _, v := range run.Violated {
		violations = append(violations, dedalus.Fingerprint(q.Datalog(), v.Fact))
	}
	history := q.Datalog().LinearizableOf(run.Violated[0].Fact)
	switch {
	case recorded == nil && history != nil:
		return fmt.Errorf("asynchronous nodes do not check the linearizable declaration at %s", history.Pos.Short())
	case recorded == nil && q.Datalog().JudgesPersistence():
		return errors.New("asynchronous nodes do not check the default invariant: state it with pre and post")
	case recorded == nil && run.Violated[0].Since > 0:
		return errors.New("asynchronous nodes do not check transient relations")
	case recorded == nil:
		return fmt.Errorf("asynchronous nodes do not reproduce the violation %s", violations[0])
	case !slices.Contains(violations, recorded.Violation.Fingerprint):
		return fmt.Errorf("asynchronous nodes reach the violation %s before %s", recorded.Violation.Fingerprint, violations[0])
	}
	return nil
}
