package prove

import (
	"context"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"molly/internal/dev/volume"
	"molly/internal/proof/search/ic3"
	"molly/internal/proof/trusted/translate"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// timeUse is a way to derive hit(N) from the times in d and e.
type timeUse struct {
	name    string
	rules   string // # stands for a small number, $ for a larger one, and ~ for a comparison
	inexact bool   // relative times cannot represent it, so newDeadlines must reject it
}

// timeUses has one use for each condition of newDeadlines. A program gets only one, because a
// second use could raise the same bound or flag and hide a missing condition.
var timeUses = []timeUse{
	{"age", `hit(N) :- d(N, D), now(N, T), T - D ~ $;`, false},
	{"deadline", `hit(N) :- d(N, D), now(N, T), D + $ ~ T;`, false},
	{"lookback", `hit(N) :- d(N, D), now(N, T), D ~ T - $;`, false},
	{"lookback in a join", `hit(N) :- now(N, T), d(N, T - $);`, false},
	{"lookback in a head", `old(N, T - $) :- now(N, T); hit(N) :- old(N, T), d(N, T);`, false},
	{"chain of additions", `f(N, D + 3) :- d(N, D); g(N, F + 3) :- f(N, F); hit(N) :- g(N, G), now(N, T), G + # ~ T;`, false},
	{"defined variable", `hit(N) :- d(N, D), U == D + $, now(N, T), U ~ T;`, false},
	{"comparison with a constant", `hit(N) :- d(N, D), D ~ $;`, false},
	{"constant on the left", `hit(N) :- d(N, D), $ ~ D;`, false},
	{"clock and a constant", `hit(N) :- now(N, T), T ~ $;`, false},
	{"subtraction and a constant", `f(N, D - $) :- d(N, D); hit(N) :- f(N, F), F > 0;`, false},
	{"constant in a premise", `hit(N) :- d(N, $);`, false},
	{"constant in a head", `f(N, $) :- member(N, N); hit(N) :- f(N, T), now(N, T);`, false},
	{"time in a fact", `persistent f; f("a", $)@5; hit(N) :- f(N, T), now(N, T);`, false},
	{"time in a lasting fact", `f("a", $)@1..; hit(N) :- f(N, F), now(N, T), F < T;`, false},
	{"time in an input", `may f("a", $)@1.. up to 9 times; hit(N) :- f(N, F), now(N, T), F < T;`, false},
	{"limit after the time", `f("a", $)@1..; hit(N) :- d(N, D), f(N, F), D < F;`, false},
	{"defined variable in a head", `f(N, U) :- d(N, D), U == D + #; hit(N) :- f(N, F), F > $;`, false},
	{"order and a constant", `hit(N) :- d(N, D), e(N, E), D != E, D > $;`, false},
	{"two times in a tuple", `persistent f(N, A, B) key(N); f(N, D, T)@next :- mark(N), d(N, D), now(N, T);
		hit(N) :- f(N, A, _), now(N, T), A + 3 > T;`, false},
	{"order", `hit(N) :- d(N, D), e(N, E), D ~ E;`, false},
	{"difference", `hit(N) :- d(N, D), e(N, E), D - E ~ #;`, false},
	{"difference by subtraction", `f(N, D - 3) :- d(N, D); hit(N) :- f(N, F), e(N, E), F ~ E;`, false},
	{"join", `hit(N) :- d(N, D), e(N, D);`, false},
	{"negated join", `hit(N) :- d(N, D), notin e(N, D);`, false},
	{"join with an offset", `hit(N) :- d(N, D), e(N, D + #);`, false},
	{"count of times", both + `n(N, count<T>) :- f(N, T); hit(N) :- n(N, 2);`, false},
	{"sum per time", both + `one("a", 1)@1..; n(N, sum<K>) :- f(N, _), one(N, K); hit(N) :- n(N, 2);`, false},
	{"groups by time", `f(N, D, 1) :- d(N, D); f(N, E, 2) :- e(N, E); n(N, T, count<K>) :- f(N, T, K); hit(N) :- n(N, _, 2);`, false},
	{"earliest time", both + `g(N, min<T>) :- f(N, T); hit(N) :- g(N, G), now(N, T), G + # ~ T;`, false},
	{"times in pre and post", `hit(N) :- d(N, _); pre(N, D) :- d(N, D); post(N, E) :- e(N, E);`, false},
	{"choice of a time", both + `g(N, choose<T>) :- f(N, T); hit(N) :- g(N, G), d(N, G);`, false},
	{"optional time", `f(N, D - #) :- d(N, D); may g(N, F) :- f(N, F); hit(N) :- g(N, _);`, false},
	{"fault with a time", `fault g(N, D + #) :- d(N, D) up to 3 times; hit(N) :- g(N, _);`, false},
	{"unsynced deadline", `stable persistent f(N, T) key(N) synced by flush; f(N, T + #)@next :- set(N), now(N, T);
		flush(N) :- mark(N); hit(N) :- f(N, F), now(N, T), F ~ T;`, false},
	{"unsynced pair of deadlines", `stable persistent f(N, T) key(N) synced by flush; flush(N) :- set(N), boot(N);
		f(N, T)@next :- set(N), now(N, T), count<F : f(N, F)> < 2; f(N, F)@next :- set(N), f(N, F);
		hit(N) :- f(N, A), f(N, B), A < B;`, false},
	{"unsynced log", `stable persistent f synced by flush; f(N, T)@next :- set(N), now(N, T);
		flush(N) :- mark(N); hit(N) :- f(N, F), now(N, T), F + # < T;`, false},
	{"unsynced maximum", `stable persistent f(N, max<T>) synced by flush; f(N, T)@next :- set(N), now(N, T);
		flush(N) :- mark(N); hit(N) :- f(N, F), d(N, D), F < D;`, false},

	{"limit per tuple", `may g(N, D) :- d(N, D) up to 1 times; hit(N) :- g(N, _);`, true},
	{"time of a crash", `hit(N) :- d(N, D), crash(N, N, D);`, true},
	{"time only in pre", `hit(N) :- d(N, _); k("a", 9)@1..; pre(N, D) :- d(N, D); post(N, K) :- k(N, K);`, true},
	{"absolute time", `hit(N) :- now(N, T)@9, d(N, D), D < T;`, true},
	{"count as a time", `n(N, count<M>) :- member(N, M); hit(N) :- n(N, K), d(N, K);`, true},
	{"sum of times", both + `n(N, sum<T>) :- f(N, T); hit(N) :- n(N, S), S > $;`, true},
	{"product in a head", `f(N, D * 2) :- d(N, D); hit(N) :- f(N, T), now(N, T);`, true},
	{"addition in a head", `f(N, D + E) :- d(N, D), e(N, E); hit(N) :- f(N, T), now(N, T);`, true},
	{"doubling in a head", `f(N, D + D) :- d(N, D); hit(N) :- f(N, T), now(N, T);`, true},
	{"negation in a head", `f(N, 30 - D) :- d(N, D); hit(N) :- f(N, T), now(N, T);`, true},
	{"remainder", `hit(N) :- d(N, D), D % 3 == 0;`, true},
	{"doubled difference", `hit(N) :- d(N, D), now(N, T), T + T - D - D > 5;`, true},
	{"sum of two times", `hit(N) :- d(N, D), e(N, E), D + E > 20;`, true},
	{"three times", `hit(N) :- d(N, D), e(N, E), now(N, T), D + E > T;`, true},
	{"distant constant", `hit(N) :- d(N, D), D > 5000;`, true},
	{"huge offset", `hit(N) :- d(N, D), now(N, T), D + 4611686018427387905 > T;`, true},
	{"huge negative offset", `hit(N) :- d(N, D), now(N, T), D + -4611686018427387905 > T;`, true},
	{"distant past", `hit(N) :- d(N, D), now(N, T), T - D > 600;`, true},
	{"repeated extension", `d(N, D + 3)@next :- d(N, D), mark(N); hit(N) :- d(N, D), now(N, D);`, true},
	{"circular definition", `hit(N) :- d(N, D), U == V + 1, V == U - 1, U == D, V % 2 == 0;`, true},
}

const both = `f(N, D) :- d(N, D); f(N, E) :- e(N, E);`

// timeProblem returns a program with one use of times. Its inputs set and mark store the current
// time in d and e, and seen(N) records hit(N).
func timeProblem(t *testing.T, r *rand.Rand, rules string) (string, Options) {
	rules = regexp.MustCompile(`[#$~]`).ReplaceAllStringFunc(rules, func(hole string) string {
		switch hole {
		case "#":
			return fmt.Sprint(1 + r.IntN(2))
		case "$":
			return fmt.Sprint(6 + r.IntN(2))
		}
		return []string{"<", "<=", "==", "!=", ">", ">="}[r.IntN(6)]
	})
	source := `persistent d(N, T) key(N), e(N, T) key(N);
		may set("a")@1.. up to 3 times; d(N, T)@next :- set(N), now(N, T);
		may mark("a")@1.. up to 2 times; e(N, T)@next :- mark(N), now(N, T);
		seen(N)@next :- hit(N);
		` + rules
	settings := "nodes=a"
	if strings.Contains(rules, "synced by") || strings.Contains(rules, "crash") {
		settings += " crashes=1 restarts=1"
	}
	if !strings.Contains(rules, "pre(") {
		source += "\n" + []string{
			`never(N) :- hit(N), notin seen(N), mark(N), set(N), e(N, _);`,
			`never(N) :- hit(N), notin d(N, _), e(N, _);`,
			`pre(N) :- hit(N); post(N) :- seen(N);`,
			`pre(N) :- hit(N), seen(N); post(N) :- d(N, _);`,
		}[r.IntN(4)]
	}
	_, o := problem(t, source, settings)
	o.relativeTimes, o.skipProbe = true, true
	return source, o
}

// TestRelativeTimesAreExact compares runs of the circuit with concrete runs, round by round and
// long after the clock has stopped.
func TestRelativeTimesAreExact(t *testing.T) {
	for i, use := range timeUses {
		t.Run(use.name, func(t *testing.T) {
			r := rand.New(rand.NewPCG(45, uint64(i)))
			variants := volume.Tiered(1, 2, 20)
			if strings.Contains(use.rules, "synced by") { // its circuit is much larger
				variants /= 2
			}
			for range variants {
				source, o := timeProblem(t, r, use.rules)
				m, err := newModel(parse(t, source).Datalog(), o)
				if rejected := obstacle.NoDeadlines.Has(err); rejected != use.inexact {
					t.Fatalf("rejected: %v, want %v\n%s", rejected, use.inexact, source)
				} else if rejected {
					return
				}
				must(t, err)
				if err := compareLongRuns(t.Context(), m, r); err != nil {
					t.Fatalf("%v\n%s", err, source)
				}
			}
		})
	}
}

func compareLongRuns(ctx context.Context, m *model, r *rand.Rand) error {
	s, err := m.build(ctx)
	for runs, attempts := 0, 0; err == nil && runs < 12; attempts++ {
		if attempts == 200 {
			return fmt.Errorf("only %d of %d traces ran to their end", runs, attempts)
		}
		trace := sparseTrace(s, r)
		x := s.replay(trace, s.CanEnd, false)
		if x.escapes != nil {
			if err = m.widen(x.escapes); err == nil {
				s, err = m.build(ctx)
			}
			continue
		}
		if x.last < len(trace) { // it reverts to a forgotten value, or ends in an outage
			continue
		}
		_, err = s.confirm(ctx, x, func(run *verify.Judged) bool { return sameRun(s, x.trace, run) })
		runs++
	}
	return err
}

// sparseTrace spreads a few inputs over many rounds, so that the stored times have all kinds of gaps.
func sparseTrace(s *system, r *rand.Rand) ic3.Trace {
	trace, rarity := make(ic3.Trace, 45), 2+r.IntN(8)
	for time := range trace {
		for i, in := range s.AllInputs {
			var taken bool
			switch {
			case in.Kind == translate.EffInput:
				taken = time >= len(trace)-5
			case in.Kind == translate.NodeInput:
				taken = time > 8 && r.IntN(8) == 0
			case in.Name == `may set("a")`, in.Name == `may mark("a")`:
				taken = r.IntN(rarity) == 0
			default:
				taken = time < len(trace)-8 && r.IntN(2) == 0
			}
			if taken {
				trace[time] = append(trace[time], i)
			}
		}
	}
	return trace
}

// sameRun reports whether a trace and a run agree on seen in each round, and on the invariant.
func sameRun(s *system, trace ic3.Trace, run *verify.Judged) bool {
	seen, _ := s.Program.Lookup("seen")
	sim, violated := s.machine.Simulate(), false
	for i, step := range trace {
		sim.Apply(step)
		if sim.Holds(s.Get(`seen("a")`)) != (len(run.Run.At(seen, i+1)) > 0) {
			return false
		}
		violated = sim.Holds(s.Unsafe) || sim.Holds(s.Violation)
		sim.Advance()
	}
	return violated == violates(run)
}
