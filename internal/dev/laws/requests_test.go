package laws

import (
	"cmp"
	"fmt"
	"testing"

	"molly/failure"
)

// requestProtocol returns a tiny protocol in which a waits for a reply from b. Unlike those of the
// general generator, its verdicts often depend on EFF and on the time to recover.
func requestProtocol(seed uint64) *program {
	r := randomFor(seed)
	of := func(options ...string) string { return pick(r, options...) }
	spec := pick(r, failure.Spec{}, failure.Spec{}, failure.Spec{NoLoss: true}, failure.Spec{NoLoss: true, Delay: 1},
		failure.Spec{NoLoss: true, Async: true, Reliable: true}, failure.Spec{Crashes: 1, Crashable: "a"},
		failure.Spec{NoLoss: true, Crashes: 1})
	spec.EOT, spec.EFF = 5+r.IntN(3), 1+r.IntN(4)
	request := of("start(N)", "pending(N)", "pending(N)", "pending(N), now(N, T), T % 2 == 0")
	lines := []string{
		"persistent pending, seen, asked, done",
		of(`start("a")@1`, `start("a")@2`, `start("a")@4`, `may start("a")@1..3`),
		"pending(N)@next, asked(N)@next :- start(N)",
		`req("b", N)@async :- ` + request,
		"ack(C)@async, seen(N)@next :- req(N, C)" + of("", "", ", notin seen(N)"),
		"delete pending(N)@next, done(N)@next :- ack(N)",
		of("", "", "delete pending(N)@next :- pending(N), now(N, 5)"),
		of("", "queue req", "queue beat, req\n"+`beat("b")@async :- member("b", "b")`),
		of("transient pending", fmt.Sprint("transient pending within ", 1+r.IntN(5))),
		of(`never("unasked") :- done(N), notin asked(N)`, `never("unseen") :- done(_), notin seen(_)`,
			`never("unasked") :- seen(_), notin asked(_)`, `never("slow") :- ack(N), notin done(N), now(N, T), T > 4`),
		of("", `pre("done", N) :- asked(N), notin crash(_, _, _)`+"\n"+`post("done", N) :- done(N)`),
	}
	return programOf(spec, without(lines, []string{""})...)
}

// testOnRequests checks a law on request protocols, each of which it must decide.
func testOnRequests(t *testing.T, law Law, count int, evidence ...string) {
	testOn(t, requestProtocol, law, count, evidence...)
}

// testOn is testOnRequests for the programs of any generator.
func testOn(t *testing.T, generate func(seed uint64) *program, law Law, count int, evidence ...string) {
	total := newTally()
	for i := range uint64(cmp.Or(*programs, count)) {
		seed := *firstSeed + i
		p := generate(seed)
		for _, v := range total.add(law.try(newLoader(t.Context()), p, seed), seed) {
			t.Errorf("%s (repeat with -seed %d -programs 1)\n%s\n\n%v", v.kind, seed, v.detail, p.files())
		}
	}
	t.Log(total)
	if total.decided < total.programs {
		t.Errorf("only %d of %d programs were decided", total.decided, total.programs)
	}
	for _, name := range evidence {
		if total.cases[name] == 0 && total.programs >= count {
			t.Errorf("no program had the case %q", name)
		}
	}
}

// rejectsOnRequests checks that a mutated law reports each kind of violation.
func rejectsOnRequests(t *testing.T, law Law, kinds ...string) {
	rejectsOn(t, requestProtocol, law, kinds...)
}

// rejectsOn is rejectsOnRequests for the programs of any generator.
func rejectsOn(t *testing.T, generate func(seed uint64) *program, law Law, kinds ...string) {
	for seed := uint64(0); seed < 200 && len(kinds) > 0; seed++ {
		for _, v := range law.try(newLoader(t.Context()), generate(seed), seed).violations {
			kinds = without(kinds, []string{v.kind})
		}
	}
	if len(kinds) > 0 {
		t.Errorf("the law misses %q", kinds)
	}
}
