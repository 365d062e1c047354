package story_test

import (
	"slices"
	"strings"
	"testing"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/dev/runs"
	"molly/internal/explain/story"
)

func TestStrikes(t *testing.T) {
	const sendsTwice = `persistent got;
		start("a")@1; start("a")@3;
		note("b")@async :- start(_A);
		other("c")@async :- start(_A);
		got(B) :- note(B);`
	run := runs.Of(t, sendsTwice, "a,b,c", 5)
	s, err := story.Reach(t.Context(), run, []datalog.Fact{runs.Pattern(t, run, "got b", 5)})
	if err != nil {
		t.Fatal(err)
	}
	note := s.Steps[slices.IndexFunc(s.Steps, func(step *story.Step) bool { return step.Kind == story.Message })]

	first, second := failure.Omit("a", "b", 1), failure.Omit("a", "b", 3)
	type faults = []failure.Fault
	for name, c := range map[string]struct {
		scenario string
		want     faults
		isFinal  bool
	}{
		"another link":           {"omit=a:c:1", nil, false},
		"resent":                 {"omit=a:b:1", faults{first}, false},
		"both are lost":          {"omit=a:b:1 omit=a:b:3", faults{first, second}, true},
		"a crash takes the copy": {"omit=a:b:1 crash=a@2", faults{first}, false},
		"the receiver crashes":   {"crash=b@2", nil, false},
	} {
		counterexample := runs.Of(t, sendsTwice, "a,b,c", 5, strings.Fields(c.scenario)...)
		got, isFinal := s.Index.Strikes(counterexample, note)
		if !slices.Equal(got, c.want) || isFinal != c.isFinal {
			t.Errorf("%s: got %v, final %t; want %v, final %t", name, got, isFinal, c.want, c.isFinal)
		}
	}
}
