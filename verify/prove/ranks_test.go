package prove

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"molly/internal/base/meter"
	"molly/internal/dev/tier"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/trusted/translate"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// attempts numbers its requests, and accepts only the answer to the latest.
const attempts = `persistent attempt(C, K) key(C) default 1, served;
	timeout("a") :- member("a", "a"), notin served("a") every 3;
	attempt(C, K + 1)@next, ask("b", K + 1)@async :- timeout(C), attempt(C, K);
	answer("a", K)@async :- ask("b", K);
	served(C) :- answer(C, K), attempt(C, K);
	waits("a") :- member("a", "a"), notin served("a");
	transient waits;
`

// catchUp lets b close a gap of any length by 1 in each round.
const catchUp = `persistent head(N, K) key(N) default 0, goal(N, max<K>) default 0, applied(N, K) key(N) default 0, heard;
	head("a", K + 1)@next :- head("a", K), notin heard("a");
	tell("b", K)@async :- head("a", K);
	goal(N, K)@next, ack("a")@async :- tell(N, K);
	heard(N)@next :- ack(N);
	applied(N, K + 1)@next :- applied(N, K), goal(N, G), K < G;
	behind("b") :- applied("b", K), head("a", H), K < H;
	transient behind;
`

// ballots keeps the numbers that b has answered. GUARD decides whether it reads the old ones.
const ballots = `persistent term(N, max<T>) default 0, voted, won;
	due("a") :- member("a", "a"), notin won("a") every 3;
	term(N, T + 1)@next, ask("b", T + 1)@async :- due(N), term(N, T);
	term(N, T)@next :- ask(N, T);
	voted(N, T)@next, vote("a", T)@async :- ask(N, T), GUARD notin voted(N, T);
	won(N)@next :- vote(N, T), term(N, T);
	waits("a") :- member("a", "a"), notin won("a");
	transient waits;
`

// drift has two values whose distance grows by 1 in each round.
const drift = `persistent low(N, T) key(N) default 0, high(N, T) key(N) default 0;
	high(N, T + 1)@next :- high(N, T);
`

const guardedBallots = "term(N, U), T >= U,"

func TestRanks(t *testing.T) {
	tier.Slow(t, "several proofs")
	guarded := strings.Replace(ballots, "GUARD", guardedBallots, 1)
	for _, c := range []struct {
		name, source string
		verdict      Verdict
		recovery     int
		obstacle     string
	}{
		{name: "numbered attempts", source: attempts, verdict: Proved, recovery: 4},
		{name: "dead votes", source: guarded, verdict: Proved, recovery: 5},
		{name: "a current vote", source: guarded + `never("voted") :- term(N, T), voted(N, T);`, verdict: Counterexample},
		{name: "an unread history", source: attempts + `ghost tried; tried(C, K) :- attempt(C, K);`, verdict: Proved, recovery: 4},
		{
			name: "a violation after many values", verdict: Counterexample,
			source: attempts + `persistent last(N, max<K>) default 0; last(N, K)@next :- ask(N, K);
				never("far") :- last("b", J), attempt("a", K), K > J + 9, J > 2;`,
		},
		{
			name: "shifts that add up within a round", verdict: Counterexample,
			source: drift + `one(T + 1) :- low(_, T); two(T + 1) :- one(T); three(T + 1) :- two(T);
				never("far") :- three(T), high(_, U), U > T + 3;`,
		},
		{
			name: "a subtraction", verdict: Counterexample,
			source: drift + `never("far") :- low(_, T), high(_, U), U - 6 > T;`,
		},
		{name: "a constant", verdict: Counterexample, source: drift + `never("late") :- high("a", U), high("b", U), U > 9;`},
		{
			name: "an overflow that reads the counter", obstacle: "overflow",
			source: drift + `huge(N, 4611686018427387904)@next :- low(N, T), high(N, U), U > T + 2;
				product(N, K * 2)@next :- huge(N, K); never("behind") :- low(_, T), high(_, U), U < T;`,
		},
		{name: "a backlog of any length", source: catchUp, obstacle: "recovery may take longer"},
		{name: "a livelock", source: strings.Replace(attempts, "every 3", "every 1", 1), obstacle: "has not recovered"},
		{
			name: "a history that a property reads", obstacle: "old ones accumulate in tried",
			source: attempts + `ghost tried; tried(C, K) :- attempt(C, K); never("reused") :- tried(C, K), attempt(C, J), K > J;`,
		},
		{
			name: "an old vote that is looked up", obstacle: "old ones accumulate in voted",
			source: guarded + `never("again") :- ask(N, T), term(N, U), T > U, voted(N, T - 2), voted(N, T);`,
		},
		{
			name: "a long shift", obstacle: "shifts the values of attempt by 20; the limit is 16",
			source: attempts + `never("far") :- attempt(C, K), answer(C, J), J > K + 20;`,
		},
		{
			name: "an unread rule that overflows", obstacle: "does more than add constants",
			source: attempts + `large(C, K * 1000000000000000)@next :- attempt(C, K);`,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			p, o := problem(t, c.source, "nodes=a,b")
			r := &Result{Verdict: Unknown, Options: o}
			growth := withModel(p.Datalog(), o, func(m *model) error { return m.probeGrowth(t.Context(), meter.Second) })
			err := r.searchRanks(t.Context(), p.Datalog(), growth)
			r.publishObstacles()
			if errors.As(err, new(*verify.ProgramError)) {
				r.NoRanks = "an overflow"
			} else if c.obstacle == "" {
				must(t, err)
			}
			if c.obstacle != "" && (r.Verdict != Unknown || !strings.Contains(r.NoRanks, c.obstacle)) {
				t.Errorf("got %s with the obstacle %q, want unknown with %q", r.Verdict, r.NoRanks, c.obstacle)
			}
			if c.obstacle == "" && (r.Verdict != c.verdict || r.Recovery != c.recovery || r.UpperBounds()) {
				t.Errorf("got %s with the recovery time %d (upper bound: %t), want %s with the least time %d",
					r.Verdict, r.Recovery, r.UpperBounds(), c.verdict, c.recovery)
			}
		})
	}
}

