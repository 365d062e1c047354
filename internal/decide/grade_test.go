package decide

import (
	"context"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/verify"
	"molly/verify/prove"
)

// passing has the features that affect the grade of certified bounds: a timer, and a fault kind that needs EFF
// 2.
const passing = `// molly: nodes=a crashes=1 restarts=1
	rings(N) :- member(N, N) after 5;
	never("early", N) :- rings(N), now(N, 1);`

func certifiedAt(eot, eff int, statuses ...verify.Status) *verify.Verdict {
	v := &verify.Verdict{Kind: verify.Certified, Spec: failure.Spec{EOT: eot, EFF: eff, Crashes: 1, Restarts: 1}}
	for _, status := range statuses {
		q := verify.PropertyVerdict{Status: status}
		if status == verify.StatusUnreached {
			q.Kind = datalog.SometimesProperty
		}
		v.Properties = append(v.Properties, q)
	}
	return v
}

func proofOf(exercised ...bool) *prove.Result {
	r := &prove.Result{Verdict: prove.Proved}
	for _, reached := range exercised {
		never := datalog.Property{Kind: datalog.NeverProperty}
		r.Properties = append(r.Properties, prove.Property{Property: never, Reached: reached})
	}
	return r
}

// exitCode returns the exit code of molly verify for the evidence, if the spec has no doubt.
func exitCode(p Problem, e evidence) int {
	v := verify.Verdict{Kind: verify.Unknown}
	switch b, _ := grade(p, e); b {
	case byGiven:
		v = *e.bounded
	case byExact, byRandom:
		v.Kind = verify.Counterexample
	case byProof:
		v.Kind = verify.Certified
	case byBounds:
		v = *e.largest()
	}
	a := Answer{Asked: p, graded: e, Verdict: &v}
	a.qualify()
	return map[verify.Grade]int{verify.GradeViolated: 1, verify.GradeInconclusive: 3}[v.Grade()]
}

func TestGrade(t *testing.T) {
	program, _ := dedalus.ParseString("spec.ded", passing)
	p, err := Open(program, dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	var (
		holds     = certifiedAt(9, 9, verify.StatusHolds)
		vacuous   = certifiedAt(9, 9, verify.StatusHolds, verify.StatusVacuous)
		unreached = certifiedAt(9, 9, verify.StatusHolds, verify.StatusUnreached)
		refuted   = &verify.Verdict{Kind: verify.Counterexample}
		stopped   = &verify.Verdict{Kind: verify.Unknown}
		run       = &violation{}
		seen      = []*violation{run}
	)
	growing := func(list ...*verify.Verdict) []*verify.Verdict { return list }
	for _, c := range []struct {
		name string
		evidence
		basis
		code   int
		reason string
	}{
		{"given: certified", evidence{answered: true, bounded: holds}, byGiven, 0, ""},
		{"given: unreached claim", evidence{answered: true, bounded: unreached}, byGiven, 3, ""},
		{"given: counterexample", evidence{answered: true, bounded: refuted, simulated: run}, byGiven, 1, ""},
		{"given: limit", evidence{bounded: stopped}, noBasis, 3, ""},
		{"given: limit, random run", evidence{bounded: stopped, simulated: run}, byRandom, 1, ""},

		{"nothing", evidence{}, noBasis, 3, ""},
		{"counterexample", evidence{found: refuted, simulated: run, certified: growing(holds)}, byExact, 1, ""},
		{"random run", evidence{simulated: run, violations: seen, certified: growing(holds)}, byRandom, 1, ""},
		{"unresolved", evidence{violations: seen, certified: growing(holds)}, byUnresolved, 3, ""},

		{"proved", evidence{proof: proofOf(true)}, byProof, 0, ""},
		{"proved to recover", evidence{proof: proofOf(true), violations: seen}, byProof, 0, ""},
		{"proved, interrupted", evidence{proof: proofOf(true), interrupted: context.Canceled}, byProof, 0, ""},

		{"certified", evidence{certified: growing(vacuous, holds)}, byBounds, 3, ""},
		{"vacuous", evidence{certified: growing(vacuous)}, byBounds, 3, "is vacuous"},
		{"unreached claim", evidence{certified: growing(unreached)}, byBounds, 3, ""},
		{"before a timer", evidence{certified: growing(certifiedAt(5, 5))}, byBounds, 3, "timer"},
		{"before a fault", evidence{certified: growing(certifiedAt(9, 1))}, byBounds, 3, "kind of fault"},
		{"interrupted", evidence{certified: growing(holds), interrupted: context.Canceled}, byBounds, 3, "interrupted"},
		{"exempt tuples", evidence{certified: growing(holds), exempts: true}, byBounds, 3, "transient"},
		{"refuted by the proof", evidence{certified: growing(holds), refuted: true}, byBounds, 3, "postpone"},
		{"narrowed", evidence{certified: growing(holds), narrowed: earlyInputs}, noBasis, 3, ""},
	} {
		b, why := grade(*p, c.evidence)
		reason := why.text
		if b != c.basis || !strings.Contains(reason, c.reason) || (c.reason == "" && reason != "") {
			t.Errorf("%s: got the basis %d and %q, want %d and %q", c.name, b, reason, c.basis, c.reason)
		}
		if code := exitCode(*p, c.evidence); code != c.code {
			t.Errorf("%s: got the exit code %d, want %d", c.name, code, c.code)
		}
	}
}

func TestBoundsMustReachTheTimesOfTheRules(t *testing.T) {
	program, _ := dedalus.ParseString("spec.ded", `// molly: nodes=a
		epoch(N, T / 7) :- now(N, T);
		never(N) :- epoch(N, 2), notin member(N, N);`)
	const early = "the largest bounds that were checked end before time 14, " +
		"when a condition on the clock can first change (spec.ded:3)"
	for _, c := range []struct {
		given dedalus.Settings
		eot   int
		want  string
	}{{eot: 13, want: early}, {eot: 14}, {given: dedalus.Settings{EOT: new(13)}, eot: 13}} {
		p, err := Open(program, c.given)
		if err != nil {
			t.Fatal(err)
		}
		e := evidence{certified: []*verify.Verdict{certifiedAt(c.eot, c.eot, verify.StatusHolds)}}
		if _, got := grade(*p, e); got.text != c.want {
			t.Errorf("grade of EOT %d, given %v: got %q, want %q", c.eot, c.given, got.text, c.want)
		}
	}
}
