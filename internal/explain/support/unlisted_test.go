package support

import (
	"fmt"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
)

// listedAndNot returns the failure-free run of a program with all its faults listed, and with none.
func listedAndNot(t *testing.T, text string) (listed, unlisted *eval.Run, goal Goal) {
	t.Helper()
	program, problems := dedalus.ParseString("spec.ded", text)
	if program == nil {
		t.Fatal(problems)
	}
	s, err := program.UnlistedSetting(dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	run := func(p *datalog.Program, err error) *eval.Run {
		if err != nil {
			t.Fatal(err)
		}
		evaluator, err := eval.New(p, s.Nodes, eval.Options{})
		if err != nil {
			t.Fatal(err)
		}
		s.Spec.Inputs = p.Choices()
		r, err := evaluator.Run(t.Context(), s.Spec, nil)
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	p := program.Datalog()
	done, _ := p.Lookup("done")
	goal = Goal{{Relation: done, Args: []datalog.Value{datalog.String("b")}}}
	return run(p.WithChoices(t.Context(), s.Nodes, s.Spec)), run(p.WithScenario(s.Nodes, s.Spec, nil)), goal
}

// Without the list of all faults, a cut is either as good as with it, or makes no claim.
func TestUnlistedFaultsSupportNoClaim(t *testing.T) {
	const (
		once    = `tell("b")@async :- news("a"); news("a")@1; done(N) :- tell(N);`
		inTime  = `tell("b")@async :- news("a"); news("a")@1; done(N) :- tell(N), now(N, T), T < 4;`
		twice   = once + `news("a")@2;`
		retried = once + `tell("b")@async :- now("a", 3), notin acked("a"); acked("a")@async :- tell("b"); persistent acked;`
		spoiled = `fault spoil(N) :- news(N); news("b")@1; done(N) :- news(N), notin spoil(N);`
	)
	for _, c := range []struct {
		settings, rules string
		want            string // the size of the cut with and without the list
		model           string // a part of both descriptions
	}{
		{"async=yes", once, "1 1", "an asynchronous network"},
		{"async=yes", "queue tell;" + once, "1 1", "an asynchronous network"},
		{"async=yes", twice, "2 2 or fewer", "an asynchronous network"},
		{"async=yes", retried, "2 unknown", "an asynchronous network"},
		{"async=reliable", inTime, "1 1", "single messages delayed"},
		{"async=reliable", once, "0 unknown", "single messages delayed"},
		{"loss=no", spoiled, "1 1", "fault spoil at most 1 time"},
		{"loss=no pauses=1 pausable=b", inTime, "1 1", "at most 1 pause"},
		{"loss=no", once + `may other(N) :- news(N);`, "0 0", "no losses"}, // only inputs are unlisted
	} {
		listed, unlisted, goal := listedAndNot(t, "// molly: nodes=a,b eot=7 eff=5 "+c.settings+"\n"+c.rules)
		var sizes []string
		for _, run := range []*eval.Run{listed, unlisted} {
			cut, err := SmallestCut(t.Context(), run, goal, nil)
			size := fmt.Sprint(len(cut.Faults))
			if cut.Unknown || err != nil {
				size = "unknown"
			} else if cut.Inexact {
				size += " or fewer"
			}
			sizes = append(sizes, size)
			if got := run.Spec.DescribeOn(run.Nodes()); !strings.Contains(got, c.model) {
				t.Errorf("%s %s: the failure model is %q, want %q in it", c.settings, c.rules, got, c.model)
			}
		}
		if got := strings.Join(sizes, " "); got != c.want {
			t.Errorf("%s %s: the cuts have the sizes %q, want %q", c.settings, c.rules, got, c.want)
		}
	}
}

func TestUnlistedLossesFalsifyASupport(t *testing.T) {
	_, run, goal := listedAndNot(t, `// molly: nodes=a,b eot=4 eff=3 async=yes
		tell("b")@async :- news("a"); news("a")@1; done(N) :- tell(N);`)
	losses, err := Support{failure.Omit("a", "b", 1)}.Losses(t.Context(), run, goal)
	if len(losses) != 1 || err != nil {
		t.Errorf("losses: %v, error: %v; want that of the only message", losses, err)
	}
}

func TestUnlistedFaultsKeepTheirLimitsInADescription(t *testing.T) {
	listed, unlisted, _ := listedAndNot(t, `// molly: nodes=a,b eot=7 eff=5 loss=no crashes=1 restarts=1 faults=2
		stable persistent done synced by flush;
		fault spoil(N) :- news(N) up to 2 times;
		news(*)@1..; flush(*)@6;
		done(N)@next :- news(N), notin spoil(N);`)
	for _, run := range []*eval.Run{listed, unlisted} {
		got := run.Spec.DescribeOn(run.Nodes())
		for _, want := range []string{"undo unsynced writes", "fault spoil at most 2 times", "2 faults in total"} {
			if !strings.Contains(got, want) {
				t.Errorf("the failure model is %q, want %q in it", got, want)
			}
		}
	}
}
