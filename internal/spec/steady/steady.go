// Package steady tells a run that has done all that it will from one that is merely slow.
//
// A run without further faults or inputs is deterministic, so it repeats forever once it repeats a
// state. If integers grow, it never does, and the question is undecidable. Such a run counts as
// steady if its state repeats except for the growing columns (this file), and no value approaches
// another one that a rule compares it with (approach.go).
package steady

import (
	"context"
	"hash/fnv"

	"molly/datalog"
	"molly/eval"
	"molly/internal/base/meter"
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
}

// Cycle describes a state that holds at the time From, and again after each Period.
type Cycle struct{ From, Period int }

// Cycle returns the first state that repeats. Its Period is 0 if there is none.
func (r Runs) Cycle(ctx context.Context) Cycle {
	seen := map[uint64]int{}
	for time := r.Calm; time <= r.List[0].EOT() && ctx.Err() == nil; time++ {
		state := r.state(ctx, time, nil)
		if from, repeats := seen[state]; repeats {
			return Cycle{From: from, Period: time - from}
		}
		seen[state] = time
	}
	return Cycle{}
}

// OnlyGrows reports whether the last state occurs in the first half too, except for the columns that grow.
func (r Runs) OnlyGrows(ctx context.Context) bool {
	growing, last := r.growing(ctx), r.List[0].EOT()
	final := r.state(ctx, last, growing)
	for time := last / 2; time >= r.Calm && ctx.Err() == nil; time-- {
		if r.state(ctx, time, growing) == final {
			return true
		}
	}
	return false
}

// column is a column of a relation in one of the runs.
type column struct {
	run      int
	relation datalog.RelID
	index    int
}

// eachTuple visits the relevant tuples of a round, each with its first column.
func (r Runs) eachTuple(ctx context.Context, time int, visit func(column, []datalog.Value)) {
	tuples := 0
	for i, run := range r.List {
		for id := range datalog.RelID(len(r.Relevant)) {
			if !r.Relevant[id] {
				continue
			}
			for _, f := range run.At(id, time) {
				visit(column{run: i, relation: id}, run.Args(f))
				tuples++
			}
		}
	}
	meter.Charge(ctx, tupleWork*meter.Work(tuples))
}

// growing returns the columns whose integers reach a new magnitude in the second half of their run.
func (r Runs) growing(ctx context.Context) map[column]bool {
	largest, growing := map[column]int64{}, map[column]bool{}
	last := r.List[0].EOT()
	for time := last / 4; time <= last && ctx.Err() == nil; time++ {
		r.eachTuple(ctx, time, func(c column, tuple []datalog.Value) {
			for c.index = range tuple {
				if n := magnitude(tuple[c.index].Number()); n > 0 && n > largest[c] {
					largest[c] = n
					growing[c] = time > last/2
				}
			}
		})
	}
	return growing
}

func magnitude(n int64) int64 { return max(n, -n) }

// state hashes the set of tuples of a round, without some columns.
func (r Runs) state(ctx context.Context, time int, without map[column]bool) (sum uint64) {
	distinct := map[uint64]bool{}
	r.eachTuple(ctx, time, func(c column, tuple []datalog.Value) {
		h := mix(uint64(c.run), datalog.Int(int64(c.relation)))
		for c.index = range tuple {
			if !without[c] {
				h = mix(h, tuple[c.index])
			}
		}
		if !distinct[h] {
			distinct[h] = true
			sum += h
		}
	})
	return sum
}

// mix adds a value to a hash.
func mix(h uint64, v datalog.Value) uint64 {
	const odd = 0x9E3779B97F4A7C15
	text := fnv.New64a()
	text.Write([]byte(v.Text()))
	h = h*odd + text.Sum64() + uint64(v.Number())
	h = (h ^ h>>32) * odd
	h = (h ^ h>>29) * odd
	return h ^ h>>32
}
