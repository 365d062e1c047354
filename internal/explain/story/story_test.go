package story_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly/eval"
	"molly/internal/dev/runs"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
)

// tell explains a tuple, as runs.Pattern reads it, at the end of a run.
func tell(t testing.TB, run *eval.Run, violated string) *story.Story {
	t.Helper()
	s, err := story.Tell(t.Context(), run, runs.Pattern(t, run, violated, run.EOT()), waits.DefaultWork)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// checkSteps compares steps with a list such as "a:ping@1 b:seen@2".
func checkSteps(t *testing.T, s *story.Story, steps []*story.Step, want string) {
	t.Helper()
	var names []string
	for _, step := range steps {
		relation := s.Run.Program().SourceName(step.Tuple.Relation)
		names = append(names, fmt.Sprintf("%s:%s@%d", step.Node, relation, step.Time))
	}
	if got := strings.Join(names, " "); got != want {
		t.Errorf("got steps %s, want %s", got, want)
	}
}

const pings = `
persistent seen, logged;
ping("b")@async :- member("a", "a");
seen(N)@next :- ping(N);
logged(N)@next :- ping(N);
never("seen") :- seen(_);`

func TestDerivationHasOnlyCauses(t *testing.T) {
	s := tell(t, runs.Of(t, pings, "a,b", 3), "never seen")
	checkSteps(t, s, s.Steps, "a:ping@1 b:seen@2")
	checkSteps(t, s, s.All(), "a:ping@1 b:logged@2 b:seen@2 a:ping@2")
}

func TestTellDoesNoWorkAfterItsContextEnds(t *testing.T) {
	run := runs.Of(t, pings, "a,b", 3)
	violated := runs.Pattern(t, run, "never seen", 3)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if s, err := story.Tell(ctx, run, violated, waits.DefaultWork); s != nil || !errors.Is(err, context.Canceled) {
		t.Errorf("got a story: %t, and the error %v", s != nil, err)
	}
}

func TestConflictHasTheLastOfEqualReactions(t *testing.T) {
	const spec = pings + `
		applies(N) :- ping(N);
		never("twice") :- applies(N), seen(N);`
	s := tell(t, runs.Of(t, spec, "a,b", 3), "never twice")
	checkSteps(t, s, s.Steps, "a:ping@1 b:seen@2 a:ping@2 b:applies@3")
}

func TestRepeatedStepsFold(t *testing.T) {
	s := tell(t, runs.Of(t, pings, "a,b", 5), "never seen")
	checkSteps(t, s, s.Look(s.Steps[0]).Again, "a:ping@2 a:ping@3 a:ping@4")
}

// chartedSeries lists the charted messages of a run. Each has the numbers of those for which it stands.
func chartedSeries(s *story.Story) string {
	var list []string
	for _, step := range s.Charted(nil) {
		if step.Kind != story.Message {
			continue
		}
		numbers := step.Tuple.Args[1].String()
		for _, later := range s.Look(step).Again {
			numbers += "," + later.Tuple.Args[1].String()
		}
		list = append(list, numbers)
	}
	return strings.Join(list, " ")
}

func TestSeriesHasNoGaps(t *testing.T) {
	const counter = `persistent seen;
		seen(N)@next :- item(N, 0);
		item("b", T)@async :- now("a", T);
		never("late") :- now("a", 7);`
	for name, c := range map[string]struct {
		rules string
		edit  story.Edit
		want  string
	}{
		"plain":            {want: "1,2,3,4,5,6"},
		"receiver acts":    {rules: `seen(N)@next :- item(N, 3);`, want: "1,2 3,4,5,6"},
		"author keeps one": {edit: story.Edit{Mark: []story.Selector{{Relation: "item", First: 4, Last: 4}}}, want: "1,2,3 4,5,6"},
		"sliding window":   {rules: `item("b", T + 1)@async :- now("a", T);`, want: "1,2,3,4,5,6 2,3,4,5,6,7"},
	} {
		s := tell(t, runs.Of(t, counter+c.rules, "a,b", 7), "never late")
		s.Apply(c.edit)
		if got := chartedSeries(s); got != c.want {
			t.Errorf("%s: got the series %s, want %s", name, got, c.want)
		}
	}
}

func TestEditsSelectSteps(t *testing.T) {
	s := tell(t, runs.Of(t, pings, "a,b", 5), "never seen")
	s.Apply(story.Edit{
		Hide: []story.Selector{{Relation: "logged"}},
		Mark: []story.Selector{{Node: "a", Relation: "ping", First: 3, Last: 3}},
	})
	checkSteps(t, s, s.Charted(nil), "a:ping@1 b:seen@2 a:ping@3")
	if i := slices.IndexFunc(s.Charted(nil), s.IsMarked); i != 2 {
		t.Errorf("step %d is marked, want 2", i)
	}
}

const window = `
persistent sent(S, K) key(S), limit(S, L) key(S), noise(S, K) key(S);
sent("s", 0)@1;
limit("s", 1)@1;
opens("r")@1;
credit("s", 2)@async :- opens(_);
limit(S, L)@next :- credit(S, L);
sent(S, K + 1)@next :- sent(S, K), limit(S, L), K < L;
noise("r", T * T)@next :- now("r", T);
pre("s") :- member("s", "s");
post(S) :- sent(S, K), K >= 2;`

func TestWaitIsAtTheGuardThatALossCloses(t *testing.T) {
	s := tell(t, runs.Of(t, window, "r,s", 4, "omit=r:s:1"), "post s")
	checkSteps(t, s, s.Waits, "s:sent@4")
}

func TestWaitsLookPastAViewThatMergesState(t *testing.T) {
	s := tell(t, runs.Of(t, `persistent version(N, V) key(N), muted;
		version("a", 0)@1;
		muted("b")@next :- boot("b");
		gossip("a", 1)@async :- member("b", "b"), notin muted("b");
		known(N, V) :- version(N, V);
		known(N, V) :- gossip(N, V);
		stale(N, V) :- known(N, V), known(N, W), W > V;
		version(N, V)@next :- known(N, V), notin stale(N, V);
		pre(N) :- version(N, _);
		post(N) :- version(N, 1);`, "a,b", 4, "omit=b:a:1"), "post a")
	checkSteps(t, s, s.Waits, "b:gossip@4")
}

func TestWaitsAskWhyAStaleTupleStays(t *testing.T) {
	s := tell(t, runs.Of(t, `persistent cached, value;
		cached("a", 1)@1; value("b", 2)@1;
		invalidate("a")@async :- boot("b");
		delete cached(N, V)@next :- cached(N, V), invalidate(N);
		pre(N) :- cached(N, _);
		post(N) :- cached(N, V), value(_, V);`, "a,b", 4, "omit=b:a:1"), "post a")
	checkSteps(t, s, s.Waits, "a:cached@4 b:invalidate@4")
}

func TestOnlyLongRunsAreSliced(t *testing.T) {
	if s := tell(t, runs.Of(t, window, "r,s", 8, "omit=r:s:1"), "post s"); s.Omitted != 0 {
		t.Errorf("a short run omits %d steps", s.Omitted)
	}
	s := tell(t, runs.Of(t, window, "r,s", 30, "omit=r:s:1"), "post s")
	if s.Omitted != 29 {
		t.Errorf("a long run omits %d steps, want the 29 changes of noise", s.Omitted)
	}
	s.Show("r", 3)
	if s.Omitted != 26 {
		t.Errorf("with the third change and its history, it omits %d steps, want 26", s.Omitted)
	}
}

func TestIgnoredMessagesFoldWhateverTheyWouldDerive(t *testing.T) {
	s := tell(t, runs.Of(t, `persistent busy, lease;
		busy("b") :- boot("b");
		ask("b")@async :- member("a", "a");
		lease(N, T + 5)@next :- ask(N), now(N, T), notin busy(N);`, "a,b", 8), "lease b _")
	if s.Loop == nil || *s.Loop != (story.Loop{Start: 2, Period: 1}) {
		t.Errorf("got the loop %+v, want one of equal rounds from round 2 on", s.Loop)
	}
}
