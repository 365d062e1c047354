package decide

import (
	"context"
	"slices"

	"molly/circuit"
	"molly/datalog"
	"molly/eval"
	"molly/internal/spec/clause"
	"molly/internal/spec/counter"
	"molly/verify"
)

// samples is what the random and guided runs without a violation have exercised. Rewriting a program for its
// faults keeps the numbers of its rules and relations, so those are the same in every run.
type samples struct {
	prepared  bool
	written   []bool                   // by rule
	fired     map[datalog.Position]int // by clause, its earliest time
	premises  []*premise               // of the invariants
	sequences []*observedSequence
}

// premise is a kind of tuple without which an invariant is vacuous.
type premise struct {
	relation datalog.RelID
	name     string // of the pattern or the invariant
	accepts  func([]datalog.Value) bool
	matched  bool
}

// observedSequence has the smallest values that its counters were seen to produce, in order.
type observedSequence struct {
	counter.Sequence
	values []int64
}

func (x *samples) prepare(p *datalog.Program) {
	if x.prepared {
		return
	}
	x.prepared = true
	x.fired = map[datalog.Position]int{}
	for i := range p.Rules {
		x.written = append(x.written, clause.IsWritten(p, &p.Rules[i]))
	}
	for _, q := range p.Invariants() {
		x.exercise(p, q) // only to collect its premises
	}
	for _, s := range counter.Sequences(p) {
		x.sequences = append(x.sequences, &observedSequence{Sequence: s})
	}
}

// exercise reports whether the runs make an invariant non-vacuous. As in a verdict, each premise of a never rule
// may match in a different run.
func (x *samples) exercise(p *datalog.Program, q datalog.Property) bool {
	if q.Kind != datalog.NeverProperty {
		return x.matches(premise{relation: p.Pre, name: q.Name, accepts: q.Has})
	}
	ever := func(id datalog.RelID, pattern verify.Pattern) circuit.Lit {
		if x.matches(premise{relation: id, name: datalog.FormatTuple("", pattern), accepts: pattern.Matches}) {
			return circuit.True
		}
		return circuit.False
	}
	all := true
	for _, r := range p.RulesOf(q) {
		all = verify.Exercised(p, r, circuit.New(), ever) == circuit.True && all
	}
	return all
}

// matches reports whether a run has matched a premise. The first call makes later runs look for it.
func (x *samples) matches(wanted premise) bool {
	for _, known := range x.premises {
		if known.relation == wanted.relation && known.name == wanted.name {
			return known.matched
		}
	}
	x.premises = append(x.premises, &wanted)
	return false
}

// addRun records a run of the given program.
func (x *samples) addRun(p *datalog.Program, run *eval.Lineage) {
	x.prepare(p)
	seen := make([]bool, len(x.written))
	for id := range eval.FiringID(run.Firings()) { // in the order of time
		f := run.Firing(id)
		// The rules that only pre and post read fire just in the last round, however long the run is.
		if f.Rule >= len(x.written) || !x.written[f.Rule] || f.Time >= run.EOT() {
			continue
		}
		x.addValues(run, f)
		if seen[f.Rule] {
			continue
		}
		seen[f.Rule] = true
		if time, known := x.fired[p.Rules[f.Rule].Pos]; !known || f.Time < time {
			x.fired[p.Rules[f.Rule].Pos] = f.Time
		}
	}
	for _, wanted := range x.premises {
		accepted := func(f eval.FactID) bool { return wanted.accepts(run.Args(f)) }
		for time := 1; time <= run.EOT() && !wanted.matched; time++ {
			wanted.matched = slices.ContainsFunc(run.At(wanted.relation, time), accepted)
		}
	}
}

// addValues records the value that a firing produces, if its rule is a counter.
func (x *samples) addValues(l *eval.Lineage, f eval.Firing) {
	for _, s := range x.sequences {
		for _, c := range s.Counters {
			if c.Rule.ID != f.Rule || f.Head < 0 {
				continue
			}
			value := l.Args(f.Head)[c.Column].Number()
			if i, known := slices.BinarySearch(s.values, value); !known && i < scopeValues {
				s.values = slices.Insert(s.values, i, value)
			}
		}
	}
}

// addGuidedRuns replays the examples of the guided runs, whose engine keeps no lineage.
func (g *guide) addGuidedRuns(ctx context.Context) {
	if g.runs == nil {
		return
	}
	for _, example := range g.runs.Examples() {
		r, err := g.prepare(g.boundsOf(example), example.Faults)
		if err != nil {
			continue
		}
		run, err := r.evaluator.Run(ctx, r.spec, r.scenario)
		if err != nil {
			return // a limit only understates what the runs have covered
		}
		g.known.samples.addRun(g.Program, run.Lineage)
	}
}
