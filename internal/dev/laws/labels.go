package laws

import (
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/causes"
)

// Labels is the law that each quorum and each number of attempts in a lineage holds in reruns of the whole
// spec. [Supports] checks that too, but its programs rarely have a route that prevents another.
func Labels() Law { return labelled(func(*causes.Outcome) {}) }

// labelled is [Labels] for outcomes that a function has edited.
func labelled(edit func(*causes.Outcome)) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		sc := s.draw(t.Rand)
		if t.IntN(3) > 0 {
			sc = failure.NewScenario(sc.Of(failure.Input)...)
		}
		if !s.admits(sc) {
			return
		}
		run := must(s.Run(t.ctx, sc)).Run
		for _, goal := range bookings(run) {
			o := must(causes.Reach(t.ctx, run, run.Fact(goal)))
			edit(&o)
			for _, m := range o.Story.Steps {
				if r := m.Message().Redundancy; r != nil && r.Attempts > 1 {
					t.checked("attempts")
				} else if r != nil && 0 < r.Needed && r.Needed < len(r.Group) {
					t.checked("quorum")
				}
			}
			for _, p := range o.CheckLabels(t.ctx) {
				t.fail(p.Kind, "%s\nunder %v", p.Detail, sc)
			}
		}
	}
	return Law{
		check:     check,
		additions: []func(*generator){bookWithInquiry},
		decides:   0.2,
		evidence:  []string{"attempts", "quorum"},
		share:     1,
	}
}

// bookWithInquiry adds a node that asks the others for offers until it has enough. It also inquires once,
// which is a second route to an offer, but makes a vendor that has no request yet refuse for good. Offers
// have different prices.
func bookWithInquiry(g *generator) {
	g.spec.EOT = max(g.spec.EOT, 6+g.IntN(2))
	g.add("persistent solicited, declined, offered")
	for i, node := range g.nodes[1:] {
		g.add(`vendor("a", %q)@1..`, node)
		g.add(`price(%q, %d)@1..`, node, 1+i*g.IntN(2))
	}
	g.add(`inquiring("a")@%d`, 1+g.IntN(3))
	g.add("tender(V, N)@async :- vendor(N, V)%s", pick(g.Rand, "", ", notin offered(N, V, _)"))
	g.add("solicited(V) :- tender(V, _), notin declined(V)")
	g.add("offered(N, V, P)@async :- tender(V, N), solicited(V), price(V, P)")
	g.add("inquiry(V, N)@async :- inquiring(N), vendor(N, V)")
	g.add("declined(V)@next :- inquiry(V, _), notin solicited(V)")
	g.add("attested(N, V, P)@async :- inquiry(V, N), solicited(V), price(V, P)")
	g.add("offered(N, V, P) :- attested(N, V, P)")
	g.add("booked(N) :- offered(N, _, _), count<V : offered(N, V, _)> >= %d", 1+g.IntN(len(g.nodes)-1))
}

// bookings returns the tuples by which a run reaches the goal of [bookWithInquiry].
func bookings(run *eval.Run) []eval.FactID {
	if booked, books := run.Program().Lookup("booked"); books {
		return run.At(booked, run.EOT())
	}
	return nil
}
