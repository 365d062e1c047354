package laws

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"molly"
	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/volume"
)

// This file tests the law that no run contradicts a pass without bounds. Its programs have the
// features that make bounds hard to choose: long timers, periods, counters under a timer, open may
// ranges, eff=0, and only one bound.

// timedProgram is a client that pings a server.
type timedProgram struct {
	text   string
	rounds int  // by then, every timer has expired twice
	eot    int  // the given EOT, or 0
	asks   bool // the client starts with an input
	lossy  bool
}

func newTimedProgram(r *rand.Rand) timedProgram {
	period, patience, start := pick(r, 1, 3, 7, 25, 60), pick(r, 2, 5, 22, 40, 300), pick(r, 1, 1, 5)
	late := pick(r, 9, 70, 300)
	directive := pick(r, "", "loss=no", "loss=no", "eff=0", "eff=0 async=reliable", "eff=3", "eot=3 loss=no", "eot=9")
	p := timedProgram{rounds: 3*(period+patience+late) + 20, asks: r.IntN(4) == 0, lossy: !strings.Contains(directive, "no")}
	_, _ = fmt.Sscanf(directive, "eot=%d", &p.eot) // most directives have none
	p.lossy = p.lossy && !strings.Contains(directive, "eff=0")
	wants := fmt.Sprintf("want(client)@%d;", start)
	if p.asks {
		wants = "may want(client)@1..;"
	}
	const ping = "ping(S, C)@async, seq(C, %s)@next :- %s, seq(C, K), server(S)%s;"
	next, every := pick(r, "K + 1", "K + 1", "(K + 1) % 4"), fmt.Sprint(" every ", period)
	p.text = strings.Join([]string{
		"// molly: nodes=c,s " + directive,
		`role client = "c"; role server = "s";`,
		"queue ping; persistent want, got, seq(N, K) key(N) default 0 at client;",
		wants,
		pick(r, fmt.Sprintf(ping, next, "want(C)", every), "tick(C) :- want(C)"+every+";"+fmt.Sprintf(ping, next, "tick(C)", "")),
		"pong(C)@async :- ping(S, C)" + pick(r, "", "", fmt.Sprint(", now(S, T), T < ", late), fmt.Sprint(", now(S, T), T > ", late), ", client(S)") + ";",
		"got(C) :- pong(C);",
		fmt.Sprintf("quiet(C) :- want(C), notin pong(C) after %d;", patience),
		pick(r,
			`never("quiet", C) :- quiet(C);`,
			fmt.Sprintf(`never("old", C) :- got(C) after %d;`, patience),
			fmt.Sprintf(`never("late", C) :- pong(C), now(C, T), T > %d;`, late),
			"pre(C) :- got(C); post(C) :- got(C), notin quiet(C);",
			"pre(C) :- want(C); post(C) :- got(C);",
			"waiting(C) :- want(C), notin got(C); transient waiting;"),
	}, "\n") + "\n"
	return p
}

// passClaim is the scope of a pass.
type passClaim struct {
	eot, eff int
	recovery *int // nil without a proof
}

// claimOf returns nil unless verify passes. If MOLLY_BASELINE names another binary, it asks that one.
func claimOf(t *testing.T, p timedProgram) *passClaim {
	if binary := os.Getenv("MOLLY_BASELINE"); binary != "" {
		file := filepath.Join(t.TempDir(), mainFile)
		if err := os.WriteFile(file, []byte(p.text), 0o600); err != nil {
			t.Fatal(err)
		}
		out, err := exec.Command(binary, "verify", file, "--effort", "1", "--json").Output()
		var result struct {
			Spec   struct{ EOT, EFF int }
			Chosen struct{ Recovery *int }
		}
		if err != nil || json.Unmarshal(out, &result) != nil {
			return nil
		}
		return &passClaim{result.Spec.EOT, result.Spec.EFF, result.Chosen.Recovery}
	}
	source, err := molly.Parse(mainFile, p.text)
	if err != nil {
		t.Fatalf("%v\n%s", err, p.text)
	}
	q, err := source.Choose(t.Context(), molly.Options{}, molly.ChooseOptions{Effort: 1})
	if err != nil {
		t.Fatalf("%v\n%s", err, p.text)
	}
	v, err := q.Verify(t.Context(), molly.Search{DeferWarnings: true})
	if err != nil || !v.Grade().Passes() {
		return nil
	}
	c := &passClaim{eot: v.Spec.EOT, eff: v.Spec.EFF}
	if proof := q.Choice.Proof; proof != nil {
		c.recovery = &proof.Recovery
	}
	return c
}

