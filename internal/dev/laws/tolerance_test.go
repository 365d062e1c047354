package laws

import (
	"math"
	"strings"
	"testing"

	"molly"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
)

func TestLawTolerance(t *testing.T) {
	tier.Second(t, "proves a table for each program")
	law := Tolerance()
	if volume.Reduced() { // a few tables take minutes
		law = tolerated(3*meter.Second, func(*molly.Tolerance) {})
	}
	law.Test(t, *firstSeed, *programs)
}

func TestToleranceLawCanFail(t *testing.T) {
	tier.Slow(t, "its law is slow too")
	p := programOf(failure.Spec{EOT: 4, EFF: 3, NoLoss: true}, `start("a")@1`, detectors[3], `never(N) :- bad(N)`)
	for kind, edit := range map[string]func(*molly.ToleranceRow){
		"wrong failure model": func(row *molly.ToleranceRow) { row.Spec.Twice = false },
		"witness exceeds its row": func(row *molly.ToleranceRow) {
			row.Assumption = "delay ≤ 2"
			row.Safety.Scenario = failure.Scenario{{Kind: failure.Hold, D: 3}}
		},
		"prove disagrees":  func(row *molly.ToleranceRow) { row.Safety.Verdict = molly.ToleranceProved },
		"verify disagrees": func(row *molly.ToleranceRow) { row.Safety.Verdict = molly.ToleranceCertified },
	} {
		law := tolerated(math.MaxInt64, func(table *molly.Tolerance) { edit(table.Row("duplication")) })
		if found := law.try(newLoader(t.Context()), p, 0).violations; len(found) == 0 || found[0].kind != kind {
			t.Errorf("the law misses %q", kind)
		}
	}
}

// detectors are protocols in which few kinds of faults derive bad("b"). They begin at time 4.
var detectors = []string{
	// Two messages of one round are both missing.
	`one("b")@async, two("b")@async :- start(_N)
	bad(N) :- now(N, 5), N == "b", notin one(N), notin two(N)`,
	// A message never arrives.
	`persistent one
	one("b")@async :- start(_N)
	bad(N) :- now(N, 8), N == "b", notin one(N)`,
	// A message overtakes another.
	`persistent got
	one("b")@async, later(N)@next :- start(N)
	two("b")@async :- later(_N)
	got(N, 1)@next :- one(N)
	got(N, 2)@next :- two(N)
	bad(N) :- one(N), got(N, 2), notin got(N, 1)`,
	// A message arrives twice.
	`persistent got
	one("b")@async :- start(_N)
	got(N)@next :- one(N)
	bad(N) :- one(N), got(N)`,
	// Messages of two rounds are both late, which takes one delay on a FIFO link.
	`one("b")@async, later(N)@next :- start(N)
	two("b")@async :- later(_N)
	bad(N) :- one(N), two(N), now(N, 7)`,
}

// Random programs rarely fail only after their bounds, and only under one kind of fault. These do, so
// a proof that a row takes from the wrong row is false.
func TestToleranceOfLateViolations(t *testing.T) {
	tier.Slow(t, "proves a table for each program")
	invariants := []string{
		`never("late", N) :- bad(N), notin exempt(N)`,
		`pre("late", N) :- member(N, N), notin exempt(N)
		post("late", N) :- member(N, N), notin bad(N)`,
		// A loss breaks progress within the bounds, which keeps its row out of the combination.
		`never("late", N) :- bad(N), notin exempt(N)
		persistent greeted
		greeted("b")@async :- boot("a"), now("a", 1)
		pre("greeting", "b") :- member("b", "b"), notin exempt("b")
		post("greeting", N) :- greeted(N)`,
	}
	models := []failure.Spec{
		{NoLoss: true},
		{NoLoss: true, MaxFaults: 1},
		{NoLoss: true, MaxFaults: 1, Delay: 2, FIFO: true},
	}
	const common = `start("a")@4
		exempt(N) :- member(N, N), outage(N, _, _, _)
		exempt(N) :- member(N, N), crash(N, _, _)
		ghost stalled
		stalled(N) :- paused(N)
		exempt(N) :- member(N, N), stalled(_)`
	var all []*program
	for _, rules := range detectors {
		for _, invariant := range invariants {
			for _, spec := range models {
				spec.EOT, spec.EFF, spec.Crashable = 3, 2, "a"
				all = append(all, programOf(spec, common, rules, invariant))
			}
		}
	}
	for _, p := range all {
		trial := Tolerance().try(newLoader(t.Context()), p, 0)
		for _, v := range trial.violations {
			t.Errorf("%s: %s\n%v", v.kind, v.detail, p.files())
		}
		if len(trial.cases) == 0 {
			t.Errorf("nothing was decided for\n%v", p.files())
		}
	}
}

// programOf returns a program on the nodes a and b, with a clause for each line of the texts.
func programOf(spec failure.Spec, texts ...string) *program {
	p := &program{spec: spec, nodes: []string{"a", "b"}}
	for line := range strings.Lines(strings.Join(texts, "\n")) {
		head, body, isRule := strings.Cut(strings.TrimSpace(line), " :- ")
		c := clause{head: head}
		if isRule {
			c.premises = []string{body}
		}
		p.clauses = append(p.clauses, c)
	}
	return p
}
