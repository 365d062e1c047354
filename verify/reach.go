package verify

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/hazard"
)

// Reach records which rules and relations are reachable in some admissible execution.
type Reach struct {
	Fires []bool // by rule: it fires; before EOT for @next and @async rules
	Early []bool // by rule: it fires before EOT
	Holds []bool // by relation: it holds a tuple
}

// Reach computes the reachable rules and relations. It fails with an *eval.LimitError or the
// context's error.
//
// In a World from NewSearchWorld, relations that only the invariant reads are derived only at EOT.
func (w *World) Reach(ctx context.Context) (*Reach, error) {
	space, _, err := w.spaceOf(ctx, eval.BuildOptions{})
	if err != nil {
		return nil, err
	}
	rules := len(w.program.Rules)
	fires, early := make([][]circuit.Lit, rules), make([][]circuit.Lit, rules)
	for p := range newSupport(space).firings {
		if p.Rule >= rules {
			continue // a built-in rule that carries stable tuples through an outage
		}
		fires[p.Rule] = append(fires[p.Rule], p.Lit)
		if p.Time < space.Spec.EOT {
			early[p.Rule] = append(early[p.Rule], p.Lit)
		}
	}
	holds := make([][]circuit.Lit, len(w.program.Relations))
	for f := range facts(space) {
		r := space.Relation(f)
		holds[r] = append(holds[r], space.Lit(f))
	}
	var when []circuit.Lit
	for _, disjuncts := range slices.Concat(fires, early, holds) {
		when = append(when, space.Circuit.Or(disjuncts...))
	}
	possible, err := hazard.NewSearch(space.Circuit, space.Spec, w.options.Nodes, w.options.Solver).Within(ctx).Possible(ctx, when)
	if err != nil {
		return nil, err
	}
	return &Reach{possible[:rules], possible[rules : 2*rules], possible[2*rules:]}, nil
}

// Owing describes when the invariant is non-vacuous and which messages it depends on.
type Owing struct {
	Owed
	// AfterFailure means that the invariant is non-vacuous in some execution with a crash or outage.
	AfterFailure bool
	// Messages lists the messages that can be sent and delivered, with their roles.
	Messages []MessageRole
	Warnings []Warning // from the symbolic evaluation
}

// Owing analyzes the invariant's vacuity and dependencies. Only with messages, it lists those.
// It fails like Verify.
func (w *World) Owing(ctx context.Context, messages bool) (*Owing, error) {
	s := w.begin(ctx, Options{})
	free, err := s.begin()
	if err == nil {
		err = s.ground(free)
	}
	if err == nil {
		err = s.checkVacuity()
	}
	if err != nil {
		return nil, err
	}
	s.warn()
	o := &Owing{Owed: s.verdict.Owed, Warnings: s.verdict.Warnings}
	if messages {
		if _, o.Messages, err = s.roles(); err != nil {
			return nil, err
		}
	}
	any := s.anyFails(func(string) bool { return true })
	possible, err := s.ask(circuit.True).Possible(ctx, []circuit.Lit{s.space.Circuit.And(s.query.pre(), any)})
	if err != nil {
		return nil, err
	}
	o.AfterFailure = possible[0]
	return o, nil
}

// anyFails returns the condition that one of the selected nodes crashes or has an outage.
func (s *search) anyFails(of func(node string) bool) circuit.Lit {
	var some []circuit.Lit
	for _, f := range s.options.Spec.NodeFaults(s.options.Nodes) {
		if of(f.Node) {
			some = append(some, s.space.Circuit.Var(f))
		}
	}
	return s.space.Circuit.Or(some...)
}

// WhileOthersFail reports whether, in some admissible execution, r has a tuple at EOT that mentions
// no failed node. It fails like Verify.
func (w *World) WhileOthersFail(ctx context.Context, r datalog.RelID) (bool, error) {
	s := w.begin(ctx, Options{})
	free, err := s.begin()
	if err == nil {
		err = s.ground(free)
	}
	if err != nil {
		return false, err
	}
	var when []circuit.Lit
	for _, f := range s.space.At(r, s.options.Spec.EOT) {
		args := s.space.Args(f)
		named := s.anyFails(func(node string) bool { return slices.Contains(args, datalog.String(node)) })
		when = append(when, s.space.Circuit.And(s.space.Lit(f), named.Not()))
	}
	possible, err := s.ask(circuit.True).Possible(ctx, when)
	return slices.Contains(possible, true), err
}
