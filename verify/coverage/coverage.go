package coverage

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/decide"
	"molly/internal/decide/attack"
	"molly/internal/decide/doubt"
	"molly/internal/decide/mutate"
	"molly/verify"
)

// DefaultExtraRounds is the default of Options.ExtraRounds.
const DefaultExtraRounds = 2

// defaultInvariant names the invariant of a program that states none.
const defaultInvariant = "default invariant"

// Options configure an analysis.
type Options struct {
	// ExtraRounds is added to given bounds to verify surviving mutants again. 0 means
	// DefaultExtraRounds; a negative value skips that phase.
	ExtraRounds int
	// Effort limits the analysis of a spec with an open bound. 0 selects the default of verify.
	Effort int
	// Interim, if set, receives the result of the short searches of such a spec, if longer ones follow.
	Interim func(*Result)
	// Progress, if set, is called from one goroutine at a time.
	Progress func(phase string, done, total int)
}

type mutant struct {
	*Mutant
	mutation mutate.Mutation
	program  *dedalus.Program // nil if the deletion makes the program invalid
	target   *attack.Target   // with an open bound, until its proof is adopted
}

type analysis struct {
	Options
	*Result
	ctx      context.Context
	search   mutate.Options
	original *mutate.Model
	source   *mutate.Source
	roles    mutate.Roles
	mutants  []*mutant
}

// Analyze verifies p and its mutants under given bounds. Of search it reads Spec, Nodes, Outcomes, Solver and MaxFacts.
// The errors are those of [verify.Verify]. If a limit ends the analysis, the result is partial.
func Analyze(ctx context.Context, p *dedalus.Program, search verify.Options, o Options) (*Result, error) {
	v, err := mutate.Decide(ctx, p, search)
	if v == nil {
		return nil, err
	}
	a := &analysis{Options: o, Result: &Result{Verdict: v}, ctx: ctx}
	if v.Kind != verify.Certified {
		a.Complete = err == nil
		return a.Result, err
	}
	a.source = mutate.Parse(p)
	a.listInvariants()
	defer a.markImplied()
	prepare := func() error { return a.prepare(search) }
	larger := func() error { return a.verifyLarger(search) }
	invent := func() error { return a.invent(search) }
	phases := []func() error{invent, prepare, a.generate, a.verify, a.findWitnesses, larger, a.classify}
	for _, phase := range phases {
		if err = phase(); err != nil {
			return a.Result, err
		}
	}
	a.Complete = true
	return a.Result, nil
}

func (a *analysis) listInvariants() {
	for _, q := range a.source.Program.Datalog().Invariants() {
		a.Invariants = append(a.Invariants, Invariant{Name: q.Name})
	}
	if len(a.Invariants) == 0 && !a.Verdict.OnlyClaims {
		a.Invariants = []Invariant{{Name: defaultInvariant}}
	}
}

// prepare sets the model of the original and the limits of the mutants.
func (a *analysis) prepare(search verify.Options) (err error) {
	if a.original, err = mutate.NewModel(a.ctx, a.source.Program, mutate.Options{Options: search}); err != nil {
		return err
	}
	a.search, err = a.source.Limit(a.ctx, search, a.Verdict.Size)
	return err
}

func excerptOf(source *mutate.Source, at mutate.Span) Excerpt {
	return Excerpt{source.Position(at), at.Start, source.Text(at)}
}

// generate lists the deletions that leave a valid program.
func (a *analysis) generate() (err error) {
	if a.roles, err = a.source.Roles(a.ctx, a.original); err != nil {
		return err
	}
	return a.load(a.source.Mutations(a.roles))
}

// load sets the mutants to those mutations that leave a valid program.
func (a *analysis) load(mutations []mutate.Mutation) error {
	for _, x := range mutations {
		m := &Mutant{
			Part: x.Kind, Deleted: excerptOf(a.source, x.Part), Clause: excerptOf(a.source, x.Clause),
			Status: Undecided, Reason: "not verified", Spec: a.Verdict.Spec,
		}
		if x.Guard != "" {
			m.Guard, m.Selector = x.Guard, a.source.Selector(x)
			m.isClear = x.Rule == nil || a.source.Reads(x.Part) == ""
		}
		a.mutants = append(a.mutants, &mutant{Mutant: m, mutation: x})
	}
	err := a.each("loading mutants", a.mutants, func(m *mutant) error {
		if m.Guard != "" {
			m.program, _ = a.source.Remove(a.ctx, m.mutation)
		} else {
			m.program, _ = a.source.Apply(a.ctx, m.mutation.Edits...)
		}
		return nil
	})
	a.mutants = a.filter(func(m *mutant) bool { return m.program != nil })
	for _, m := range a.mutants {
		a.Mutants = append(a.Mutants, m.Mutant)
	}
	return err
}

