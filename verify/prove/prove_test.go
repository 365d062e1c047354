package prove

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/protocols"
	"molly/verify"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func parse(t testing.TB, source string) *dedalus.Program {
	t.Helper()
	p, problems := dedalus.Loader{}.ParseString("test.ded", source)
	if p == nil {
		t.Fatalf("%v\n%s", problems, source)
	}
	return p
}

// problem reads a library name or a source text, and settings as in a directive.
func problem(t testing.TB, program, settings string) (*dedalus.Program, Options) {
	t.Helper()
	var p *dedalus.Program
	if strings.Contains(program, ";") {
		p = parse(t, program)
	} else {
		p, _ = dedalus.Loader{Library: protocols.Library()}.Load(program)
	}
	var o Options
	given := dedalus.Settings{EOT: new(1), EFF: new(0)}
	for _, word := range strings.Fields(settings) {
		switch key, value, _ := strings.Cut(word, "="); key {
		case "cap":
			must(t, o.Caps.Set(value))
		case "settle":
			o.Settle = true
		default:
			must(t, given.Set(key, value))
		}
	}
	s, err := p.Setting(given)
	must(t, err)
	o.Spec, o.Nodes = s.Spec, s.Nodes
	return p, o
}

func summary(r *Result, err error) string {
	_, overflows := errors.AsType[*verify.ProgramError](err)
	switch {
	case overflows:
		return "overflow"
	case err != nil:
		return err.Error()
	case r.Verdict == Unknown && r.Growing != nil:
		return "grows: " + r.Growing[0]
	case r.Verdict == Unknown:
		return "unknown"
	case r.Verdict == Counterexample && r.Witness.Loop.To > 0:
		return "no K"
	case r.Verdict == Counterexample:
		return "never"
	}
	return strings.Join(slices.Concat([]string{fmt.Sprint("K=", r.Recovery)}, r.Vacuous(), r.Unreachable()), " unreached ")
}

// library lists the verdicts without options. ABC confirms them in BenchmarkLibrary.
var library = []struct {
	name, want string
	slow       bool
}{
	{"agreement/bully", "K=1", false},
	{"agreement/paxos-forgets", "no K", true},
	{"agreement/paxos-progress", "K=4", true},
	{"agreement/paxos-stable", "K=0", true},
	{"agreement/paxos", "K=0", false},
	{"agreement/raft-election", "grows: current", true},
	{"agreement/raft-forgets", "no K", true},
	{"agreement/raft-progress", "grows: current", true},
	{"agreement/raft-stable", "grows: current", true},
	{"commit/2pc-ctp", "no K", false},
	{"commit/2pc-log", "K=4", false},
	{"commit/2pc-timeout", "no K", false},
	{"commit/2pc", "no K", false},
	{"commit/3pc-patient", "K=6", true},
	{"commit/3pc", "no K", false},
	{"delivery/ack", "K=1", false},
	{"delivery/alternating-bit", "K=7", false},
	{"delivery/classic", "no K", false},
	{"delivery/counter-once", "K=1", false},
	{"delivery/counter", "K=0", false},
	{"delivery/naive-gossip", "K=2", false},
	{"delivery/redun", "K=1", false},
	{"delivery/retry", "no K", false},
	{"delivery/simple", "no K", false},
	{"replication/abd-atomic", "K=0", true},
	{"replication/abd", "never", true},
	{"replication/append-indexed", "K=0", false},
	{"replication/append", "K=0", false},
	{"replication/chain-outage", "K=8", true},
	{"replication/chain", "no K", false},
	{"replication/flux", "K=0", false},
	{"replication/kafka-0.8", "no K", true},
	{"replication/kafka-fixed", "K=0", true},
	{"replication/lease-fenced", "K=0", false},
	{"replication/lease", "K=0", false},
	{"replication/primary-backup", "K=4", false},
}

func TestLibrary(t *testing.T) {
	tier.Slow(t, "checks the whole library")
	for _, test := range library {
		if test.slow && volume.Reduced() {
			continue
		}
		p, o := problem(t, test.name, "")
		r, err := Prove(t.Context(), p.Datalog(), o)
		if got := summary(r, err); got != test.want {
			t.Errorf("%s: got %s, want %s", test.name, got, test.want)
		} else if r.Verdict == Proved {
			must(t, r.Certificate(p).Check(t.Context(), p))
		}
	}
}

