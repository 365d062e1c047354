package laws

import (
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/dev/causes"
)

// Renewals extends [Supports] and [Routes] to views over renewed state: the renewals that a route draws
// suffice for its goal, in their own rounds. The programs of those laws rarely have a tuple that outlasts its first reason.
func Renewals() Law { return renewed(func(*causes.Outcome) {}) }

// renewed is [Renewals] for outcomes that a function has edited.
func renewed(edit func(*causes.Outcome)) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		sc := s.draw(t.Rand)
		if t.IntN(3) > 0 {
			sc = failure.NewScenario(sc.Of(failure.Input)...)
		}
		leased, exists := s.Datalog().Lookup("leased")
		if !exists || !s.admits(sc) {
			return
		}
		judged := must(s.Run(t.ctx, sc))
		run := judged.Run
		var scenarios []failure.Scenario
		if sc.Size() == 0 { // the routes of a run with faults need not suffice without them
			scenarios, _ = s.scenarios(t.Rand)
		}
		for _, f := range run.At(leased, run.EOT()) {
			o := must(causes.Reach(t.ctx, run, run.Fact(f)))
			o = t.checkRoutes(o, judged, s.withInputs(scenarios, sc), edit)
			for _, p := range append(o.Check(t.ctx, nil), o.CheckSufficient(t.ctx, "renewal")...) {
				t.fail(p.Kind, "%s\nunder %v", p.Detail, sc)
			}
			t.checked("lease")
			if isRenewal(o) {
				t.checked("renewal")
			}
		}
	}
	return Law{
		check:     check,
		additions: []func(*generator){lease},
		decides:   0.2,
		evidence:  []string{"renewal"},
		share:     0.2,
	}
}

// isRenewal reports whether the step of a goal derives a tuple that the previous round had too.
func isRenewal(o causes.Outcome) bool {
	tuple := o.Story.Roots()[0].Tuple
	return o.Story.Index.Has(datalog.Fact{Relation: tuple.Relation, Args: tuple.Args, Time: tuple.Time - 1})
}

// lease adds a view that holds for as long as messages renew it. Its state is a deadline, a set of
// deadlines, a tuple that lasts for one round, or only the message.
func lease(g *generator) {
	g.spec.EOT = max(g.spec.EOT, 6+g.IntN(2))
	g.add("lessor(%q)@1..", g.nodes[0])
	g.add("renewal(%q)@async :- lessor(_N)", g.nodes[len(g.nodes)-1])
	switch g.IntN(4) {
	case 0, 1:
		g.add("persistent %s", pick(g.Rand, "expiry(N, max<T>)", "expiry"))
		g.add("expiry(N, T + %d)@next :- renewal(N), now(N, T)", 1+g.IntN(2))
		g.add("valid(N) :- expiry(N, E), now(N, T), T <= E")
	case 2:
		g.add("valid(N)@next :- renewal(N)")
	default:
		g.add("valid(N) :- renewal(N)")
	}
	g.add("leased(N) :- valid(N)")
}
