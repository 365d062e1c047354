package main

// This file prepares --lineage RELATION, which draws what ends a wait of a transient relation.

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"molly"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/decide/conclusion"
	"molly/provenance"
)

// endedWait is a run in which a wait ends.
type endedWait struct {
	events []failure.Fault // the inputs and faults of the run
	goal   provenance.Goal // the tuple that observes the end
	run    *eval.Run
}

// waitSearch looks for a run in which a wait ends.
type waitSearch struct {
	program     *molly.Program // with the observer
	options     molly.Options
	wait, ended datalog.RelID
	wanted      []datalog.Value // if not nil, the tuple to prefer
}

// isWait reports whether --lineage names a transient relation.
func (f *lineageFlags) isWait(p *molly.Program) bool {
	return p.Datalog().TransientNamed(f.goal) != nil
}

// forWait verifies the spec, and chooses a wait, a run in which it ends, and bounds for that run.
func (f *drawFlags) forWait(t *tool, p *molly.Program, o molly.Options) (*molly.Question, error) {
	name := f.lineage.goal
	if f.counterexample {
		return nil, usageError("--lineage %s draws a wait that ends; for a counterexample, use --lineage violation", name)
	}
	if f.lineage.ldfi || f.lineage.lanes || f.lineage.full || f.lineage.rules {
		return nil, usageError("--lineage %s: a wait has no rule/goal graph; name a tuple, "+
			"or remove --full, --fold, --lanes and --style ldfi", name)
	}
	s := waitSearch{options: o, wait: p.Datalog().TransientNamed(name).Relation}
	s.program, s.ended = withEndedWaits(p, name)
	partial, _ := p.UnlistedSetting(o.Settings())
	given, err := f.faults.Parse(partial.Nodes)
	if err != nil {
		return nil, usageError("%v", err)
	}
	if _, err := s.try(t.Context(), given); err != nil { // a mistake in a flag is reported before any search
		return nil, err
	}
	if err := f.conclude(t, p, o); err != nil {
		return nil, err
	}
	if fix := f.against.program; fix != nil {
		if !f.lineage.isWait(fix) {
			return nil, usageError("--against: the fix does not declare transient %s", name)
		}
		f.against.program, _ = withEndedWaits(fix, name)
	}
	found, err := s.find(t.Context(), given, f.conclusion, f.failureFree)
	if err != nil {
		return nil, err
	}
	if found == nil {
		return nil, usageError("--lineage %s: no run was found in which a tuple of %[1]s holds and then ends; "+
			"select one with --input and fault flags, or draw a wait that never ends with --counterexample", name)
	}
	f.lineage.wait = found
	o = withRoomForRetries(p, o, found.run, found.goal.Time)
	return s.program.ChooseForRun(t.Context(), o, found.goal.Time, found.events...)
}

// withEndedWaits adds the observer of a transient relation to a program.
func withEndedWaits(p *molly.Program, name string) (_ *molly.Program, ended datalog.RelID) {
	observed := *p
	observed.Program, ended = p.WithEndedWaits(p.Datalog().TransientNamed(name).Relation)
	return &observed, ended
}

// find returns a run with the given inputs and faults, or nil. If there are no inputs among them, it
// supplies some. It adds faults only if none are given, and no wait seems to end without them.
func (s *waitSearch) find(
	ctx context.Context, given []failure.Fault, verdict *molly.Conclusion, failureFree bool,
) (*endedWait, error) {
	if failure.Scenario(given).Of(failure.Input) != nil {
		return s.try(ctx, given)
	}
	if inputs, stuck := s.stuckIn(verdict); stuck {
		if found, err := s.try(ctx, slices.Concat(inputs, given)); found != nil {
			return found, err
		}
	}
	if found, err := s.try(ctx, given); found != nil || err != nil {
		return found, err
	}
	q, err := s.program.ChooseForRun(ctx, s.options, 0)
	if err != nil {
		return nil, err
	}
	stated := s.program.Settings()
	problem := decide.Problem{
		Program: s.program.Datalog(),
		OpenEOT: cmp.Or(s.options.EOT, stated.EOT) == nil, OpenEFF: cmp.Or(s.options.EFF, stated.EFF) == nil,
		Spec: q.Spec, Nodes: q.Nodes, MaxFacts: q.MaxFacts,
	}
	w := decide.SampleTuple(ctx, problem, s.ended, len(given) == 0 && !failureFree)
	if w == nil {
		return nil, context.Cause(ctx)
	}
	return s.minimize(ctx, w.Scenario, given)
}

