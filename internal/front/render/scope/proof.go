package scope

import (
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/spec/counter"
	"molly/internal/spec/roles"
	"molly/internal/tolerance"
	"molly/verify"
	"molly/verify/prove"
)

// OfProof returns the scope of a proof by molly prove. replay, if not nil, returns the command that
// runs a witness.
func OfProof(program *datalog.Program, r *prove.Result, replay func(*prove.Witness) string) Scope {
	var s Scope
	s.provedRuns(program, r.Options, r.Recovery)
	if r.Invariant != nil {
		s.capacity(r.Options, r.Invariant.Capacity)
	}
	if r.Witness != nil && replay != nil {
		s.add("The recovery time %d is the least possible. This run ends one round too early:", r.Recovery)
		s.detail("%s", replay(r.Witness))
	} else if r.Recovery > 0 && r.UpperBounds() && replay != nil {
		s.add("The recovery time %d is an upper bound: no run is known to need that long.", r.Recovery)
	}
	s.proofLimits(program, r)
	return s
}

// OfProofCertificate returns the scope of a valid certificate for all bounds.
func OfProofCertificate(program *datalog.Program, c *prove.Certificate) Scope {
	if Omitted(program, c) != nil {
		if selected, err := program.Select(c.Properties...); err == nil {
			program = selected
		}
	}
	proof := &prove.Result{Options: c.Options(), Recovery: c.Recovery, Invariant: &c.Invariant}
	return OfProof(program, proof, nil)
}

// Omitted names the invariants of a program that a certificate does not cover.
func Omitted(program *datalog.Program, c *prove.Certificate) (names []string) {
	for _, q := range program.Invariants() {
		if !slices.Contains(c.Properties, q.Name) {
			names = append(names, q.Name)
		}
	}
	return names
}

// WithLimits returns a phrase such as " with MaxTerm=4" to qualify a proof that has no [Scope], or "".
func WithLimits(program *datalog.Program) string {
	if limits := counter.Limits(program); limits != nil {
		return " with " + numeral.And(limits)
	}
	return ""
}

// proofLimits adds the further faults, the assumptions and the exclusions of a proof.
func (s *Scope) proofLimits(program *datalog.Program, proof *prove.Result) {
	o, extent := proof.Options, tolerance.ExtentOf(program, proof)
	s.AlsoCovered = extent.Beyond
	if s.AlsoCovered != nil {
		s.add("Also covered: %s", strings.Join(s.AlsoCovered, "; "))
	}
	eventual := proof.Recovery == prove.UnknownRecovery
	if len(o.Caps) > 0 && eventual {
		s.warn(notCovered, "executions that exceed the cap %v; that takes a fault or a may input", o.Caps)
	} else if len(o.Caps) > 0 && proof.Recovery > 0 {
		s.warn(notCovered, "executions that exceed the cap %v before EFF%s", o.Caps, cappedSafety(program))
	} else if len(o.Caps) > 0 {
		s.warn(notCovered, "executions that exceed the cap %v, and progress", o.Caps)
	}
	if extent.Settle && o.Spec.Crashes > 0 {
		s.assume("", "crashes stop too, so the protocol has time to react to them.")
	}
	switch {
	case !extent.AnyNetwork:
		s.networkAssumptions(program, extent.Spec)
	case o.Spec.Async:
		s.equalSpeeds(extent.Spec)
	}
	if eventual && extent.AnyNetwork {
		s.queueAssumptions(program, o.Spec)
	}
	if eventual && decide.ByLemmas(proof) && hasInputs(program) {
		s.add("Not assumed: that may and choose are fair.")
	}
	s.CounterLimits = counter.Limits(program)
	if s.CounterLimits != nil {
		s.warn(notCovered, "larger limits than %s", strings.Join(s.CounterLimits, ", "))
	}
	s.exclude(program, extent.Spec, tolerance.NotProved(program, extent.Spec, o.Nodes))
}

// cappedSafety returns the end of a sentence on a cap that ends at EFF, if it does not end for some invariants.
func cappedSafety(program *datalog.Program) string {
	if program.Never == datalog.NoRelation {
		return ""
	}
	return " or, for the never rules, at any time"
}

// hasInputs reports whether a program has may or choose.
func hasInputs(program *datalog.Program) bool {
	p := program.WithoutFaults()
	optional := func(r datalog.Relation) bool {
		return r.Choice != nil && !r.Choice.Fault.IsDeclared() && !r.Purpose.OrdersQueue()
	}
	return len(p.Inputs) > 0 || slices.ContainsFunc(p.Relations, optional)
}

