package prove

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// reachGoals decides the claims and vacuity, after a proof. With an error, it returns the decided properties.
func (x *induction) reachGoals(ctx context.Context) (list []Property, err error) {
	results := make([]Property, len(x.goals))
	var open []datalog.Property
	for i, g := range slices.Backward(x.goals) { // the witnesses of the claims exercise most invariants
		var failed error
		if results[i], failed = x.reach(ctx, g); failed != nil {
			err, open = cmp.Or(err, failed), append(open, g.Property)
		}
	}
	trivial, _ := x.Program.TrivialInvariants()
	for _, q := range results {
		if !slices.ContainsFunc(open, func(o datalog.Property) bool { return o.Kind == q.Kind && o.Name == q.Name }) {
			list = addGoal(list, q, trivial)
		}
	}
	return list, err
}

// reach confirms a goal by concrete runs, or excludes it by further lemmas.
func (x *induction) reach(ctx context.Context, g watchedGoal) (q Property, err error) {
	q.Property = g.Property
	reached := func() bool {
		if g.Kind == datalog.SometimesProperty {
			return q.Witness != nil
		}
		return g.holds(x.confirmed())
	}
	// The watches that were sampled come first, because the others need a proof.
	var sampled, others []int
	for i := range x.watches {
		if g.reads.Has(i) && x.sampler.Seen[i] != nil {
			sampled = append(sampled, i)
		} else if g.reads.Has(i) {
			others = append(others, i)
		}
	}
	for _, i := range append(sampled, others...) {
		known := x.excluded.Has(i) || (x.confirmed().Has(i) && g.Kind != datalog.SometimesProperty)
		if known || reached() || !g.holds(^x.excluded) {
			continue
		}
		w, err := x.decideWatch(ctx, i)
		if err != nil {
			return q, err
		}
		if g.Kind == datalog.SometimesProperty {
			q.Witness = w
		}
	}
	q.Reached = reached()
	if !q.Reached && g.holds(^x.excluded) {
		return q, cmp.Or[error](context.Cause(ctx), obstacle.NoWitness.Named(g.Name))
	}
	return q, nil
}

// decideWatch returns a run in which a watch holds, or excludes the watch, or does neither.
func (x *induction) decideWatch(ctx context.Context, i int) (*Witness, error) {
	if x.sampler.Seen[i] == nil {
		inv, err := x.search.Prove(ctx, append(x.conflicts(), i)...)
		if err == nil {
			err = x.check(ctx, inv, []int{i})
		}
		if err != nil {
			return nil, err
		}
	}
	if x.sampler.Seen[i] == nil {
		x.excluded |= 1 << i
		return nil, nil
	}
	if int(x.atoms[i].relation) >= len(x.written.WithoutFaults().Relations) { // only the rewriting of faults adds it
		return nil, nil
	}
	target := target{
		program:   withOnlyNever(x.written, datalog.Literal{Atom: x.premiseFor(x.atoms[i])}),
		searching: x.runWork(), shrinking: witnessShrinking,
		shows: func(run *verify.Judged) bool { return x.seenIn(run).Has(i) },
	}
	// An error of a run is beyond the caps, because the proof has excluded all others.
	w, err := x.guide(ctx, target)
	if err != nil {
		l, failed := x.leadTo(ctx, x.sampler.Seen[i], x.atoms[i].holds(x.sampler.System))
		if failed != nil {
			return nil, failed
		}
		w, err = x.follow(ctx, l, target)
	}
	if err != nil {
		return nil, nil
	}
	return w, nil
}

// watchKeys lets the proof exclude the warning key-conflict, whose bounded search would hardly end. Most
// proofs need those lemmas anyway.
func (x *induction) watchKeys() {
	for _, id := range x.written.DoubtfulKeys() {
		if x.models(id) && showsConflicts(x.abstract, x.Caps, id) {
			x.keys = append(x.keys, id)
			x.conditions = append(x.conditions, func(s *sentset.System) circuit.Lit {
				return keyConflict(s.Circuit, &x.relations[id], s.Tuples(id))
			})
		}
	}
}

// conflicts returns the indexes of those conditions.
func (x *induction) conflicts() (list []int) {
	for i := range x.keys {
		list = append(list, len(x.watches)+i)
	}
	return list
}

func (x *induction) uniqueKeys() (list []datalog.RelID) {
	for i, id := range x.keys {
		if x.sampler.Seen[len(x.watches)+i] == nil {
			list = append(list, id)
		}
	}
	return list
}

// premiseFor returns the premise that an atom holds.
func (x *watcher) premiseFor(a atom) datalog.Atom {
	premise := datalog.Atom{Relation: a.relation}
	for i := range x.relations[a.relation].Types {
		term := datalog.Term{Kind: datalog.Wildcard}
		if i < len(a.pattern) && a.pattern[i].Type() != datalog.Unknown {
			term = datalog.Term{Kind: datalog.Constant, Value: a.pattern[i]}
		}
		premise.Args = append(premise.Args, term)
	}
	return premise
}

// withOnlyNever returns a program whose only never rule has some premises.
func withOnlyNever(written *datalog.Program, premises ...datalog.Literal) *datalog.Program {
	p := *written.WithoutFaults()
	p.Never = datalog.RelID(len(p.Relations))
	p.Relations = append(slices.Clip(p.Relations), datalog.Relation{Name: "#reached", Types: []datalog.Type{datalog.Integer}})
	nowhere := datalog.HeadTerm{Term: datalog.Term{Kind: datalog.Constant, Value: datalog.Int(0)}}
	head := datalog.Head{Relation: p.Never, Args: []datalog.HeadTerm{nowhere}}
	rule := datalog.Rule{ID: len(p.Rules), Head: head, Body: premises}
	if i := slices.IndexFunc(premises, func(l datalog.Literal) bool { return l.Kind == datalog.Positive }); i >= 0 {
		rule.Location = &premises[i].Atom.Args[0]
	}
	p.Rules = append(slices.Clip(p.Rules), rule)
	p.Strata, _ = datalog.Stratify(len(p.Relations), p.Dependencies())
	return &p
}
