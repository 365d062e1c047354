package prove

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/proof/search/interleave"
	"molly/internal/spec/clock"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// The check of a certificate decides neither vacuity nor claims. This file finds concrete runs that do. It
// cannot show that there is no such run, so it leaves a vacuous invariant to [Prove].

// Exercise returns the properties of a program with a proved recovery time, if concrete runs under the
// options exercise every invariant and reach every claim. The context must limit its work.
func Exercise(ctx context.Context, p *datalog.Program, o Options, recovery int) ([]Property, error) {
	m, err := newLemmaModel(p, o)
	if err != nil {
		m, err = newModel(p, o)
	}
	if err != nil {
		return nil, err
	}
	x := &exerciser{watcher: newWatcher(m, p, m.Source, everyRelation{}), recovery: recovery}
	x.watchGoals()
	for _, q := range x.progressProperties() {
		x.watchPrecondition(q)
	}
	if len(x.watches) > interleave.MaxWatches {
		return nil, obstacle.ManyGoals.Above(interleave.MaxWatches)
	}
	list, err := x.exerciseAll(ctx)
	if err != nil {
		return nil, err
	}
	if i := slices.IndexFunc(list, func(q Property) bool { return !q.Reached }); i >= 0 {
		return nil, obstacle.NoWitness.Named(list[i].Name)
	}
	x.sortProperties(list)
	return list, nil
}

// exerciser is the state of [Exercise].
type exerciser struct {
	*watcher
	recovery int
}

// everyRelation describes concrete runs, which omit no relation.
type everyRelation struct{}

func (everyRelation) Tracks(datalog.RelID) bool  { return true }
func (everyRelation) IsEmpty(datalog.RelID) bool { return false }

// The work for the first search of a run, and for the longest. A premise that no run matches must not use up
// the work of its alternatives, so that limit grows only once each has had a turn.
const (
	firstExerciseWork = meter.Second / 20
	lastExerciseWork  = 8 * meter.Second
)

func (x *exerciser) exerciseAll(ctx context.Context) (list []Property, err error) {
	results := make([]Property, len(x.goals))
	for i, g := range slices.Backward(x.goals) { // the witnesses of the claims exercise most invariants
		results[i].Property = g.Property
		if err := persist(ctx, g.Name, func(work meter.Work) bool { return x.reach(ctx, g, &results[i], work) }); err != nil {
			return nil, err
		}
	}
	for _, q := range x.progressProperties() {
		if err := persist(ctx, q.Name, func(work meter.Work) bool { return x.requires(ctx, q, work) }); err != nil {
			return nil, err
		}
		result := Property{Property: q, Reached: true}
		if q.Transient != nil && !q.Transient.Bounded {
			result.Within = x.recovery // an upper bound, so it has no witness
		}
		results = append(results, result)
	}
	if p := x.Program; p.JudgesPersistence() && (len(p.Persistent) > 0 || len(results) == 0) {
		q := datalog.Property{Name: "persistence", Kind: datalog.PostProperty}
		results = append(results, Property{Property: q, Reached: x.requiredWithoutFaults(ctx, q)})
	}
	trivial, _ := x.Program.TrivialInvariants()
	for _, q := range results {
		list = addGoal(list, q, trivial)
	}
	return list, nil
}

// persist repeats the search for a property with growing work, until it succeeds.
func persist(ctx context.Context, name string, search func(meter.Work) bool) error {
	for work := firstExerciseWork; work <= lastExerciseWork && ctx.Err() == nil; work *= 4 {
		if search(work) {
			return nil
		}
	}
	return obstacle.NoWitness.Named(name)
}

// reach reports whether runs reach a claim or exercise a never rule, and records that in q.
func (x *exerciser) reach(ctx context.Context, g watchedGoal, q *Property, work meter.Work) bool {
	if g.Kind == datalog.SometimesProperty {
		q.Witness = x.runWith(ctx, x.names["claim "+g.Name], work)
		q.Reached = q.Witness != nil
		return q.Reached
	}
	for i := range x.watches {
		if g.reads.Has(i) && !x.confirmed().Has(i) && !g.holds(x.confirmed()) {
			x.runWith(ctx, i, work)
		}
	}
	q.Reached = g.holds(x.confirmed())
	return q.Reached
}

// runWith returns a run in which a watch holds, or nil.
func (x *exerciser) runWith(ctx context.Context, i int, work meter.Work) *Witness {
	if int(x.atoms[i].relation) >= len(x.written.WithoutFaults().Relations) { // only the rewriting of faults adds it
		return nil
	}
	w, err := x.guide(ctx, target{
		program:   withOnlyNever(x.written, datalog.Literal{Atom: x.premiseFor(x.atoms[i])}),
		searching: work, shrinking: witnessShrinking,
		shows: func(run *verify.Judged) bool { return x.seenIn(run).Has(i) },
	})
	if err != nil {
		return nil
	}
	return w
}

// requires reports whether a run that the proof covers has something to wait for.
func (x *exerciser) requires(ctx context.Context, q datalog.Property, work meter.Work) bool {
	i := x.watchPrecondition(q)
	switch {
	case q.Transient != nil:
		return x.confirmed().Has(i) || x.runWith(ctx, i, work) != nil
	case x.Outcomes == verify.FailureFree:
		return x.requiredWithoutFaults(ctx, q)
	}
	w := x.runWith(ctx, i, work)
	if w == nil {
		return false
	}
	eff, calm := w.Spec.EOT, x.recovery
	r := &replay{watcher: x.watcher, shows: func(run *verify.Judged) bool { return requiresAtEOT(run, q) }}
	if x.recovery == UnknownRecovery {
		// Equal rounds repeat only once no rule can tell them apart, and no delayed copy is in flight.
		eff = max(eff, x.LastNamed, clock.TimersEnd(x.written)) + 2*x.Spec.Delay + 1
		calm, r.shows = x.calmRounds(), x.exercisesLate(ctx, q)
	}
	if r.start(ctx, x.Bounded(eff+calm, eff), w.Scenario) == nil {
		return true
	}
	// The witness ends one round after pre first holds, which may be the only round in which it does.
	return x.recovery != UnknownRecovery && eff-calm > 1 && r.start(ctx, x.Bounded(eff-1, eff-1-calm), w.Scenario) == nil
}

func requiresAtEOT(judged *verify.Judged, q datalog.Property) bool {
	run := judged.Run
	for _, f := range run.At(q.Relation, run.EOT()) {
		if q.Has(run.Args(f)) {
			return true
		}
	}
	return false
}

// requiredWithoutFaults reports whether a bounded search without faults exercises an invariant whose
// obligations come from the failure-free run.
func (x *exerciser) requiredWithoutFaults(ctx context.Context, q datalog.Property) bool {
	if x.recovery == UnknownRecovery {
		return false
	}
	p := x.written
	if !p.JudgesPersistence() {
		p, _ = p.Select(q.Name) // the name is its own
	}
	for rounds := 1; rounds <= runRounds && ctx.Err() == nil; rounds *= 2 {
		o := verify.Options{Spec: x.Bounded(rounds+x.recovery, 0), Nodes: x.Nodes, Outcomes: x.Outcomes, MaxFacts: x.MaxFacts}
		o.Spec.Crashes, o.Spec.Restarts, o.Spec.CrashUntil = 0, 0, 0
		v, err := verify.Verify(ctx, p, o)
		if err == nil && v.Kind == verify.Certified && !v.Vacuous {
			return true
		}
	}
	return false
}
