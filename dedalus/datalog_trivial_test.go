package dedalus_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/failure"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
)

// protocol defines the relations that the invariants below read.
const protocol = `persistent term(N, T) key(N), log(N, I, V) key(N, I), seen;
in("a", 1)@1; term(N, T)@next :- in(N, T); log(N, T, T) :- in(N, T); seen(N, T) :- in(N, T);
role("a", "leader")@1; role("a", "follower")@2;
low(N, min<T>) :- seen(N, T); tell(N, T)@async :- low(N, T);
`

func parse(t *testing.T, src string) *datalog.Program {
	t.Helper()
	p, found := dedalus.ParseString("t.ded", src)
	if p == nil {
		t.Fatalf("%s\n%v", src, found)
	}
	return p.Datalog()
}

func firstTrivial(p *datalog.Program) (datalog.Contradiction, bool) {
	if list, _ := p.TrivialInvariants(); list != nil {
		return list[0].Reason, true
	}
	return datalog.Contradiction{}, false
}

func TestTrivial(t *testing.T) {
	const together = "cannot hold together"
	for src, want := range map[string]string{
		`never(N) :- seen(N, K), seen(_, J), K < J, K > J;`:                                               "K < J and K > J " + together,
		`never(N) :- seen(N, K), seen(_, J), K < J, J < K + 1;`:                                           together,
		`never(N) :- seen(N, K), seen(_, J), K - J > 2, K < J;`:                                           together,
		`never(N) :- seen(N, K), seen(_, J), 2 * K > J, 2 * K <= J;`:                                      together,
		`never(N) :- seen(N, K), K >= 1, K <= 2, K != 1, K != 2;`:                                         together,
		`never(N) :- seen(N, _), N != N;`:                                                                 "N != N holds in no state",
		`never(N) :- role(N, R), R == "leader", R == "follower";`:                                         together,
		`never(N) :- seen(N, K), notin seen(N, _), K > 0;`:                                                "seen(N, K) and notin seen(N, _) " + together,
		`never(N) :- seen(N, K)@2, notin seen(N, K)@2;`:                                                   together,
		`never(N) :- seen(N, K), seen(N, J), (K, J) < (J, K), J <= K;`:                                    "the premises of this rule",
		`never(N) :- now(N, T), now(N, U), T < U;`:                                                        together,
		`never(N) :- term(N, T), term(N, U), T < U;`:                                                      "because term keeps only the latest value",
		`never(N) :- log(N, I, V), log(M, I, W), N == M, V != W;`:                                         "because log keeps",
		`never(N) :- n(N, K), K > 1; n(N, count<T>) :- term(N, T);`:                                       "because term keeps",
		`never(N) :- n(N, 0); n(N, count<T>) :- seen(N, T);`:                                              "n(N, 0) holds in no state",
		`never(N) :- m(N, K), seen(N, J), J > K; m(N, max<T>) :- seen(N, T);`:                             together,
		`never(N) :- m(N, K), m(N, J), J != K; m(N, min<T>) :- seen(N, T);`:                               together,
		`never(N) :- c(N, K), c(N, J), J != K; c(N, choose<T>) :- seen(N, T);`:                            together,
		`never(N) :- seen(N, 3), notin ok(N); ok(N) :- seen(N, K), K > 2;`:                                together,
		`never(N) :- a(N), b(N); a(N) :- seen(N, _), notin b(N); b(N) :- term(N, _);`:                     together,
		`ghost g; g(N) :- term(N, T), term(N, U), T != U; never(N) :- g(N);`:                              "g(N) cannot hold unless one round",
		`ghost g; g(N, T) :- term(N, T); never(N) :- term(N, T), notin g(N, T);`:                          together,
		`never(N) :- seen(N, 0); never(N) :- seen(N, K), K < K;`:                                          "K < K",
		`pre(N) :- seen(N, K), K > 1; post(N) :- seen(N, _);`:                                             "pre implies post",
		`pre(N) :- seen(N, _); post(N) :- pre(N);`:                                                        "pre implies post",
		`pre(N) :- seen(N, K), K < K; post(N) :- term(N, _);`:                                             "K < K",
		`pre(N) :- seen(N, _); post(N) :- pre(N), notin two(N); two(N) :- term(N, T), term(N, U), T < U;`: "because term keeps",

		// Some state violates these, although the protocol may never reach it.
		`never(N) :- seen(N, K), seen(N, J), K < J;`:                                                            "",
		`never(N) :- term(N, T), term(M, U), T < U, M == M;`:                                                    "",
		`never(N) :- term(N, T), term(N, U)@2, T < U;`:                                                          "",
		`never(N) :- term(N, T), T < 0;`:                                                                        "",
		`never(N) :- log(N, _, V), log(N, _, W), V != W;`:                                                       "",
		`never(N) :- low(N, K), low(N, J), K != J;`:                                                             "",
		`never(N) :- seen(N, K), K > 9223372036854775806;`:                                                      "",
		`never(N) :- role(N, R), R > "a", R < "b";`:                                                             "",
		`never(N) :- seen(N, K), notin ok(N); ok(N) :- seen(N, K), 1 / K == 1 / K;`:                             "",
		`never(N) :- seen(N, K), notin ok(N); ok(N) :- seen(N, K + 1), seen(N, K);`:                             "",
		`never(N) :- n(N, K), K > 2; n(N, count<T>) :- seen(N, T);`:                                             "",
		`ghost g; g(N, T) :- term(N, T); never(N) :- g(N, T), g(N, U), T < U;`:                                  "",
		`ghost g; g(N, T) :- term(N, T); never(N) :- g(N, T), notin term(N, T);`:                                "",
		`up(N, K) :- seen(N, K); up(N, K + 1) :- up(N, K), K < 900; never(N) :- seen(N, 0), notin up(N, 1000);`: "",
		`pre(N) :- seen(N, _); post(N) :- seen(N, K), K > 1;`:                                                   "",
		`pre(N) :- seen(N, _)@1; post(N) :- seen(N, _);`:                                                        "",
	} {
		p := parse(t, protocol+src)
		c, trivial := firstTrivial(p)
		if trivial != (want != "") || !strings.Contains(c.Text, want) {
			t.Errorf("%s: trivial is %v (%s), want %q", src, trivial, c.Text, want)
		}
	}
}