const (
	beats    = `peer("a", "b")@1..; up("b")@1..; beat(M)@async :- peer(N, M);`
	ticks    = `t("a", 0)@1; t(N, T + 1)@next :- t(N, T);`
	choice   = `o("a", 1)@1..; o("a", 2)@1..; g(N, choose<X>) :- o(N, X);`
	history  = `up("a")@1; h(N)@next :- boot(N); h(N)@next :- h(N); never(N) :- h(N), boot(N);`
	repeated = `may go("a")@1..9 up to 3 times; n("a", 0)@1; n(N, X + 1)@next :- n(N, X), go(N); n(N, X)@next :- n(N, X), notin go(N);`
	// unsynced requires that a deadline which has passed survives a restart.
	unsynced = `stable persistent u(N, T) key(N) synced by fl; u(N, T + 3)@next :- go(N), now(N, T);
		ghost g(N, max<T>); g(N, U) :- u(N, U), now(N, T), T > U; never(N) :- g(N, _), boot(N), notin u(N, _);`
	// renewed can extend a deadline any number of times without a sync.
	renewed = `stable persistent u(N, T) key(N) synced by fl; may go(N) :- member(N, N); may fl(N) :- member(N, N);
		u(N, T + 3)@next :- go(N), now(N, T);`
	// epochs counts the rounds without a heartbeat.
	epochs = beats + `e("b", 0)@1; e(N, E + 1)@next :- e(N, E), notin beat(N); e(N, E)@next :- e(N, E), beat(N);`
	// password changes n only if 24 heartbeats arrive in one pattern, which random runs miss.
	password = beats + `s("b", 1)@1; want(N) :- s(N, I), I % 3 == 0; n("b", 1)@1; n(N, X)@next :- n(N, X);
		s(N, J)@next :- s(N, I), I < 24, succ(N, I, J), want(N), beat(N);
		s(N, J)@next :- s(N, I), I < 24, succ(N, I, J), notin want(N), notin beat(N);
		succ("b", 1, 2)@1..; succ(N, J, J + 1) :- succ(N, _, J), J < 24; n(N, X * 2)@next :- n(N, X), s(N, 24);`
)

type verdictTest struct{ name, program, settings, want string }

func checkVerdicts(t *testing.T, tests []verdictTest) {
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			p, o := problem(t, test.program, test.settings)
			if got := summary(Prove(t.Context(), p.Datalog(), o)); got != test.want {
				t.Errorf("got %s, want %s", got, test.want)
			}
		})
	}
}

// Saturation would change the verdict of each of these programs.
func TestVerdictsOfGrowingValues(t *testing.T) {
	checkVerdicts(t, []verdictTest{
		{"negated timer", ticks + `limit("a", 5)@1..; never(N) :- limit(N, L), notin t(N, L), now(N, 6);`, "", "K=0"},
		{"counted timers", ticks + `t("a", 0)@2; n(N, count<T>) :- t(N, T); never(N) :- n(N, 1), now(N, 9);`, "", "K=0"},
		{"sum over timers", ticks + `t("a", 0)@2; w("a", 1)@1..; n(N, sum<X>) :- t(N, _), w(N, X); never(N) :- n(N, 1), now(N, 9);`, "", "K=0"},
		{"overflow", `t("a", 1)@1; t(N, T * 1000)@next :- t(N, T); never(N) :- t(N, 0);`, "", "overflow"},
	})
}

