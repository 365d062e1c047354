package decide

import (
	"fmt"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/proof/portfolio"
)

// schedulerAfter returns the scheduler of a spec with safety and progress, whose first random run has ended.
func schedulerAfter(t *testing.T, work map[search]meter.Work, whole portfolio.Attempt) *scheduler {
	source, _ := dedalus.ParseString("spec.ded", `// molly: nodes=a,b
		persistent got; want(N) :- member(N, _), notin got(N); got("b")@async :- want("a");
		never("early") :- got("a"); transient want;`)
	p, err := Open(source, dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	s := newScheduler(*p)
	s.plan, s.work, s.active = fullPlan, map[search]*meter.Work{}, map[search]bool{}
	s.budget.effort, s.attempts[wholeProof], s.known.random.Runs = workOf(DefaultEffort), &whole, 1
	for _, e := range s.engines() {
		s.work[e.name], s.active[e.name] = new(work[e.name]), e.applies
		*e.account += work[e.name]
		if e.applies {
			s.running = append(s.running, e)
		}
	}
	return s
}

// Each case is one decision: the work so far and the state of the whole proof give a leader and the turns, in quanta.
func TestDecisionsOfTheScheduler(t *testing.T) {
	const fresh, stale = meter.Second, 6 * meter.Second
	type work = map[search]meter.Work
	shown := []search{wholeProof, wholeDeepening, safetyProof, scopeProofs, randomRuns, guidedRuns}
	for _, c := range []struct {
		name   string
		work   work
		whole  portfolio.Attempt
		leader search
		turns  string // of the shown searches
	}{
		{"the opening has equal turns, and guided runs wait", nil, portfolio.Attempt{InTrial: true}, wholeProof, "2 2 0 0 1 0"},
		{"then the proof and the guided runs lead",
			work{wholeProof: fresh}, portfolio.Attempt{Prospect: portfolio.Plausible}, wholeProof, "8 2 0 0 1 8"},
		{"the runs yield after a quarter of the effort",
			work{wholeProof: fresh, guidedRuns: stale}, portfolio.Attempt{Prospect: portfolio.Plausible}, wholeProof, "8 2 0 0 0 2"},
		{"a converging proof gets nearly all work",
			work{wholeProof: stale, guidedRuns: stale}, portfolio.Attempt{Prospect: portfolio.Converging}, wholeProof, "8 0.5 0 0 0 0.5"},
		{"safety alone takes over from a hopeless proof",
			work{wholeProof: stale, guidedRuns: stale}, portfolio.Attempt{}, safetyProof, "0.5 2 8 0.5 0 2"},
		{"scopes take over if values grow",
			work{wholeProof: stale, guidedRuns: stale}, portfolio.Attempt{Outgrown: true}, scopeProofs, "0.5 2 0.5 8 0 2"},
		{"a plausible proof keeps its turns beside the scopes",
			work{wholeProof: stale, guidedRuns: stale}, portfolio.Attempt{Prospect: portfolio.Plausible, LemmasRun: true}, scopeProofs, "8 2 0 8 0 2"},
		{"a hopeless substitute returns the lead after its quarter",
			work{wholeProof: stale, safetyProof: stale, scopeProofs: stale, guidedRuns: stale}, portfolio.Attempt{}, wholeProof, "8 1 1 1 0 1"},
	} {
		s := schedulerAfter(t, c.work, c.whole)
		turns := map[search]float64{}
		for _, e := range s.running {
			turns[e.name] = float64(e.share()) / float64(meter.Quantum)
		}
		var got []string
		for _, name := range shown {
			got = append(got, fmt.Sprint(turns[name]))
		}
		if s.leader() != c.leader || strings.Join(got, " ") != c.turns {
			t.Errorf("%s: %q leads with the turns %v; want %q with %s", c.name, s.leader(), got, c.leader, c.turns)
		}
	}
}
