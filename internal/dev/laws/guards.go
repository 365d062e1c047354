package laws

import (
	"regexp"
	"strings"

	"molly"
	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide/mutate"
	"molly/verify"
	"molly/verify/coverage"
)

// Guards is the law that each guard that coverage has decided agrees with verify --without, under the user's own bounds,
// and that the spec as written survives each attack.
func Guards() Law { return guarded(func(*coverage.Mutant) {}) }

// guarded checks the mutants after a test has had the chance to falsify them.
func guarded(falsify func(*coverage.Mutant)) Law {
	check := func(t *trial) {
		p, s := t.certifiedPart()
		if s == nil {
			return
		}
		f := p.files()
		open := pick(t.Rand, `e(ot|ff)=\d+`, `e(ot|ff)=\d+`, `e(ot|ff)=\d+`, `eot=\d+`, `eff=\d+`, `^$`)
		f[mainFile] = regexp.MustCompile(open).ReplaceAllString(f[mainFile], "")
		// Most random programs have doubts, with which no guard would be needless.
		written := must(t.read(f, dedalus.AcceptPrefix+strings.Join(dedalus.DoubtCodes(), ",")))
		q, err := written.Choose(t.ctx, molly.Options{}, coverage.Choosing(1))
		if err != nil { // a longer run can overflow
			return
		}
		for _, m := range must(q.Coverage(t.ctx, coverage.Options{Effort: 1, ExtraRounds: -1})).Mutants {
			falsify(m)
			if m.Guard != "" && (m.Status == coverage.Violates || m.Status.Survived()) {
				t.checkGuard(written, m)
			}
		}
	}
	return Law{check: check, share: 0.02, sample: 6, decides: 0.1, evidence: []string{"attack", "needless"}}
}

// checkGuard compares the status of a guard with a search of its own.
func (t *trial) checkGuard(written *molly.Program, m *coverage.Mutant) {
	without := *written
	var err error
	if without.Program, _, err = mutate.Without(t.ctx, written.Program, m.Selector); err != nil {
		return // the same text can occur twice on a line
	}
	q := must(without.Choose(t.ctx, molly.Options{}, molly.ChooseOptions{Work: meter.Second}))
	v := must(q.Verify(t.ctx, molly.Search{}))
	if m.Status.Survived() {
		t.checked("needless")
		if !v.Grade().Passes() {
			t.fail("false needless guard", "coverage does not need %s, but %s", m.Selector, v.Describe("the mutant"))
		}
		return
	}
	t.checked("attack")
	if v.Kind != verify.Counterexample {
		t.fail("false attack", "coverage has an attack on %s, but %s", m.Selector, v.Describe("the mutant"))
		return
	}
	alone := &without
	if len(without.Datalog().Invariants()) > 1 {
		alone = must(without.Select(m.Names[0]))
	}
	if x, err := t.replayAttack(alone, m, m.Spec.EOT); err != nil || len(x.Violated) == 0 {
		t.fail("false scenario", "without %s, %v under %v does not violate %q: %v", m.Selector, m.Scenario, m.Spec, m.Names[0], err)
	}
	eot := m.Spec.EOT
	if written.Settings().EOT == nil {
		eot += muchLonger // the spec may still be recovering when the attack ends
	}
	if x, err := t.replayAttack(written, m, eot); err == nil && len(x.Violated) > 0 { // it may not offer an input
		t.fail("attack on the spec", "the spec as written fails with %v under %v, like that without %s", m.Scenario, m.Spec, m.Selector)
	}
}

// replayAttack runs the scenario of an attack as the printed command does.
func (t *trial) replayAttack(p *molly.Program, m *coverage.Mutant, eot int) (*molly.Execution, error) {
	o := molly.Options{}.With(dedalus.SettingsOf(m.Spec, nil))
	o.EOT = &eot
	q, err := p.ChooseForRun(t.ctx, o, 0, m.Scenario...)
	if err != nil {
		return nil, err
	}
	q, faults, err := q.Allowing(m.Scenario)
	if err != nil {
		return nil, err
	}
	return q.Run(t.ctx, failure.NewScenario(faults...))
}
