package text

import "molly/dedalus/datalog"

// lateWaits names the oldest tuple of each transient relation that outlasts a run, but is no
// violation because it appears after EFF.
func (r *runText) lateWaits() {
	for _, t := range r.Program.Transients {
		if t.Bounded {
			continue
		}
		var oldest []datalog.Value
		since := r.Spec.EOT
		for _, f := range r.run.At(t.Relation, r.Spec.EOT) {
			tuple := r.run.Args(f)
			from, longest := r.lastWait(t.Relation, tuple)
			if longest && from > max(r.Spec.EFF, 1) && from < since && !r.crashed(tuple[0]) {
				oldest, since = tuple, from
			}
		}
		if oldest != nil {
			r.printf("  %s holds from time %d to the end, but counts only if it holds at EFF; try --eff %d\n",
				r.tuple(t.Relation, oldest), since, since)
		}
	}
}

// lastWait returns the time since which a tuple holds, and whether all its earlier waits were shorter.
func (r *runText) lastWait(relation datalog.RelID, tuple []datalog.Value) (from int, longest bool) {
	age, ended := 0, 0
	for time := 1; time <= r.Spec.EOT; time++ {
		if _, holds := r.run.Find(relation, time, tuple); holds {
			age++
		} else {
			ended = max(ended, age)
			age = 0
		}
	}
	return r.Spec.EOT - age + 1, age > ended
}

func (r *runText) crashed(location datalog.Value) bool {
	for _, f := range r.run.Scenario.Crashes() {
		if datalog.String(f.Node) == location {
			return true
		}
	}
	return false
}
