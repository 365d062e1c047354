package decide

import (
	"cmp"

	"molly/internal/base/meter"
	"molly/verify"
	"molly/verify/prove"
)

// No answer of this package is a pass before package doubt has settled it. This file has what that needs.

// withheld marks the doubts of an answer, which may be nil, as pending.
func withheld(a *Answer) *Answer {
	if a == nil {
		return nil
	}
	if a.Verdict != nil && a.Verdict.Kind == verify.Certified {
		a.Verdict.Doubts = verify.Pending()
	}
	if proof := cmp.Or(a.Attempt, a.WholeProof()); proof != nil && proof.Verdict == prove.Proved {
		proof.Doubts = verify.Pending()
	}
	return a
}

// Bounded returns the problem under the bounds of the verdict, as from [Given].
func (a *Answer) Bounded() Problem {
	p := a.Asked
	if p.IsOpen() {
		spec := a.RunBounds()
		spec.Inputs = nil
		p = Given(p.Program, p.options(spec))
		p.Strategy = verify.Symbolic
	}
	if a.Verdict.Strategy == verify.Classes { // the symbolic search has lost the race
		p.Strategy = verify.Classes
	}
	return p
}

// DoubtsWork returns the work for the search for mistakes such as races, and for the warnings that only a complete search
// can show. Mistakes get the work of the answer itself, but at least one unit. A correct spec often uses it all, so a slow
// answer allows only half. Without bounds, the effort limits both too.
func (a *Answer) DoubtsWork() (mistakes, others meter.Work) {
	const (
		slow = 2 * meter.Second
		// unprovedPart divides what the effort has left, if there is no pass to withhold. The test of the network gets half.
		unprovedPart = 4
	)
	work := a.spent
	if a.Verdict != nil {
		work = a.Verdict.Work
	}
	mistakes, others = max(meter.Second, min(work, slow), work/2), workOf(a.Effort)/warningsPart
	left := (&budget{effort: workOf(a.Effort), spent: work}).left()
	switch {
	case !a.Asked.IsOpen(), a.Attempt != nil:
		return mistakes, others
	case a.Verdict != nil && a.Verdict.Unproved:
		return min(mistakes, left/unprovedPart), min(others, left/unprovedPart)
	}
	return min(mistakes, max(left, others)), others
}

// DeadRulesWork returns the work of the proof, and whether the caller shows the rules that it never fires.
func (a *Answer) DeadRulesWork() (proof meter.Work, shown bool) { return a.proofWork, a.seeksDeadRules }

// LimitToAsked keeps the claims of an answer from stating that its proof covers more than the requested failure model.
func (a *Answer) LimitToAsked(proof *prove.Result) {
	proof.OnlyAsAsked = true
	for _, t := range a.Theorems {
		t.Proof.OnlyAsAsked = true
		a.Asked.state(t)
	}
}
