package repair_test

import (
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/tier"

	"molly/verify/repair"
)

// twoTerms has a bug that needs the second term.
const twoTerms = `// molly: eot=5 eff=0 nodes=a,b
	const MaxTerm = 2;
	persistent term(N, T) key(N) default 0;
	persistent got;
	may timeout("a")@1..4 up to 3 times;
	term(N, T + 1)@next :- timeout(N), term(N, T), LIMIT;
	got("b", T)@async :- term("a", T);
	never("late", T) :- got(_, T), T > 1;`

// Each edit is certified, so only its guard keeps it from being suggested.
func TestRejectedEdits(t *testing.T) {
	tier.Slow(t, "takes seconds")
	for name, c := range map[string]struct {
		text, title string
		guard       repair.Guard
	}{
		"lower constant": {strings.Replace(twoTerms, "LIMIT", "T < MaxTerm", 1), "change MaxTerm from 2 to 1", repair.Shrinks},
		"lower literal":  {strings.Replace(twoTerms, "LIMIT", "T < 2", 1), "replace T < 2 with T < 1", repair.Shrinks},
		"stricter limit": {strings.Replace(twoTerms, "LIMIT", "T <= 1", 1), "replace T <= 1 with T < 1", repair.Shrinks},
		"two values for a key": {`// molly: eot=4 eff=2 nodes=a,b
			persistent copy(N, V) key(N);
			up(*)@1..; offer("a", 1)@1;
			put("b", V)@async :- offer("a", V);
			late(N) :- up(N), N == "b", now(N, 2), notin put(N, _);
			value(N, 1) :- late(N);
			value(N, 2) :- late(N);
			report("a", V)@async :- value("b", V);
			copy(N, V)@next :- put(N, V);
			copy(N, V)@next :- value(N, V), V > 1;
			pre("b") :- up("b");
			post("b") :- copy("b", 1);`, "replace V > 1 with V >= 1", repair.BreaksKey},
	} {
		t.Run(name, func(t *testing.T) {
			p, o := parse(t, c.text), repair.Options{Kinds: []repair.Kind{repair.Constant, repair.Operator, repair.Number}}
			if r := search(t, p, o); slices.Contains(titles(r), c.title) || r.Rejected[c.guard] == 0 {
				t.Errorf("suggested %q, rejected %v", titles(r), r.Rejected)
			}
			o.Unguarded = true
			r := search(t, p, o)
			i := slices.Index(titles(r), c.title)
			if i < 0 || r.Suggestions[i].Objection == nil || r.Suggestions[i].Objection.Guard != c.guard {
				t.Errorf("without guards: %q", titles(r))
			}
		})
	}
}

func TestInputLimitIsNotEdited(t *testing.T) {
	r := search(t, parse(t, `// molly: eot=5 eff=0 nodes=a,b
		const Tries = 2;
		persistent used(N, K) key(N) default 0;
		may take("b")@async :- used("a", _) up to Tries times;
		used(N, K + 1)@next :- take(N), used(N, K);
		never("twice", K) :- used(_, K), K > 1;`), repair.Options{Speculative: true, Unguarded: true})
	for _, s := range r.Suggestions {
		if !strings.Contains(s.Change.After, "Tries = 2;") || (!strings.Contains(s.Change.After, "up to Tries times") && s.Kind != repair.DeleteRule) {
			t.Errorf("%s changes the limit", s.Title)
		}
	}
	if r.Tried == 0 {
		t.Error("no edit was tried")
	}
}

// The failure-free run has no inputs, so it sends nothing before or after the edit.
func TestMessagesAreCountedWithInputs(t *testing.T) {
	r := search(t, parse(t, `// molly: eot=5 eff=2 nodes=a,b
		persistent table, got;
		may write("a", 1)@1;
		table(N, X) :- write(N, X);
		got("b", X)@async :- write("a", X);
		pre(X) :- table(_, X);
		post(X) :- got(_, X);`), repair.Options{})
	if first(r) != `replace write("a", X) with table("a", X)` {
		t.Fatalf("%q", titles(r))
	}
	s := r.Suggestions[0]
	if r.InputRuns != 1 || r.InputMessages != 1 || s.InputMessages != 4 || s.Messages != 0 {
		t.Errorf("%d runs: %d messages before and %d after", r.InputRuns, r.InputMessages, s.InputMessages)
	}
}
