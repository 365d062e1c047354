// Package steady tells a run that has done all that it will from one that is merely slow.
//
// A run without further faults or inputs is deterministic, so it repeats forever once it repeats a
// state. If integers grow, it never does, and the question is undecidable. Such a run counts as
// steady if its finite state repeats, including the remainders of the growing values (growth.go),
// and no value approaches another one that a rule compares it with (approach.go).
package steady

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/spec/clock"
)

// tupleWork is the work of reading one tuple of a run.
const tupleWork = 2

// Runs are runs of one program with the same length, whose states are examined together.
type Runs struct {
	List []*eval.Run
	// Relevant selects relations. It must include all that their later tuples depend on.
	Relevant []bool
	// Calm is a time from which no fault, input, delayed message or dated fact occurs.
	Calm int
	// Period is that of the inputs, if they repeat after Calm. A state includes its place in that period.
	Period int
	// Stamps are the columns of which only the order matters, if there are any.
	Stamps clock.Stamps
}

// Cycle describes a state that holds at the time From, and again after each Period.
type Cycle struct{ From, Period int }

// Cycle returns the first state that repeats. Its Period is 0 if there is none.
func (r Runs) Cycle(ctx context.Context) Cycle {
	seen := map[uint64][]int{} // times, by the hash of their state
	// Ranks keep tuples distinct, so only states of the same size can be equal. A state is hashed when a second
	// one has its size, which spares those of a growing log.
	alone := map[int]int{} // by size: the only time with it, or 0 if there are several
	hashes := r.newHasher(r.Stamps)
	for time := r.Calm; time <= r.List[0].EOT() && ctx.Err() == nil; time++ {
		size := r.size(ctx, time)
		first, occurred := alone[size]
		if !occurred {
			alone[size] = time
			continue
		}
		if first > 0 {
			alone[size] = 0
			hash := hashes.of(ctx, r.stateAt(first, r.ranking(ctx, first)))
			seen[hash] = append(seen[hash], first)
		}
		now := r.stateAt(time, r.ranking(ctx, time))
		hash := hashes.of(ctx, now)
		for _, from := range seen[hash] {
			if now.equals(ctx, r.stateAt(from, r.ranking(ctx, from))) {
				return Cycle{From: from, Period: time - from}
			}
		}
		seen[hash] = append(seen[hash], time)
	}
	return Cycle{}
}

// size counts the relevant tuples of a round.
func (r Runs) size(ctx context.Context, time int) (n int) {
	for c := range r.relations {
		n += len(r.List[c.run].At(c.relation, time))
	}
	meter.Charge(ctx, meter.Work(len(r.Relevant)))
	return n
}

// abstraction replaces a value by the part of it that belongs to the state.
type abstraction func(column, datalog.Value) datalog.Value

// ranking replaces the stamps of a round by the smallest times with the same order.
func (r Runs) ranking(ctx context.Context, time int) abstraction {
	// The times of faults come before Calm, and rules can read them.
	fixed := int64(max(r.Stamps.Fixed, r.Calm))
	isStamp := func(c column, v datalog.Value) bool {
		return v.Number() > fixed && r.Stamps.Columns[clock.Column{Relation: c.relation, Index: c.index}]
	}
	var stamps []int64
	if r.Stamps.Columns != nil {
		r.eachTuple(ctx, time, func(c column, tuple []datalog.Value) {
			for c.index = range tuple {
				if isStamp(c, tuple[c.index]) {
					stamps = append(stamps, tuple[c.index].Number())
				}
			}
		})
	}
	slices.Sort(stamps)
	stamps = slices.Compact(stamps)
	return func(c column, v datalog.Value) datalog.Value {
		if !isStamp(c, v) {
			return v
		}
		rank, _ := slices.BinarySearch(stamps, v.Number())
		return datalog.Int(fixed + 1 + int64(rank))
	}
}

// column is a column of a relation in one of the runs.
type column struct {
	run      int
	relation datalog.RelID
	index    int
}

// relations yields the first column of each relevant relation.
func (r Runs) relations(yield func(column) bool) {
	for i := range r.List {
		for id, relevant := range r.Relevant {
			if relevant && !yield(column{run: i, relation: datalog.RelID(id)}) {
				return
			}
		}
	}
}

// visitor gets a tuple with its first column.
type visitor func(column, []datalog.Value)

// eachTuple visits the relevant tuples of a round.
func (r Runs) eachTuple(ctx context.Context, time int, visit visitor) {
	r.visit(ctx, func(run *eval.Run, id datalog.RelID) []eval.FactID { return run.At(id, time) }, visit)
}

// eachAppended is eachTuple, but can skip tuples that the previous round has too.
func (r Runs) eachAppended(ctx context.Context, time int, visit visitor) {
	r.visit(ctx, func(run *eval.Run, id datalog.RelID) []eval.FactID { return run.At(id, time)[run.Kept(id, time):] }, visit)
}

func (r Runs) visit(ctx context.Context, facts func(*eval.Run, datalog.RelID) []eval.FactID, visit visitor) {
	tuples := 0
	for c := range r.relations {
		run := r.List[c.run]
		for _, f := range facts(run, c.relation) {
			visit(c, run.Args(f))
			tuples++
		}
	}
	meter.Charge(ctx, tupleWork*meter.Work(tuples))
}

func magnitude(n int64) int64 { return max(n, -n) }
