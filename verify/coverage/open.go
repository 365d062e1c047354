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
	"molly/internal/decide/mutate"
	"molly/verify"
)

// If the user leaves a bound open, so does each mutant. It is needed if it has a counterexample, and needless only if it
// is proved. A large spec has only the mutants of its guards, and only attacks on them are sought.

const (
	// writtenPart is the part of the effort for the spec as written.
	writtenPart = 4
	// doubtsPart is the part of the work after the short searches that the doubts about proved mutants may take first.
	doubtsPart = 2
	// doubtsBatch is the number of mutants whose doubts are sought in parallel.
	doubtsBatch = 2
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

// mutantsWork returns the rest of the work that verify may take. A large spec has some hundred mutants, and gets more.
func mutantsWork(written *decide.Answer, isLarge bool, effort int) meter.Work {
	work := workOf(effort)
	if isLarge {
		return 2 * work
	}
	return max(work*3/2-written.Verdict.Work, work)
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
	work := mutantsWork(written, r.TooLarge, o.Effort)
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
	someDoubts := func() error { return a.settle(a.attacks.Left / doubtsPart) }
	otherDoubts := func() error { return a.settle(a.attacks.Left) }
	for _, phase := range []func() error{invent, generate, a.searchBriefly, someDoubts, a.searchLonger, a.findWitnesses, otherDoubts} {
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
	err := a.attacks.Short(a.ctx, a.targets)
	a.adopt()
	isOpen := func(t *attack.Target) bool { return !t.IsDone() }
	if a.Interim != nil && err == nil && a.attacks.Refutation == nil && slices.ContainsFunc(a.targets, isOpen) {
		a.markImplied()
		a.Interim(a.Result)
	}
	return err
}

func (a *openAnalysis) searchLonger() error {
	var kept meter.Work
	if a.lackingWitness() > 0 {
		kept = a.attacks.Left / witnessPart
	}
	a.attacks.Left -= kept
	err := a.attacks.Long(a.ctx, a.targets)
	a.attacks.Left = max(a.attacks.Left, 0) + kept
	a.adopt()
	return err
}

// adopt records the new results of the targets, also after an interrupt.
func (a *openAnalysis) adopt() {
	if run := a.attacks.Refutation; run != nil {
		a.Verdict = a.counterexample(run)
	}
	for _, m := range a.filter(func(m *mutant) bool { return m.Status == Undecided && m.target != nil }) {
		switch t := m.target; {
		case t.Attack != nil:
			m.violates(t.Attack.Run.Program(), a.counterexample(t.Attack))
		case t.Err != nil:
			m.Reason = t.Err.Error()
		case t.Proof != nil:
			a.survives(m, t.Proof.Verdict)
		case a.TooLarge:
			m.Reason = "no attack was found"
		default:
			m.Reason = "no attack and no proof were found"
		}
	}
}

// settle seeks the doubts about proved mutants, until it has done some work. That often takes much longer than their proofs.
func (a *openAnalysis) settle(work meter.Work) error {
	proved := a.filter(func(m *mutant) bool { return m.Status == Undecided && m.target != nil && m.target.Proof != nil })
	for some := range slices.Chunk(proved, doubtsBatch) {
		if work <= 0 {
			break
		}
		spent := make([]meter.Work, len(some))
		err := mutate.Each(len(some), func(int) {}, func(i int) error {
			m, proof := some[i], some[i].target.Proof
			m.target = nil
			ctx, end := meter.WithLimit(meter.Counting(a.ctx, &spent[i]), a.attacks.Left)
			defer end()
			m.settle(ctx, proof)
			return context.Cause(a.ctx)
		})
		for _, done := range spent {
			work -= done
			a.attacks.Left -= done
		}
		a.attacks.Progress()
		if err != nil {
			return err
		}
	}
	return nil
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
	a.adopt()
	return nil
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
