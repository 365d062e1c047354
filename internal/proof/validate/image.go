package validate

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
)

// The image of a run is a path of the proved system on which each relation of the spec has the run's tuples, except
// for the values that a reduction replaces. A solver finds the faults, the messages in flight and the helpers.
//
// The checker has shown that each path satisfies the invariant and stays within the system's domains. So a run
// with an image needs no further test.

// System is a sequential circuit whose latches are initially false.
type System struct {
	Circuit       *circuit.Circuit
	Latches, Next []circuit.Lit
	// Tick, if set, has the next state of a further step that follows each round.
	Tick []circuit.Lit
	// Continues has the conditions under which a round has a successor.
	Continues []circuit.Lit
	// CanEnd is the condition that a run can end in a round, and Late that a progress property then fails. Both are
	// true in a system that does not track them.
	CanEnd, Late circuit.Lit

	views []view
}

// Relation is a relation of the spec, as a system has it.
type Relation struct {
	Name   string
	Tuples []eval.Conditional
	// OfRun returns the image of the value that a run has in a column at some time, and OfSystem that of a value in
	// Tuples.
	OfRun    func(column int, value datalog.Value, time int) datalog.Value
	OfSystem func(column int, value datalog.Value) datalog.Value
	// OnlyAtEnd means that the relation reads failures which the system sees only after they have happened.
	OnlyAtEnd bool
}

// view groups the tuples of a relation by their images.
type view struct {
	Relation
	index  map[string]int // of groups
	groups [][]circuit.Lit
}

// Compare makes a relation part of the images.
func (s *System) Compare(r Relation) {
	v := view{Relation: r, index: map[string]int{}}
	for _, f := range r.Tuples {
		key := imageKey(f.Args, r.OfSystem)
		if _, known := v.index[key]; !known {
			v.index[key] = len(v.groups)
			v.groups = append(v.groups, nil)
		}
		v.groups[v.index[key]] = append(v.groups[v.index[key]], f.Lit)
	}
	s.views = append(s.views, v)
}

func imageKey(args []datalog.Value, image func(int, datalog.Value) datalog.Value) string {
	args = slices.Clone(args)
	for i, value := range args {
		args[i] = image(i, value)
	}
	return datalog.FormatArgs(args)
}

// findImage returns a mismatch if the covered rounds of a run have no image. It returns nil if the context ends first.
func (s *System) findImage(ctx context.Context, r *run, earliestEnd int) error {
	path := newPath(s.Circuit, s.Latches)
	for time := 1; time <= r.covered && ctx.Err() == nil; time++ {
		clauses, missing := s.tuplesAt(r, time)
		if missing != "" {
			return r.mismatch("has the unforeseen tuple "+missing, time)
		}
		for _, condition := range s.conditionsAt(r, time, earliestEnd) {
			clauses = append(clauses, []circuit.Lit{condition})
		}
		path.step(ctx, s.Next, clauses)
		if s.Tick != nil {
			path.step(ctx, s.Tick, nil)
		}
		// A query at each power of two ends most failures early.
		if isPowerOfTwo := time&(time-1) == 0; isPowerOfTwo || time == r.covered {
			if exists, err := path.exists(ctx); err == nil && !exists {
				return r.mismatch("has left the system that was proved", time)
			}
		}
	}
	return nil
}

// tuplesAt returns the clauses that a round has exactly the tuples of a run, or else a tuple that it cannot have.
func (s *System) tuplesAt(r *run, time int) (clauses [][]circuit.Lit, missing string) {
	for _, v := range s.views {
		id, exists := r.Program().Lookup(v.Name)
		if !exists || (v.OnlyAtEnd && time < r.settled) {
			continue
		}
		present := make([]bool, len(v.groups))
		image := func(column int, value datalog.Value) datalog.Value { return v.OfRun(column, value, time) }
		for _, f := range r.At(id, time) {
			i, known := v.index[imageKey(r.Args(f), image)]
			if !known {
				return nil, datalog.FormatTuple(v.Name, r.Args(f))
			}
			present[i] = true
		}
		for i, group := range v.groups {
			if present[i] {
				clauses = append(clauses, group)
				continue
			}
			for _, l := range group {
				clauses = append(clauses, []circuit.Lit{l.Not()})
			}
		}
	}
	return clauses, ""
}

// conditionsAt returns the conditions that a round of the image continues, ends and is late if that of the run does.
func (s *System) conditionsAt(r *run, time, earliestEnd int) (list []circuit.Lit) {
	if time < r.covered {
		list = append(list, s.Continues...)
	}
	if time >= r.settled {
		list = append(list, s.CanEnd)
	}
	if time >= max(r.settled, earliestEnd) && s.Late != circuit.True && r.ViolatedAt(time) {
		list = append(list, s.Late)
	}
	return list
}
