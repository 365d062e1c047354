package ic3

import (
	"context"
	"slices"

	"molly/circuit"
	"molly/verify/prove/internal/sequential"
)

// States is an invariant in the form of a union of cubes, of which the first has the initial state.
type States struct {
	Count int
	Cube  func(i int) Cube
	// Successors names the cubes that contain the successors of a cube. It is only a hint.
	Successors func(i int) []int
}

// CheckStates is [System.Check] for a union of cubes.
//
// If the union has the initial state and no step leaves it, it has every reachable state.
func (s *System) CheckStates(ctx context.Context, states States, bad circuit.Lit) error {
	// The cubes of one SAT query share the inputs, so each decision propagates through all their gates.
	const maxCubes, maxGates = 64, 500
	if states.Count == 0 || !states.Cube(0).initial() {
		return &InvalidError{"the states do not include the initial state"}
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
					leaves = append(leaves, r.all(s.enters(states.Cube(next))).Not())
				}
			}
			failures = append(failures, r.image(bad), c.And(leaves...))
		}
		// With an empty invariant, Check tests that no failure is satisfiable. The cubes may share
		// variables, because a disjunction is satisfiable exactly if one of its terms is.
		err := (&System{System: &sequential.System{Circuit: c}}).Check(ctx, nil, c.Or(failures...))
		if _, invalid := err.(*InvalidError); invalid {
			return &InvalidError{"a state violates the property, or has a successor that is not among the states"}
		} else if err != nil {
			return err
		}
	}
	return nil
}

// restriction copies gates to another circuit, with constants for the latches of a cube.
type restriction struct {
	from   *System
	to     *circuit.Circuit
	images []circuit.Lit // by node
	stack  []circuit.Lit
}

const notCopied = ^circuit.Lit(0)

// assume starts a new copy. Latches that the cube omits stay free, like the inputs.
func (r *restriction) assume(cube Cube, to *circuit.Circuit) {
	r.to = to
	for node := 1; node < len(r.images); node++ { // node 0 is true in every circuit
		r.images[node] = notCopied
	}
	for _, l := range cube {
		r.images[r.from.now(l).Node()] = circuit.True ^ circuit.Lit(l&1)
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
