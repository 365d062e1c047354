package theorem

import (
	"errors"
	"fmt"
	"strings"

	"molly"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
)

// load returns the program of a trial with other constants or roles.
func (t *trial) load(defines []string) (*molly.Program, error) {
	return molly.Sources{Define: defines}.Load(t.ctx, t.path(mainFile))
}

func (t *trial) invariantNames() (names []string) {
	p, err := t.load(nil)
	if err != nil {
		t.fail("the program is invalid: %v", err)
		return nil
	}
	for _, q := range p.Datalog().Invariants() {
		names = append(names, q.Name)
	}
	return names
}

// uncovered counts the passes that no run has checked.
const uncovered = "passes without a covered run"

func (t *trial) addCounterexample(m model, faults []failure.Fault) {
	t.count(counterexamples)
	t.scripts = append(t.scripts, script{"reported", m, faults})
}

// judgeClaims judges each claim on all runs of its program, whichever claim they were drawn for.
func (t *trial) judgeClaims() {
	t.judgeVariant(nil)
	judged := map[string]bool{"": true}
	for _, c := range t.claims {
		if key := variantKey(c.variant()); !judged[key] {
			judged[key] = true
			t.judgeVariant(c.variant())
		}
	}
}

func variantKey(defines []string) string { return strings.Join(defines, " ") }

func (t *trial) judgeVariant(defines []string) {
	p, err := t.load(defines)
	if err != nil {
		t.fail("the program is invalid with %v: %v", defines, err)
		return
	}
	var runs []*run
	if defines == nil {
		runs = t.knownRuns(p.Datalog())
	} else if t.planted != nil { // it is invalid if it needs a node that has left its role
		if r, err := evaluate(t.ctx, p.Datalog(), *t.planted); err == nil {
			runs = append(runs, r)
		}
	}
	var claims []claim
	drawn := map[string]bool{}
	for _, c := range t.claims {
		if variantKey(c.variant()) != variantKey(defines) {
			continue
		}
		claims = append(claims, c)
		if key := fmt.Sprint(c.model); !drawn[key] {
			drawn[key] = true
			runs = append(runs, t.drawRuns(p.Datalog(), c)...)
		}
	}
	for _, c := range claims {
		t.judge(c, runs)
	}
}

func (t *trial) drawRuns(p *datalog.Program, c claim) (runs []*run) {
	for _, s := range scriptsFor(t.ctx, p, c, t.patience, t.random) {
		if r, err := evaluate(t.ctx, p, s); err == nil {
			runs = append(runs, r)
		}
	}
	return runs
}

// knownRuns returns the planted run and the counterexamples. The oracle must see their violations,
// which tests the oracle on every program.
func (t *trial) knownRuns(p *datalog.Program) (runs []*run) {
	for _, s := range t.scripts {
		r, err := evaluate(t.ctx, p, s)
		if err != nil {
			continue
		}
		t.count("counterexamples replayed")
		if !r.violates() {
			t.fail("%v violates no property", r)
		}
		runs = append(runs, r)
	}
	if t.planted == nil {
		return runs
	}
	r, err := evaluate(t.ctx, p, *t.planted)
	if err != nil {
		if !errors.Is(err, meter.ErrExhausted) {
			t.fail("the planted run fails: %v", err)
		}
		return runs
	}
	if t.flawed {
		t.count("planted failures")
	}
	if fails := t.failsForGood(r); fails != t.flawed {
		t.fail("%v has a violation: %v, want %v", r, fails, t.flawed)
	}
	return append(runs, r)
}

// failsForGood reports whether a run refutes every proof without a cap.
func (t *trial) failsForGood(r *run) bool {
	eventually := claim{model: r.model.withBounds(0, 0)}
	w, _ := eventually.windowOf(r, t.patience)
	return eventually.violation(r, w) != ""
}

// judge counts a claim only if it covers a run.
func (t *trial) judge(c claim, runs []*run) {
	covered := 0
	for _, r := range runs {
		w, covers := c.windowOf(r, t.patience)
		if !covers {
			continue
		}
		covered++
		t.count("runs: " + r.origin)
		if c.Caps != "" && r.firstExcess(c.Caps) <= w.last {
			t.count("runs: beyond the cap")
		}
		if problem := c.violation(r, w); problem != "" {
			t.fail("a run contradicts a pass\n  pass: %v\n  run: %v\n  violation: %s", c, r, problem)
			break
		}
	}
	if covered == 0 {
		t.count(uncovered)
		return
	}
	for _, trait := range c.traits() {
		t.count("passes: " + trait)
	}
}
