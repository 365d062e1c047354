package laws

import (
	"slices"
	"testing"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/dev/causes"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/explain/story"
)

// tallyProtocol returns a protocol in which a needs an exact count, sum or maximum of its replies. The
// general generator rarely gets stuck because a value is too large.
func tallyProtocol(seed uint64) *program {
	r := randomFor(seed)
	of := func(options ...string) string { return pick(r, options...) }
	spec := pick(r, failure.Spec{}, failure.Spec{}, failure.Spec{Delay: 1, Twice: true}, failure.Spec{Pauses: 1})
	spec.EOT, spec.EFF = 7, 2+r.IntN(2)
	p := programOf(spec, without([]string{
		"persistent acked, done, total(N, K) key(N) default 0, high(N, max<K>) default 0",
		`leader("a")@1..`, `weight("b", 1)@1..`, `weight("c", 2)@1..`,
		of(`start("a")@1`, `may start("a")@1..2`, "start(L) :- leader(L), boot(L)"),
		of("", "start(L)@next :- ack(L, _, 3)"), // it never fires, but makes start a stored relation
		"ask(M, L)@async :- start(L), member(L, M), M != L",
		"ack(L, M, K)@async :- ask(M, L), weight(M, K)",
		"acked(L, M)@next, high(L, K)@next :- ack(L, M, K)",
		of("", "delete acked(L, M)@next :- acked(L, M), done(L)"),
		"total(L, K + 2)@next :- ack(L, _, 2), total(L, K)",
		"votes(L, count<M>) :- acked(L, M)",
		"done(L)@next :- acked(L, \"c\"), " + of("votes(L, 3)", "high(L, 1)", "total(L, 1)", "votes(L, 0)"),
		"pre(L) :- leader(L)",
		"post(L) :- leader(L), " + of("count<M : acked(L, M)> == 1", "count<M : acked(L, M)> == 3",
			`count<M : acked(L, M), M == "b"> == 0`, "votes(L, 1)", "votes(L, N), N < 2", "high(L, 1)",
			"total(L, 1)", "done(L)"),
	}, []string{""})...)
	p.nodes = []string{"a", "b", "c"}
	return p
}

func TestLawCausesForTallies(t *testing.T) {
	tier.Slow(t, "draws each program")
	law := Causes()
	check := law.check
	law.check = func(t *trial) {
		t.checked("program") // even if it is correct
		check(t)
	}
	testOn(t, tallyProtocol, law, volume.Of(40, 2000), "unconfirmed wait", "wait with another value", "unstored tuple")
}

// In this program, the closest attempt writes a value that is below the stored maximum.
func TestNoWaitIsForAnOutbidWrite(t *testing.T) {
	for _, v := range Causes().trySeed(t.Context(), 2640).violations {
		t.Errorf("%s: %s", v.kind, v.detail)
	}
}

func TestFalseClaimsAreRejected(t *testing.T) {
	tier.Slow(t, "draws each program")
	// waitFor lets each wait ask for the last tuple of a relation that a stores, or for an edited copy.
	waitFor := func(relation string, edit func(args []datalog.Value)) func(*causes.Explanation) {
		return func(e *causes.Explanation) {
			r, _ := e.Run.Program().Lookup(relation)
			for _, f := range e.Run.At(r, e.Run.EOT()) {
				for _, wait := range e.Story.Waits {
					if tuple := e.Run.Fact(f); tuple.Args[0].Text() == wait.Node {
						wait.Tuple = tuple
						wait.Tuple.Args = slices.Clone(tuple.Args)
						edit(wait.Tuple.Args)
					}
				}
			}
		}
	}
	for kind, edit := range map[string]func(*causes.Explanation){
		"wait for a held tuple": waitFor("acked", func([]datalog.Value) {}),
		"wait for an excess":    waitFor("high", func(args []datalog.Value) { args[1] = datalog.Int(1) }),
		"wait without its value": func(e *causes.Explanation) {
			for _, wait := range e.Story.Waits {
				wait.Guard.Actual = nil
			}
		},
		"false store": func(e *causes.Explanation) {
			for _, s := range e.Story.All() {
				if s.Kind == story.Gain {
					story.EditDetail[story.ChangeDetail](s).Unstored = false
				}
			}
		},
	} {
		rejectsOn(t, tallyProtocol, explained(edit), kind)
	}
}
