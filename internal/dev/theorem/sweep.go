package theorem

import (
	"fmt"
	"slices"
)

// sweep judges the certified cells, and reads the summary of each path.
func (t *trial) sweep() {
	var d sweepDocument
	crashes := min(t.model.Crashes, 1)
	r := t.execute(&d, sweepWork, "sweep", t.path(mainFile),
		fmt.Sprint("--max-eot=", 5+t.shares.IntN(4)), fmt.Sprintf("--crashes=0..%d", crashes))
	if !r.printed || len(d.Variants) == 0 {
		return
	}
	paths := d.Variants[0].Paths
	for _, path := range paths {
		t.addClaims(r, t.claimsOfPath(path, d.Nodes))
		if path.Ending == "broken" {
			t.checkBroken(r, path, d.Nodes)
		}
	}
	hasPass := slices.ContainsFunc(paths, func(path sweepPath) bool { return path.Largest != nil })
	if r.timedOut || !hasPass {
		return
	}
	if text, finished := t.repeat(r); finished {
		t.readSweep("sweep", text.command, readText(text.stdout), d)
	}
	if text, finished := t.repeat(r, "--format=latex"); finished {
		t.readSweep("sweep in LaTeX", text.command, readTypeset(text.stdout), d)
	}
}

// claimsOfPath returns the claims of the last certified cell, of one other cell, and of one longer run.
func (t *trial) claimsOfPath(path sweepPath, nodes []string) (list []claim) {
	if path.Largest != nil {
		list = append(list, claim{kind: "sweep", model: model{path.Largest.Bounds, nodes}})
	}
	if len(path.ResolvedUnder) > 0 {
		list = append(list, claim{kind: "sweep", model: model{pick(t.shares, path.ResolvedUnder...), nodes}})
	}
	if len(path.Cells) == 0 {
		return list
	}
	switch cell := pick(t.shares, path.Cells...); {
	case cell.Verdict == certified:
		list = append(list, claim{kind: "sweep", model: model{cell.Bounds, nodes}})
	case cell.Verdict == counterexample && cell.Counterexample != nil:
		t.scripts = append(t.scripts, script{"reported", model{cell.Bounds, nodes}, cell.Counterexample.Scenario()})
	}
	return list
}

// checkBroken fails if a spec is known to recover from the faults of a broken path.
func (t *trial) checkBroken(r result, path sweepPath, nodes []string) {
	if t.boundary != nil && t.boundary.recovers {
		t.fail("%s calls the spec broken, but it only recovers slowly", r.command)
	}
	swept := model{path.Cells[len(path.Cells)-1].Bounds, nodes}.withBounds(0, 0)
	for _, c := range t.claims {
		coversAll := c.kind == "prove" && c.properties == nil && c.Caps == ""
		if coversAll && c.model.Bounds == swept.Bounds && c.model.sameSystem(swept) {
			t.fail("%s calls the spec broken, but %v passes", r.command, c)
		}
	}
}

func (t *trial) readSweep(frontEnd, command string, p page, d sweepDocument) {
	conditions := qualifiers{CounterLimits: d.CounterLimits}.conditions()
	for _, pass := range d.Variants[0].Passes {
		conditions = append(conditions, qualifiers{Assumed: pass.Assumed, Cutoffs: pass.Cutoffs}.conditions()...)
	}
	for _, path := range d.Variants[0].Paths {
		if path.Ending == certified && condition(`\binconclusive\b`).isIn(p.String()) {
			return // the spec has no invariant that a cell could certify
		}
		if path.Largest != nil {
			largest := model{path.Largest.Bounds, d.Nodes}
			conditions = append(conditions, largest.boundsCondition())
			conditions = append(conditions, largest.limits()...)
		}
	}
	t.require(command, p.String(), conditions)
	t.count("read: " + frontEnd)
}
