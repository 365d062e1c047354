package fuzz

import (
	"cmp"
	"fmt"

	"molly/node"
	"molly/node/trace"
)

// Result is what the runs 0 to Runs-1 of a campaign did and found.
type Result struct {
	Runs   int
	Events int
	Ended  Ending
	Did    map[node.Kind]int // how many events of each kind
	// Shapes is how many different shapes of states of nodes were seen, and LastShape is the run that saw the last new one.
	Shapes, LastShape int
	// Broken is how many runs had a node that did not answer any more, other than by a panic, and FirstBroken is the
	// first of them.
	Broken, FirstBroken int
	WhyBroken           string // in the first of them
	// Violations are the different ones, in the order in which they were found.
	Violations []*Violation
	// Coverage is what the runs exercised.
	Coverage *node.Coverage
	// Nondeterminism is the first difference between a sampled run and its re-execution, or nil.
	Nondeterminism error

	shapes map[uint64]int // the first run that saw each
}

// Inconclusive returns the reasons why a campaign without violations is not a pass.
func (r *Result) Inconclusive() []string {
	switch {
	case len(r.Violations) > 0:
		return nil
	case r.Ended == Interrupted:
		return []string{"the campaign did not finish"}
	case r.Runs == 0:
		return []string{"no run completed"}
	case r.Nondeterminism != nil:
		return append(r.Coverage.Gaps(), r.Nondeterminism.Error())
	}
	return r.Coverage.Gaps()
}

// Passed reports whether the campaign finished, evaluated its properties and found no violation.
func (r *Result) Passed() bool {
	return r.Ended != "" && len(r.Violations)+len(r.Inconclusive()) == 0
}

// Ending is why a campaign ended.
type Ending string

// The endings.
const (
	AllRuns     Ending = "runs"        // there were as many as asked for
	Enough      Ending = "until"       // there were as many violations as asked for
	Stopped     Ending = "time"        // no run begins any more
	Interrupted Ending = "interrupted" // from outside
)

// Violation is what some runs violate.
type Violation struct {
	node.Violation     // as it is in Run
	Count          int // in how many runs
	First          int // the first of them
	Run            int // the one that is kept: of those that were done again exactly, the first with the fewest events
	Events         int // of Run, its setup included
	Externals      int // of these, those from outside
	Trace          *trace.Trace
	// Differs is where the replay of the trace is not what the run was; nil: it is.
	Differs *trace.Difference
}

func newResult() *Result {
	return &Result{Did: map[node.Kind]int{}, Coverage: node.NewCoverage(), shapes: map[uint64]int{}}
}

// find is the violation of a fingerprint, or nil.
func (r *Result) find(fingerprint string) *Violation {
	for _, v := range r.Violations {
		if v.Fingerprint == fingerprint {
			return v
		}
	}
	return nil
}

// add adds the outcome of the next run. It returns the run's violation where its trace is kept, or nil.
func (r *Result) add(o outcome, all bool) (kept *Violation) {
	r.Runs++
	r.Coverage.Merge(o.coverage)
	r.Nondeterminism = cmp.Or(r.Nondeterminism, o.nondeterminism)
	r.Events += o.events
	for kind, n := range o.did {
		if n > 0 {
			r.Did[node.Kind(kind)] += n
		}
	}
	for _, shape := range o.shapes {
		r.addShape(shape, o.run)
	}
	if o.broken != "" {
		if r.Broken == 0 {
			r.FirstBroken, r.WhyBroken = o.run, o.broken
		}
		r.Broken++
	}
	if o.violation == nil {
		return nil
	}
	return r.addViolation(o.violation, all)
}

func (r *Result) addShape(shape uint64, run int) {
	if _, seen := r.shapes[shape]; !seen {
		r.shapes[shape] = run
		r.Shapes, r.LastShape = len(r.shapes), max(r.LastShape, run)
	}
}

func (r *Result) addViolation(v *Violation, all bool) (kept *Violation) {
	best := r.find(v.Fingerprint)
	if best == nil {
		first := *v
		first.Count, first.First = 1, v.Run
		r.Violations = append(r.Violations, &first)
		return &first
	}
	best.Count++
	if v.better(best) {
		count, first := best.Count, best.First
		*best = *v
		best.Count, best.First = count, first
		return best
	}
	if all {
		return v
	}
	return nil
}

// better reports whether a violation is kept rather than an earlier one.
func (v *Violation) better(best *Violation) bool {
	if exact := v.Differs == nil; exact != (best.Differs == nil) {
		return exact
	}
	return v.Events < best.Events
}

// Deterministic reports whether each trace that is kept was done again exactly.
func (r *Result) Deterministic() bool {
	for _, v := range r.Violations {
		if v.Differs != nil {
			return false
		}
	}
	return r.Nondeterminism == nil
}

// seedOf says which random choices a run makes.
func seedOf(seed uint64, run int) string { return fmt.Sprintf("%d run %d", seed, run) }
