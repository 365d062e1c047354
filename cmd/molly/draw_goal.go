package main

// This file chooses what --lineage leaves open: the round of a tuple, the bounds of its run, and the
// tuple of post.

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"molly"
	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/decide/conclusion"
	"molly/internal/front/verification"
	"molly/provenance"
)

// isAnyPost reports whether --lineage names post without arguments, with or without a round.
func (f *lineageFlags) isAnyPost() bool {
	name, _, _ := strings.Cut(f.goal, "@")
	return name == anyPost
}

// forGoal is forRun for the lineage of a tuple. Unless EOT is given, a tuple of post without a time is
// drawn after the faults have stopped, and another tuple in the round in which the failure-free run
// reaches it.
func (f *drawFlags) forGoal(t *tool, p *molly.Program, o molly.Options) (*molly.Question, error) {
	plain := !f.faults.Given() && !f.against.given()
	switch givenEOT := cmp.Or(o.EOT, p.Settings().EOT) != nil; {
	case verification.LastTime(f.lineage.goal) > 0, givenEOT && !plain:
		return f.forBothRuns(t, p, o)
	case givenEOT:
		return modestly(t, p, o) // only a search finds an EFF that leaves time to recover
	}
	q, err := f.forBothRuns(t, p, o)
	if err != nil {
		return nil, err
	}
	var reached []*goalRun
	for _, program := range []*molly.Program{p, f.against.program} {
		if r := f.runGoal(t.Context(), program, o); r != nil {
			reached = append(reached, r)
		}
	}
	switch {
	case reached == nil && plain && f.lineage.isAnyPost() && verification.HasPost(p.Datalog()) && hasMayClauses(q.Datalog()):
		return modestly(t, p, o) // only a search finds the inputs that exercise the invariant
	case reached == nil:
	case reached[0].goal.Relation == reached[0].run.Program().Post:
		return f.afterRecovery(t, p, o, reached)
	case !f.faults.Given():
		for _, r := range reached {
			f.lineage.time = max(f.lineage.time, holdsSince(r.run, r.goal))
		}
	}
	return q, nil
}

// goalRun is a run of a program that has the goal of --lineage at its end.
type goalRun struct {
	program *molly.Program
	run     *eval.Run
	goal    provenance.Goal
}

// runGoal runs the fault flags. It returns nil if there is no program, if the
// run lacks the goal, or after an error, which recurs later.
func (f *drawFlags) runGoal(ctx context.Context, p *molly.Program, o molly.Options) *goalRun {
	if p == nil {
		return nil
	}
	partial, _ := p.UnlistedSetting(o.Settings())
	faults, _ := f.faults.Parse(partial.Nodes)
	q, err := p.ChooseForRun(ctx, o, f.rounds, faults...)
	if err == nil {
		q, faults, err = q.Allowing(faults)
	}
	var x *molly.Execution
	if err == nil {
		x, err = q.Run(ctx, failure.NewScenario(faults...))
	}
	if err != nil {
		return nil
	}
	goal, err := q.Goal(f.lineage.goal)
	found := err == nil && len(goal.Matches(x.Run)) > 0
	if f.lineage.isAnyPost() {
		goal, found = requiredPost(x.Run, x.Run.EOT())
	}
	if !found {
		return nil
	}
	return &goalRun{p, x.Run, goal}
}

// reactionRounds is how long faults continue after the goal, so that they can hit a retry and a relay too.
const reactionRounds = 2

// afterRecovery chooses the bounds for a tuple of post, which the invariant requires only at the end
// of a run. Faults can hit every step up to pre and post. The run then has time to start again from
// the beginning.
func (f *drawFlags) afterRecovery(
	t *tool, p *molly.Program, o molly.Options, reached []*goalRun,
) (*molly.Question, error) {
	eff, length := 0, 0
	for _, r := range reached {
		pre := r.goal
		pre.Relation = r.run.Program().Pre
		eff = max(eff, r.run.Spec.EFF, holdsSince(r.run, r.goal)+reactionRounds)
		if len(pre.Matches(r.run)) > 0 {
			eff = max(eff, holdsSince(r.run, pre)+reactionRounds)
		}
		for _, fault := range r.run.Scenario {
			eff = max(eff, fault.Time)
		}
		length = max(length, r.run.EOT())
	}
	o.EFF = cmp.Or(o.EFF, p.Settings().EFF, &eff)
	if reached[0].run.Spec.Crashes > 0 {
		o.CrashUntil = cmp.Or(o.CrashUntil, p.Settings().CrashUntil, new(max(eff, *o.EFF)))
	}
	o.EOT = new(min(max(eff, *o.EFF)+length, dedalus.LargestEOT))
	return f.forRun(t, p, o)
}