func TestVerdicts(t *testing.T) {
	tier.Slow(t, "solves large problems")
	checkVerdicts(t, []verdictTest{
		{"delay", "delivery/ack", "delay=2 twice=yes", "K=3"},
		{"reliable network", "replication/chain", "loss=no", "K=6"},
		{"settle", "replication/chain", "loss=no settle", "K=5"},
		{"late bug", ticks + `never(N) :- t(N, 40);`, "", "never"},
		{"configured timeout", ticks + `limit("a", 30)@1..; pre(N) :- t(N, _); post(N) :- t(N, T), limit(N, L), T >= L;`, "", "K=30"},
		{"periodic violation", `t("a", 0)@1; t(N, (T + 1) % 5)@next :- t(N, T); pre(N) :- t(N, _); post(N) :- t(N, T), T != 3;`, "", "no K"},
		{"racing timers", ticks + `u("a", -90)@1; u(N, U + 2)@next :- u(N, U); never(N) :- t(N, T), u(N, U), U > T + 0;`, "", "grows: t"},
		{"compared timers", ticks + `u("a", -6)@1; u(N, U + 2)@next :- u(N, U); never(N) :- t(N, T), u(N, U), U > T;`, "", "never"},
		{"timers in pre and post", ticks + `pre(N, T) :- t(N, T); post(N, T) :- now(N, T);`, "", "grows: now"},
		{"duplicate", `p("a", "b")@1; m(M)@async :- p(N, M); never(N) :- m(N), now(N, 3);`, "nodes=a,b twice=yes", "never"},
		{"timer near overflow", `t("a", 9223372036854775800)@1; t(N, T + 1)@next :- t(N, T); never(N) :- t(N, 0);`, "", "overflow"},
		{"rare value", password + `never(N) :- n(N, 2);`, "", "never"},
		{"rare harmless value", password + `never(N) :- n(N, 4);`, "", "K=0"},
		{"growth", epochs + `never(N) :- e(N, E), E % 100 == 99;`, "", "grows: e"},
		{"below the cap", epochs + `never(N) :- e(N, 4);`, "cap=e=3", "K=0"},
		{"at the cap", epochs + `never(N) :- e(N, 4);`, "cap=e=4", "never"},
		{"cap until EFF", epochs + `pre(N) :- up(N); post(N) :- beat(N), e(N, E), E < 5;`, "cap=e=3", "K=1"},
		{"cap hides no failure after EFF", epochs + `pre(N) :- up(N); post(N) :- beat(N), e(N, E), E < 5;`, "cap=e=4", "no K"},
		{"wrong cap", epochs + `never(N) :- e(N, 4);`, "cap=up=3", "cannot cap up: it does not store a counter (relations that do: e)"},
		{"future crash", beats + `never(N) :- crash(N, "a", _), beat(N), now(N, 3);`, "crashes=1", "never"},
		{"early crash only", beats + `never(N) :- crash(N, "a", _), beat(N), now(N, 3);`, "crashes=1 crash-until=2", "K=0"},
		{"foreseen crash", beats + `was(N)@next :- up(N), notin crash(N, N, _); never(N) :- was(N), crash(N, N, _);`, "crashes=1", "K=0"},
		{"crash at an absolute time", beats + `never(N) :- now(N, 2), crash(N, _, _)@3;`, "crashes=1", "K=0"},
		{"crash at EOT", beats + `pre(N) :- up(N), crash(N, "a", _); post(N) :- up(N), notin beat(N);`, "crashes=1", "no K"},
		{"fault limit", epochs + `never(N) :- e(N, 4);`, "faults=2", "K=0"},
		{"fault limit reached", epochs + `never(N) :- e(N, 4);`, "faults=3", "never"},
		{"delayed aggregate", beats + `n(M, count<N>)@async :- peer(N, M); never(N) :- n(N, 2);`, "delay=1", "unknown"},
		{"distant fact", `p("a")@5000; never(N) :- p(N);`, "", "unknown"},
		{"precondition only at first", `p("a")@1; q("b")@1; pre(N) :- p(N); post(N) :- q(N);`, "", "K=1 unreached post"},
		{"volatile history", history, "crashes=1 restarts=1", "K=0"},
		{"ghost history", "ghost h;" + history, "crashes=1 restarts=1", "never"},
		{"late choice", ticks + choice + `never(N) :- g(N, 2), t(N, 30);`, "", "never"},
		{"one choice per round", choice + `never(N) :- g(N, 1), g(N, 2);`, "", "K=0 unreached never"},
		{"unfair choice", choice + `pre(N) :- o(N, _); post(N) :- g(N, 1);`, "", "no K"},
		{"choice per epoch", epochs + `g(N, E, choose<M>) :- e(N, E), member(N, M); never(N) :- g(N, 3, "b");`, "cap=e=3", "never"},
		{"repeated input", repeated + `never(N) :- n(N, 3);`, "", "never"},
		{"repetition limit", repeated + `never(N) :- n(N, 4);`, "", "K=0"},
		{"claims", ticks + `never(N) :- t(N, -1); sometimes("late") :- t(_, 30); sometimes("two") :- t(N, 1), t(N, 2);`, "", "K=0 unreached two"},
		{"recovery time before deadlines", `persistent w(N, max<T>); may go("a")@1..; m("b", T)@async :- go(N), now(N, T);
			w(N, U)@next :- m(N, U); pre("x") :- w("b", U), U > 1; post("x") :- now("a", T), T > 5;`, "nodes=a,b", "K=5"},
		{"two late times", `may e("a")@20..; may f("a")@20..; persistent p, q; p(N, T)@next :- e(N), now(N, T);
			q(N, T)@next :- f(N), now(N, T); never(N) :- p(N, X), q(N, Y), now(N, T), X < Y, Y + 3 < T;`, "", "never"},
		{"synced deadline", unsynced + `may go("a")@1.. up to 2 times; fl(N) :- u(N, U), now(N, T), T >= U;`, "crashes=1 restarts=1", "K=0"},
		{"lost deadline", unsynced + `may go("a")@30..; fl(N) :- u(N, U), now(N, T), T >= U + 2;`, "crashes=1 restarts=1", "never"},
		{"any number of unsynced deadlines", renewed + `never(N) :- u(N, U), now(N, T), U > T + 2;`, "nodes=a crashes=1 restarts=1", "K=0"},
		{"an early one of many unsynced deadlines", renewed + `go("a")@1..; ghost g(N, max<T>); g(N, U) :- u(N, U);
			never(N) :- g(N, G), u(N, U), U + 3 < G;`, "nodes=a crashes=1 restarts=1", "never"},
		{"a time that arrives again", `persistent got(N, T) key(N); may go("a")@20.. up to 2 times;
			m("b", T)@async :- go(N), now(N, T); got(N, U)@next :- m(N, U);
			never(N) :- m(N, U), got(N, G), U + 1 < G, now(N, T), T > G + 4;`, "nodes=a,b async=yes", "never"},
		{"deadlines and the default invariant", `persistent p; p(N, T)@next :- now(N, T), notin p(N, _);
			late(N) :- p(N, P), now(N, T), T > P + 2;`, "nodes=a", "grows: now"},
		{"one vacuous invariant", repeated + `never("live") :- n(N, 1), n(N, 2); never("idle") :- n(N, 4), go(N);`, "", "K=0 unreached idle"},
	})
}

