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
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
)

// This file tests the law that no run contradicts a pass without bounds.

type timedProgram randprog.TimedProgram

// passClaim is the scope of a pass.
type passClaim struct {
	eot, eff int
	recovery *int // nil without a proof
}

// claimOf returns nil unless verify passes. If MOLLY_BASELINE names another binary, it asks that one.
func claimOf(t *testing.T, p timedProgram) *passClaim {
	if binary := os.Getenv("MOLLY_BASELINE"); binary != "" {
		file := filepath.Join(t.TempDir(), mainFile)
		if err := os.WriteFile(file, []byte(p.Source), 0o600); err != nil {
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
	source, err := molly.Parse(mainFile, randprog.IgnoringDoubts(p.Source))
	if err != nil {
		t.Fatalf("%v\n%s", err, p.Source)
	}
	q, err := source.Choose(t.Context(), molly.Options{}, molly.ChooseOptions{Effort: 1})
	if err != nil {
		t.Fatalf("%v\n%s", err, p.Source)
	}
	v, err := q.Verify(t.Context(), molly.Search{})
	if err != nil || !v.UnderItsBounds().Grade().Passes() { // the row of the certified bounds is a claim too
		return nil
	}
	c := &passClaim{eot: v.Spec.EOT, eff: v.Spec.EFF}
	if proof := timedProof(q.Choice); proof != nil {
		c.recovery = &proof.Recovery
	}
	return c
}

// contradiction describes a run that violates what a pass claims, or returns "".
func (p timedProgram) contradiction(t *testing.T, c passClaim, r *rand.Rand) string {
	source := must(molly.Parse(mainFile, p.Source))
	for attempt := range 4 {
		var faults []failure.Fault
		last := 0 // the time of the last fault or input
		if p.Asks {
			faults, last = []failure.Fault{must(failure.ParseFault(`input=want("c")@1`, nil))}, 1
		}
		if attempt > 0 && p.Lossy && c.eff > 1 {
			last = 1 + r.IntN(min(c.eff-1, 40))
			for time := max(1, last-r.IntN(8)); time <= last; time++ {
				faults = append(faults, failure.Fault{Kind: failure.Omission, Node: "s", To: "c", Time: time})
			}
		} else if attempt > 0 {
			break
		}
		eot := max(p.Rounds, c.eot) + last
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
	transient := strings.Contains(p.Source, "transient")
	unbounded := c.recovery != nil || (faultless && p.EOT == 0)
	for time := 1; time <= run.EOT(); time++ {
		applies := (time == c.eot && !p.Asks) || (faultless && time == p.EOT) ||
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
	exempt := strings.Contains(p.Source, "eff=3") && !holds("waiting", 3)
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
		p := timedProgram(randprog.Timed(r))
		c := claimOf(t, p)
		if c == nil {
			counts["no pass"]++
			continue
		}
		counts[map[bool]string{true: "proved", false: "certified"}[c.recovery != nil]]++
		if problem := p.contradiction(t, *c, r); problem != "" {
			counts["contradicted"]++
			t.Errorf("verify passes under ⟨%d,%d⟩, but %s\n%s", c.eot, c.eff, problem, p.Source)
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
		p := timedProgram{Source: stuck + invariant, Rounds: 60}
		if got := p.contradiction(t, passClaim{eot: 4, eff: 2}, nil); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %q, want %q", invariant, got, want)
		}
	}
}
