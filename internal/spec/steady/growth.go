package steady

import (
	"context"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/spec/clock"
)

// Steady reports whether runs that repeat no state seem to have done all that they will. If not, it
// can return a rule that compares two values which are still getting closer. That includes a
// pending timer, whose age approaches its duration.
func (r Runs) Steady(ctx context.Context) (steady bool, pending *datalog.Rule) {
	growing := r.growing(ctx)
	var all []watched
	for i, run := range r.List {
		h := &history{run: run, rounds: map[datalog.RelID][]round{}, lists: map[listCell]stringList{}}
		for _, c := range h.comparisons(ctx, r.Relevant) {
			all = append(all, watched{c, h, i, growing})
		}
	}
	repeats := 2*r.Calm <= r.List[0].EOT() && r.finiteStateRepeats(ctx, growing, all)
	for _, w := range all {
		// Finite state that has repeated only seems to approach, as a slowly rotating leader does.
		cyclic := repeats && !w.grows(w.left) && !w.grows(w.right)
		if !cyclic && w.history.approaches(ctx, w.comparison) {
			return false, w.rule
		}
	}
	return repeats, nil
}

// growing returns the columns whose integers reach a new magnitude in the second half of their run.
func (r Runs) growing(ctx context.Context) map[column]bool {
	type cell struct {
		column    column
		magnitude int64
	}
	// The first quarter sets no record, because an initial value can be large.
	early := map[cell]bool{}
	largest, growing := map[column]int64{}, map[column]bool{}
	last := r.List[0].EOT()
	for time := 1; time <= last && ctx.Err() == nil; time++ {
		each := r.eachAppended
		if time == last/4 { // the tuples that it keeps begin to count
			each = r.eachTuple
		}
		each(ctx, time, func(c column, tuple []datalog.Value) {
			for c.index = range tuple {
				switch n := magnitude(tuple[c.index].Number()); {
				case n == 0:
				case time < last/4:
					early[cell{c, n}] = true
				case n > largest[c]:
					largest[c] = n
					growing[c] = time > last/2 && !early[cell{c, n}]
				}
			}
		})
	}
	return growing
}

// finiteStateRepeats reports whether the last state occurs in the first half too. Of the columns
// that grow, only the remainders count.
func (r Runs) finiteStateRepeats(ctx context.Context, growing map[column]bool, all []watched) bool {
	divisions := slices.DeleteFunc(slices.Clone(all), func(w watched) bool { return !w.wraps() })
	remaindersAt := func(time int) (list []remainders) {
		for _, w := range divisions {
			list = append(list, w.remainders(ctx, time))
		}
		return list
	}
	finite := without(growing)
	last := r.List[0].EOT()
	final := r.stateAt(last, finite)
	hash, phases := r.newHasher(clock.Stamps{}).of(ctx, final), remaindersAt(last)
	hashes := r.hashes(ctx, finite, last/2)
	for time := last / 2; time >= r.Calm && ctx.Err() == nil; time-- {
		if hashes[time] != hash {
			continue
		}
		earlier := r.stateAt(time, finite)
		if slices.EqualFunc(remaindersAt(time), phases, remainders.equal) && earlier.equals(ctx, final) {
			return true
		}
	}
	return false
}

// watched is a comparison in one of the runs.
type watched struct {
	comparison
	history *history
	run     int
	growing map[column]bool
}

// grows reports whether a term of the comparison can have ever more values.
func (w watched) grows(t datalog.Term) bool {
	if t.Kind == datalog.Expression {
		return w.grows(*t.Right) || (t.Op != datalog.Rem && w.grows(*t.Left))
	}
	for _, a := range w.atoms {
		for i, arg := range a.Args {
			if t.Kind == datalog.Variable && arg.Kind == datalog.Variable && arg.Var == t.Var {
				return w.growing[column{w.run, a.Relation, i}]
			}
		}
	}
	return false
}

// wraps reports whether the left side is a finite remainder of a growing value. Each division of a
// rule has such a comparison with a constant.
func (w watched) wraps() bool {
	remainder := w.left.Kind == datalog.Expression && w.left.Op == datalog.Rem
	return remainder && w.right.Kind == datalog.Constant && w.grows(*w.left.Left) && !w.grows(w.left)
}

// remainders are the values of the left side of a comparison in a round. A growing set soon has every
// remainder, so that of the largest dividend counts separately.
type remainders struct {
	all       map[remainder]bool
	ofLargest int64
}

type remainder struct {
	strings stringList // of the binding
	value   int64
}

func (a remainders) equal(b remainders) bool {
	return a.ofLargest == b.ofLargest && maps.Equal(a.all, b.all)
}

func (w watched) remainders(ctx context.Context, time int) remainders {
	found := remainders{all: map[remainder]bool{}}
	var largest int64
	m := newMeasurement(ctx, w.history, w.comparison)
	m.visit = func(strings stringList) {
		value := m.evaluate(w.left)
		found.all[remainder{strings, value}] = true
		if dividend := magnitude(m.evaluate(*w.left.Left)); dividend > largest {
			largest, found.ofLargest = dividend, value
		}
	}
	m.load(time)
	m.join(0, 0)
	return found
}
