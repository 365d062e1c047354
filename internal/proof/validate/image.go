package validate

import (
	"context"
	"encoding/binary"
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
	index   map[string]int // of groups
	groups  [][]circuit.Lit
	denials [][][]circuit.Lit // by group, the clauses that none of its tuples holds
}

// Compare makes a relation part of the images.
func (s *System) Compare(r Relation) {
	v := view{Relation: r, index: map[string]int{}}
	for _, f := range r.Tuples {
		key := string(appendImage(nil, f.Args, r.OfSystem))
		if _, known := v.index[key]; !known {
			v.index[key] = len(v.groups)
			v.groups = append(v.groups, nil)
			v.denials = append(v.denials, nil)
		}
		i := v.index[key]
		v.groups[i] = append(v.groups[i], f.Lit)
		v.denials[i] = append(v.denials[i], []circuit.Lit{f.Lit.Not()})
	}
	s.views = append(s.views, v)
}

// appendImage appends a key for the image of a tuple.
func appendImage(key []byte, args []datalog.Value, image func(int, datalog.Value) datalog.Value) []byte {
	for i, value := range args {
		value = image(i, value)
		key = append(key, byte(value.Type()))
		if value.Type() == datalog.Text {
			key = binary.AppendUvarint(key, uint64(len(value.Text())))
			key = append(key, value.Text()...)
		} else {
			key = binary.AppendVarint(key, value.Number())
		}
	}
	return key
}

// round is what one round of a run requires of its image.
type round struct {
	groups     []presence // of all views, in their order
	conditions []circuit.Lit
}

// presence is whether a round has a tuple with the image of a group.
type presence = byte

const (
	absent presence = iota
	present
	uncompared
)

// findImage returns a mismatch if the covered rounds of a run have no image. It returns nil if the context ends first.
func (s *System) findImage(ctx context.Context, r *run, earliestEnd int, earlier *repeats) (mismatch error) {
	var rounds []round
	key := []byte("image ")
	for time := 1; time <= r.covered && ctx.Err() == nil; time++ {
		groups, missing := s.groupsAt(r, time)
		if missing != "" {
			return r.mismatch("has the unforeseen tuple "+missing, time)
		}
		conditions := s.conditionsAt(r, time, earliestEnd)
		rounds = append(rounds, round{groups, conditions})
		key = append(key, groups...)
		key = binary.AppendUvarint(key, uint64(len(conditions)))
		for _, l := range conditions {
			key = binary.AppendUvarint(key, uint64(l))
		}
	}
	earlier.passes(string(key), func() bool {
		if time := s.leftAt(ctx, rounds); time > 0 {
			mismatch = r.mismatch("has left the system that was proved", time)
		}
		return mismatch == nil && ctx.Err() == nil
	})
	return mismatch
}

// leftAt returns a time by which no path has some rounds, or 0.
func (s *System) leftAt(ctx context.Context, rounds []round) int {
	path := newPath(s.Circuit, s.Latches)
	var clauses [][]circuit.Lit
	for time := 1; time <= len(rounds) && ctx.Err() == nil; time++ {
		clauses = s.appendClauses(clauses[:0], rounds[time-1])
		path.step(ctx, s.Next, clauses)
		if s.Tick != nil {
			path.step(ctx, s.Tick, nil)
		}
		// A query at each power of two ends most failures early.
		if isPowerOfTwo := time&(time-1) == 0; isPowerOfTwo || time == len(rounds) {
			if exists, err := path.exists(ctx); err == nil && !exists {
				return time
			}
		}
	}
	return 0
}

// groupsAt returns the presence of each group in a round of a run, or else a tuple that no round can have.
func (s *System) groupsAt(r *run, time int) (groups []presence, missing string) {
	var key []byte
	for _, v := range s.views {
		first := len(groups)
		id, exists := r.Program().Lookup(v.Name)
		if !exists || (v.OnlyAtEnd && time < r.settled) {
			groups = append(groups, slices.Repeat([]presence{uncompared}, len(v.groups))...)
			continue
		}
		groups = append(groups, make([]presence, len(v.groups))...)
		image := func(column int, value datalog.Value) datalog.Value { return v.OfRun(column, value, time) }
		for _, f := range r.At(id, time) {
			key = appendImage(key[:0], r.Args(f), image)
			i, known := v.index[string(key)]
			if !known {
				return nil, datalog.FormatTuple(v.Name, r.Args(f))
			}
			groups[first+i] = present
		}
	}
	return groups, ""
}

// appendClauses appends the clauses that a step has exactly the tuples of a round, and meets its conditions.
func (s *System) appendClauses(clauses [][]circuit.Lit, r round) [][]circuit.Lit {
	for _, v := range s.views {
		for i, group := range v.groups {
			switch r.groups[i] {
			case present:
				clauses = append(clauses, group)
			case absent:
				clauses = append(clauses, v.denials[i]...)
			}
		}
		r.groups = r.groups[len(v.groups):]
	}
	for i := range r.conditions {
		clauses = append(clauses, r.conditions[i:i+1])
	}
	return clauses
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
