package crosscheck

import (
	"context"
	"slices"
	"strings"
	"testing"

	"molly/internal/base/meter"
	"molly/internal/dev/causes"
	"molly/internal/dev/runs"
	"molly/internal/explain/outline"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
	"molly/internal/explain/wording"
)

// In each spec, c is pending until s grants its request.
const (
	pendingClient = `persistent pending, locked;
		pending("c")@1; locked("s")@1;
		delete pending(C)@next :- grant(C);
		delete locked(S)@next :- pending(S);
		transient pending;`
	retrying   = `ask("s", C)@async :- pending(C) every 3;`
	lockedOut  = retrying + `grant(C)@async :- ask(S, C), notin locked(S);`
	outrunning = `persistent tries(C, K) key(C), floor(S, K) key(S);
		tries("c", 0)@1; floor("s", 5)@1;
		tick(C) :- pending(C) every 3;
		ask("s", C, K)@async, tries(C, K + 1)@next :- tick(C), tries(C, K);
		floor(S, K + 5)@next :- ask(S, _, K);
		grant(C)@async :- ask(S, C, K), floor(S, F), K > F;`
	slow = `grant("c")@async :- locked(_) after 40;`
)

func pendingStory(ctx context.Context, t *testing.T, rules string, faults ...string) *story.Story {
	t.Helper()
	return pendingStoryWithin(ctx, t, waits.DefaultWork, rules, faults...)
}

func pendingStoryWithin(ctx context.Context, t *testing.T, limit meter.Work, rules string, faults ...string) *story.Story {
	t.Helper()
	run := runs.Of(t, pendingClient+rules, "c,s", 12, faults...)
	told, err := story.Tell(ctx, run, runs.Pattern(t, run, "pending c", run.EOT()), limit)
	if err != nil {
		t.Fatal(err)
	}
	return told
}

func TestWaitsAreTested(t *testing.T) {
	for name, c := range map[string]struct{ rules, fault, want string }{
		"guard":  {lockedOut, "", "s grant waived_once"},
		"queue":  {lockedOut + "queue ask;", "", "s grant waived_once"},
		"growth": {outrunning, "", "s grant waived_once"},
		"timer":  {`grant("c")@async :- member("s", S), notin locked("s") after 5;`, "", "s grant waived_once"},
		"count": {
			retrying + `grant(C)@async :- ask(S, C), notin locked(S), count<D : ask(S, D), D != C> == 0;`,
			"", "s grant waived_once",
		},
		"view of a timer": {
			`free(S) :- member(S, S), S == "s", notin locked(S); grant("c")@async :- free(S) after 5;`,
			"", "s free waived_for_good",
		},
		"deepest message": {
			`ask("s", C)@async :- boot(C), pending(C); grant(C)@async :- ask(_, C);`,
			"omit=s:c:2", "c ask delivered",
		},
		"crashed sender": {`grant("c")@async :- boot(S), locked(S);`, "crash=s@1", "c pending delivered"},
		"option":         {`may grant("c")@async :- locked(S);`, "", "s grant taken"},
		"unsafe waiver":  {lockedOut + "never(C) :- grant(C);", "", "c pending unconfirmed, s grant unconfirmed"},
		"returning wait": {
			retrying + `pending(C)@next :- member(C, C), C == "c", notin pending(C);
				persistent used; grant(C)@async, used(S)@next :- ask(S, C), notin locked(S), notin used(S);`,
			"", "c pending unconfirmed, s grant unconfirmed",
		},
		"another period": {
			lockedOut + `beat("s")@async :- pending(C) every 5; never(S) :- beat(S), pending(S);`,
			"", "s grant waived_once",
		},
		"slow run": {slow, "", "c pending untested"},
	} {
		told := pendingStory(t.Context(), t, c.rules, strings.Fields(c.fault)...)
		var got []string
		for _, s := range told.Waits {
			head := told.Run.Program().SourceName(s.Tuple.Relation)
			got = append(got, s.Node+" "+head+" "+string(s.Refusal().Wait.Test))
		}
		if strings.Join(got, ", ") != c.want {
			t.Errorf("%s: the waits are %q, want %q", name, got, c.want)
		}
		if problems := causes.CheckWaits(t.Context(), told); problems != nil {
			t.Errorf("%s: %v", name, problems)
		}
	}
}

func TestFalseWaitsAreRejected(t *testing.T) {
	first := func(s *story.Story) *story.RefusalDetail {
		return story.EditDetail[story.RefusalDetail](s.Waits[0])
	}
	for problem, c := range map[string]struct {
		rules string
		edit  func(*story.Story)
	}{
		"false confirmation": {lockedOut, func(s *story.Story) { first(s).Wait.Lift.Time++ }},
		"untested wait":      {lockedOut, func(s *story.Story) { first(s).Wait.Lift.Nodes = []string{"c"} }},
		"false repetition":   {lockedOut, func(s *story.Story) { s.Stuck.Messages[0].From = "s" }},
		"outdated wait":      {outrunning, func(s *story.Story) { first(s).AtEnd = true }},
		"not stuck":          {slow, func(s *story.Story) { s.Stuck = &waits.Loop{Start: 13, Period: 1} }},
		"needless near miss": {slow, func(s *story.Story) { s.Waits = slices.Repeat(s.Waits, 3) }},
	} {
		told := pendingStory(t.Context(), t, c.rules)
		c.edit(told)
		found := causes.CheckWaits(t.Context(), told)
		if !slices.ContainsFunc(found, func(p causes.Problem) bool { return p.Kind == problem }) {
			t.Errorf("want the problem %q, got %v", problem, found)
		}
	}
}

func TestWaitsKeepTheirWorkLimit(t *testing.T) {
	const limit = meter.Second / 200
	var work meter.Work
	told := pendingStoryWithin(meter.Counting(t.Context(), &work), t, limit, outrunning)
	if work > limit*3/2 || told.Stuck != nil || told.Waits[0].Refusal().Wait.Test != waits.Untested {
		t.Errorf("the work is %d of %d, and the first wait is %s", work, limit, told.Waits[0].Refusal().Wait.Test)
	}
}

func TestOutlineOfAStuckRun(t *testing.T) {
	page := &wording.Page{Width: 200}
	outline.Of(pendingStory(t.Context(), t, outrunning)).Write(page)
	for _, want := range []string{
		"Stuck, waiting since round 1: pending at c", "8  s  floor: 7; on ask(K=2) from c",
		"Repeats every 3 rounds: ask c→s", "! 11  s  no grant → c: has floor(K=7)", "evidence, not a fix",
	} {
		if !strings.Contains(page.String(), want) {
			t.Errorf("the outline lacks %q:\n%s", want, page)
		}
	}
}

// The name of the stored tuple is a part of the guard's name.
func TestOutlineShowsTheStateBehindAGuard(t *testing.T) {
	const rules = `locked_out(S) :- locked(S); grant(C)@async :- ask(S, C), notin locked_out(S);`
	for rules, want := range map[string]int{retrying + rules: 2, lockedOut: 1} {
		page := &wording.Page{Width: 200}
		outline.Of(pendingStory(t.Context(), t, rules)).Write(page)
		if got := strings.Count(page.String(), "has locked"); got != want {
			t.Errorf("the outline names a lock %d times, want %d:\n%s", got, want, page)
		}
	}
}
