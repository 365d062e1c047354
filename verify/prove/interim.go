package prove

import (
	"cmp"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
)

// The search for progress, or for the least recovery time, can last far longer than the proof that precedes it. This
// file hands that proof to the caller in the meantime, so that an interrupt cannot lose it.

// interimPatience is the work after which such a search counts as long. An earlier validation would often be repeated
// at once for the final result.
const interimPatience = meter.Second

// interim is the state of [Options.Interim].
type interim struct {
	proof *Result    // the strongest finished part, or nil
	since meter.Work // the work of the searches when it was finished
	sent  bool
}

// sendInterim validates and reports the strongest finished part, once the searches have continued long enough.
func (t *turns) sendInterim() {
	proof := cmp.Or(t.eventual(), t.safety, t.lemmaSafety)
	if t.options.Interim == nil || proof == nil || (t.recovers() && !t.options.Eventually) {
		return
	}
	work := t.steps.work + t.circuit.work + t.lemmas.work
	if proof != t.interim.proof {
		t.interim = interim{proof: proof, since: work}
	}
	if t.interim.sent || work < t.interim.since+interimPatience || t.options.found.refuted() {
		return
	}
	t.interim.sent = true
	r := new(*proof)
	r.Options = t.options
	if !t.recovers() {
		if t.program.Never == datalog.NoRelation {
			return
		}
		r = &Result{Verdict: Unknown, Options: t.options, Safety: r.Properties, OnlySafety: r, basis: r.basis}
	}
	if replaced, _ := r.review(t.ctx, t.program, t.interim.since); replaced == nil { // otherwise the final review objects too
		r.finish(t.ctx, t.program)
		t.options.Interim(r)
	}
}
