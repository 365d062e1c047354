package warn

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/verify"
	"molly/verify/prove"
)

const codeHiddenWait = "hidden-wait"

// These limit the searches of [checker.waitsEnd] for one warning, which can only spare the user that warning.
const (
	longWaitWork      = meter.Second
	longWaitDoublings = 5
)

// hiddenWaits warns about each transient relation in which a changing column restarts the count of rounds, unless
// its waits all end in time.
func (c *checker) hiddenWaits() error {
	for i, t := range c.probed.Transients {
		probe, steady := c.probed.WithRenewals(t, c.Proof == nil) // a proof covers every EFF
		if probe == nil || c.settled(codeHiddenWait, t.Pos) {
			continue
		}
		found, err := c.find(probe)
		if found == nil && err == nil {
			continue
		}
		ends, limit := c.waitsEnd(c.Program.Transients[i])
		if limit != nil && c.Proof != nil {
			ends = c.waitsProvablyEnd(c.Program.Transients[i])
		}
		switch {
		case ends:
			c.tolerated = append(c.tolerated, verify.Warning{Code: codeHiddenWait, Pos: t.Pos})
		case found == nil:
			return cmp.Or(limit, err)
		default:
			c.add(verify.Warning{
				Code: codeHiddenWait, Pos: t.Pos,
				Text: fmt.Sprintf("%s replaces %s %s, which counts as the end of the wait", found.tuple(1), found.tuple(0), found.when()),
				Hint: renewalHint(c.probed.Relations[t.Relation], steady),
			})
		}
	}
	return nil
}

// waitsEnd reports whether all waits of a relation end in time, however often their tuples are replaced, as in a
// sequence of requests. A wait ends in time if it keeps its declared bound, and does not last from some time to twice
// that time. That time is EOT or, because a sequence can be long, a multiple of it. An endless retry lasts through
// all of them.
func (c *checker) waitsEnd(t datalog.Transient) (bool, error) {
	ctx, cancel := meter.WithLimit(c.ctx, longWaitWork)
	defer cancel()
	o := c.options(c.Spec)
	o.Outcomes = verify.AllRuns // the test has its own invariant
	for range longWaitDoublings {
		from := o.Spec.EOT
		o.Spec.EOT *= 2
		if holds, err := verify.Holds(ctx, c.Program.WithLongWaits(t, from, o.Spec.EOT), o); holds || err != nil {
			return holds, err
		}
	}
	return false, nil
}

// waitsProvablyEnd is [checker.waitsEnd] for a spec that is easier to prove than to search within long bounds.
func (c *checker) waitsProvablyEnd(t datalog.Transient) bool {
	ctx, cancel := meter.WithLimit(c.ctx, max(longWaitWork, 2*c.Work))
	defer cancel()
	eventually := *c.Proof
	eventually.Recovery = prove.UnknownRecovery // a sequence takes longer than each of its tuples
	endless, err := eventually.Probe(ctx, c.Program.WithTransientWaits(t))
	return endless == nil && err == nil
}

// renewalHint offers no clauses to paste, because only the author can tell a retry from new work.
// Under steady inputs, a view without the changing columns can hold forever in a correct spec.
func renewalHint(r datalog.Relation, steady []int) string {
	var changing []string
	for column := range r.Arity() {
		if !slices.Contains(steady, column) {
			changing = append(changing, fmt.Sprint(column+1))
		}
	}
	return "if steady inputs or progress cause this, add `// lint:ignore hidden-wait each tuple is new work`; " +
		"if only a retry changes column " + strings.Join(changing, " or ") + ", declare a view without it transient instead"
}