// minimize removes the supplied events without which a wait ends too. A guided run stops at the first end,
// which is often a shortcut, such as a client that gives up.
func (s *waitSearch) minimize(ctx context.Context, supplied, given []failure.Fault) (*endedWait, error) {
	found, err := s.try(ctx, slices.Concat(supplied, given))
	if err != nil {
		return nil, err
	}
	ctx, cancel := meter.WithLimit(ctx, witnessShrinkWork)
	defer cancel()
	for i := range slices.Backward(supplied) {
		others := slices.Delete(slices.Clone(supplied), i, i+1)
		if smaller, _ := s.try(ctx, slices.Concat(others, given)); smaller != nil {
			found, supplied = smaller, others
		}
	}
	return found, nil
}

// stuckIn returns the inputs of a counterexample in which a wait lasts too long, and prefers that wait.
func (s *waitSearch) stuckIn(c *molly.Conclusion) (inputs []failure.Fault, stuck bool) {
	run := conclusion.VerdictOf(c).Counterexample
	if run == nil {
		return nil, false
	}
	p := run.Program()
	overdue := run.At(p.TransientNamed(p.Relations[s.wait].Name).Overdue, run.EOT())
	if len(overdue) == 0 {
		return nil, false
	}
	s.wanted = run.Args(overdue[0])
	return run.Scenario.Of(failure.Input), true
}

// try runs some inputs and faults. It returns nil if no wait ends.
func (s *waitSearch) try(ctx context.Context, events []failure.Fault) (*endedWait, error) {
	q, err := s.program.ChooseForRun(ctx, s.options, 0, events...)
	if err != nil {
		return nil, err
	}
	q, faults, err := q.Allowing(events)
	if err != nil {
		return nil, err
	}
	x, err := q.Run(ctx, failure.NewScenario(faults...))
	if err != nil {
		return nil, err
	}
	end, found := s.longestWait(x.Run)
	if !found {
		return nil, nil
	}
	return &endedWait{events: faults, goal: provenance.Goal{Fact: end}, run: x.Run}, nil
}

// longestWait returns the end of the wanted wait or else of the first of the longest, which has the most of
// the protocol behind it. Only the first wait of each tuple counts, because any end reaches the goal.
func (s *waitSearch) longestWait(run *eval.Run) (end datalog.Fact, found bool) {
	longest, seen := 0, map[string]bool{}
	for time := 2; time <= run.EOT(); time++ {
		for _, f := range run.At(s.ended, time) {
			tuple := run.Fact(f)
			if slices.Equal(tuple.Args, s.wanted) {
				return tuple, true
			}
			waiting := provenance.Goal{Relation: s.wait, Args: tuple.Args, Time: time - 1}
			key := fmt.Sprint(tuple.Args)
			if rounds := time - holdsSince(run, waiting); rounds > longest && !seen[key] {
				end, longest = tuple, rounds
			}
			seen[key] = true
		}
	}
	return end, longest > 0
}

// selectWait returns the run and the goal that forWait has chosen.
func (e *session) selectWait(w *endedWait) (failure.Scenario, []provenance.Goal, error) {
	q, faults, err := e.Allowing(w.events)
	if err != nil {
		return nil, nil, err
	}
	e.Question = q
	sc, err := e.Scenario(faults...)
	return sc, []provenance.Goal{w.goal}, err
}

// suggestWait returns the --lineage flag for the first transient relation of a spec, or "".
func suggestWait(p *datalog.Program) string {
	if len(p.Transients) == 0 {
		return ""
	}
	return fmt.Sprintf("draw what ends a wait with --lineage %s, ", p.Relations[p.Transients[0].Relation].Name)
}
