package laws

import (
	"errors"
	"slices"

	"molly"
	"molly/failure"
	"molly/internal/proof/trusted/certify"
	"molly/sweep"
	"molly/verify"
)

// OneAnswer is the law that a result which Molly derives from another equals that of a direct verify:
// each cell of a sweep, each entry in a list of invariants, and each request that a certificate covers.
// [Tolerance] and [Strategies] are the other parts of this law.
func OneAnswer() Law { return oneAnswer(func(*verify.Verdict) {}) }

// oneAnswer applies edit to the verdict of each direct search.
func oneAnswer(edit func(*verify.Verdict)) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		a := &answers{trial: t, own: s, source: must(t.read(t.files())), edit: edit}
		verdict := must(s.Verify(t.ctx, molly.Search{}))
		a.checkList(verdict)
		a.checkCertificate(verdict)
		a.checkAsync(verdict)
		a.checkSweep()
	}
	return Law{
		check:    check,
		favored:  transientForm,
		share:    0.25,
		sample:   12,
		decides:  0.9,
		evidence: []string{"implied cell", "listed invariant", "covered request", "rejected request"},
	}
}

// answers compares the derived results for one program with direct ones.
type answers struct {
	*trial
	own    *subject
	source *molly.Program
	edit   func(*verify.Verdict)
}

func (a *answers) direct(p *molly.Program, o molly.Options) *verify.Verdict {
	v := must(must(p.Choose(a.ctx, o, molly.ChooseOptions{})).Verify(a.ctx, molly.Search{}))
	a.edit(v)
	return v
}

func boundsOf(spec failure.Spec) molly.Options {
	return molly.Options{
		EOT: &spec.EOT, EFF: &spec.EFF,
		Crashes: &spec.Crashes, Restarts: &spec.Restarts, CrashUntil: &spec.CrashUntil,
	}
}

func (a *answers) checkList(verdict *verify.Verdict) {
	for _, q := range verdict.PropertiesWith(verify.StatusHolds, verify.StatusViolated, verify.StatusVacuous) {
		alone := a.direct(must(a.source.Select(q.Name)), molly.Options{})
		a.checked("listed invariant")
		if (alone.Kind == verify.Counterexample) != (q.Status == verify.StatusViolated) ||
			(alone.Vacuous && q.Status == verify.StatusHolds) {
			a.fail("wrong entry in the list", "%s is listed as %s, but alone it is %s", q.Name, q.Status, alone.Describe(mainFile))
		}
	}
}

func (a *answers) checkCertificate(verdict *verify.Verdict) {
	c, err := a.own.Certify(a.ctx, verdict)
	if _, large := errors.AsType[*certify.SizeError](err); large {
		return
	}
	for eff := 1; eff <= a.spec.EOT; eff++ {
		request := molly.Options{EFF: &eff}
		if a.source.CertificateAnswers(must(c, err), request) != nil {
			a.checked("rejected request")
		} else if eff != a.spec.EFF {
			a.checked("covered request")
			if v := a.direct(a.source, request); v.Kind != verdict.Kind {
				a.fail("wrong certificate", "it claims %s for EFF %d, but verify gives %s", verdict.Kind, eff, v.Kind)
			}
		}
	}
}

// checkAsync replaces a reliable network as the flag --async does.
func (a *answers) checkAsync(verdict *verify.Verdict) {
	if !a.spec.Reliable || a.spec.FIFO || verdict.Kind != verify.Counterexample || a.spec.EFF == a.spec.EOT {
		return
	}
	a.checked("replaced network")
	if v := a.direct(a.source, molly.Options{Async: new(true)}); v.Kind != verify.Counterexample {
		a.fail("--async removes a counterexample", "%v is certified", v.Spec)
	}
}

func (a *answers) checkSweep() {
	largest := a.spec
	largest.EFF = largest.EOT
	q, err := a.source.Question(boundsOf(largest))
	if tooLarge(err) {
		return
	}
	s := must(must(q, err).Sweep(sweep.Options{}))
	var last sweep.Row
	must(0, s.Grid(a.ctx, func(row sweep.Row) { last = row }))
	for _, c := range slices.Concat(last.Cells...) {
		if c.From != nil {
			a.checked("implied cell")
		}
		v := a.direct(a.source, boundsOf(c.Spec))
		// A sweep does not decide single invariants, which can show more never rules to be vacuous.
		vacuous := v.Vacuous && (q.Datalog().HasInvariant() || c.Vacuous)
		if string(c.Answer) != string(v.Kind) || (c.Vacuous != vacuous && !v.OnlyClaims) {
			a.fail("wrong cell", "%v is %s (vacuous: %t), but verify gives %s", c.Spec, c.Answer, c.Vacuous, v.Describe(mainFile))
		}
	}
	if path := s.Path(a.ctx, a.spec.Crashes, nil); path.Ending == sweep.NoGoodRun && path.Largest != nil {
		a.fail("wrong ending", "there is nothing to sweep, but %v is certified", path.Largest.Spec)
	}
}
