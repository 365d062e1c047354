package conclusion

import (
	"context"
	"errors"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/explain/routes"
	"molly/internal/explain/story"
	"molly/internal/explain/support"
	"molly/verify"
	"molly/verify/prove"
)

const (
	// routesWork limits the search for routes under all bounds together.
	routesWork = 3 * meter.Second
	// proofEffort is that of one attempt to prove that the routes suffice, and proofsWork that of all.
	proofEffort = 1
	proofsWork  = 2 * meter.Second

	maxWidenings = 4
	// The first bounds let faults hit a request, its reply and a retry. All then has time to happen twice.
	leastHorizon, leastRecovery = 4, 6
)

// FreeRun returns the failure-free run under some bounds, of a program that lists all inputs.
type FreeRun func(ctx context.Context, bounds failure.Spec) (*eval.Run, error)

// widening has the bounds of one search for routes.
type widening struct {
	*Conclusion
	horizon  int // faults occur before this round
	recovery int // the rounds that follow it
}

// FindRoutes chooses a tuple of post, and bounds under which faults can hit each of its routes and the
// runs have time to recover. The figure of the conclusion then draws these routes. It returns nil if no
// run reaches such a tuple, or if the spec is too large. It fails only with a *verify.InternalError.
func FindRoutes(ctx context.Context, c *Conclusion, free FreeRun) (best *routes.Result, _ error) {
	searching, cancel := meter.WithLimit(ctx, routesWork)
	defer cancel()
	proofs := meter.NewBudget(proofsWork)
	w := newWidening(c)
	if w.bounds().EOT == 0 { // the search ended before it had any
		return nil, nil
	}
	for range maxWidenings + 1 {
		found, err := w.find(searching, free)
		if errors.Is(err, routes.ErrUnreached) && w.openEOT() {
			w.horizon, w.recovery = w.horizon+w.recovery/2, w.recovery+w.recovery/2
			continue
		}
		if errors.As(err, new(*verify.InternalError)) {
			return nil, err
		}
		if err != nil || (!found.Complete && best != nil && len(found.Routes) <= len(best.Routes)) {
			break
		}
		best = found
		if !found.Complete || !w.widen(ctx, found, proofs) {
			c.verdict.Routes = best
			return best, nil
		}
	}
	if best != nil { // it has asked for larger bounds
		best.Complete = false
	}
	c.verdict.Routes = best
	return best, nil
}

// StartFrom makes [FindRoutes] choose bounds that are at least as large as those of a failure model.
func StartFrom(c *Conclusion, least failure.Spec) { c.least = least }

// Require makes [FindRoutes] search for the tuple of post with some arguments.
func Require(c *Conclusion, post []datalog.Value) { c.post = post }

// ChoseBounds reports whether the user has left EOT or EFF to Molly.
func ChoseBounds(c *Conclusion) bool {
	return c.answer != nil && (c.answer.Asked.OpenEOT || c.answer.Asked.OpenEFF)
}

func newWidening(c *Conclusion) *widening {
	w := &widening{Conclusion: c, horizon: leastHorizon, recovery: leastRecovery}
	w.horizon = max(w.horizon, c.least.EFF, c.least.CrashUntil)
	w.recovery = max(w.recovery, c.least.EOT-w.horizon)
	if proof := c.answer.WholeProof(); proof != nil && proof.Recovery != prove.UnknownRecovery {
		w.recovery = max(w.recovery, proof.Recovery+2)
	}
	if run := c.verdict.Counterexample; run != nil {
		w.horizon = max(w.horizon, horizonOf(run.Scenario))
	}
	return w
}

// horizonOf returns the first round after all faults and inputs of a scenario.
func horizonOf(scenario failure.Scenario) (round int) {
	for _, f := range scenario {
		round = max(round, f.Time+1, f.Until)
	}
	return round
}

func (c *Conclusion) openEOT() bool { return c.answer != nil && c.answer.Asked.OpenEOT }

// bounds keeps those that the user has given.
func (w *widening) bounds() failure.Spec {
	if !w.openEOT() {
		return w.verdict.Bounds
	}
	spec := w.answer.Asked.Spec
	if w.answer.Asked.OpenEFF {
		spec.EFF = w.horizon
	}
	spec.EOT = min(max(w.horizon, spec.EFF)+w.recovery, dedalus.LargestEOT)
	spec.EFF = min(spec.EFF, spec.EOT)
	if spec.Crashes > 0 && spec.CrashUntil == 0 {
		spec.CrashUntil = min(max(w.horizon, spec.EFF), spec.EOT)
	}
	return spec
}

func (w *widening) find(ctx context.Context, free FreeRun) (*routes.Result, error) {
	run, err := free(ctx, w.bounds())
	if err != nil {
		return nil, err
	}
	problem := routes.Problem{Run: run, AnyInputs: true, Simplest: true, Derive: story.Derivation(ctx)}
	post := w.post
	if missing, isPost := w.verdict.MissingPost(); isPost && post == nil {
		post = missing.Args
	}
	if p := run.Program(); post != nil && len(post) == p.Relations[p.Post].Arity() {
		problem.Goal = support.Goal{{Relation: p.Post, Args: post, Time: run.EOT()}}
		problem.Fewer = w.verdict.Fewer(problem.Goal)
	}
	return routes.Find(ctx, problem)
}

// widen raises the bounds if they may hide a route, and reports whether it has.
func (w *widening) widen(ctx context.Context, found *routes.Result, proofs *meter.Budget) bool {
	passes := w.verdict.Pass != ""
	// Only a short run explains a miss in a spec that passes, or with fewer faults than refute it.
	recovers := passes || (found.Fewer > 0 && w.verdict.Counterexample.Scenario.Size() > 0)
	switch {
	case !w.openEOT():
		return false
	case found.Missed && recovers:
		w.recovery *= 2
		return true
	case found.Last() >= w.horizon:
		w.horizon = found.Last() + 1
		return true
	}
	return passes && w.widenByVerifying(ctx, found, proofs)
}

// widenByVerifying verifies the program that has only the routes. Early faults may never exhaust a route
// that retries, so only a counterexample of that program shows that a fallback exists.
func (w *widening) widenByVerifying(ctx context.Context, found *routes.Result, proofs *meter.Budget) bool {
	asked := w.answer.Asked
	program, err := found.Weakened(asked.Program)
	if err != nil {
		return false
	}
	problem := decide.Problem{Program: program, Options: asked.Options, OpenEOT: true, OpenEFF: asked.OpenEFF}
	problem.Progress = nil
	ctx, cancel := proofs.Limit(ctx)
	defer cancel()
	answer, err := decide.Decide(ctx, problem, decide.Options{Recovery: decide.BriefRecovery, Effort: proofEffort})
	if err != nil {
		return false
	}
	v := answer.Verdict
	if len(v.Findings) == 0 {
		found.AnyLength = answer.WholeProof() != nil && !v.Vacuous
		return false
	}
	before := *w
	w.horizon = max(w.horizon, horizonOf(v.Findings[0].Scenario))
	w.recovery = max(w.recovery, v.Spec.EOT-w.horizon)
	return *w != before
}
