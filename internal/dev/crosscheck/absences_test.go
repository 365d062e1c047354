package crosscheck

import (
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/runs"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
)

func TestAbsencesAreFollowedToAConfirmedGuard(t *testing.T) {
	const (
		relay = `persistent held, got, shut; held("b")@2;
			shut(N)@next :- boot(N), N == "b";
			got(N)@next :- item(N);
			never(N) :- now(N, 6), N == "c", notin got(N);`
		sends = `item("c")@async :- ready(N);`
	)
	for name, c := range map[string]struct{ rules, want string }{
		"in a view":     {relay + sends + "ready(N) :- held(N), notin shut(N);", "b item shut"},
		"in a branch":   {relay + sends + "ready(N) :- held(N), (notin shut(N) or now(N, 9));", "b item shut"},
		"under a timer": {relay + sends + "ready(N) :- held(N), notin shut(N) after 1;", "b item shut"},
		"behind a count": {
			relay + `persistent vote; vote("a", N)@async :- held(N), notin shut(N);
				item("c")@async :- member(N, N), count<M : vote(N, M)> >= 1;`,
			"b vote shut",
		},
		"too late":                    {relay + sends + "ready(N) :- held(N), notin shut(N) after 4;", ""},
		"two guards":                  {relay + `open(N) :- held(N), notin shut(N); item("c")@async :- open(N), notin shut(N);`, ""},
		"a time that has yet to come": {relay + `item("c")@async :- held(N), now(N, T), T > 8;`, ""},
		"a discarded message": {
			`persistent stopped, exposed, shut; shut(N)@next :- boot(N); stop("c")@async :- boot(N), N == "a";
				stopped(N) :- stop(N), notin shut(N);
				exposed(N) :- now(N, 6), N == "c", notin stopped(N);
				never(N) :- exposed(N);`,
			"c stopped shut",
		},
	} {
		run := runs.Of(t, c.rules, "a,b,c", 6)
		told, err := story.Tell(t.Context(), run, runs.Pattern(t, run, "never c", 6), waits.DefaultWork)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, s := range slices.DeleteFunc(told.All(), func(s *story.Step) bool { return s.Refusal().Withholds == nil }) {
			p := run.Program()
			got = append(got, s.Node, p.SourceName(s.Tuple.Relation), p.SourceName(s.Guard.Tuple.Relation))
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: the blocks are %q, want %q", name, got, c.want)
		}
	}
}

// No confirmed wait reads given_up, which keeps c from asking again.
func TestClosedWayIsALastChange(t *testing.T) {
	told := pendingStory(t.Context(), t, `persistent given_up;
		ask("s", C, 1)@async :- pending(C), notin given_up(C);
		given_up(C)@next :- pending(C) after 4;
		grant(C)@async :- ask(_, C, K), K > 1;
		grant("c")@async :- member("s", S), notin locked("s") after 5;`)
	givesUp := func(s *story.Step) bool { return told.Run.Program().SourceName(s.Tuple.Relation) == "given_up" }
	if len(told.ShownWaits()) == 0 || !slices.ContainsFunc(told.LastChanges, givesUp) {
		t.Errorf("with %d confirmed waits, no last change stores given_up", len(told.ShownWaits()))
	}
}
