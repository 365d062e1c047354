package coverage

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/decide/mutate"
)

// classify compares each surviving mutant with the original under the same faults.
func (a *analysis) classify() error {
	original, err := a.original.Space(a.ctx)
	if original == nil {
		return err
	}
	var outcomes, others []string
	for _, name := range slices.Sorted(maps.Keys(a.roles.Frozen)) { // Frozen has a key for every relation
		if id, ok := a.original.Program.Lookup(name); a.roles.Outcomes[name] {
			outcomes = append(outcomes, name)
		} else if ok && a.original.Program.Relations[id].For == "" {
			others = append(others, name)
		}
	}
	survivors := a.filter(func(m *mutant) bool { return m.Status == Survives })
	return a.each("comparing survivors", survivors, func(m *mutant) error {
		model, err := mutate.NewModel(a.ctx, m.program, a.search)
		if err != nil {
			return err
		}
		space, err := model.Space(a.ctx)
		if space == nil {
			return err
		}
		x := newMiter(a.original, original.Fresh(), space)
		first := 1
		if model.Program.Never == datalog.NoRelation && model.Program.Transients == nil {
			first = model.Spec.EOT // the invariant reads only the last round
		}
		sc, answer, err := a.original.Solve(a.ctx, x.space.Circuit, x.differ(first, outcomes...))
		if answer == mutate.Satisfiable {
			i := slices.IndexFunc(outcomes, func(name string) bool {
				l := x.differ(first, name) // this adds gates, so it must precede Evaluate
				return x.space.Circuit.Evaluate(sc).Holds(l)
			})
			m.Status, m.Names = ChangesOutcome, outcomes[i:i+1]
		}
		if answer != mutate.Unsatisfiable || !x.exact {
			return err
		}
		_, answer, err = a.original.Solve(a.ctx, x.space.Circuit, x.differ(1, slices.Concat(outcomes, others)...))
		if answer == mutate.Satisfiable {
			m.Status = ChangesState
		} else if answer == mutate.Unsatisfiable {
			m.Status = Equivalent
		}
		return err
	})
}

// miter is the original's space with a copy of a mutant's circuit over the same fault variables.
type miter struct {
	space  *eval.Space
	mutant *eval.Space
	copies []circuit.Lit // by node of the mutant's circuit
	exact  bool          // false if the mutant has inputs that the original lacks
}

func newMiter(m *mutate.Model, original, mutant *eval.Space) *miter {
	x := &miter{space: original, mutant: mutant, copies: []circuit.Lit{circuit.True}, exact: true}
	variable := func(f failure.Fault) circuit.Lit {
		if f, ok := m.Translate(f); ok {
			return x.space.Circuit.Var(f)
		}
		x.exact = false
		return circuit.False
	}
	for node := 1; node < mutant.Circuit.Len(); node++ {
		l := circuit.Lit(2 * node)
		if f, ok := mutant.Circuit.Fault(l); ok {
			x.copies = append(x.copies, variable(f))
			continue
		}
		var children []circuit.Lit
		for _, child := range mutant.Circuit.Children(l) {
			children = append(children, x.copyOf(child))
		}
		x.copies = append(x.copies, x.space.Circuit.And(children...))
	}
	return x
}

func (x *miter) copyOf(l circuit.Lit) circuit.Lit { return x.copies[l.Node()] ^ l&1 }

// differ returns the condition that one of the relations differs at some time from first on.
func (x *miter) differ(first int, relations ...string) circuit.Lit {
	var lits []circuit.Lit
	c := x.space.Circuit
	for _, name := range relations {
		own, _ := x.space.Program().Lookup(name)
		other, ok := x.mutant.Program().Lookup(name)
		for t := first; ok && t <= x.space.Spec.EOT; t++ { // a mutant can lack a built-in relation
			for _, f := range x.space.At(own, t) {
				l, m := x.space.Lit(f), circuit.False
				if g, found := x.mutant.Find(other, t, x.space.Args(f)); found {
					m = x.copyOf(x.mutant.Lit(g))
				}
				lits = append(lits, c.And(l, m.Not()), c.And(l.Not(), m))
			}
			for _, g := range x.mutant.At(other, t) {
				if _, found := x.space.Find(own, t, x.mutant.Args(g)); !found {
					lits = append(lits, x.copyOf(x.mutant.Lit(g)))
				}
			}
		}
	}
	return c.Or(lits...)
}