func (a *analysis) verify() error {
	return a.each("verifying mutants", a.mutants, func(m *mutant) error {
		depth := mutate.Properties
		if m.Guard != "" {
			depth = mutate.Small // the table of guards can show its counterexample
		}
		v, err := mutate.Check(a.ctx, m.program, a.search, depth)
		switch {
		case v != nil && v.Kind == verify.Counterexample:
			m.violates(m.program.Datalog(), v)
		case err != nil:
			m.Reason = err.Error()
			return err
		default:
			a.survives(m, v)
			if m.Status == Undecided {
				o := a.search.Options
				o.Spec.Inputs = nil
				m.settle(a.ctx, &decide.Answer{Asked: decide.Given(m.program.Datalog(), o), Verdict: v, Effort: a.Effort})
			}
		}
		return nil
	})
}

// violates records a counterexample of a mutant.
func (m *Mutant) violates(p *datalog.Program, v *verify.Verdict) {
	found := v.Findings[0]
	m.Status, m.Names, m.Reason = Violates, violated(p, v), ""
	m.Spec, m.Scenario = v.Spec, found.Scenario
	m.Rounds = slices.MinFunc(found.Violated, byTime).Time
}

func byTime(a, b verify.Violation) int { return a.Time - b.Time }

// survives records the verdict of a mutant that has no counterexample. A guard stays undecided until [mutant.settle],
// because it is needless only if verify --without passes. Other deletions cause doubts of their own, such as an unread relation.
func (a *analysis) survives(m *mutant, v *verify.Verdict) {
	m.Status, m.Reason = Survives, ""
	for _, q := range v.PropertiesWith(verify.StatusVacuous, verify.StatusUnreached) {
		if slices.ContainsFunc(a.Verdict.PropertiesWith(verify.StatusHolds, verify.StatusReached), sameAs(q)) {
			m.Status, m.Names = Disables, append(m.Names, q.Name)
		}
	}
	if v.Vacuous && !a.Verdict.Vacuous && len(v.Properties) == 0 {
		m.Status, m.Names = Disables, []string{defaultInvariant}
	}
	if m.Status == Survives && m.Guard != "" {
		m.Status, m.Reason = Undecided, "no violation was found, but the search for doubts is unfinished"
	}
}

// settle calls a guard needless if the answer for its mutant is a pass.
func (m *mutant) settle(ctx context.Context, answer *decide.Answer) {
	doubt.Settle(ctx, m.program, answer)
	switch v := answer.Verdict; {
	case ctx.Err() != nil:
	case v.Grade().Passes():
		m.Status, m.Reason = Survives, ""
	default:
		m.Reason = "no violation was found, but " + v.Inconclusive()
	}
}

// markImplied finds the guards whose attack would repeat another one, such as up_to_date(N) and the comparison in its rule.
func (a *analysis) markImplied() {
	attacked := a.filter(func(m *mutant) bool { return m.Guard != "" && m.Status == Violates && m.mutation.Rule != nil })
	for _, m := range attacked {
		relation := a.source.Reads(m.mutation.Part)
		derives := func(r *mutate.Rule) bool { return r.Head.Name == relation && r.Timing == "" }
		m.Implied = !m.isClear && slices.ContainsFunc(attacked, func(n *mutant) bool {
			return n.isClear && slices.ContainsFunc(n.mutation.Rule.Shared, derives)
		})
	}
}

func sameAs(q verify.PropertyVerdict) func(verify.PropertyVerdict) bool {
	return func(r verify.PropertyVerdict) bool { return q.Name == r.Name && q.Kind == r.Kind }
}

// findWitnesses finds a violating mutant for each invariant that lacks one. A counterexample may
// show only one of the invariants that its mutant violates, so the others are verified separately.
func (a *analysis) findWitnesses() error {
	for i := range a.Invariants {
		q := &a.Invariants[i]
		candidates := a.candidates(q)
		for done, m := range candidates {
			a.progress("finding a mutant for "+q.Name, done, len(candidates))
			p, search := m.program, a.search
			search.Spec = m.Spec
			if len(a.Invariants) > 1 {
				p, _ = p.Select(q.Name) // properties are not mutated, so the name exists
			}
			v, err := mutate.Check(a.ctx, p, search, mutate.Minimal)
			if v != nil && v.Kind == verify.Counterexample {
				q.witness(m.Mutant, m.Spec, v.Findings[0].Scenario)
				break
			}
			if err := mutate.Fatal(a.ctx, err); err != nil {
				return err
			}
		}
	}
	return nil
}

