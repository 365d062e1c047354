package laws

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/causes"
	"molly/internal/explain/story"
	"molly/viz/scene"
)

// Supports is the law that a goal holds if only the messages of a support arrive, and fails without any
// one of them, that each cut removes the goal, and that the steps of its figures are in the run of their route.
// The derivation of a wait for all answers has each answer that it needs. A lineage draws each message that
// its goal needs, or marks it as omitted; its edges are dependencies, and its routes have their
// stated purposes.
func Supports() Law { return supported(func(*causes.Outcome) {}) }

// supported is [Supports] for outcomes that a function has edited.
func supported(edit func(*causes.Outcome)) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		sc := s.draw(t.Rand)
		if t.IntN(2) == 0 {
			sc = failure.NewScenario(sc.Of(failure.Input)...)
		}
		if !s.admits(sc) {
			return
		}
		judged := must(s.Run(t.ctx, sc))
		run := judged.Run
		t.checkWait(run, edit)
		goals := goalsOf(t.ctx, run)
		var faults []failure.Fault
		for range 8 {
			faults = append(faults, s.draw(t.Rand)...)
		}
		chosen := secondTerms(run)
		if chosen != nil {
			t.checked("repeated phase")
		}
		for len(chosen) < min(len(goals), 3) {
			chosen = append(chosen, pick(t.Rand, goals...))
		}
		for _, goal := range chosen {
			o := must(causes.Reach(t.ctx, run, goal))
			const foldsAll = 1 // point
			if err := o.Draw(t.ctx, judged, pick[float64](t.Rand, 0, foldsAll)); err != nil {
				panic(err)
			}
			edit(&o)
			t.checked("goal")
			isFolded := func(it scene.Item) bool { return it.Class == "step folded" }
			if slices.ContainsFunc(o.Lineage.Items, isFolded) {
				t.checked("folded phase")
			}
			hasPurpose := func(r *story.Route) bool { return r.Found.Needed }
			if slices.ContainsFunc(o.Story.Outcome.Routes, hasPurpose) {
				t.checked("route with a purpose")
			}
			if o.Story.Outcome.Indirect != nil {
				t.checked("indirect message")
			}
			if len(o.Supports) > 1 {
				t.checked("several supports")
			}
			if o.Story.Outcome.Cut.Faults != nil {
				t.checked("cut")
			}
			if o.Story.Outcome.Cut.KeepsPre || o.Story.Outcome.Cut.Vacuous {
				t.checked("cut with a precondition")
			}
			if len(o.Story.Outcome.Routes) > 0 {
				t.checked("several routes")
			}
			if o.Losses != nil {
				t.checked("loss of a single message")
			}
			drawn := must(causes.CheckLDFI(t.ctx, judged, goal, o.Supports[0]))
			for _, p := range append(o.Check(t.ctx, faults), drawn...) {
				t.fail(p.Kind, "%s\nfor %s under %v", p.Detail, run.Program().FormatFact(goal), sc)
			}
		}
	}
	return Law{
		check:     check,
		additions: []func(*generator){waitForAll, repeatPhase},
		decides:   0.5,
		evidence: []string{
			"goal", "several supports", "cut", "wait for all",
			"repeated phase", "folded phase", "route with a purpose",
		},
		share: 1.2,
	}
}

// goalsOf lists the tuples of a run that need a message between nodes or, if none does, all of them.
func goalsOf(ctx context.Context, run *eval.Run) []datalog.Fact {
	isolated := must(run.Restricted(ctx, func(m eval.Message) bool { return m.From == m.To }))
	var all, remote []datalog.Fact
	for f := range eval.FactID(run.Facts()) {
		fact := run.Fact(f)
		if p := run.Program(); p.Relations[fact.Relation].For != "" || p.BuiltIn(fact.Relation) {
			continue
		}
		all = append(all, fact)
		if _, local := isolated.Find(fact.Relation, fact.Time, fact.Args); !local {
			remote = append(remote, fact)
		}
	}
	if remote == nil {
		return all
	}
	return remote
}
