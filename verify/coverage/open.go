package coverage

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/decide/attack"
	"molly/internal/decide/doubt"
	"molly/internal/decide/mutate"
	"molly/verify"
)

// If the user leaves a bound open, so does each mutant. It is needed if it has a counterexample, and needless only if it
// is proved. A large spec has only the mutants of its guards, and only attacks on them are sought.

const (
	// The spec as written gets the effort of verify divided by writtenPart, and its mutants that effort times effortFactor.
	writtenPart  = 4
	effortFactor = 2
	// witnessPart is the part of the mutants' work that is kept for the invariants that no attack violates.
	witnessPart = 8
	// clearWeight is the share of the work for a guard that makes a clear row, relative to another mutant.
	clearWeight = 3
	// rolesWork limits the search for the relations that describe a forbidden state.
	rolesWork = meter.Second
)

// Choosing returns the options with which to decide the spec as written, for an analysis with some effort.
func Choosing(effort int) decide.Options {
	return decide.Options{
		Effort: effort, Work: workOf(effort) / writtenPart, EffortIfLarge: decide.SamplingEffort / 2,
		Prompt: true, Recovery: decide.BriefRecovery,
	}
}

func workOf(effort int) meter.Work {
	return meter.Work(cmp.Or(effort, decide.DefaultEffort)) * meter.Second
}

// openAnalysis is the analysis of a spec with an open bound.
type openAnalysis struct {
	*analysis
	attacks *attack.Search
	targets []*attack.Target // in the order of their turns
}

// AnalyzeOpen is [Analyze] for a problem with an open bound. It needs the settled answer for the spec as written, which
// must be no counterexample. The bounds of search are only for single runs.
func AnalyzeOpen(ctx context.Context, written *decide.Answer, search verify.Options, o Options) (*Result, error) {
	asked := written.Asked
	r := &Result{Verdict: new(*written.Verdict), OpenEOT: asked.OpenEOT, OpenEFF: asked.OpenEFF, Claim: written.Claim()}
	r.TooLarge = written.IsLarge(ctx)
	a := &openAnalysis{analysis: &analysis{Options: o, Result: r, ctx: ctx, source: mutate.Parse(asked.Source)}}
	work := effortFactor * workOf(o.Effort)
	a.attacks = &attack.Search{Written: written, Large: r.TooLarge, Effort: o.Effort, Left: work}
	a.attacks.Progress = func() {
		const percent = 100
		phase := fmt.Sprintf("searching %d mutants; percent of the work", len(a.targets))
		a.progress(phase, int(percent*min(work-a.attacks.Left, work)/work), percent)
	}
	defer a.markImplied()
	a.roles = a.source.StaticRoles()
	if !r.TooLarge {
		a.listInvariants()
	}
	invent := func() error { return a.invent(search) }
	generate := func() error { return a.generate(search) }
	for _, phase := range []func() error{invent, generate, a.searchBriefly, a.searchLonger, a.findWitnesses} {
		if err := phase(); err != nil || r.Verdict.Kind == verify.Counterexample {
			return r, err
		}
	}
	r.Complete = !r.TooLarge
	return r, nil
}

// generate lists the mutants and their targets.
func (a *openAnalysis) generate(search verify.Options) error {
	if a.TooLarge && decide.NeverNames(a.source.Program.Datalog()) == nil {
		return nil
	}
	if !a.TooLarge {
		a.refineRoles(search)
	}
	err := a.load(slices.DeleteFunc(a.source.Mutations(a.roles), a.isOmitted))
	mutants := slices.Clone(a.mutants)
	slices.SortStableFunc(mutants, func(m, n *mutant) int { return bit(n.isClear) - bit(m.isClear) })
	for _, m := range mutants {
		isExact := m.Part == Quorum || m.Part.OfDeclaration()
		m.target = &attack.Target{Source: m.program, Weight: max(clearWeight*bit(m.isClear), 1), Exact: isExact}
		a.targets = append(a.targets, m.target)
	}
	return err
}

// refineRoles looks at more runs than [analysis.invent] has. After a limit, the earlier roles stay.
func (a *openAnalysis) refineRoles(search verify.Options) {
	ctx, end := meter.WithLimit(a.ctx, rolesWork)
	defer end()
	model, err := mutate.NewModel(ctx, a.source.Program, mutate.Options{Options: search})
	if err != nil {
		return
	}
	if roles, err := a.source.Roles(ctx, model); err == nil {
		a.roles = roles
	}
}

// isOmitted reports whether a mutation of a large spec is no guard of the protocol. A role only places a rule, a switch
// selects another protocol, and a limit such as T < MaxTerm only keeps the model finite.
func (a *openAnalysis) isOmitted(m mutate.Mutation) bool {
	return a.TooLarge && (m.Guard == "" || (m.Kind == mutate.OfPremise && (a.source.TestsRole(m.Part) || a.testsSetting(m.Part))))
}

