package sentset_test

import (
	"testing"

	"molly/failure"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/spec/obstacle"
)

// The declaration of each of these is in line 1.
const (
	timedHeader = `part x(N) of h(N, _); h("b", T)@async, x("b")@async :- boot("a"), now("a", T);`
	timedPart   = `part x(N, _) of h(N); h("b")@async, x("b", T)@async :- boot("a"), now("a", T);`
)

func ignoring(source string, spec failure.Spec) problem {
	return problem{source: source, spec: spec, timing: sentset.Clocks, ignoresParts: true}
}

func TestTimedPartsAreRefusedUnlessInert(t *testing.T) {
	const other = "\npart y(N) of g(N); g(N)@async, y(N)@async :- boot(N);"
	for _, source := range []string{
		timedHeader + `never(N) :- x(N), notin h(N, _);`, timedPart + `never(N) :- x(N, _), notin h(N);`,
	} {
		for name, q := range map[string]problem{
			"async=yes":             ignoring(source, failure.Spec{}.WithAsync()),
			"async=reliable":        ignoring(source, reliable),
			"a queue":               ignoring(source+"queue h;", failure.Spec{}),
			"a shared queue":        ignoring(source+other+"queue g, h;", failure.Spec{}),
			"a second queue":        ignoring(source+other+"queue g; queue h;", failure.Spec{}),
			"another inert one":     ignoring(source+other+"queue h;", failure.Spec{}),
			"a system that has all": clocked(source),
		} {
			_, err := q.model(t)
			if !obstacle.TimedPart.Has(err) || obstacle.Of(err).Pos.Line != 1 {
				t.Errorf("%s: got the error %v, want the declaration in line 1", name, err)
			}
		}
		faulty := failure.Spec{Delay: 2, Twice: true, FIFO: true, Crashes: 1, Restarts: 1, Pauses: 1}
		m, err := ignoring(source+other+"queue g;", faulty).model(t)
		if err != nil {
			t.Fatal(err)
		}
		if kept := m.Program.Parts; len(kept) != 1 || kept[0].Pos.Line != 2 {
			t.Errorf("the system has the declarations %v, want only that of the queued header", kept)
		}
	}
}

func TestIgnoredPartsAreOrdinaryMessages(t *testing.T) {
	const orphan = `part x(N) of h(N); x("b")@async :- boot("a"); h("a")@async :- x("b");`
	whole := exact(timedHeader+`never(N) :- x(N), notin h(N, _);`, failure.Spec{Delay: 1})
	whole.ignoresParts = true
	checkAll(t, false, map[string]problem{
		"the tuples of a link and round arrive together": whole,
		"a part without a header is no error":            ignoring(orphan+`never(N) :- h(N), N == "b";`, failure.Spec{}),
	})
	checkAll(t, true, map[string]problem{
		"a part arrives without a header": ignoring(orphan+`never(N) :- x(N);`, failure.Spec{}),
		"that is an error under async":    ignoring(orphan+`never(N) :- h(N), N == "b";`, reliable),
	})
}
