package warn

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/verify"
)

// longWaitDoublings is how often the run is doubled before a wait counts as endless.
const longWaitDoublings = 5

// hiddenWaits suspects each transient relation in which a changing column may restart the count of rounds.
func (c *checker) hiddenWaits() (list []suspect) {
	for i, t := range c.probed.Transients {
		probe, steady := c.probed.Renewal(t, c.Proof == nil) // a proof covers every EFF
		if probe == nil || c.settled(codeHiddenWait, t.Pos) {
			continue
		}
		list = append(list, suspect{codeHiddenWait, probe, func(found *sighting) error {
			w := verify.Warning{
				Code: codeHiddenWait, Pos: t.Pos,
				Text: fmt.Sprintf("%s replaces %s %s, which counts as the end of the wait", found.tuple(1), found.tuple(0), found.when()),
				Hint: renewalHint(c.probed.Relations[t.Relation], steady),
			}
			goesOn, err := c.waitGoesOn(c.Program.Transients[i], found)
			if goesOn {
				c.add(w)
			} else {
				c.tolerated = append(c.tolerated, w)
			}
			if c.lint {
				return nil // the search is brief there too
			}
			return err
		}})
	}
	return list
}

// waitGoesOn reports whether it finds a run in which replaced tuples hide a wait that exceeds its declared bound, or that
// lasts long after the last input. Progress replaces tuples too, as in a sequence of requests, but then ends the wait.
// A sequence can be long, so the wait must last through the second half of a much longer run, as an endless retry does.
func (c *checker) waitGoesOn(t datalog.Transient, found *sighting) (bool, error) {
	ctx, cancel := meter.WithLimit(c.ctx, c.brief())
	defer cancel()
	last := max(c.Spec.EOT, found.run.Spec.EOT) << longWaitDoublings
	lasts := func(spec failure.Spec, sc failure.Scenario) (bool, error) {
		spec.EOT, spec.Inputs = last, nil
		run, err := c.run(ctx, c.Program.WithLongWaits(t, last/2, last), spec, sc)
		return err == nil && len(run.Violated) > 0, err
	}
	if goesOn, err := lasts(found.run.Spec, found.run.Scenario); goesOn || err != nil {
		return goesOn, err
	}
	o := c.options(c.Spec)
	o.Outcomes = verify.AllRuns // the test has its own invariant
	for range longWaitDoublings {
		o.Spec.EOT, o.Spec.Inputs = 2*o.Spec.EOT, nil
		p, err := c.Program.WithLongWaits(t, o.Spec.EOT/2, o.Spec.EOT).WithChoices(ctx, c.Nodes, o.Spec)
		if err != nil {
			return false, err
		}
		o.Spec.Inputs = decide.InputsUntil(p, c.Spec.EOT)
		long, err := verify.AnyCounterexample(ctx, p, o)
		if long == nil {
			return false, err
		}
		if goesOn, err := lasts(o.Spec, long.Scenario); goesOn || err != nil {
			return goesOn, err
		}
	}
	return false, nil
}

// renewalHint offers no clauses to paste, because only the author can tell a retry from new work.
func renewalHint(r datalog.Relation, steady []int) string {
	var changing []string
	for column := range r.Arity() {
		if !slices.Contains(steady, column) {
			changing = append(changing, fmt.Sprint(column+1))
		}
	}
	return "if progress causes this, add `// lint:ignore hidden-wait each tuple is new work`; " +
		"if only a retry changes column " + strings.Join(changing, " or ") + ", declare a view without it transient instead"
}