// testsSetting reports whether a premise is a switch or a limit.
func (a *openAnalysis) testsSetting(premise mutate.Span) bool {
	constants, variables := a.source.Compared(premise)
	isLimit := func(k dedalus.Constant) bool { return k.Use == dedalus.SizeUse }
	return constants != nil && (variables == 0 || slices.ContainsFunc(constants, isLimit))
}

// searchBriefly finds most attacks, and reports them if a longer search follows.
func (a *openAnalysis) searchBriefly() error {
	if err := cmp.Or(a.attacks.Short(a.ctx, a.targets), a.adopt()); err != nil {
		return err
	}
	isOpen := func(t *attack.Target) bool { return !t.IsDone() }
	if a.Interim != nil && a.attacks.Refutation == nil && slices.ContainsFunc(a.targets, isOpen) {
		a.markImplied()
		a.Interim(a.Result)
	}
	return nil
}

func (a *openAnalysis) searchLonger() error {
	var kept meter.Work
	if a.lackingWitness() > 0 {
		kept = a.attacks.Left / witnessPart
	}
	a.attacks.Left -= kept
	err := a.attacks.Long(a.ctx, a.targets)
	a.attacks.Left = max(a.attacks.Left, 0) + kept
	return cmp.Or(err, a.adopt())
}

// adopt records the new results of the targets, also after an interrupt.
func (a *openAnalysis) adopt() error {
	if run := a.attacks.Refutation; run != nil {
		a.Verdict = a.counterexample(run)
	}
	undecided := a.filter(func(m *mutant) bool { return m.Status == Undecided && m.target != nil })
	var proved []*mutant
	for _, m := range undecided {
		switch t := m.target; {
		case t.Attack != nil:
			m.violates(t.Attack.Run.Program(), a.counterexample(t.Attack))
		case t.Err != nil:
			m.Reason = t.Err.Error()
		case t.Proof != nil:
			proved = append(proved, m)
		case a.TooLarge:
			m.Reason = "no attack was found"
		default:
			m.Reason = "no attack and no proof were found"
		}
	}
	return a.each("checking the proved mutants", proved, func(m *mutant) error {
		proof := m.target.Proof
		m.target = nil
		a.survives(m, proof.Verdict, func() { doubt.Settle(a.ctx, m.program, proof) })
		return nil
	})
}

func (a *openAnalysis) counterexample(run *verify.Judged) *verify.Verdict {
	return &verify.Verdict{
		Kind: verify.Counterexample, Spec: run.Run.Spec, Nodes: a.Verdict.Nodes, Findings: []verify.Finding{{Judged: *run}},
	}
}

// lackingWitness counts the invariants that no mutant is known to violate.
func (a *openAnalysis) lackingWitness() (count int) {
	for _, q := range a.Invariants {
		count += bit(!slices.ContainsFunc(a.mutants, func(m *mutant) bool { return m.Status == Violates && slices.Contains(m.Names, q.Name) }))
	}
	return count
}

// findWitnesses is like [analysis.findWitnesses].
func (a *openAnalysis) findWitnesses() error {
	var lacking []*Invariant
	for i := range a.Invariants {
		q := &a.Invariants[i]
		if candidates := a.candidates(q); len(candidates) > 0 && slices.Contains(candidates[0].Names, q.Name) {
			q.witness(candidates[0].Mutant, candidates[0].Spec, candidates[0].Scenario)
		} else {
			lacking = append(lacking, q)
		}
	}
	for i, q := range lacking {
		kept := a.attacks.Left - a.attacks.Left/meter.Work(len(lacking)-i)
		a.attacks.Left -= kept
		if err := a.attackAlone(q); err != nil {
			return err
		}
		a.attacks.Left = max(a.attacks.Left, 0) + kept
	}
	return a.adopt()
}

// attackAlone searches the failing mutants for a violation of one invariant.
func (a *openAnalysis) attackAlone(q *Invariant) error {
	candidates := a.candidates(q)
	var targets []*attack.Target
	for _, m := range candidates {
		alone, _ := m.program.Select(q.Name) // properties are not mutated, so the name exists
		targets = append(targets, &attack.Target{Source: alone, Weight: 1})
	}
	err := a.attacks.Any(a.ctx, targets)
	if i := slices.IndexFunc(targets, func(t *attack.Target) bool { return t.Attack != nil }); i >= 0 {
		q.witness(candidates[i].Mutant, targets[i].Attack.Run.Spec, targets[i].Attack.Scenario)
	}
	return err
}
