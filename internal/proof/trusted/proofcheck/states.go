package proofcheck

import (
	"context"
	"slices"

	"molly/eval/circuit"
	"molly/internal/proof/trusted/sequential"
)

// checkStates is [CheckClauses] for a union of cubes.
//
// If the union has the initial state and no step leaves it, it has every reachable state.
func checkStates(ctx context.Context, s *sequential.System, states sequential.States, bad circuit.Lit) error {
	// The cubes of one SAT query share the inputs, so each decision propagates through all their gates.
	const maxCubes, maxGates = 64, 500
	if states.Count == 0 || !states.Cube(0).Initial() {
		return &InvariantError{"the states do not include the initial state"}
	}
	r := &restriction{from: s, images: make([]circuit.Lit, s.Circuit.Len())}
	for i := 0; i < states.Count; {
		c := circuit.New()
		var failures []circuit.Lit
		for end := min(i+maxCubes, states.Count); i < end && c.Len() < maxGates; i++ {
			r.assume(states.Cube(i), c)
			// A step counts as leaving if it is enabled and enters none of the hinted cubes. A
			// wrong hint can therefore reject a valid invariant, but not accept an invalid one.
			leaves := []circuit.Lit{r.image(s.Enabled)}
			for _, next := range states.Successors(i) {
				if next >= 0 && next < states.Count {
					leaves = append(leaves, r.all(s.Enters(states.Cube(next))).Not())
				}
			}
			failures = append(failures, r.image(bad), c.And(leaves...))
		}
		// With an empty invariant, CheckClauses tests that no failure is satisfiable. The cubes may share
		// variables, because a disjunction is satisfiable exactly if one of its terms is.
		err := CheckClauses(ctx, &sequential.System{Circuit: c}, nil, c.Or(failures...))
		if _, invalid := err.(*InvariantError); invalid {
			return &InvariantError{"a state violates the property, or has a successor that is not among the states"}
		} else if err != nil {
			return err
		}
	}
	return nil
}

// restriction copies gates to another circuit, with constants for the latches of a cube.
type restriction struct {
	from   *sequential.System
	to     *circuit.Circuit
	images []circuit.Lit // by node
	stack  []circuit.Lit
}

const notCopied = ^circuit.Lit(0)

// assume starts a new copy. Latches that the cube omits stay free, like the inputs.
func (r *restriction) assume(cube sequential.Cube, to *circuit.Circuit) {
	r.to = to
	for node := 1; node < len(r.images); node++ { // node 0 is true in every circuit
		r.images[node] = notCopied
	}
	for _, l := range cube {
		r.images[r.from.Now(l).Node()] = circuit.True ^ circuit.Lit(l&1)
	}
}

// image returns the copy of a literal.
func (r *restriction) image(l circuit.Lit) circuit.Lit {
	image := &r.images[l.Node()]
	if *image == notCopied {
		if children := r.from.Circuit.Children(l); len(children) > 0 {
			*image = r.all(children)
		} else {
			name, _ := r.from.Circuit.Fault(l)
			*image = r.to.Var(name)
		}
	}
	return *image ^ (l & 1)
}

// all returns the copy of a conjunction.
func (r *restriction) all(lits []circuit.Lit) circuit.Lit {
	if slices.ContainsFunc(lits, func(l circuit.Lit) bool { return r.image(l) == circuit.False }) {
		return circuit.False
	}
	// Every literal has been copied by now, so no recursive call can overwrite the stack.
	r.stack = r.stack[:0]
	for _, l := range lits {
		r.stack = append(r.stack, r.images[l.Node()]^(l&1))
	}
	return r.to.And(r.stack...)
}
