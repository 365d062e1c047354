package randprog

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/failure"
)

// Task is a program with a failure model.
type Task struct {
	Source  string
	Program *datalog.Program
	Nodes   []string
	Spec    failure.Spec
}

func (t Task) String() string {
	return fmt.Sprintf("// nodes %v, %v\n%s", t.Nodes, t.Spec, t.Source)
}

// NewTask returns a task with at most limit scenarios. Most random programs fail without faults or
// are vacuous, so it rejects most of those, and prefers programs that only several faults break.
func NewTask(r *rand.Rand, o Options, limit int64) Task {
	return newTask(r, o, limit, true, func() string { return Program(r, o) })
}

// NewSymmetricTask is NewTask for programs that are invariant under some permutation of their nodes.
func NewSymmetricTask(r *rand.Rand, o Options, limit int64) Task {
	// In a wide program, the images of two inputs can be the same tuple.
	return newTask(r, o, limit, !o.Wide, func() string { return Symmetric(r, Program(r, o)) })
}

// NewOrderedTask is NewSymmetricTask for programs that compare node names by order. Renaming maps
// their clauses to each other, but not always their runs.
func NewOrderedTask(r *rand.Rand, o Options, limit int64) Task {
	// An image can close a cycle through an aggregate.
	return newTask(r, o, limit, false, func() string { return Symmetric(r, Ordered(r, Program(r, o))) })
}

func newTask(r *rand.Rand, o Options, limit int64, alwaysValid bool, generate func() string) Task {
	for {
		src := generate()
		p, ok := Parse(src)
		if !ok && alwaysValid {
			panic("randprog: invalid program:\n" + src)
		} else if !ok {
			continue
		}
		t := Task{Source: src, Program: p, Nodes: p.Places()}
		if o.Wide {
			t.Spec = WideSpec(r, p, t.Nodes, limit)
		} else {
			t.Spec = Spec(r, len(t.Nodes), limit)
		}
		if t.accepted(r) {
			return t
		}
	}
}

// Parse returns a program and reports whether it is valid.
func Parse(src string) (*datalog.Program, bool) {
	parsed, diagnostics := dedalus.ParseString("random.ded", src)
	if diagnostics.HasErrors() {
		return nil, false
	}
	return parsed.Datalog(), true
}

// accepted samples tasks according to the failure-free run and a few other runs.
func (t Task) accepted(r *rand.Rand) bool {
	chance := r.Float64()
	free, err := naive.Run(t.Program, t.Nodes, t.Spec, nil)
	switch {
	case err != nil: // too large
		return false
	case len(free.Overflows) > 0:
		return chance < 0.25
	case free.Breaks(t.Program, free):
		return chance < 0.05
	case len(free.Outcomes(t.Program)) == 0 && t.Program.Never == datalog.NoRelation:
		return chance < 0.025
	case !t.Spec.Classic():
		return chance < 0.3 || t.needsWideFault(r, free)
	case chance < 0.55:
		return true
	}
	breaks := false
	for range 6 {
		breaks = breaks || t.violates(Scenario(r, t.Spec, t.Nodes), free)
	}
	single := func(f failure.Fault) bool { return t.violates(failure.NewScenario(f), free) }
	return breaks && (chance < 0.8 || !slices.ContainsFunc(t.Spec.Faults(t.Nodes), single))
}

func (t Task) violates(s failure.Scenario, free *naive.Result) bool {
	run, err := naive.Run(t.Program, t.Nodes, t.Spec, s)
	return err == nil && run.Breaks(t.Program, free)
}