// provedFaults lists the faults that a proof covers. end names the time at which message faults stop,
// or is "".
func provedFaults(program *datalog.Program, o prove.Options, end string) string {
	var faults []string
	var until, before string
	if end != "" {
		until, before = " until "+end, " before "+end
	}
	if o.Spec.Reliable && o.Spec.FIFO {
		faults = append(faults, strings.TrimSuffix("any delay of messages, in FIFO order,"+until, ","))
	} else if o.Spec.Reliable {
		faults = append(faults, "any delay and reordering of messages"+until)
	}
	if o.Spec.Async && !o.Spec.Reliable {
		faults = append(faults, "any loss, delay, reordering and duplication of messages"+before)
	} else if !o.Spec.NoLoss {
		faults = append(faults, "any losses"+before)
	}
	crashes := "no crashes"
	if n := o.Spec.Crashes; n > 0 {
		crashes = "at most " + numeral.Count(n, "crashed node")
		if o.Spec.RepeatsFailures() {
			crashes = fmt.Sprintf("at most %d crashes", n)
		}
		if o.Settle {
			crashes += " and no crash after EFF"
		}
	}
	faults = append(faults, crashes)
	if o.Spec.More() != "" {
		faults = append(faults, roles.Abbreviate(program, o.Spec).More())
	}
	for _, r := range program.Relations {
		if r.SyncedBy != "" && o.Spec.Restarts > 0 {
			faults = append(faults, "unsynced writes to "+r.Name+" may be lost")
		} else if r.Choice != nil && r.Choice.Fault == failure.Declared {
			faults = append(faults, fmt.Sprintf("fault %s at most %s", r.For, numeral.Count(r.Choice.Repeats+1, "time")))
		}
	}
	return strings.Join(faults, "; ")
}

// provedRuns lists the executions that a proof covers.
func (s *Scope) provedRuns(program *datalog.Program, o prove.Options, recovery int) {
	s.add("nodes %s: %s", strings.Join(o.Nodes, ", "), provedFaults(program, o, "EFF"))
	s.inputWindows(program)
	if program.Never != datalog.NoRelation {
		s.add("never: empty at every time, for every EOT and EFF")
	}
	bounds := "for every EOT and EFF"
	if recovery == prove.UnknownRecovery {
		bounds = "for every EFF, if EOT is late enough; this implies no result for a given EOT"
	} else if recovery > 0 {
		bounds += fmt.Sprintf(" with EOT − max(EFF, 1) ≥ %d", recovery)
	}
	switch {
	case program.StatesPrePost() && o.Outcomes == verify.FailureFree:
		s.add("pre and post, restricted to the failure-free outcomes: %s", bounds)
	case program.StatesPrePost():
		s.add("pre and post: %s", bounds)
	case program.JudgesPersistence() && len(program.Persistent) > 0:
		s.add("persistent tuples of the failure-free run: %s", bounds)
	}
	for _, t := range program.Transients {
		if t.Bounded {
			s.add("%s: for every EOT and EFF", program.FormatTransient(&t))
		} else {
			s.add("%s: %s", program.FormatTransient(&t), bounds)
		}
	}
}

// capacity states the bound on messages in flight that a proof has shown.
func (s *Scope) capacity(o prove.Options, n int) {
	switch {
	case n == 0 || int64(n) == o.Caps[prove.InFlight]:
	case o.Spec.FIFO:
		s.add("capacity: no link ever holds the messages of more than %s", numeral.Count(n, "round"))
	case n > 1:
		s.add("capacity: at most %d copies of a queued message are ever in flight", n)
	}
}

// inputWindows lists the may facts, because a proof for every EOT does not extend their ranges.
func (s *Scope) inputWindows(program *datalog.Program) {
	const maxListed = 8
	inputs := slices.DeleteFunc(slices.Clone(program.Inputs), func(in datalog.Input) bool {
		return program.Relations[program.Delivered(in.Relation)].For != ""
	})
	if len(inputs) > 0 {
		s.add("inputs, only within these windows:")
	}
	for _, in := range inputs[:min(len(inputs), maxListed)] {
		once := ""
		if in.Repeats == 0 && (in.Open || len(in.Times) > 1) {
			once = " (at most once)"
		}
		s.detail("%s%s", program.FormatInput(in), once)
	}
	if len(inputs) > maxListed {
		s.detail("and %d more", len(inputs)-maxListed)
	}
	var rules []string
	for _, r := range program.Rules {
		if strings.HasPrefix(r.Source, "may ") && !slices.Contains(rules, r.Source) {
			rules = append(rules, r.Source)
		}
	}
	if len(rules) > 0 {
		s.add("inputs, only as these clauses allow:")
	}
	for _, rule := range rules {
		s.detail("%s", rule)
	}
}
