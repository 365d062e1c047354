package decide

import (
	"context"
	"errors"
	"fmt"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/numeral"
	"molly/internal/proof/trusted/certify"
	"molly/verify"
	"molly/verify/prove"
)

// A search of an edited spec takes as long as the first one, but the evidence for the previous version can be
// checked at once. That result is only preliminary. No search reads it, so a verdict never depends on history.

// recheckWork limits each check of earlier evidence, because the search waits for it.
const recheckWork = meter.Second

// History has the evidence for earlier versions of a spec. The zero value has none.
type History struct {
	run     *Run          // the latest counterexample
	flawed  Problem       // that of run
	refuted bool          // the latest verdict is that counterexample
	lemmas  *prove.Result // the latest proof by lemmas
}

// After returns the history with the verdict on a problem. The answer is nil if both bounds were given.
func (h History) After(p Problem, v *verify.Verdict, a *Answer) History {
	h.refuted = len(v.Findings) > 0
	if h.refuted {
		h.run, h.flawed = &Run{Spec: v.Spec, Faults: v.Findings[0].Scenario}, p
	}
	if proof := a.WholeProof(); proof.ByLemmas() {
		h.lemmas = proof
	}
	return h
}

// Recheck describes what the earlier evidence shows about a new version, which needs its Source. It returns ""
// if that is nothing.
//
// Evidence that no longer holds is mentioned only if it was the latest. So an edit that is undone gets its
// earlier result, and a flaw that was fixed long ago is not mentioned again.
func (h History) Recheck(ctx context.Context, p Problem) string {
	var replayed, proved string
	var holds bool
	if h.run != nil {
		if replayed, holds = h.replay(ctx, p); holds {
			return replayed
		}
	}
	if h.lemmas != nil {
		if proved, holds = h.checkLemmas(ctx, p); holds {
			return proved
		}
	}
	if h.refuted {
		return replayed
	}
	return proved
}

// replay follows the counterexample beyond its end, because a fix can need more rounds to recover.
func (h History) replay(ctx context.Context, p Problem) (result string, fails bool) {
	const subject = "the previous counterexample "
	ctx, cancel := meter.WithLimit(ctx, recheckWork)
	defer cancel()
	s, run := newSetup(p), *h.run
	run.Spec = s.boundsLike(run.Spec)
	prepared, err := p.prepare(run.Spec, run.Faults)
	if err != nil || prepared.scenario.Admissible(prepared.spec, p.Nodes) != nil {
		return subject + "is no longer possible", false
	}
	if p.OpenEOT { // a violation that lasts only while inputs keep coming needs them in the longer run too
		if looping, lasts := Perpetuate(ctx, h.flawed, *h.run, p); lasts {
			run.loop = looping.loop
		}
	}
	shown, fails, err := Judge(ctx, s.Problem, run)
	if !fails {
		if err != nil && !HoldsSoFar(err) {
			return "", false // the search reports an error in the program
		}
		return subject + "no longer violates an invariant", false
	}
	violated, _, _ := p.judge(context.WithoutCancel(ctx), shown.Spec, shown.Faults)
	if violated == nil {
		return "", false
	}
	property, length := ViolatedProperty(p.Program, violated), numeral.Count(shown.Spec.EOT, "round")
	return fmt.Sprintf("%sviolates %s in %s", subject, property, length), true
}

// boundsLike returns the failure model of the problem, with the open bounds of another version.
func (s *setup) boundsLike(other failure.Spec) failure.Spec {
	spec := s.Spec
	if s.OpenEFF {
		spec.EFF = other.EFF
	}
	if s.OpenEOT {
		spec.EOT = max(other.EOT, spec.EFF)
	} else {
		spec.EFF = min(spec.EFF, spec.EOT)
	}
	if s.settled {
		spec.CrashUntil = min(other.CrashUntil, spec.EOT)
	}
	return spec
}

// checkLemmas checks the lemmas as if they came from a certificate for the new version.
func (h History) checkLemmas(ctx context.Context, p Problem) (result string, holds bool) {
	if !p.IsOpen() {
		return "", false
	}
	ctx, cancel := meter.WithLimit(ctx, recheckWork)
	defer cancel()
	s, proof := newSetup(p), *h.lemmas
	proof.Options = s.proofOptions(s.Program, prove.Options{Settle: s.settled})
	switch err := proof.Certificate(p.Source).Check(ctx, p.Source); {
	case err == nil:
		return "the previous lemmas prove the invariants", true
	case errors.As(err, new(*certify.InvalidError)):
		return "the previous lemmas are no longer a proof, but other lemmas may be", false
	}
	return "", false
}

// ProblemOf is like [Open], but also returns a problem if both bounds are set.
func ProblemOf(p *dedalus.Program, given dedalus.Settings) (Problem, error) {
	if open, err := Open(p, given); err != nil {
		return Problem{}, err
	} else if open != nil {
		return *open, nil
	}
	s, err := p.UnlistedSetting(given)
	return Problem{Program: p.Datalog(), Source: p, Spec: s.Spec, Nodes: s.Nodes}, err
}
