package guided_test

import (
	"slices"
	"testing"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/runs/guided"
)

// One crash does the work of four losses, but a decides after it.
func TestShrinkAvoidsStepsOfCrashedNodes(t *testing.T) {
	const spec = `// molly: nodes=a,b crashes=1
		persistent decided, heard;
		heard("b")@async :- now("a", T), T < 5;
		decided("b", 2) :- now("b", 6), notin heard("b");
		never("disagree") :- decided(_, 1), decided(_, 2);`
	for rule, crashes := range map[string]int{
		`tell("a")@async :- now("b", 3); decided(N, 1) :- tell(N);`: 0,
		`decided("b", 1)@1;`: 1,
	} {
		p := parse(t, spec+rule)
		short := newSearch(p).Shrink(limited(t, meter.Second/20), *scripted(p, 6, "crash=a@1"), nil)
		confirm(t, p, &short)
		if len(short.Faults.Of(failure.Crash)) != crashes {
			t.Errorf("%s: got %v, want %d crashes", rule, short.Faults, crashes)
		}
	}
}

func TestFaultsFollowARenumberedMessage(t *testing.T) {
	p := parse(t, `// molly: nodes=a,b async=yes
		persistent ballot(N, B) key(N) default 0;
		may timeout("a") :- ballot("a", _);
		ballot(N, B + 1)@next :- timeout(N), ballot(N, B);
		prepare("b", B)@async :- now("a", 3), ballot("a", B);
		early(N)@next :- prepare(N, _);
		never("late") :- now("b", 5), prepare("b", _), notin early("b");`)
	f := scripted(p, 6, `input=timeout("a")@1`, `lose=prepare("b", 1) from a@3`, `arrive=prepare("b", 1) from a@5`)
	f.Faults = confirm(t, p, f).Scenario
	search := newSearch(p)
	f = search.Replay(*f)
	f.Faults = slices.DeleteFunc(f.Faults, func(g failure.Fault) bool { return g.Kind == failure.Input })
	confirm(t, p, search.Replay(*f))
}

func TestShrinkEndsOnceItFindsNothingShorter(t *testing.T) {
	p := parse(t, `// molly: nodes=a,b
		heard("b")@async :- now("a", 3);
		noise("a")@async :- now("b", 1);
		never("noisy") :- noise(_), now(_, 1);
		never("lost") :- now("b", 4), notin heard("b");`)
	var work meter.Work
	var reported []guided.Finding
	search := newSearch(p)
	search.Shortened = func(f guided.Finding) { reported = append(reported, f) }
	ctx := meter.Counting(limited(t, 10*meter.Second), &work)
	short := search.Shrink(ctx, *scripted(p, 6, "omit=b:a:1", "omit=a:b:3"), nil)
	if len(short.Faults) != 1 || work > meter.Second {
		t.Errorf("got %v after the work %d; want one fault soon", short.Faults, work)
	}
	if len(reported) != 1 || len(reported[0].Faults) != 1 {
		t.Errorf("got the reports %v, want only the result", reported)
	}
}