// contradiction describes a run that violates what a pass claims, or returns "".
func (p timedProgram) contradiction(t *testing.T, c passClaim, r *rand.Rand) string {
	source := must(molly.Parse(mainFile, p.text))
	for attempt := range 4 {
		var faults []failure.Fault
		last := 0 // the time of the last fault or input
		if p.asks {
			faults, last = []failure.Fault{must(failure.ParseFault(`input=want("c")@1`, nil))}, 1
		}
		if attempt > 0 && p.lossy && c.eff > 1 {
			last = 1 + r.IntN(min(c.eff-1, 40))
			for time := max(1, last-r.IntN(8)); time <= last; time++ {
				faults = append(faults, failure.Fault{Kind: failure.Omission, Node: "s", To: "c", Time: time})
			}
		} else if attempt > 0 {
			break
		}
		eot := max(p.rounds, c.eot) + last
		q := must(source.ChooseForRun(t.Context(), molly.Options{EOT: &eot, EFF: new(last + 1)}, 0, faults...))
		run := must(q.Run(t.Context(), must(q.Scenario(must(q.Spec.Inputs.FindAll(faults))...)))).Run
		if problem := p.judge(run, c, last, attempt == 0); problem != "" {
			return fmt.Sprint(problem, " under ", faults)
		}
	}
	return ""
}

// judge reads the invariants from the relations of a run, without the code that verify uses.
func (p timedProgram) judge(run *eval.Run, c passClaim, lastFault int, faultless bool) string {
	holds := func(name string, time int) bool {
		id, found := run.Program().Lookup(name)
		return found && id != datalog.NoRelation && len(run.At(id, time)) > 0
	}
	transient := strings.Contains(p.text, "transient")
	unbounded := c.recovery != nil || (faultless && p.eot == 0)
	for time := 1; time <= run.EOT(); time++ {
		applies := (time == c.eot && !p.asks) || (faultless && time == p.eot) ||
			(c.recovery != nil && time >= lastFault+1+*c.recovery) ||
			(unbounded && time > run.EOT()*2/3) // the violation keeps coming back
		switch {
		case holds("never", time) && (unbounded || time <= c.eot):
			return fmt.Sprint("never holds at time ", time)
		case !transient && applies && holds("pre", time) && !holds("post", time):
			return fmt.Sprint("post fails at time ", time)
		}
	}
	// With a given EFF, a pass leaves out the tuples that appear later, and says so.
	exempt := strings.Contains(p.text, "eff=3") && !holds("waiting", 3)
	if transient && unbounded && !exempt && holds("waiting", run.EOT()) {
		return "waiting is stuck"
	}
	return ""
}

func TestLawNoRunContradictsAPass(t *testing.T) {
	counts := map[string]int{}
	// The first tier skips seed 0, whose program takes the whole effort and does not pass.
	first, end := uint64(volume.Tiered(1, 0, 0)), uint64(volume.Tiered(3, 20, cmp.Or(*programs, 1000)))
	for seed := first; seed < end; seed++ {
		r := rand.New(rand.NewPCG(seed, volume.Seed()))
		p := newTimedProgram(r)
		c := claimOf(t, p)
		if c == nil {
			counts["no pass"]++
			continue
		}
		counts[map[bool]string{true: "proved", false: "certified"}[c.recovery != nil]]++
		if problem := p.contradiction(t, *c, r); problem != "" {
			counts["contradicted"]++
			t.Errorf("verify passes under ⟨%d,%d⟩, but %s\n%s", c.eot, c.eff, problem, p.text)
		}
	}
	t.Log(counts)
	if passes := counts["proved"] + counts["certified"]; 10*passes < passes+counts["no pass"] {
		t.Errorf("fewer than a tenth of the programs pass: %v", counts)
	}
}

func TestNoRunContradictsAPassCanFail(t *testing.T) {
	const stuck = "// molly: nodes=c,s\npersistent want; want(\"c\")@1; got(C) :- want(C), now(C, 0);\n"
	for invariant, want := range map[string]string{
		"never(C) :- want(C) after 20;":                           "never holds at time 21",
		"pre(C) :- want(C); post(C) :- got(C);":                   "post fails at time 4",
		"waiting(C) :- want(C), notin got(C); transient waiting;": "waiting is stuck",
	} {
		p := timedProgram{text: stuck + invariant, rounds: 60}
		if got := p.contradiction(t, passClaim{eot: 4, eff: 2}, nil); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %q, want %q", invariant, got, want)
		}
	}
}
