package prove

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"molly/internal/proof/portfolio"
	"molly/verify"
)

// waitingClient calls two operations, and waits for a message with each return.
const waitingClient = `
	persistent busy, seq(C, N) key(C);
	seq("c", 1)@1;  server("s")@1..;
	may go(C) :- seq(C, N), N <= 2, notin busy(C, _);
	call(C, N, "read", 0), ask("s", C, N)@async, busy(C, N)@next, seq(C, N + 1)@next :- go(C), seq(C, N);
	done(C, N, 0)@async :- ask(S, C, N), server(S);
	delete busy(C, _)@next :- done(C, _, _);
	linearizable call, done as register from 0;`

const (
	givesUp = `delete busy(C, N)@next :- busy(C, N) after 3;`
	// wrongOverlap returns a wrong value, but only while two operations are open.
	wrongOverlap = `persistent got; got(C, N) :- done(C, N, _); done(C, 2, 7) :- busy(C, 2), notin answered(C);
		persistent answered; answered(C)@next :- got(C, 1);`
)

func TestProofFindsTheFewestOpenOperations(t *testing.T) {
	three := strings.Replace(waitingClient, "N <= 2", "N <= 3", 1)
	for _, c := range []struct {
		name, program, settings string
		engines                 portfolio.Selection
		want                    int
	}{
		{"waits", three, "", portfolio.All, 1},
		{"by lemmas", waitingClient, "", portfolio.OnlyLemmas, 1},
		{"by steps", waitingClient + "queue ask, done;", "async=yes", portfolio.OnlySteps, 1},
		{"reads its clock", waitingClient + `late(C) :- localtime(C, T), T > 1, seq(C, _);`, "pauses=1", portfolio.All, 1},
		{"duplicated return", three, "twice=yes", portfolio.All, 2},
		{"gives up", waitingClient + givesUp, "", portfolio.All, 2},
		{"gives up, by lemmas", waitingClient + givesUp, "", portfolio.OnlyLemmas, 2},
		{"gives up twice", three + givesUp, "", portfolio.All, 0},
		{"states its limit", strings.Replace(waitingClient, "from 0", "from 0 up to 2 open", 1), "", portfolio.All, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := parse(t, "// molly: nodes=c,s "+c.settings+"\n"+c.program)
			o := optionsOfDirective(t, p)
			o.engines = c.engines
			r, err := Prove(t.Context(), p.Datalog(), o)
			must(t, err)
			if r.Verdict != Proved {
				t.Fatalf("got %s (%s; %s), want a proof", r.Verdict, r.Reason, r.NoLemmas)
			}
			stored, err := ParseCertificate(r.Certificate(p).Bytes())
			must(t, err)
			if stored.Open != c.want {
				t.Errorf("the limit is %d, want %d", stored.Open, c.want)
			}
			must(t, stored.Check(t.Context(), p))
			if c.want == 2 {
				stored.Open = 1
				wantRejection(t, stored.Check(t.Context(), p), "")
			}
		})
	}
}

func TestViolationBeyondOneOpenOperationIsFound(t *testing.T) {
	for rules, want := range map[string]Verdict{wrongOverlap: Proved, wrongOverlap + givesUp: Counterexample} {
		p := parse(t, "// molly: nodes=c,s\n"+waitingClient+rules)
		r, err := Prove(t.Context(), p.Datalog(), optionsOfDirective(t, p))
		must(t, err)
		if r.Verdict != want {
			t.Errorf("got %s, want %s for\n%s", r.Verdict, want, rules)
		}
	}
}

func TestFewestOpenAgreesWithTheWholeMonitor(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(options ...string) string { return options[random.IntN(len(options))] }
	outcome := func(source string) string {
		p := parse(t, source)
		r, err := Prove(t.Context(), p.Datalog(), optionsOfDirective(t, p))
		if wrong, inProgram := errors.AsType[*verify.ProgramError](err); inProgram {
			return fmt.Sprint("error, inconclusive: ", wrong.Inconclusive())
		}
		must(t, err)
		return string(r.Verdict)
	}
	seen := map[string]bool{}
	for range 10 {
		source := "// molly: nodes=c,s " + pick("", "twice=yes", "delay=2", "crashes=1 restarts=1") + "\n" +
			waitingClient + pick("", givesUp) + pick("", wrongOverlap) + pick("", "stable seq;")
		got, want := outcome(source), outcome(strings.Replace(source, "from 0", "from 0 up to 3 open", 1))
		if got != want {
			t.Errorf("got %s, want %s for\n%s", got, want, source)
		}
		seen[got] = true
	}
	if !seen[string(Proved)] || !seen[string(Counterexample)] {
		t.Errorf("the outcomes are only %v", seen)
	}
}
