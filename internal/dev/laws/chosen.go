package laws

import (
	"context"
	"regexp"
	"slices"

	"molly"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/verify"
	"molly/verify/prove"
)

// ChosenBounds is the law that the answer for a program without bounds agrees with verify on a grid of
// explicit bounds.
func ChosenBounds() Law { return chosenBounds(func(*molly.Choice) {}) }

const (
	// choiceWork limits the search for one program, because tiny programs reach large bounds quickly.
	choiceWork = meter.Second / 5
	gridEFF    = 4
	muchLonger = 30 // rounds
)

// chosenBounds applies edit to each answer.
func chosenBounds(edit func(*molly.Choice)) Law {
	check := func(t *trial) {
		if t.load(t.program) == nil {
			return
		}
		f := t.files()
		open := pick(t.Rand, `e(ot|ff)=\d+`, `e(ot|ff)=\d+`, `e(ot|ff)=\d+`, `eot=\d+`, `eff=\d+`)
		f[mainFile] = regexp.MustCompile(open).ReplaceAllString(f[mainFile], "")
		limited, cancel := meter.WithLimit(t.ctx, choiceWork)
		defer cancel()
		source := must(t.read(f))
		q := must(source.Choose(limited, molly.Options{}, molly.ChooseOptions{}))
		edit(q.Choice)
		g := grid{t, source, q}
		g.checkResults()
		switch v := q.Choice.Verdict; {
		case timedProof(q.Choice) != nil:
			t.checked("proved")
			g.checkProof()
		case v.Kind == verify.Counterexample:
			t.checked("counterexample")
			g.checkCounterexample()
		case v.Kind == verify.Certified && v.HasBounds(): // also with a proof that has no recovery time
			t.checked("certified")
			g.checkCertified()
		default:
			t.checked("unknown") // it claims nothing about any bounds
		}
	}
	return Law{check: check, share: 0.5, sample: 12, decides: 0.9, evidence: []string{"proved", "counterexample"}}
}

// grid compares the answer of chosen with searches under explicit bounds.
type grid struct {
	*trial
	source *molly.Program
	chosen *molly.Question
}

// under returns the problem with other bounds, or nil if it is too large.
func (g grid) under(eot, eff, crashUntil int) *molly.Question {
	spec := g.chosen.Spec
	spec.EOT, spec.EFF, spec.CrashUntil = eot, eff, crashUntil
	q, err := must(g.source.Question(molly.Options{EOT: new(1), EFF: new(0)})).Under(context.Background(), spec)
	if tooLarge(err) {
		return nil
	}
	return must(q, err)
}

// violation returns the minimal counterexample of a problem, or nil.
func (g grid) violation(q *molly.Question) *verify.Finding {
	if q == nil {
		return nil
	}
	if v := must(q.Verify(g.ctx, molly.Search{})); len(v.Findings) > 0 {
		return &v.Findings[0]
	}
	return nil
}

func (g grid) final(f *verify.Finding) bool {
	return f != nil && slices.ContainsFunc(f.Violated, func(v verify.Violation) bool { return v.Final(g.source.Datalog()) })
}

// effs lists the EFFs of the grid that the answer is about.
func (g grid) effs() []int {
	if given := g.source.Settings().EFF; given != nil {
		return []int{max(*given, 1)}
	}
	return []int{1, 2, 3, gridEFF}
}

func (g grid) checkProof() {
	choice := g.chosen.Choice
	for _, eff := range g.effs() {
		crashUntil := g.spec.CrashUntil
		if choice.Settled {
			crashUntil = eff
		}
		for _, slack := range []int{choice.WholeProof().Recovery, choice.WholeProof().Recovery + 2} {
			if q := g.under(eff+slack, eff, crashUntil); g.violation(q) != nil {
				g.fail("false proof", "there is a counterexample under %v", q.Spec)
			}
		}
		if q := g.under(eff+3, eff, g.spec.CrashUntil); g.final(g.violation(q)) {
			g.fail("false proof", "a violation under %v is final", q.Spec)
		}
	}
}

func (g grid) checkCertified() {
	reached := g.chosen.Spec
	if reached.EOT <= muchLonger && g.violation(g.under(reached.EOT, reached.EFF, reached.CrashUntil)) != nil {
		g.fail("false pass", "there is a counterexample under %v", reached)
	}
	for _, eff := range g.effs() {
		if eff <= reached.EFF && g.final(g.violation(g.under(min(eff+3, max(reached.EFF, eff)), eff, reached.CrashUntil))) {
			g.fail("false pass", "%v is certified, but EFF %d has a final violation", reached, eff)
		}
	}
}

// checkResults compares the result of each invariant with a direct search under its bounds.
func (g grid) checkResults() {
	for _, r := range g.chosen.Choice.Coverage().Results {
		if r.Bounds.EOT == 0 || r.Bounds.EOT > muchLonger {
			continue
		}
		o := verify.Options{Spec: r.Bounds, Nodes: g.chosen.Nodes, Properties: true}
		v, err := decide.Verify(g.ctx, decide.Given(must(g.source.Datalog().Select(r.Name)), o))
		switch {
		case tooLarge(err):
		case err != nil || v.Kind != verify.Certified:
			g.fail("false result", "%s is not certified under %v: %v", r.Name, r.Bounds, err)
		case r.Strength == decide.Certified && len(v.PropertiesWith(verify.StatusVacuous)) > 0:
			g.fail("false result", "%s is vacuous under %v", r.Name, r.Bounds)
		}
	}
}

func (g grid) checkCounterexample() {
	spec, v := g.chosen.Spec, g.chosen.Choice.Verdict
	direct := g.violation(g.under(spec.EOT, spec.EFF, spec.CrashUntil))
	if direct == nil || (v.Complete && direct.Scenario.String() != v.Findings[0].Scenario.String()) {
		g.fail("irreproducible counterexample", "verify under %v does not find it", spec)
		return
	}
	if g.chosen.Choice.Loops {
		return
	}
	for extra := range 6 { // a violation can come and go
		q := g.under(spec.EOT+muchLonger+extra, spec.EFF, spec.CrashUntil)
		if q == nil || len(must(q.Run(g.ctx, must(q.Spec.Inputs.FindAll(v.Findings[0].Scenario)))).Violated) > 0 {
			return
		}
	}
	g.fail("run ends too early", "%v under %v disappears in a longer run", v.Findings[0].Scenario, spec)
}

// timedProof returns the proof of an answer if that has a recovery time, and so implies results for given bounds.
func timedProof(a *molly.Choice) *prove.Result {
	if proof := a.WholeProof(); proof != nil && proof.Recovery != prove.UnknownRecovery {
		return proof
	}
	return nil
}
