package laws

import (
	"testing"

	"molly/failure"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
)

func TestLawWaits(t *testing.T) {
	tier.Slow(t, "reruns each stuck program")
	Waits().Test(t, *firstSeed, *programs)
}

func TestLawWaitsForGuardedProtocols(t *testing.T) {
	tier.Slow(t, "reruns each stuck program")
	testOn(t, guardedProtocol, Waits(), volume.Of(40, 2000), "waived_once", "delivered", "unconfirmed")
}

func TestLawsOfCausesForGuardedProtocols(t *testing.T) {
	tier.Slow(t, "draws each program")
	for _, law := range []Law{Causes(), Outlines()} {
		testOn(t, guardedProtocol, everyProgram(law), volume.Of(8, 500), "violation")
	}
}

// guardedProtocol returns a protocol in which a needs replies that guards can withhold. Few programs
// of the general generator have a guard whose waiver ends a wait.
func guardedProtocol(seed uint64) *program {
	r := randomFor(seed)
	of := func(options ...string) string { return pick(r, options...) }
	spec := pick(r, failure.Spec{}, failure.Spec{}, failure.Spec{Delay: 1, FIFO: true}, failure.Spec{Async: true},
		failure.Spec{Delay: 1, Twice: true}, failure.Spec{Crashes: 1}, failure.Spec{Crashes: 1, Restarts: 1},
		failure.Spec{Pauses: 1})
	spec.EOT, spec.EFF = 9+r.IntN(4), 3+r.IntN(2)
	lines := []string{
		"persistent pending, seen, done, locked, got, try(N, K) key(N) default 1, last(N, max<K>) default 0",
		`start("a")@1`,
		"pending(N)@next :- start(N)",
		of("sends(N) :- start(N)", "sends(N) :- pending(N)", "sends(N) :- pending(N) every 3",
			"sends(N) :- pending(N) after 1 every 2", "sends(N) :- start(N)\nmay sends(N) :- pending(N)"),
		of("", "", "try(N, K + 1)@next :- sends(N), try(N, K)", "try(N, K % 3 + 1)@next :- sends(N), try(N, K)"),
		"req(M, N, K)@async :- sends(N), try(N, K), member(N, M), M != N",
		of("", "", "part body(M, N, K, _) of req(M, N, K)\n"+
			"body(M, N, K, 0)@async :- sends(N), try(N, K), member(N, M), M != N\nseen(N)@next :- body(N, _, _, _)"),
		"serves(N, C, K) :- req(N, C, K)" + of("", ", notin seen(N)", ", last(N, K - 1)", ", last(N, J), K > J",
			", notin locked(N)", ", notin locked(N), notin seen(N)"),
		"ack(C, N, K)@async, seen(N)@next, last(N, K)@next :- serves(N, C, K)",
		"locked(N)@next :- " + of("boot(N)", "serves(N, _, _)"),
		of("", "delete locked(N)@next :- locked(N), notin req(N, _, _) after 3",
			"idle(N) :- locked(N), notin seen(N)\ndelete locked(N)@next :- idle(N) after 2"),
		"got(N, M)@next :- ack(N, M, " + of("_)", "_)", "K), try(N, K)"),
		"delete pending(N)@next, done(N)@next :- " + of("got(N, _)", "pending(N), count<M : got(N, M)> >= 1"),
		of("", "", "queue req", "queue ack"),
		of("transient pending", "transient pending", "transient pending within 5",
			"pre(N) :- start(N)@1, notin crash(_, N, _)\npost(N) :- done(N)"),
		of("", `never("unseen") :- done(_), notin seen(_), notin outage(_, _, _, _)`),
	}
	return programOf(spec, without(lines, []string{""})...)
}

// In these programs, an input recurs in a loop of which a figure shows only the first turn.
func TestFiguresNameTheInputsOfLaterTurns(t *testing.T) {
	tier.Slow(t, "draws each program")
	for _, seed := range []uint64{211, 340} {
		for _, v := range Causes().try(newLoader(t.Context()), guardedProtocol(seed), seed).violations {
			t.Errorf("seed %d: %s: %s", seed, v.kind, v.detail)
		}
	}
}

// In this program, a message has no effect in the round of a wait, and no guard refuses it.
func TestChartOfAWaitBesideAMessageWithoutEffect(t *testing.T) {
	const seed = 918
	for _, v := range Causes().try(newLoader(t.Context()), guardedProtocol(seed), seed).violations {
		t.Errorf("%s: %s", v.kind, v.detail)
	}
}
