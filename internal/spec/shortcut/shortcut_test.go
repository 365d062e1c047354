package shortcut

import (
	"os"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
)

func TestEveryFeatureIsClassified(t *testing.T) {
	features := slices.Concat(settings(failure.Spec{}), forms(datalog.NewProgram()))
	for name, s := range all {
		for _, u := range features {
			if slices.Contains(s.handles, u.feature) == slices.Contains(s.refuses, u.feature) {
				t.Errorf("%s must either handle or refuse %q", name, u.feature)
			}
		}
		if listed := len(s.handles) + len(s.refuses); listed != len(features) {
			t.Errorf("%s lists %d features, but there are %d", name, listed, len(features))
		}
	}
}

func TestEveryFormIsAFeatureOrPlainRules(t *testing.T) {
	features := []string{"choose", "linearizable", "may", "part", "persist", "queue", "timer", "transient"}
	plain := []string{"count", "disjunction", "everywhere", "extreme", "heads", "role", "schema", "tuples"}
	packages, err := os.ReadDir("../../../dedalus/internal/form")
	if err != nil {
		t.Fatal(err)
	}
	for _, form := range packages {
		if !slices.Contains(features, form.Name()) && !slices.Contains(plain, form.Name()) {
			t.Errorf("add a Feature for the form %s, unless it is rewritten to plain rules", form.Name())
		}
	}
}

func TestAnUnlistedFormIsRefused(t *testing.T) {
	const sends = `m("b", 1)@async :- boot("a"); never("x") :- m("a", _);`
	examples := map[Feature]string{
		Parts:           `part e(N, _) of m(N, _); e("b", 1)@async :- boot("a");`,
		Queues:          `queue m;`,
		Timers:          `p(N) :- member(N, N) after 2;`,
		Inputs:          `may p("a")@1;`,
		FaultRules:      `fault p(N) :- boot(N);`,
		Ghosts:          `ghost p; p(N) :- boot(N);`,
		Stable:          `stable p; p(N)@next :- boot(N);`,
		Unsynced:        `stable persistent p synced by q; p(N)@next, q(N) :- boot(N);`,
		Transients:      `transient p; p(N) :- boot(N);`,
		Linearizable:    `linearizable c, d as register; c("a", 1, "read", 0)@1; d("a", 1, 0)@2;`,
		Clocks:          `p(N) :- localtime(N, 2);`,
		Past:            `p(N) :- m(N, _)@2;`,
		FailureOracles:  `p(N) :- crash(N, N, _);`,
		AsyncAggregates: `n("b", count<N>)@async :- boot(N);`,
	}
	for _, u := range forms(datalog.NewProgram()) {
		others := slices.DeleteFunc(slices.Clone(Circuit.handles), func(f Feature) bool { return f == u.feature })
		for source, refused := range map[string]bool{sends: false, sends + examples[u.feature]: true} {
			p, problems := dedalus.ParseString("spec.ded", source)
			if p == nil {
				t.Fatal(problems)
			}
			err := (&Shortcut{handles: others}).Supports(p.Datalog(), failure.Spec{})
			if refused != (err != nil && strings.Contains(err.Error(), string(u.feature))) {
				t.Errorf("%s: got %v for %s", u.feature, err, source)
			}
		}
	}
}