// A key is unique only if no round writes two values for it.
func TestSimultaneousWrites(t *testing.T) {
	const frame = `persistent v(N, X) key(N); may in("a", 1)@1..; may in("a", 2)@1..; may go("a")@1..;
two(N) :- v(N, X), v(N, Y), X != Y; never(N) :- two(N); `
	for writers, want := range map[string]bool{
		`v(N, X) :- in(N, X);`:                                                true,
		`v(N, X)@next :- in(N, X);`:                                           true,
		`v(N, 1)@next :- go(N); v(N, 2)@next :- in(N, _);`:                    true,
		`v(N, min<X>) :- in(N, X); v(N, max<X>) :- in(N, X);`:                 true,
		`v("a", 1)@1; v("a", 2)@1;`:                                           true,
		`v("a", 1)@2; v(N, 2) :- go(N);`:                                      true,
		`v(*, 1)@1; v(*, 2)@1;`:                                               true,
		`may v(N, X)@next :- in(N, X);`:                                       true,
		`persistent w(N, X) key(N); w(N, X) :- in(N, X); v(N, X) :- w(N, X);`: true,

		`v(N, choose<X>) :- in(N, X);`:                                      false,
		`v(N, min<X>)@next :- in(N, X);`:                                    false,
		`v("a", 0)@1; v("b", 1)@1; v(N, X + 1)@next :- v(N, X), go(N);`:     false,
		`v(N, 1)@next :- go(N); v(N, 2)@next :- in(N, _), notin go(N);`:     false,
		`persistent w(N, max<X>); w(N, X) :- in(N, X); v(N, X) :- w(N, X);`: false,
	} {
		p := parse(t, frame+writers)
		c, found := firstTrivial(p)
		if dead := p.DeadRules() != nil; !found || c.Simultaneous != want || dead == want {
			t.Errorf("%s: simultaneous is %v and dead is %v: %s", writers, c.Simultaneous, dead, c.Text)
		}
		if text := c.Describe("it"); strings.Contains(text, "no state") == want {
			t.Errorf("%s: %s", writers, text)
		}
	}
}

