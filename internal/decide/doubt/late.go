package doubt

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/verify"
	"molly/verify/prove"
)

// A proof covers runs of any length, but its warnings are sought in short runs. A counter may need longer to make
// a remainder negative, or to send a part alone.

// lateSuspect is the subject of a warning that may need a long run.
type lateSuspect struct {
	code  string
	pos   datalog.Position
	probe *datalog.Program // its invariant is violated if the warning applies
}

func (c *passChecks) lateSuspects() (list []lateSuspect) {
	for _, clause := range c.source.SignedRemainders() {
		list = append(list, lateSuspect{"negative-remainder", clause, c.source.WithNegativeRemainders(clause)})
	}
	for _, d := range c.source.SeparableParts(c.runs.Spec) {
		list = append(list, lateSuspect{"no-header", d.Pos, c.source.WithOrphanedParts(d)})
	}
	return list
}

// withLateWarnings asks the provers about each suspect that has no warning yet. The bounded search then repeats its
// check under the bounds of their counterexample. A limit or an error leaves the result of the short runs.
func (c *passChecks) withLateWarnings(ctx context.Context, list []verify.Warning, work meter.Work) []verify.Warning {
	ctx, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	proved := c.proof.Options
	for _, s := range c.lateSuspects() {
		concerns := func(w verify.Warning) bool { return w.Code == s.code && w.Pos == s.pos }
		if slices.Contains(c.proof.ExcludedWarnings, s.code) || slices.ContainsFunc(list, concerns) {
			continue
		}
		o := c.options()
		how := prove.Options{Spec: o.Spec, Nodes: o.Nodes, MaxFacts: o.MaxFacts, Caps: proved.Caps, MaxValues: proved.MaxValues}
		r, err := prove.Prove(ctx, s.probe.WithoutTransients(), how)
		if err != nil || r.Verdict != prove.Counterexample {
			continue
		}
		o.Spec.EOT, o.Spec.EFF = r.Witness.Spec.EOT, r.Witness.Spec.EFF
		w, err := decide.SearchWorld(ctx, decide.Given(c.source, o))
		if err != nil {
			continue
		}
		checks := c.checks()
		found, _ := checks[slices.IndexFunc(checks, func(k passCheck) bool { return k.code == s.code })].search(ctx, w)
		if i := slices.IndexFunc(found, concerns); i >= 0 {
			list = append(list, found[i])
		}
	}
	return list
}
