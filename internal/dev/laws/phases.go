package laws

import (
	"molly/dedalus/datalog"
	"molly/eval"
)

// repeatPhase adds a node that wins two terms in a row, with the same kinds of messages in both. A figure
// that shows each kind once lacks one of the quorums. Some programs resend their requests, and some
// confirm each grant a round later, which is a second route.
func repeatPhase(g *generator) {
	g.spec.EOT = max(g.spec.EOT, 5+g.IntN(2))
	g.add("persistent granted, won, running")
	for _, node := range g.nodes[1:] {
		g.add(`elector("a", %q)@1..`, node)
	}
	g.add(`running("a", 1)@1`)
	g.add("running(N, 2) :- won(N, 1)")
	g.add("won(N, T) :- granted(N, _, T), count<E : granted(N, E, T)> >= %d", 1+g.IntN(len(g.nodes)-1))
	if g.oneIn(2) {
		g.add("solicit(E, N, T)@async :- running(N, T), elector(N, E), notin won(N, T)")
	} else {
		g.add("ran(N, T)@next :- running(N, T)")
		g.add("solicit(E, N, T)@async :- running(N, T), elector(N, E), notin ran(N, T)")
	}
	g.add("granted(N, E, T)@async :- solicit(E, N, T)")
	if g.oneIn(2) {
		g.spec.EOT = max(g.spec.EOT, 6)
		g.add("obliged(E, N, T)@next :- solicit(E, N, T)")
		g.add("confirmed(N, E, T)@async :- obliged(E, N, T)")
		g.add("granted(N, E, T) :- confirmed(N, E, T)")
	}
}

// secondTerms returns the tuples by which a run ends the second term of [repeatPhase].
func secondTerms(run *eval.Run) (tuples []datalog.Fact) {
	won, repeats := run.Program().Lookup("won")
	if !repeats {
		return nil
	}
	for _, f := range run.At(won, run.EOT()) {
		if tuple := run.Fact(f); tuple.Args[1] == datalog.Int(2) {
			tuples = append(tuples, tuple)
		}
	}
	return tuples
}