// candidates returns the mutants that may violate an invariant, unless it has one. It prefers known violations, then
// edits that change what nodes send, then premises.
func (a *analysis) candidates(q *Invariant) []*mutant {
	list := a.filter(func(m *mutant) bool {
		return q.Mutant == nil && (m.Status == Violates || m.Status == ViolatesLater)
	})
	rank := func(m *mutant) int {
		return 8*bit(m.Status != Violates) + 4*bit(!slices.Contains(m.Names, q.Name)) +
			2*bit(!m.mutation.Sends) + bit(m.Part != Premise)
	}
	slices.SortStableFunc(list, func(m, n *mutant) int { return rank(m) - rank(n) })
	return list
}

// witness records a run in which a mutant violates the invariant.
func (q *Invariant) witness(m *Mutant, spec failure.Spec, sc failure.Scenario) {
	q.Mutant, q.Spec, q.Scenario = m, spec, sc
	if !slices.Contains(m.Names, q.Name) {
		m.Names = append(m.Names, q.Name)
	}
}

func bit(b bool) int {
	if b {
		return 1
	}
	return 0
}

// verifyLarger verifies the surviving mutants with more rounds, if the original is certified there.
func (a *analysis) verifyLarger(search verify.Options) error {
	rounds := cmp.Or(a.ExtraRounds, DefaultExtraRounds)
	if rounds < 0 {
		return nil
	}
	a.progress("verifying at larger bounds", 0, 1)
	search.Spec = mutate.Longer(search.Spec, rounds)
	v, err := mutate.Check(a.ctx, a.source.Program, mutate.Options{Options: search}, mutate.Minimal)
	a.Larger = v
	if v == nil || v.Kind != verify.Certified {
		return mutate.Fatal(a.ctx, err)
	}
	larger, err := a.source.Limit(a.ctx, search, v.Size)
	if err != nil {
		return err
	}
	own := a.search.Spec
	a.search = larger
	a.search.Spec = own // findWitnesses verifies under both models
	survivors := a.filter(func(m *mutant) bool { return m.Status.Survived() })
	err = a.each("verifying at larger bounds", survivors, func(m *mutant) error {
		v, err := mutate.Check(a.ctx, m.program, larger, mutate.AnyViolation)
		if v != nil && v.Kind == verify.Counterexample {
			m.Status, m.Names, m.Spec = ViolatesLater, violated(m.program.Datalog(), v), v.Spec
		} else if err != nil && a.ctx.Err() == nil {
			m.Status, m.Names, m.Spec, m.Reason = Undecided, nil, search.Spec, err.Error()
		}
		return err
	})
	if err != nil {
		return err
	}
	return a.findWitnesses()
}

// violated returns the names of the invariants that a counterexample of p violates, the earliest first.
func violated(p *datalog.Program, v *verify.Verdict) (names []string) {
	for _, w := range slices.SortedStableFunc(slices.Values(v.Findings[0].Violated), byTime) {
		for _, q := range p.Invariants() {
			isOf := (w.Relation == p.Never) == (q.Kind == datalog.NeverProperty) && q.Has(w.Args)
			if isOf && !slices.Contains(names, q.Name) {
				names = append(names, q.Name)
			}
		}
	}
	if names == nil {
		return []string{defaultInvariant}
	}
	return names
}

func (a *analysis) filter(keep func(*mutant) bool) []*mutant {
	return slices.DeleteFunc(slices.Clone(a.mutants), func(m *mutant) bool { return !keep(m) })
}

// each processes mutants in parallel. It ignores errors that concern only one mutant.
func (a *analysis) each(phase string, list []*mutant, do func(*mutant) error) error {
	return mutate.Each(len(list), func(done int) { a.progress(phase, done, len(list)) },
		func(i int) error { return mutate.Fatal(a.ctx, do(list[i])) })
}

func (a *analysis) progress(phase string, done, total int) {
	if a.Progress != nil {
		a.Progress(phase, done, total)
	}
}
