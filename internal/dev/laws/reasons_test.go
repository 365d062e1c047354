package laws

import (
	"cmp"
	"testing"

	"molly/failure"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
)

// replicationProtocol returns a protocol in which a counts the acknowledgements of its backups. The
// general generator rarely gets stuck at an aggregate or a limited input, or pauses a node twice.
func replicationProtocol(seed uint64) *program {
	r := randomFor(seed)
	of := func(options ...string) string { return pick(r, options...) }
	spec := pick(r, failure.Spec{}, failure.Spec{Pauses: 2, Pausable: "a"},
		failure.Spec{Pauses: 2, Pausable: "b", Delay: 1, Twice: true},
		failure.Spec{Pauses: 2, Pausable: "a", Crashes: 1, Restarts: r.IntN(2), Crashable: "a"},
		failure.Spec{Pauses: 2, Pausable: "b", Crashes: 1, Restarts: 1, Crashable: "b"})
	spec.EOT, spec.EFF = 7, 3+r.IntN(3)
	const unacked = "backup(P, B), notin acked(P, B)"
	p := programOf(spec,
		"persistent asked, acked, done",
		`backup("a", "b")@1..`, `backup("a", "c")@1..`,
		of(`start("a")@1`, "may start(P) :- backup(P, _)"+of("", " up to 1 times", " up to 2 times")),
		"asked(P)@next :- start(P)",
		"copy(B, P)@async :- start(P), backup(P, B)",
		"acked(P, B)@async :- copy(B, P)",
		"done(P) :- acked(P, _), "+of(
			"count<B : "+unacked+"> "+of("== 0", "== 0", "< 1", "== 2"),
			"count<B : backup(P, B), acked(P, B)> "+of("== 2", ">= 3"),
			"open(P, 0)\nopen(P, count<B>) :- "+unacked,
			`first(P, "c")`+"\nfirst(P, min<B>) :- "+unacked),
		"waits(P) :- asked(P), notin done(P)",
		"transient waits")
	p.nodes = []string{"a", "b", "c"}
	return p
}

func TestLawCausesForReplication(t *testing.T) {
	tier.Slow(t, "draws each program")
	total := newTally()
	for i := range uint64(cmp.Or(*programs, volume.Of(300, 3000))) {
		seed := *firstSeed + i
		p := replicationProtocol(seed)
		for _, v := range total.add(Causes().try(newLoader(t.Context()), p, seed), seed) {
			t.Errorf("%s (repeat with -seed %d -programs 1)\n%s\n\n%v", v.kind, seed, v.detail, p.files())
		}
	}
	t.Log(total)
	for _, name := range []string{"wait", "option not taken", "buffered message", "held message"} {
		if total.cases[name] == 0 && *programs == 0 {
			t.Errorf("no program had the case %q", name)
		}
	}
}
