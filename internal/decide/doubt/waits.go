package doubt

import (
	"context"
	"fmt"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/runs/random"
	"molly/verify"
)

// This file tests whether a wait goes on while its tuples replace each other.

// A wait gets waitRuns random runs, which are waitRunLength times as long as those of the search, and one
// part in waitSamplingPart of the work of the searches as extra work.
const (
	waitRuns         = 16
	waitRunLength    = 4
	waitSamplingPart = 4
)

// withoutFiniteWaits applies [verify.WithoutFiniteWaits] under all faults, even if a warning needed none.
// If its search is too large but the wait ends in random runs, the check is unfinished instead.
func (c *passChecks) withoutFiniteWaits(
	ctx context.Context, list []verify.Warning, endsInSamples func(datalog.Transient) bool,
) []verify.Warning {
	if !slices.ContainsFunc(list, func(w verify.Warning) bool { return w.Code == "hidden-wait" }) {
		return list
	}
	var unfinished []verify.Warning
	list = verify.WithoutFiniteWaits(ctx, c.source, c.waitOptions(), list, func(t datalog.Transient) bool {
		// A comment that ignores hidden-wait has settled the question, and would not ignore unfinished.
		warning := verify.Warning{Code: "hidden-wait", Pos: t.Pos}.Diagnostic(c.written)
		if len(c.written.Unignored(dedalus.Diagnostics{warning})) == 0 || !endsInSamples(t) {
			return false
		}
		unfinished = append(unfinished, verify.Warning{
			Code: "unfinished", Pos: t.Pos,
			Text: fmt.Sprintf("the search for hidden-wait was cut short: tuples of %s replace each other, "+
				"and only %d random runs show that the whole wait ends", c.source.SourceName(t.Relation), waitRuns),
			Hint: "only --strict rejects the result; to check all runs, declare a view without the changing column transient instead",
		})
		return true
	})
	return append(list, unfinished...)
}

func (c *passChecks) waitOptions() verify.Options {
	o := c.options()
	o.Outcomes = verify.AllRuns // the test has its own invariant
	return o
}

// sampledWaitsEnd reports whether all random runs finish, and no wait lasts through the second half of one.
func (c *passChecks) sampledWaitsEnd(ctx context.Context, work meter.Work, t datalog.Transient) bool {
	ctx, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	o := c.waitOptions()
	o.Spec.EOT *= waitRunLength
	simulator, err := random.New(ctx, c.source.WithLongWaits(t, o.Spec.EOT/2, o.Spec.EOT), o, o.Spec.EOT)
	if err != nil {
		return false
	}
	for range waitRuns {
		if run, err := simulator.Next(ctx); err != nil || run.Fails {
			return false
		}
	}
	return true
}