func TestOneDeadRuleIsPartial(t *testing.T) {
	c, _ := firstTrivial(parse(t, protocol+`never(N) :- seen(N, 0); never(N) :- seen(N, K), K < K;`))
	if got, want := c.Describe("it"), "one rule of it never fires: K < K holds in no state"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// randomObservers returns a state of two relations, one with a key, and random observer rules over
// few variables and values, so that many invariants are trivial.
func randomObservers(r *rand.Rand) (rules string, state func() string) {
	pick := func(list ...string) string { return list[r.IntN(len(list))] }
	relations := []string{"free", "keyed"}
	body := func() string {
		text := fmt.Sprintf("%s(N, X), %s(N, Y)", pick(relations...), pick(relations...))
		term := func() string { return pick("X", "Y", "X", "Y", "X + 1", "1", "2", "X - Y", "2 * X", "2 / Y") }
		for range r.IntN(3) {
			text += ", " + pick(
				term()+pick(" < ", " <= ", " == ", " != ", " > ", " >= ")+term(),
				pick("notin ", "notin ", "")+pick(relations...)+"(N, "+pick(term(), "X", "_")+")"+pick("", "", "", "@1"))
		}
		return text
	}
	rules = "persistent keyed(N, X) key(N); keyed(N, X) :- write(N, X);\n"
	for _, name := range []string{"p", "q"} {
		timing := ""
		if r.IntN(5) == 0 {
			rules, timing = rules+"ghost "+name+";\n", pick("", "@next")
		}
		for range 1 + r.IntN(2) {
			head := pick("X", "X", "Y + 1", "1", "min<X>", "max<Y>", "count<X>", "sum<X>")
			rules += fmt.Sprintf("%s(N, %s)%s :- %s;\n", name, head, timing, body())
		}
		relations = append(relations, name, name)
	}
	rules += pick("never(N) :- "+body()+";", "pre(N, X) :- "+body()+"; post(N, X) :- "+body()+";")
	return rules, func() (facts string) {
		for time := 1; time <= 2; time++ {
			facts += fmt.Sprintf(`write("a", %d)@%d; free("b", 0)@%[2]d;`, r.IntN(4), time)
			for range r.IntN(4) {
				facts += fmt.Sprintf(`free("a", %d)@%d;`, r.IntN(4), time)
			}
		}
		return facts + "\n"
	}
}

func TestTrivialInvariantsHoldInRandomStates(t *testing.T) {
	trivial, violated, other := 0, 0, 0
	for seed := range uint64(volume.Tiered(35, 200, 20_000)) {
		rules, state := randomObservers(rand.New(rand.NewPCG(seed, volume.Seed())))
		p := parse(t, state()+rules)
		c, found := firstTrivial(p)
		broken := false
		for i := 0; i < 12 && !broken; i++ {
			src := state() + rules
			p := parse(t, src)
			run, err := naive.Run(p, []string{"a", "b"}, failure.Spec{EOT: 2}, nil)
			if err != nil {
				t.Fatal(err)
			}
			if broken = run.Breaks(p, run); broken && found {
				t.Fatalf("seed %d: the invariant is violated, but %s:\n%s", seed, c.Text, src)
			}
		}
		switch {
		case found:
			trivial++
		case broken:
			violated++
		default:
			other++
		}
	}
	t.Logf("%d trivial, %d violated, %d neither", trivial, violated, other)
	if want := volume.Tiered(7, 20, 20); trivial < want || violated < want {
		t.Errorf("randomObservers gave %d trivial and %d violated invariants, want at least %d each",
			trivial, violated, want)
	}
}

// Dead rules and trivial invariants must also be right under faults.
func TestDeadRulesNeverFire(t *testing.T) {
	dead := 0
	for seed := range uint64(volume.Tiered(25, 60, 30_000)) {
		r := rand.New(rand.NewPCG(seed, volume.Seed()))
		task := randprog.NewTask(r, randprog.Options{Wide: true, NoOverflow: true}, 1<<20)
		p, found := task.Program, task.Program.DeadRules()
		_, trivial := p.TrivialInvariants()
		for i := 0; i < 8 && (trivial || found != nil); i++ {
			run, err := naive.Run(p, task.Nodes, task.Spec, randprog.Scenario(r, task.Spec, task.Nodes))
			if err != nil {
				continue // the run is too large
			}
			dead++
			if trivial && run.Breaks(p, run) {
				t.Fatalf("seed %d: a trivial invariant is violated:\n%v", seed, task)
			}
			for _, f := range run.Firings {
				for _, c := range found {
					if p.Rule(f.Rule).Pos == c.Pos {
						t.Fatalf("seed %d: %v fires, but %s:\n%v", seed, c.Pos, c.Text, task)
					}
				}
			}
		}
	}
	if dead < 8 {
		t.Errorf("only %d runs of programs with a contradiction", dead)
	}
}
