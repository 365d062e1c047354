package theorem

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// The oracle follows the definitions of docs/language.md and docs/prove.md. It reads the tuples of never,
// pre, post, and the transient or persistent relations, and no helper that Molly derives from them.

// A window is the part of a run that a claim covers.
type window struct {
	last int // the last covered round
	// calm is the first round from which progress is measured. Any later round is an EFF of the
	// same run, so a proof covers every wait from then on.
	calm int
	// firstEnd is the earliest round that can be EOT. Rules can read a crash before it occurs, so
	// a shorter run is not a prefix of this one.
	firstEnd int
	recovery int // the rounds from calm until the invariants hold
	// inSteps means that the claim has no recovery time, so recovery is the patience of the program.
	inSteps bool
}

// due returns the time from which a wait that begins at some time is too long.
func (w window) due(r *run, from int) int {
	if w.inSteps {
		return r.afterSteps(from, w.recovery)
	}
	return from + w.recovery
}

// windowOf reports whether a claim covers any part of a run. Recovery takes at most patience steps,
// if it occurs at all.
func (c claim) windowOf(r *run, patience int) (w window, covers bool) {
	spec := c.model.withBounds(r.Spec.EOT, r.Spec.EFF).Spec()
	spec.Inputs = r.Spec.Inputs
	if !c.model.sameSystem(r.model) || r.Scenario.Admissible(spec, r.model.Nodes) != nil {
		return w, false
	}
	if c.ifRestarted && len(r.Scenario.Of(failure.Crash)) > 0 {
		return w, false
	}
	stop, lastCrash := max(r.Spec.EFF, 1), 0
	for _, crash := range r.Scenario.Of(failure.Crash) {
		lastCrash = max(lastCrash, crash.Time)
	}
	if c.bounded() {
		eot, eff := c.model.EOT, max(c.model.EFF, 1)
		w = window{last: min(eot, r.EOT()), calm: eff, firstEnd: eot, recovery: eot - eff}
		if r.fairFrom() > eff {
			w.calm = r.EOT() + 1 // an unfair run need not make progress
		}
		return w, stop <= eff && lastCrash <= eot
	}
	w = window{last: r.EOT(), calm: max(stop, r.fairFrom()), firstEnd: lastCrash, recovery: patience}
	if c.Settle {
		w.calm = max(w.calm, lastCrash)
	}
	w.inSteps = c.Recovery == nil
	if c.Recovery != nil {
		w.recovery = *c.Recovery
	}
	excess := r.firstExcess(c.Caps)
	if lifted := c.capsEndWithFaults() && excess > max(w.calm, lastCrash); !lifted {
		w.last = excess - 1
	}
	return w, w.last > 0
}

// fairFrom returns the round from which no queue starves a message.
func (r *run) fairFrom() int {
	starving := r.Program().Starving()
	for time := r.EOT(); time > 0 && starving != datalog.NoRelation; time-- {
		if len(r.At(starving, time)) > 0 {
			return time + 1
		}
	}
	return 1
}

// violation describes how a window of a run contradicts a claim, or returns "".
func (c claim) violation(r *run, w window) string {
	for _, q := range r.program.Invariants() {
		var problem string
		switch {
		case !c.covers(q.Name):
		case q.Transient != nil:
			problem = c.longWait(r, w, q)
		case q.Relation == r.program.Pre:
			problem = r.missingPost(w, q)
		case !c.onlyProgress:
			problem = r.forbidden(w, q)
		}
		if problem != "" {
			return problem
		}
	}
	if r.free != nil && c.properties == nil {
		return r.missingPersistent(w)
	}
	return ""
}

// missingPersistent checks the default invariant.
func (r *run) missingPersistent(w window) string {
	p := r.Program()
	for time := max(w.due(r, w.calm), w.firstEnd); time <= w.last; time++ {
		for _, relation := range p.Persistent {
			for _, f := range r.free.At(relation, time) {
				if _, found := r.Find(relation, time, r.free.Args(f)); !found {
					tuple := datalog.FormatTuple(p.Relations[relation].Name, r.free.Args(f))
					return fmt.Sprintf("%s is missing at time %d", tuple, time)
				}
			}
		}
	}
	return ""
}

func (r *run) tuples(relation datalog.RelID, time int) (list [][]datalog.Value) {
	for _, f := range r.At(relation, time) {
		list = append(list, r.Args(f))
	}
	return list
}

func (r *run) forbidden(w window, q datalog.Property) string {
	for time := 1; time <= w.last; time++ {
		for _, args := range r.tuples(r.Program().Never, time) {
			if q.Has(args) {
				return fmt.Sprintf("%s holds at time %d", datalog.FormatTuple("never", args), time)
			}
		}
	}
	return ""
}

func (r *run) missingPost(w window, q datalog.Property) string {
	p := r.Program()
	for time := max(w.due(r, w.calm), w.firstEnd); time <= w.last; time++ {
		for _, args := range r.tuples(p.Pre, time) {
			isHelper := p.TransientOf(datalog.Fact{Relation: p.Pre, Args: args}) != nil
			if _, found := r.Find(p.Post, time, args); !found && !isHelper && q.Has(args) {
				return fmt.Sprintf("%s is missing at time %d", datalog.FormatTuple("post", args), time)
			}
		}
	}
	return ""
}

func (c claim) longWait(r *run, w window, q datalog.Property) string {
	if rounds, stated := c.within[q.Name]; stated {
		w.recovery, w.inSteps = min(w.recovery, rounds), false
	}
	if q.Transient.Bounded { // such a violation is final
		w.recovery, w.inSteps, w.firstEnd = q.Transient.Within, false, 0
	}
	relation, _ := r.Program().Lookup(q.Name)
	var waited map[string]int
	for time := w.calm; time <= w.last; time++ {
		before := waited
		waited = map[string]int{}
		for _, args := range r.tuples(relation, time) {
			tuple := datalog.FormatTuple(q.Name, args)
			waited[tuple] = before[tuple] + 1
			overdue := waited[tuple] > w.recovery && time >= w.due(r, time+1-waited[tuple])
			if overdue && time >= w.firstEnd && !r.crashes(args[0]) {
				return fmt.Sprintf("%s has waited for %d rounds at time %d", tuple, waited[tuple], time)
			}
		}
	}
	return ""
}

func (r *run) crashes(node datalog.Value) bool {
	return slices.ContainsFunc(r.Scenario.Of(failure.Crash), func(f failure.Fault) bool {
		return datalog.String(f.Node) == node
	})
}

// violates reports whether a run is a counterexample under its own bounds.
func (r *run) violates() bool {
	own := claim{model: r.model}
	w, _ := own.windowOf(r, 0)
	return own.violation(r, w) != ""
}
