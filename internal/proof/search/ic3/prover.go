package ic3

import (
	"cmp"
	"context"
	"slices"

	"molly/eval/circuit"
	"molly/internal/base/meter"
)

// Prover answers reachability queries about one system and keeps its lemmas between them. The
// circuit must not grow while it is in use.
type Prover struct {
	*System
	// Progress, if set, is called after each new lemma.
	Progress func(depth, lemmas int)

	samples  *Samples
	frames   []*frame // frame k contains all states that are reachable in at most k steps
	proved   []Cube   // an inductive invariant
	lemmas   int
	activity []float64 // by literal: how often recent lemmas contain it
	lifter   lifter
	compared int // the lemmas and the words of samples that were read since the last charge
}

// The work of IC3 outside the solver, in operations that take as long as one step of the solver.
const (
	comparisonsPerWork = 8 // of a cube with a lemma, or with 64 samples
	gatesPerWork       = 4 // in the cone of a query
)

// solve is [solver.solve], after charging the comparisons that have led to the query.
func (p *Prover) solve(ctx context.Context, s *solver, all, some []circuit.Lit) (bool, error) {
	meter.Charge(ctx, meter.Work(p.compared/comparisonsPerWork))
	p.compared = 0
	return s.solve(ctx, all, some)
}

// sampled returns a sample in the cube, or -1.
func (p *Prover) sampled(c Cube) int {
	p.compared += p.samples.Len() / 64
	return p.samples.find(c)
}

// obligation is a cube whose states all lead to bad.
type obligation struct {
	cube   Cube
	inputs []int // lead into next, or make bad true if next is nil
	next   *obligation
}

// NewProver returns a prover that is guided by the given reachable states.
func NewProver(s *System, samples *Samples) *Prover {
	nodes := s.Circuit.Len()
	return &Prover{
		System: s, samples: samples, frames: []*frame{{}, {}}, activity: make([]float64, 2*len(s.Latches)),
		lifter: lifter{cost: make([]float32, nodes), needed: make([]bool, nodes)},
	}
}

// Invariant returns an inductive invariant that excludes everything Reach found unreachable.
func (p *Prover) Invariant() []Cube { return slices.Clone(p.proved) }

// Reach returns a trace in whose last step bad holds, or nil if there is none. The error is the
// context's.
func (p *Prover) Reach(ctx context.Context, bad circuit.Lit) (Trace, error) {
	for depth := 1; ; {
		s := p.solver(depth)
		found, err := p.solve(ctx, s, []circuit.Lit{bad}, nil)
		if err != nil {
			return nil, err
		}
		if found {
			goal := &obligation{cube: p.lifter.lift(s, []circuit.Lit{bad}), inputs: s.inputs()}
			if trace, err := p.block(ctx, goal, depth); trace != nil || err != nil {
				return trace, err
			}
			continue
		}
		depth++
		if depth < len(p.frames) {
			continue
		}
		if err := p.support(ctx, depth-1); err != nil {
			return nil, err
		}
		p.frames = append(p.frames, &frame{})
		if done, err := p.propagate(ctx); done || err != nil {
			return nil, err
		}
	}
}

// block excludes an obligation from a frame, or returns the trace that reaches it.
func (p *Prover) block(ctx context.Context, goal *obligation, depth int) (Trace, error) {
	stacks := make([][]*obligation, depth+1)
	stacks[depth] = []*obligation{goal}
	for k := depth; k <= depth; {
		if len(stacks[k]) == 0 {
			k++
			continue
		}
		o := stacks[k][len(stacks[k])-1]
		if o.cube.Initial() {
			var trace Trace
			for ; o != nil; o = o.next {
				trace = append(trace, o.inputs)
			}
			return trace, nil
		}
		level := p.excluded(o.cube, k)
		if level < k {
			guided := p.sampled(o.cube) < 0
			core, err := p.inductive(ctx, o.cube, k-1, guided)
			if err != nil {
				return nil, err
			}
			if core == nil {
				k--
				stacks[k] = append(stacks[k], p.predecessor(o, p.frames[k].solver))
				continue
			}
			if level, err = p.learn(ctx, core, k, guided); err != nil {
				return nil, err
			}
		}
		stacks[k] = stacks[k][:len(stacks[k])-1]
		if level < depth {
			stacks[level+1] = append(stacks[level+1], o)
		}
	}
	return nil, nil
}

