package laws

import (
	"molly/eval"
	"molly/internal/dev/causes"
)

// waitStates lists ways to derive outstanding(N, K) until node N has answer K.
var waitStates = [][]string{
	{
		"persistent outstanding",
		"outstanding(N, K) :- boot(N), expected(N, K)",
		"delete outstanding(N, K)@next :- answer(N, K)",
	}, {
		"persistent awaited",
		"awaited(N, K) :- boot(N), expected(N, K)",
		"delete awaited(N, K)@next :- answer(N, K)",
		"outstanding(N, K) :- awaited(N, K), notin answer(N, K)",
	}, {
		"persistent answered",
		"answered(N, K) :- answer(N, K)",
		"outstanding(N, K) :- expected(N, K), notin answered(N, K)",
	}, {
		"persistent position(N, K, max<P>)",
		"position(N, K, 0) :- boot(N), expected(N, K)",
		"position(N, K, 1) :- answer(N, K)",
		"outstanding(N, K) :- position(N, K, P), P < 1",
	},
}

// waitEnds lists ways to derive all_answered(N) if nothing is outstanding.
var waitEnds = [][]string{
	{"all_answered(N) :- expected(N, _), notin outstanding(N, _)"},
	{"all_answered(N) :- expected(N, _), count<K : outstanding(N, K)> == 0"},
	{
		"held_up(N) :- outstanding(N, _)",
		"all_answered(N) :- expected(N, _), notin held_up(N)",
	}, {
		"lowest(N, min<K>) :- (outstanding(N, K) or expected(N, _), K == 3)",
		"all_answered(N) :- lowest(N, 3)",
	}, {
		"lag(N, K) :- outstanding(N, K)",
		"lag(N, 0) :- expected(N, _)",
		"highest(N, max<K>) :- lag(N, K)",
		"all_answered(N) :- highest(N, K), K < 1",
	},
}

// waitForAll adds a node that waits for two answers. No positive premise leads from the end of the
// wait to an answer.
func waitForAll(g *generator) {
	for k := 1; k <= 2; k++ {
		g.add(`expected("a", %d)@1..`, k)
		g.add("answering(%q, %d)@%d", pick(g.Rand, g.nodes[1:]...), k, 1+g.IntN(k))
	}
	g.add(`answer("a", K)@async :- answering(_N, K)`)
	if g.oneIn(3) {
		g.add(`answer("a", V)@async :- %s`, g.protocolRelation().atom("_N", "V"))
	}
	for _, alternatives := range [][][]string{waitStates, waitEnds} {
		for _, text := range pick(g.Rand, alternatives...) {
			g.add("%s", text)
		}
	}
}

// checkWait checks that the derivation of the end of [waitForAll] has the answers that it needs.
func (t *trial) checkWait(run *eval.Run, edit func(*causes.Outcome)) {
	end, waits := run.Program().Lookup("all_answered")
	for time := 1; waits && time <= run.EOT(); time++ {
		if ends := run.At(end, time); len(ends) > 0 {
			o := must(causes.Reach(t.ctx, run, run.Fact(ends[0])))
			edit(&o)
			t.checked("wait for all")
			for _, p := range o.CheckNecessary(t.ctx, "answer") {
				t.fail(p.Kind, "%s\nunder %v", p.Detail, run.Scenario)
			}
			return
		}
	}
}
