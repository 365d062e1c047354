package prove

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/dev/volume"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/trusted/certify"
	"molly/verify"
)

// conclusions returns the part of a result that does not depend on the search.
func conclusions(r *Result, err error) string {
	if r.Verdict == Counterexample || errors.As(err, new(*verify.ProgramError)) {
		return "violated" // whichever is found first ends the search
	}
	text := fmt.Sprint(r.Verdict, r.Recovery, err)
	for _, q := range r.Properties {
		text += fmt.Sprint("; ", q.Name, q.Reached, q.Separately, q.Within)
	}
	return text
}

// Random runs are disabled, so each search must find every counterexample and witness itself.
func TestEnumerationAgreesWithIC3(t *testing.T) {
	want, counts := volume.Tiered(10, 40, 5000), map[string]int{}
	for seed := 0; counts["compared"] < want && seed < 2*want; seed++ {
		source, p, o := randomProblem(t, seed)
		if seed%10 == 5 { // a timerProgram
			source += "lingers(N) :- x(N), notin y(N); transient lingers;"
			p = parse(t, source)
			o.Outcomes = verify.AllRuns
		}
		o.skipSimulation, o.NoSearch = true, true
		run := func(only portfolio.Selection) (*Result, string) {
			ctx, cancel := meter.WithLimit(t.Context(), meter.Second/20)
			defer cancel()
			o.engines = only
			r, err := Prove(ctx, p.Datalog(), o)
			if r.Verdict == Unknown && (err == nil || ctx.Err() != nil) {
				return r, ""
			}
			if errors.As(err, new(*verify.InternalError)) {
				t.Fatalf("seed %d: %v\n%s", seed, err, source)
			}
			return r, conclusions(r, err)
		}
		r, enumerated := run(portfolio.OnlyEnumeration)
		if enumerated == "" || (r.Verdict == Proved && r.Invariant.States == 0) {
			continue
		}
		if _, learned := run(portfolio.OnlyIC3); learned == "" {
			continue
		} else if enumerated != learned {
			t.Fatalf("seed %d, %+v:\nenumeration: %s\nIC3: %s\n%s", seed, o, enumerated, learned, source)
		}
		counts["compared"]++
		counts[string(r.Verdict)]++
		if r.Verdict == Proved && r.Invariant.States < 500 {
			counts[fmt.Sprint("certificate, K > 0: ", r.Recovery > 0)]++
			must(t, r.Certificate(p).Check(t.Context(), p))
		}
	}
	t.Log(counts)
	if counts["compared"] < want || counts["proved"] < want/5 || counts["counterexample"] < want/5 {
		t.Error("too few programs were decided")
	}
}

func TestCertificateOfStates(t *testing.T) {
	p := parse(t, `persistent got; left("a", 9)@1; left(N, K - 1)@next :- left(N, K), K > 0;
		hello("b")@async :- member("a", "a"), notin left("a", _); got(N) :- hello(N);
		pre("b") :- member("b", "b"); post(N) :- got(N);`)
	r, err := Prove(t.Context(), p.Datalog(), Options{Nodes: []string{"a", "b"}, engines: portfolio.OnlyEnumeration, skipSimulation: true})
	must(t, err)
	if r.Verdict != Proved || r.Recovery != 11 || r.Invariant.States == 0 {
		t.Fatalf("the result is %+v", r)
	}
	check := func(ctx context.Context, edit func(*Certificate)) error {
		c, err := ParseCertificate(r.Certificate(p).Bytes())
		must(t, err)
		edit(c)
		return c.Check(ctx, p)
	}
	must(t, check(t.Context(), func(*Certificate) {}))
	for name, edit := range map[string]func(*Certificate){
		"a shorter recovery": func(c *Certificate) { c.Recovery-- },
		"no states":          func(c *Certificate) { c.States = 0 },
		"no counter values":  func(c *Certificate) { c.Counters = nil },
		"a crash":            func(c *Certificate) { c.Spec = failure.Spec{Crashes: 1} },
	} {
		if err := check(t.Context(), edit); !errors.As(err, new(*certify.InvalidError)) {
			t.Errorf("with %s, the error is %v", name, err)
		}
	}
}

// Inputs by column must reach each option, and never two or none of a group.
func TestChoiceByColumns(t *testing.T) {
	source := `can(*, 1, "x")@1..; may can(*, 0, "y")@1..; can("a", 1, "y")@1..; can("a", 2, "x")@2..;
		does(N, choose<K>, choose<V>) :- can(N, K, V);
		never("two") :- does(N, K, V), does(N, L, W), (K, V) < (L, W);
		never("none") :- can(N, _, _), notin does(N, _, _);
		sometimes("no option") :- does("a", 2, "y");`
	for i, option := range []string{`0, "y"`, `1, "x"`, `1, "y"`, `2, "x"`} {
		source += fmt.Sprintf(`sometimes("option %d") :- does("a", %s), does("b", 1, "x"), can("b", 0, _);`, i, option)
	}
	for _, only := range []portfolio.Selection{portfolio.OnlyIC3, portfolio.OnlyEnumeration} {
		o := Options{Nodes: []string{"a", "b"}, Spec: failure.Spec{Crashes: 1, Restarts: 1, Pauses: 1}, engines: only, skipSimulation: true}
		r, err := Prove(t.Context(), parse(t, source).Datalog(), o)
		must(t, err)
		if r.Verdict != Proved || fmt.Sprint(r.Unreachable()) != "[no option]" {
			t.Errorf("search %d: %s, with the unreachable claims %q", only, r.Verdict, r.Unreachable())
		}
	}
}