func TestRanksProveSafetyIfProgressIsOpen(t *testing.T) {
	tier.Slow(t, "four attempts")
	p, o := problem(t, catchUp+`never("ahead") :- applied("b", K), head("a", H), K > H;`, "nodes=a,b")
	r := &Result{Verdict: Unknown, Options: o}
	growth := withModel(p.Datalog(), o, func(m *model) error { return m.probeGrowth(t.Context(), meter.Second) })
	err := r.searchRanks(t.Context(), p.Datalog(), growth)
	if proved := r.ProvedInvariants(); err == nil || len(proved) != 1 {
		t.Errorf("searchRanks proves %q with the error %v, want only the never invariant and an error", proved, err)
	}
}

func TestRanksNameTheLimitThatEndsThem(t *testing.T) {
	tier.Slow(t, "a large circuit")
	wide := attempts + `persistent seen; may seen(N, I) :- slot(N, I); never("unknown") :- seen(N, I), notin slot(N, I);`
	for i := range largeState {
		wide += fmt.Sprintf(`slot("a", %d)@1..;`, i)
	}
	exhausted, cancel := meter.WithLimit(t.Context(), 1)
	defer cancel()
	expired, cancel := context.WithDeadline(t.Context(), time.Time{})
	defer cancel()
	for _, c := range []struct {
		ctx      context.Context
		source   string
		obstacle obstacle.Kind
	}{
		{exhausted, attempts, obstacle.ManyRanked},
		{expired, attempts, obstacle.OutOfTime},
		{t.Context(), wide, obstacle.LargeState},
	} {
		p, o := problem(t, c.source, "nodes=a,b")
		o.skipProbe = true
		r := &Result{Verdict: Unknown, Options: o}
		growth := withModel(p.Datalog(), o, func(m *model) error {
			counter, _ := translate.ParseColumn(m.Program, "attempt/2")
			return m.growing([]translate.Column{counter}, obstacle.ManyValues.New())
		})
		if err := r.searchRanks(c.ctx, p.Datalog(), growth); err == nil || !c.obstacle.Has(r.obstacles.Ranks) {
			t.Errorf("searchRanks has the obstacle %v with the error %v, want %q and an error",
				r.obstacles.Ranks, err, c.obstacle)
		}
	}
}

