package laws

import (
	"slices"
	"testing"

	"molly/failure"
	"molly/internal/dev/causes"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/explain/outline"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
)

// relayProtocol returns a protocol in which a guard of b can withhold an item from c. Few programs of the
// general generator have such a guard on the way to a tuple that an invariant needs.
func relayProtocol(seed uint64) *program {
	r := randomFor(seed)
	of := func(options ...string) string { return pick(r, options...) }
	spec := pick(r, failure.Spec{Delay: 2}, failure.Spec{Delay: 2, Twice: true}, failure.Spec{Delay: 2, Pauses: 1},
		failure.Spec{Delay: 2, Crashes: 1, Restarts: 1})
	spec.EOT, spec.EFF = 9, 2
	lines := []string{
		`persistent held, got, mark(N, max<K>) default 0`,
		`emit("a", 1)@1`,
		`emit("a", 2)@2`,
		of(`item("b", K)@async :- emit(_, K)`, "item(\"b\", 1)@async :- emit(_, 2)\nitem(\"b\", K + 1)@async :- emit(_, K), K < 2"),
		of("held(N, K) :- item(N, K)", "held(N, K)@next :- item(N, K)"),
		"passed(N, K) :- held(N, K), mark(N, J), K <= J",
		"fresh(N, K) :- held(N, K), " + of("notin passed(N, K)", "mark(N, J), K > J", "(notin passed(N, K) or K > 5)",
			"notin mark(N, 2)", "count<J : passed(N, J)> == 0"),
		`mark(N, K)@next, forward("c", K)@async :- fresh(N, K)` + of("", "", " after 1"),
		of("got(N, K) :- forward(N, K)", "got(N, K)@next :- forward(N, K)"),
		of("", "", "queue item", "queue forward"),
		of("never(N) :- got(N, 2), notin got(N, 1), now(N, 9)",
			"never(N) :- got(N, 2), notin got(_, 1), now(N, 9)",
			"pre(N) :- got(N, 2)\npost(N) :- got(N, 1)"),
	}
	p := programOf(spec, without(lines, []string{""})...)
	p.nodes = []string{"a", "b", "c"}
	return p
}

// leaseProtocol returns a protocol in which b uses a lease that a lets expire. Each has a deadline.
func leaseProtocol(seed uint64) *program {
	r := randomFor(seed)
	of := func(options ...string) string { return pick(r, options...) }
	spec := pick(r, failure.Spec{}, failure.Spec{Delay: 1}, failure.Spec{Delay: 2, Twice: true})
	spec.EOT, spec.EFF = 12, 3+r.IntN(4)
	clock := of("now", "localtime") + "(N, T)"
	lines := []string{
		"persistent lease(N, max<U>), expiry(N, max<U>), revoked",
		`renew("a")@async :- ` + clock + `, N == "b", T < ` + of("3", "5") + of("", " every 2"),
		`expiry(N, T + 2)@next, extended("b")@async :- renew(N), notin revoked(N), ` + clock,
		"lease(N, T + " + of("3", "4") + ")@next :- extended(N), " + clock,
		"valid(N) :- lease(N, U), " + clock + ", T " + of("<", "<=") + " U",
		"lapses(N) :- expiry(N, U), " + clock + ", T > U",
		of("revoked(N)@next :- lapses(N)", "revoked(N)@next :- lapses(N) after 1", "revoked(N)@async :- lapses(N)"),
		"never(N) :- valid(N), revoked(_)",
	}
	return programOf(spec, lines...)
}

// everyProgram counts a program as decided even if it is correct.
func everyProgram(law Law) Law {
	check := law.check
	law.check = func(t *trial) {
		t.checked("program")
		check(t)
	}
	return law
}

func TestLawCausesForRelays(t *testing.T) {
	tier.Slow(t, "draws each program")
	testOn(t, relayProtocol, everyProgram(Causes()), volume.Of(30, 1000), "withheld tuple")
}

func TestLawOutlinesForRelaysAndLeases(t *testing.T) {
	tier.Slow(t, "draws each program")
	testOn(t, relayProtocol, everyProgram(Outlines()), volume.Of(10, 500), "violation")
	testOn(t, leaseProtocol, everyProgram(Outlines()), volume.Of(10, 500), "violation", "junction")
}

func TestFalseBlocksAreRejected(t *testing.T) {
	tier.Slow(t, "draws each program")
	for kind, edit := range map[string]func(*story.Step, *waits.Withheld){
		"false block":       func(_ *story.Step, w *waits.Withheld) { w.Lift.Time = 1 },
		"untested block":    func(_ *story.Step, w *waits.Withheld) { w.Lift.Nodes = []string{"a", "b"} },
		"unconnected block": func(s *story.Step, _ *waits.Withheld) { s.Level++ },
	} {
		rejectsOn(t, relayProtocol, explained(func(e *causes.Explanation) {
			for _, s := range e.Story.Steps {
				if w := s.Refusal().Withholds; w != nil {
					edit(s, w)
				}
			}
		}), kind)
	}
}

func TestOutlineWithoutDeadlinesIsRejected(t *testing.T) {
	tier.Slow(t, "draws each program")
	rejectsOn(t, leaseProtocol, outlined(func(o *outline.Outline) {
		o.Milestones = slices.DeleteFunc(o.Milestones, func(m *outline.Milestone) bool { return m.Kind == outline.Junction })
	}), "missing deadline")
}
