package decide

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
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
	reached   map[string]Run // by claim, the first run that reaches it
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
	x.fired, x.reached = map[datalog.Position]int{}, map[string]Run{}
	for i := range p.Rules {
		x.written = append(x.written, clause.IsWritten(p, &p.Rules[i]))
	}
	exercised := x.exercised(p)
	for _, q := range p.Invariants() {
		exercised(q) // only to collect its premises
	}
	for _, s := range counter.Sequences(p) {
		x.sequences = append(x.sequences, &observedSequence{Sequence: s})
	}
}

// sequencesOf returns the values that the counters of the program have produced so far.
func (x *samples) sequencesOf(p *datalog.Program) []*observedSequence {
	x.prepare(p)
	return x.sequences
}

// exercised returns a function that reports whether the runs so far make an invariant non-vacuous. As in a verdict,
// each premise of a never rule may match in a different run.
func (x *samples) exercised(p *datalog.Program) func(datalog.Property) bool {
	when := verify.Exercised(p, circuit.New(), func(id datalog.RelID, pattern verify.Pattern) circuit.Lit {
		if x.matches(premise{relation: id, name: datalog.FormatTuple("", pattern), accepts: pattern.Matches}) {
			return circuit.True
		}
		return circuit.False
	})
	return func(q datalog.Property) bool {
		if q.Kind != datalog.NeverProperty {
			return x.matches(premise{relation: p.Pre, name: q.Name, accepts: q.Has})
		}
		all := true
		for _, r := range p.RulesOf(q) {
			all = when(r) == circuit.True && all
		}
		return all
	}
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
func (x *samples) addRun(p *datalog.Program, run *eval.Lineage, scenario Run) {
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
		wanted.matched = wanted.matched || everHolds(run, wanted.relation, wanted.accepts)
	}
	for _, claim := range p.Claims() {
		if _, known := x.reached[claim.Name]; !known && everHolds(run, claim.Relation, claim.Has) {
			x.reached[claim.Name] = Run{Spec: scenario.Spec, Faults: slices.Clone(scenario.Faults)}
		}
	}
}

// everHolds reports whether a run has an accepted tuple of a relation in some round.
func everHolds(run *eval.Lineage, relation datalog.RelID, accepts func([]datalog.Value) bool) bool {
	for time := 1; time <= run.EOT(); time++ {
		if slices.ContainsFunc(run.At(relation, time), func(f eval.FactID) bool { return accepts(run.Args(f)) }) {
			return true
		}
	}
	return false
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

// replayGuidedRuns adds the examples of the guided runs, whose engine keeps no lineage, to the samples of
// an answer that cites them.
func (s *scheduler) replayGuidedRuns(ctx context.Context) {
	if s.guide.runs == nil || !s.problem.IsOpen() || s.known.decided() || s.known.simulated != nil {
		return
	}
	// The witnesses and the rest of the coverage need some of the work that is left.
	ctx, cancel := meter.WithLimit(ctx, min(s.budget.effort/partialPart, s.budget.left()/2))
	defer cancel()
	ctx, end := worktrace.Begin(ctx, string(coverageSearch))
	defer end()
	for _, example := range s.guide.runs.Examples() {
		spec := s.problem.boundsOf(example)
		r, err := s.problem.prepare(spec, example.Faults)
		if err != nil {
			continue
		}
		run, err := r.evaluator.Run(ctx, r.spec, r.scenario)
		if err != nil {
			return // a limit only understates what the runs have covered
		}
		s.known.samples.addRun(s.problem.Program, run.Lineage, Run{Spec: spec, Faults: example.Faults})
	}
}