func TestFalseCertificatesOfRanks(t *testing.T) {
	p, o := problem(t, strings.Replace(ballots, "GUARD", guardedBallots, 1), "nodes=a,b")
	r := decideByRanks(t, p.Datalog(), o, "term/2", meter.Second)
	file := r.Certificate(p).Bytes()
	for name, change := range map[string]func(*Certificate){
		"no change":              func(*Certificate) {},
		"a shorter recovery":     func(c *Certificate) { c.Recovery-- },
		"no ranks":               func(c *Certificate) { c.Ranks = nil },
		"no gap":                 func(c *Certificate) { c.Ranks[0].Gap = 0 },
		"an unknown counter":     func(c *Certificate) { c.Ranks[0].Counter = "term/9" },
		"a counter twice":        func(c *Certificate) { c.Ranks = append(c.Ranks, c.Ranks[0]) },
		"a dead counter":         func(c *Certificate) { c.Ranks[0].Dead = []string{"term/2"} },
		"a mark that is ahead":   func(c *Certificate) { c.Ranks[0].Marks = []string{"voted/2"} },
		"caps that do not exist": func(c *Certificate) { c.CapsUntilEFF = true },
	} {
		c, err := ParseCertificate(file)
		must(t, err)
		change(c)
		if err := c.Check(t.Context(), p); (err == nil) != (name == "no change") {
			t.Errorf("Check of a certificate with %s: %v", name, err)
		}
	}
}

func TestCapsUntilEFF(t *testing.T) {
	const history = `ghost tried; tried(C, K) :- attempt(C, K); never("reused") :- tried(C, K), attempt(C, J), K > J;`
	p, o := problem(t, attempts+history, "nodes=a,b cap=attempt=2")
	r, err := Prove(t.Context(), p.Datalog(), o)
	if err != nil || r.Verdict != Proved || r.Recovery != 4 {
		t.Fatalf("Prove: %s with the recovery time %d, %v; want a proof with 4", r.Verdict, r.Recovery, err)
	}
	c, err := ParseCertificate(r.Certificate(p).Bytes())
	must(t, err)
	must(t, c.Check(t.Context(), p))
	c.CapsUntilEFF = false
	wantRejection(t, c.Check(t.Context(), p), "must be 0 under a cap")

	p, o = problem(t, strings.Replace(attempts, "every 3", "every 1", 1), "nodes=a,b cap=attempt=2")
	o.NoSearch = true
	r, err = Prove(t.Context(), p.Datalog(), o)
	if err != nil || r.Verdict != Unknown || !strings.Contains(r.Reason, "keep growing after faults stop") {
		t.Errorf("Prove of a livelock: %s, %q, %v; want unknown because of growing values", r.Verdict, r.Reason, err)
	}
}

// The counter of this program rises after EFF, and post fails again much later.
func TestCapsUntilEFFCoverALateViolationOfPost(t *testing.T) {
	const source = `persistent round(N, K) key(N) default 0;
		round(N, K + 1)@next :- round(N, K), K < 8;
		pre(N) :- round(N, _);
		post(N) :- round(N, K), K != 0, K != 6;`
	p, o := problem(t, source, "nodes=a cap=round=2")
	if r, err := Prove(t.Context(), p.Datalog(), o); err != nil || r.Verdict != Proved || r.Recovery != 7 {
		t.Errorf("Prove: %s with the recovery time %d, %v; want a proof with 7", r.Verdict, r.Recovery, err)
	}
}

func TestARuleCanLimitATime(t *testing.T) {
	const deadline = `until(N, T + 2)@next :- now(N, T); never("early") :- until(N, D), now(N, T), D - T < 1;`
	for _, c := range []struct {
		guard, other string
		want         Verdict
	}{
		{"T <= 6", "", Proved},
		{"7 > T", deadline, Proved},
		{"T <= 7", "", Counterexample},
		{"T == 7", deadline, Counterexample},
		{"T != 7", "", Unknown},
		{"T >= 2", "", Unknown},
	} {
		source := `half(N, (T + 1) / 2) :- now(N, T), ` + c.guard + `; never("large") :- half(_, E), E > 3;` + c.other
		p, o := problem(t, source, "nodes=a")
		o.NoSearch, o.engines = true, portfolio.OnlyCircuit
		if r, err := Prove(t.Context(), p.Datalog(), o); r.Verdict != c.want || errors.As(err, new(*verify.InternalError)) {
			t.Errorf("Prove(%s): %s, %q; want %s", source, r.Verdict, r.Reason, c.want)
		}
	}
}

// If a counter turns out to grow while the next system is built, the last complete one is searched for a violation.
func TestAnEarlierSystemIgnoresLaterInputs(t *testing.T) {
	p, o := problem(t, attempts, "nodes=a,b")
	must(t, withModel(p.Datalog(), o, func(m *model) error {
		s, err := m.build(t.Context())
		must(t, err)
		for i := range 20 {
			m.AllInputs = append(m.AllInputs, translate.Input{Name: fmt.Sprint("later ", i), Kind: translate.FreeInput})
		}
		if x := s.prolong(s.survey(t.Context(), nil, false).slowest); x.last == 0 {
			t.Errorf("the slowest run %v has no violation", x.trace)
		}
		return nil
	}))
}