// support tries to prove the lemmas that failed to reach the last frame, unless a sample refutes
// them, as in Quip (Ivrii and Gurfinkel, "Pushing to the Top", 2015). Most of them are invariants,
// and would otherwise be learned again in frame after frame. A refutation yields new samples.
func (p *Prover) support(ctx context.Context, last int) error {
	for _, l := range slices.Clone(p.frames[last-1].lemmas) {
		if p.sampled(l.Cube) >= 0 {
			continue
		}
		trace, err := p.block(ctx, &obligation{cube: l.Cube}, last)
		if err != nil {
			return err
		}
		if trace == nil {
			continue
		}
		sim := p.Simulate()
		for _, step := range trace {
			sim.Apply(step)
			sim.Advance()
			p.samples.Add(sim.State, 1)
		}
	}
	return nil
}

func (p *Prover) predecessor(o *obligation, s *solver) *obligation {
	return &obligation{p.lifter.lift(s, p.Enters(o.cube)), s.inputs(), o}
}

// byActivity returns the literals of a cube, the most active first.
func (p *Prover) byActivity(c Cube) []Literal {
	order := slices.Clone(c)
	slices.SortStableFunc(order, func(a, b Literal) int { return cmp.Compare(p.activity[b], p.activity[a]) })
	return order
}

// reached returns a known reachable state in the cube, or -1. Unless guided, it considers only
// the initial state.
func (p *Prover) reached(c Cube, guided bool) int {
	switch {
	case c.Initial():
		return 0
	case guided:
		return p.sampled(c)
	}
	return -1
}

// inductive returns nil if a state of frame k outside the cube has a successor in it. Otherwise
// it returns the literals that the refutation needs. The cube must contain no reached state, and
// the result contains none.
func (p *Prover) inductive(ctx context.Context, c Cube, k int, guided bool) (Cube, error) {
	s, order := p.solver(k), p.byActivity(c)
	if found, err := p.solve(ctx, s, s.Enters(order), s.Outside(c)); found || err != nil {
		return nil, err
	}
	failed := s.sat.Core()
	core := slices.DeleteFunc(slices.Clone(c), func(l Literal) bool { return !slices.Contains(failed, s.lit(p.Next(l))) })
	for len(core) < len(c) {
		state := p.reached(core, guided)
		if state < 0 {
			break
		}
		core = append(core, order[slices.IndexFunc(order, func(l Literal) bool { return !p.samples.holds(state, l) })])
	}
	slices.Sort(core)
	return core, nil
}

// learn generalizes a cube that is unreachable in k steps, and excludes it from as many frames
// as possible. It returns the last of them.
func (p *Prover) learn(ctx context.Context, c Cube, k int, guided bool) (int, error) {
	for _, l := range slices.Backward(p.byActivity(c)) {
		i := slices.Index(c, l)
		if i < 0 {
			continue
		}
		smaller := slices.Delete(slices.Clone(c), i, i+1)
		if p.reached(smaller, guided) >= 0 {
			continue
		}
		if core, err := p.inductive(ctx, smaller, k-1, guided); err != nil {
			return 0, err
		} else if core != nil {
			c = core
		}
	}
	var blocker state
	for ; k+1 < len(p.frames); k++ {
		core, err := p.inductive(ctx, c, k, guided)
		if err != nil {
			return 0, err
		}
		if core == nil {
			blocker = p.frames[k].solver.state()
			break
		}
		c = core
	}
	for i := range p.activity {
		p.activity[i] *= 0.99
	}
	for _, l := range c {
		p.activity[l]++
	}
	p.addLemma(lemma{Cube: c, blocker: blocker}, 1, k)
	p.lemmas++
	if p.Progress != nil {
		p.Progress(len(p.frames)-1, p.lemmas)
	}
	return k, nil
}
