package prove

import (
	"fmt"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/dev/pairs"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/proof/portfolio"
	"molly/verify"
)

const remoteCall = `queue request, reply;  persistent waiting;
	waiting("a")@next, request("b")@async :- boot("a");
	reply("a")@async :- request("b");
	delete waiting(N)@next :- reply(N);
	transient waiting;`

// probes are small programs, each of which notices some kinds of faults.
var probes = map[string]string{
	"recovery": remoteCall,
	"retry": `persistent got;  m("b")@async :- member("a", "a") every 2;  got(N)@next :- m(N);
		waits("b") :- member("b", "b"), notin got("b");  transient waits;`,
	"delivery": `persistent got;  got("b")@async :- boot("a");
		pre("b") :- member("b", "b"), notin crash(_, _, _);  post(N) :- got(N);`,
	"once": `queue m;  persistent got;  m(M)@async :- boot(N), member(N, M), M != N;
		got(N)@next :- m(N);  never("twice") :- m(N), got(N);`,
	"order": `queue m;  persistent got;  m("b", 1)@async, sent("a")@next :- boot("a");
		m("b", 2)@async :- sent("a");  got(N, K)@next :- m(N, K);
		never("reordered") :- m(N, 1), got(N, 2);`,
	"memory": `persistent kept;  ghost had;  kept(*)@1;  had(N) :- kept(N);
		never("forgotten") :- had(N), notin kept(N);`,
	"lockstep": `ghost early;  second(N)@next :- boot(N);  early(N) :- second(N), boot(_);
		never("apart") :- early(_);`,
	"clock": `never("ahead") :- boot(N), localtime(N, 2);`,
	"stamp": `queue m;  m("b", T)@async :- boot("a"), localtime("a", T);
		never("stale") :- m(N, T), now(N, U), U != T + 1;`,
	"timeout": `queue m;  m("b")@async :- member("a", "a") every 2;
		never("silent") :- member("b", "b"), notin m("b") after 3;`,
}

// Run alone under every pair of settings, a search or checker refuses or agrees with the bounded search.
func TestLawShortcutsAgreeUnderEveryPairOfSettings(t *testing.T) {
	tier.Slow(t, "many failure models")
	searches := map[string]portfolio.Selection{"steps": portfolio.OnlySteps, "enumeration": portfolio.OnlyEnumeration, "lemmas": portfolio.OnlyLemmas}
	counts := map[string]int{}
	for name, source := range probes {
		p := parse(t, "// molly: nodes=a,b\n"+source)
		specs := pairs.Specs(t)
		if source != remoteCall {
			specs = volume.Every(5, specs)
		}
		for _, spec := range specs {
			o := Options{Spec: spec, Nodes: []string{"a", "b"}, NoSearch: true, skipProbe: true}
			o.MaxValues = 6 // a queue that grows would take most of the time
			refuted := refuter(t, p, o)
			for search, only := range searches {
				o.Eventually, o.Settle = only == portfolio.OnlyLemmas, only == portfolio.OnlyLemmas
				r, err := decideWith(t, p, o, only)
				must(t, err)
				if r == nil {
					continue
				}
				if r.Recovery == UnknownRecovery {
					if evidence, by := contradiction(t, p.Datalog(), o, r, 0); evidence != "" {
						t.Errorf("%s under %v: lemmas prove progress, but %s", name, spec, evidence)
					} else if by != unchecked {
						counts["lemmas prove progress"]++
						counts[search+" proved"]++
					}
					continue
				}
				counts[fmt.Sprint(search, " ", r.Verdict)]++
				if r.Verdict == Proved && refuted(r.Recovery) {
					t.Errorf("%s under %v: the recovery time %d of %s is false", name, spec, r.Recovery, search)
				}
				if r.Witness != nil && !violatedUnder(t, p, o.Nodes, r.Witness.Spec) {
					t.Errorf("%s under %v: the witness of %s is false", name, spec, search)
				}
				if r.Verdict == Proved && r.Recovery > 0 {
					r.Recovery--
					if r.Certificate(p).Check(t.Context(), p) == nil {
						t.Errorf("%s under %v: the checker of %s accepts a shorter recovery", name, spec, search)
					}
				}
			}
			o.Eventually, o.Settle = false, false
			if recovery, accepted := forgeSteps(t, p, o); accepted && refuted(recovery) {
				t.Errorf("%s under %v: the checker of steps accepts the recovery time %d", name, spec, recovery)
			}
		}
	}
	t.Log(counts)
	if counts["lemmas prove progress"] < 20 {
		t.Error("lemmas have proved progress for too few problems")
	}
	for search := range searches {
		if counts[search+" proved"] < volume.Of(30, 200) || counts[search+" counterexample"] < volume.Of(30, 200) {
			t.Errorf("%s has decided too few problems", search)
		}
	}
}

// refuter returns a function that reports whether a bounded search refutes a recovery time.
func refuter(t *testing.T, p *dedalus.Program, o Options) func(recovery int) bool {
	known := map[int]bool{}
	return func(recovery int) bool {
		if _, done := known[recovery]; !done {
			for _, eff := range []int{2, 5} {
				known[recovery] = known[recovery] || violatedUnder(t, p, o.Nodes, o.Bounded(eff+recovery, eff))
			}
		}
		return known[recovery]
	}
}

func violatedUnder(t *testing.T, p *dedalus.Program, nodes []string, spec failure.Spec) bool {
	spec.Inputs = nil
	v, err := verify.Verify(t.Context(), p.Datalog(), verify.Options{Spec: spec, Nodes: nodes, NoMinimize: true})
	must(t, err)
	return v.Kind == verify.Counterexample
}

// forgeSteps returns the least recovery time that the checker of steps accepts without a search.
func forgeSteps(t *testing.T, p *dedalus.Program, o Options) (recovery int, accepted bool) {
	for recovery := range 5 {
		forged := Result{Verdict: Proved, Options: o, Recovery: recovery, Invariant: &Invariant{Interleaved: true}}
		if forged.Certificate(p).Check(t.Context(), p) == nil {
			return recovery, true
		}
	}
	return 0, false
}

func TestTheDelayOfALinkCanEndAfterEFF(t *testing.T) {
	p := parse(t, "// molly: nodes=a,b async=reliable delay=2\n"+remoteCall)
	o := optionsOfDirective(t, p)
	r, err := Prove(t.Context(), p.Datalog(), o)
	if err != nil || r.Verdict != Proved || r.Recovery != 4 {
		t.Errorf("%s with the recovery time %d, %v; want 4", r.Verdict, r.Recovery, err)
	}
	stored := Result{Verdict: Proved, Options: o, Recovery: 2, Invariant: &Invariant{Interleaved: true}}
	wantRejection(t, stored.Certificate(p).Check(t.Context(), p), "delay")
}
