package validate

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/runs/random"
)

// If in doubt, a round counts as beyond the caps. That costs a test, whereas the opposite mistake would withdraw a
// true proof.

func (r *run) isCovered() bool { return r.covered == r.EOT() }

// lastCovered returns the last round of a run that the claim covers.
func (v *validation) lastCovered(r *run) int {
	if v.CapsMessages { // a run does not show how many are in flight
		return 1
	}
	beyond := v.firstBeyondCaps(r)
	if beyond == 0 || (v.CapsUntilEFF && beyond > v.lastFault(r)) {
		return r.EOT()
	}
	return min(beyond-1, r.EOT())
}

// lastFault returns the least EFF under which a run has the same obligations from its own EFF on.
func (v *validation) lastFault(r *run) int {
	if r.Program().Starving() != datalog.NoRelation { // an unfair queue after that EFF would excuse the run
		return max(r.Spec.EFF, 1)
	}
	last := max(random.NeedsEFF(r.faults), 1)
	for _, crash := range r.subject.Scenario.Of(failure.Crash) {
		if v.Settle {
			last = max(last, crash.Time)
		}
	}
	return last
}

// firstBeyondCaps returns the first time at which a capped relation has any integer above its cap, or at which such a
// tuple is on its way to it. It returns 0 if there is no such time.
func (v *validation) firstBeyondCaps(r *run) (first int) {
	if len(v.Caps) == 0 {
		return 0
	}
	p := r.Program()
	note := func(id datalog.RelID, args []datalog.Value, time int) {
		limit, capped := v.Caps[p.SourceName(id)]
		exceeds := func(x datalog.Value) bool { return x.Type() == datalog.Integer && x.Number() > limit }
		if capped && slices.ContainsFunc(args, exceeds) && (first == 0 || time < first) {
			first = time
		}
	}
	for id := range datalog.RelID(len(p.Relations)) {
		_, capped := v.Caps[p.SourceName(id)]
		hasTuples := p.Relations[id].For == "" || p.Relations[id].Purpose.HasTuples()
		for time := 1; capped && hasTuples && time <= r.EOT(); time++ {
			for _, f := range r.At(id, time) {
				note(id, r.Args(f), time)
			}
		}
	}
	for _, m := range r.Messages() {
		note(m.Relation, m.Args, m.Sent+1)
	}
	return first
}
