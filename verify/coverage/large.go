package coverage

import (
	"cmp"
	"fmt"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/decide/attack"
	"molly/internal/decide/mutate"
	"molly/verify"
)

// A large spec is too large to verify each mutant. Only its guards are removed, and only sampled runs and short exact
// searches attack them.

// effortFactor multiplies the effort of verify, because it is divided among some hundred mutants.
const effortFactor = 2

// clearWeight is the share of the work for a guard that makes a clear row, relative to another.
const clearWeight = 3

// analyzeLarge invents values, and searches for an attack on each guard.
func (a *analysis) analyzeLarge(search verify.Options) error {
	a.roles = a.source.StaticRoles()
	if err := a.invent(search); err != nil {
		return err
	}
	names := decide.NeverNames(a.source.Program.Datalog())
	if names == nil {
		return nil
	}
	if err := a.load(slices.DeleteFunc(a.source.Mutations(a.roles), a.isNoTarget)); err != nil {
		return err
	}
	mutants := slices.Clone(a.mutants)
	slices.SortStableFunc(mutants, func(m, n *mutant) int { return bit(n.isClear) - bit(m.isClear) })
	var targets []*attack.Target
	for _, m := range mutants {
		isExact := m.Part == Quorum || m.Part.OfDeclaration()
		targets = append(targets, &attack.Target{Program: m.program.Datalog(), Weight: max(clearWeight*bit(m.isClear), 1), Exact: isExact})
	}
	work := effortFactor * meter.Work(cmp.Or(a.Effort, decide.DefaultEffort)) * meter.Second
	err := attack.Search(a.ctx, targets, search, work, func(done meter.Work, attacks int) {
		const percent = 100
		a.progress(fmt.Sprintf("attacking %d guards, %d runs found; percent of the work", len(targets), attacks), int(percent*done/work), percent)
	})
	for i, m := range mutants {
		a.adopt(m, targets[i].Attack, search)
	}
	return err
}

// isNoTarget reports whether a mutation is no guard of the protocol. A role only places a rule, a switch selects another
// protocol, and a limit such as T < MaxTerm only keeps the model finite.
func (a *analysis) isNoTarget(m mutate.Mutation) bool {
	return m.Guard == "" || (m.Kind == mutate.OfPremise && (a.source.TestsRole(m.Part) || a.testsSetting(m.Part)))
}

// testsSetting reports whether a premise is a switch or a limit.
func (a *analysis) testsSetting(premise mutate.Span) bool {
	constants, variables := a.source.Compared(premise)
	isLimit := func(k dedalus.Constant) bool { return k.Use == dedalus.SizeUse }
	return constants != nil && (variables == 0 || slices.ContainsFunc(constants, isLimit))
}

// adopt records the attack on a mutant, which may be nil. If the spec as written fails in it too, that is the result.
func (a *analysis) adopt(m *mutant, run *verify.Judged, search verify.Options) {
	if run == nil {
		m.Reason = "no attack was found"
		return
	}
	search.Spec = run.Run.Spec
	v := &verify.Verdict{Kind: verify.Counterexample, Spec: search.Spec, Nodes: search.Nodes, Findings: []verify.Finding{{Judged: *run}}}
	m.violates(run.Run.Program(), v)
	m.Spec, m.Reason = search.Spec, ""
	if a.Verdict.Kind == verify.Counterexample {
		return
	}
	if written := attack.OnWritten(a.ctx, a.source.Program.Datalog(), search, run.Scenario); written != nil {
		v.Findings = []verify.Finding{{Judged: *written}}
		a.Verdict = v
	}
}

// violates records a counterexample of a mutant.
func (m *Mutant) violates(p *datalog.Program, v *verify.Verdict) {
	m.Status, m.Names = Violates, violated(p, v)
	m.Rounds = slices.MinFunc(v.Findings[0].Violated, func(a, b verify.Violation) int { return a.Time - b.Time }).Time
}