// A kind of fault that the transition system ignores would make proofs unsound.
func TestFailureModelIsCovered(t *testing.T) {
	modeled := strings.Fields("EOT EFF Crashes Delay NoLoss Twice FIFO Restarts MaxFaults Lossy Crashable CrashUntil Pauses Pausable Skew Inputs Legacy Async Reliable")
	for field := range reflect.TypeFor[failure.Spec]().Fields() {
		if !slices.Contains(modeled, field.Name) {
			t.Errorf("model Spec.%s in environment.go, or reject it in checkSupported", field.Name)
		}
	}
}

// Cancellation at any point yields unknown or the correct verdict.
func TestCancel(t *testing.T) {
	p, o := problem(t, "delivery/ack", "")
	for after := 1; ; after++ {
		ctx, cancel := context.WithCancel(t.Context())
		events := 0
		o.Progress = func(Progress) {
			events++
			if events == after {
				cancel()
			}
		}
		r, err := Prove(ctx, p.Datalog(), o)
		cancel()
		if events < after {
			if after < 5 || summary(r, err) != "K=1" {
				t.Errorf("%s after %d events", summary(r, err), events)
			}
			return
		}
		if r.Verdict != Unknown || !errors.Is(err, context.Canceled) {
			t.Fatalf("cancelled at event %d: %s, %v", after, r.Verdict, err)
		}
	}
}

// A printed proof names no helper relation, and no tuple without its columns.
func TestFormulasUseSourceTerms(t *testing.T) {
	p, o := problem(t, `stable persistent v(N, X) key(N) default 0 synced by fl; fl("a")@2;
		may put("a", 1)@1..2 up to 2 times; m(N, X)@async :- put(N, X); v(N, X)@next :- m(N, X);
		fault glitch(N) :- v(N, _); v(N, 2)@next :- glitch(N), localtime(N, 1);
		never(N) :- v(N, X), X > 2;`, "nodes=a crashes=1 restarts=1 pauses=1 skew=1")
	r, err := Prove(t.Context(), p.Datalog(), o)
	must(t, err)
	if r.Verdict != Proved {
		t.Fatal(r.Verdict, r.Reason)
	}
	internal := regexp.MustCompile(`\w\.\w|\(\)`)
	if !slices.ContainsFunc(slices.Concat(r.Invariant.State...), internal.MatchString) {
		t.Fatal("the program has no helpers")
	}
	for _, formula := range r.Formulas() {
		if internal.MatchString(formula) {
			t.Error(formula)
		}
	}
}
