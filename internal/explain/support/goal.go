// Package support finds the messages on which a goal of a run rests, and the faults that remove it.
// Both come from the goal's Boolean function, so they are exact for counts and negation.
package support

import (
	"cmp"
	"errors"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
)

// Goal is a conjunction of patterns. A pattern with time 0 may hold at any time.
type Goal []datalog.Fact

// The limits of one analysis. They count work, not time, so that results are deterministic.
const (
	maxFirings = 500_000
	maxWork    = 50_000_000
)

var errTooLarge = errors.New("the Boolean function of the goal is too large")

// limited ends a symbolic evaluation that grows too large for a figure.
var limited = eval.BuildOptions{Project: true, Round: func(_ int, l *eval.Lineage, _ *circuit.Circuit) error {
	if l.Firings() > maxFirings {
		return errTooLarge
	}
	return nil
}}

// matches returns the facts that satisfy one pattern of a goal.
func matches(l *eval.Lineage, pattern datalog.Fact) (list []eval.FactID) {
	fits := func(p, v datalog.Value) bool { return p == v || p == datalog.Value{} }
	for time := max(pattern.Time, 1); time <= cmp.Or(pattern.Time, l.EOT()); time++ {
		for _, f := range l.At(pattern.Relation, time) {
			if slices.EqualFunc(pattern.Args, l.Args(f), fits) {
				list = append(list, f)
			}
		}
	}
	return list
}

// Holds reports whether a run reaches the goal.
func (g Goal) Holds(run *eval.Run) bool {
	return !slices.ContainsFunc(g, func(pattern datalog.Fact) bool {
		return matches(run.Lineage, pattern) == nil
	})
}

// Postponed returns the first round after its deadline in which a run has all patterns of a goal, or 0. The
// deadline of a pattern without a time is eot, and the run may be longer.
func (g Goal) Postponed(run *eval.Run, eot int) int {
	later, deadline := slices.Clone(g), 0
	for _, pattern := range g {
		deadline = max(deadline, cmp.Or(pattern.Time, eot))
	}
	for time := deadline + 1; time <= run.EOT(); time++ {
		for i := range later {
			later[i].Time = time
		}
		if later.Holds(run) {
			return time
		}
	}
	return 0
}

// function returns the condition under which a symbolic evaluation reaches the goal.
func (g Goal) function(l *eval.Lineage, c *circuit.Circuit) circuit.Lit {
	var all []circuit.Lit
	for _, pattern := range g {
		var some []circuit.Lit
		for _, f := range matches(l, pattern) {
			some = append(some, l.Lit(f))
		}
		all = append(all, c.Or(some...))
	}
	return c.And(all...)
}
