package crosscheck

import (
	"strings"
	"testing"

	"molly/internal/dev/runs"
	"molly/internal/explain/cause"
	"molly/internal/explain/waits"
	"molly/internal/output/wire"
)

// In each spec, c is pending until s grants one of its numbered requests.
const numberedRequests = `const Max = 2;
	persistent pending, tries(C, K) key(C);
	pending("c")@1; tries("c", 0)@1;
	delete pending(C)@next :- grant(C);
	tick(C) :- pending(C) every 3;
	ask("s", C, K + 1)@async, tries(C, K + 1)@next :- tick(C), tries(C, K), GUARD;
	transient pending;`

func TestNoteOnTheLimitOfACounter(t *testing.T) {
	const (
		grants = `grant(C)@async :- ask(_, C, _);`
		losses = "omit=c:s:1 omit=c:s:4"
	)
	for name, c := range map[string]struct {
		guard, rules, faults string
		eot                  int
		want                 string // the guard in the note
	}{
		"constant":          {"K < Max", grants, losses, 12, "K < Max"},
		"reversed":          {"Max > K", grants, losses, 12, "Max > K"},
		"literal":           {"K < 2", grants, losses, 12, "K < 2"},
		"reached after EOT": {"K < Max", grants, losses, 5, "K < Max"},
		"limit in a never":  {"K < Max", grants + `never(C) :- tries(C, K), K > Max;`, losses, 12, "K < Max"},
		"unsafe if raised":  {"K < Max", grants + `never(C) :- tries(C, K), K > 2;`, losses, 12, ""},
		"another blocker":   {"K < Max", `grant(C)@async :- ask(S, C, _), pending(S);`, "", 12, ""},
		"second guard":      {"K < Max, K < 1", grants, "omit=c:s:1", 12, ""},
		// One more request would win, because s has stopped at the same limit.
		"duel": {"K < Max", `persistent floor(S, K) key(S); floor("s", 1)@1;
			floor(S, K + 1)@next :- ask(S, _, K), K < Max;
			grant(C)@async :- ask(S, C, K), floor(S, F), K > F;`, "", 12, ""},
	} {
		source := strings.Replace(numberedRequests, "GUARD", c.guard, 1) + c.rules
		run := runs.Of(t, source, "c,s", c.eot, strings.Fields(c.faults)...)
		found, err := cause.Find(t.Context(), run, runs.Pattern(t, run, "pending c", c.eot), waits.DefaultWork)
		if err != nil {
			t.Fatal(err)
		}
		encoded := wire.NewCause(found)
		if encoded.Period == 0 {
			t.Errorf("%s: the run is not stuck:\n%s", name, found.Text())
		}
		if l := encoded.Limit; (l == nil) != (c.want == "") {
			t.Errorf("%s: the limit in JSON is %+v, want the guard %q", name, l, c.want)
		} else if l != nil && (l.Guard != c.want || l.Position.Line != 6 || l.Value != 2 || l.Relation != "tries") {
			t.Errorf("%s: the limit in JSON is %+v, want %s in line 6, which stops tries at 2", name, l, c.want)
		}
		for _, text := range []string{found.Text(), found.Timeline()} {
			_, note, _ := strings.Cut(text, "Note: the run is stuck at the guard ")
			if got, _, _ := strings.Cut(note, " (test.ded:6)"); got != c.want {
				t.Errorf("%s: the note names the guard %q, want %q:\n%s", name, got, c.want, text)
			}
		}
	}
}