// holdsSince returns the first round from which a goal has the same tuples as at its time, or that time
// if it has none.
func holdsSince(run *eval.Run, goal provenance.Goal) int {
	tuples := goal.Matches(run)
	same := func(a, b datalog.Fact) bool { return slices.Equal(a.Args, b.Args) }
	for len(tuples) > 0 && goal.Time > 1 {
		earlier := goal
		earlier.Time--
		if !slices.EqualFunc(earlier.Matches(run), tuples, same) {
			break
		}
		goal = earlier
	}
	return goal.Time
}

// requiredPost returns the tuple of post that a run reaches last, of those that pre requires in some round.
// The last one has the most of the protocol behind it.
func requiredPost(run *eval.Run, time int) (last provenance.Goal, found bool) {
	p := run.Program()
	if !verification.HasPost(p) {
		return last, false
	}
	all := provenance.Goal{Relation: p.Post, Time: time}
	all.Args = make([]datalog.Value, p.Relations[p.Post].Arity())
	for _, tuple := range all.Matches(run) {
		post := provenance.Goal{Fact: tuple}
		_, required := run.Find(p.Pre, time, tuple.Args)
		if required && (!found || holdsSince(run, post) > holdsSince(run, last)) {
			last, found = post, true
		}
	}
	return last, found
}

// choosePost chooses the tuple for --lineage post. If the failure-free run has none, it also chooses a run.
func (f *drawFlags) choosePost(
	ctx context.Context, e *session, sc failure.Scenario,
) (failure.Scenario, []provenance.Goal, error) {
	if !verification.HasPost(e.Datalog()) {
		return nil, nil, usageError("--lineage post: the spec has no rule for post; %sname a tuple, "+
			"or draw a sometimes claim with --invariant CLAIM --lineage witness", suggestWait(e.Datalog()))
	}
	time := cmp.Or(verification.LastTime(f.lineage.goal), e.Spec.EOT)
	if time > e.Spec.EOT || (f.lineage.goal != anyPost && verification.LastTime(f.lineage.goal) < 1) {
		return nil, nil, usageError("--lineage %s: expected a time from 1 to %d after @",
			f.lineage.goal, e.Spec.EOT)
	}
	if f.routes != nil {
		return f.routes.Routes[0].Run.Scenario, []provenance.Goal{{Fact: f.routes.Goal[0]}}, nil
	}
	if !f.faults.Given() && !f.counterexample {
		if sc, goal, found := f.refutedPost(ctx, e); found {
			return sc, []provenance.Goal{goal}, nil
		}
	}
	x, err := e.Run(ctx, sc)
	if err != nil {
		return nil, nil, e.failed(err)
	}
	goal, found := requiredPost(x.Run, time)
	if !found && !f.faults.Given() && !f.counterexample && !f.failureFree && hasMayClauses(e.Datalog()) {
		if v, _ := e.search(ctx, verification.Default()); v != nil && v.Owed.First != nil {
			sc = v.Owed.First
			if x, err = e.Run(ctx, sc); err != nil {
				return nil, nil, err
			}
			goal, found = requiredPost(x.Run, time)
		}
	}
	selectsRun := f.faults.Given() || f.failureFree
	if v := conclusion.VerdictOf(f.conclusion); !found && !selectsRun && v != nil && v.Counterexample != nil {
		e.Complain("note: no run was found that has a required tuple of post, so the figure shows the counterexample")
		e.Question = f.verified
		return v.Counterexample.Scenario, nil, nil
	}
	if !found {
		err := usageError("--lineage post: no tuple is in both pre and post in round %d of this run; "+
			"name a tuple, or select another run with --input and fault flags", time)
		return nil, nil, cmp.Or[error](context.Cause(ctx), err)
	}
	return sc, []provenance.Goal{goal}, nil
}

// refutedPost returns the tuple of post that the counterexample lacks, and a run without faults that has it.
func (f *drawFlags) refutedPost(ctx context.Context, e *session) (failure.Scenario, provenance.Goal, bool) {
	v := conclusion.VerdictOf(f.conclusion)
	if v == nil || v.Counterexample == nil || v.Violated.Relation != e.Datalog().Post {
		return nil, provenance.Goal{}, false
	}
	goal := provenance.Goal{Fact: v.Violated}
	goal.Time = e.Spec.EOT
	candidates := [][]failure.Fault{nil}
	if !f.failureFree {
		candidates = [][]failure.Fault{v.Counterexample.Scenario.Of(failure.Input), nil}
	}
	for _, inputs := range candidates {
		q, inputs, err := e.Allowing(inputs)
		if err != nil {
			continue
		}
		sc := failure.NewScenario(inputs...)
		if x, err := q.Run(ctx, sc); err == nil && len(goal.Matches(x.Run)) > 0 {
			e.Question = q
			return sc, goal, true
		}
	}
	return nil, goal, false
}
