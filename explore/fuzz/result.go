package fuzz

import (
	"cmp"
	"fmt"
	"slices"

	"molly/node"
	"molly/node/trace"
)

// Result summarizes runs 0 to Runs-1 of a campaign.
type Result struct {
	Runs   int
	Events int
	Ended  Ending
	Did    map[node.Kind]int // event counts by kind
	// Shapes counts the distinct node state shapes (states with their values abstracted), and
	// LastShape is the last run that found a new one.
	Shapes, LastShape int
	// Broken counts the runs in which a node stopped responding without a panic, and FirstBroken is
	// the first of them.
	Broken, FirstBroken int
	WhyBroken           string // the reason in that run
	// Violations are the distinct violations, in the order found.
	Violations []*Violation
	// Coverage is what the runs exercised.
	Coverage *node.Coverage
	// Nondeterminism is the first difference between a sampled run and its re-execution, or nil.
	Nondeterminism error

	// Undecided has the shortest run with each possible violation; see [node.Event.Undecided].
	Undecided []UndecidedRun `json:",omitempty"`
	// LossStreak is the most messages that one link has dropped in a row, in any run.
	LossStreak int `json:",omitempty"`

	shapes map[uint64]int // the first run that saw each
}

// UndecidedRun is a run with a possible violation.
type UndecidedRun struct {
	node.Violation
	Run, Events int
	Trace       string // the contents of its trace file
}

func (r *Result) addUndecided(runs []UndecidedRun) {
	for _, u := range runs {
		i := slices.IndexFunc(r.Undecided, func(old UndecidedRun) bool { return old.Fingerprint == u.Fingerprint })
		if i < 0 {
			r.Undecided = append(r.Undecided, u)
		} else if u.Events < r.Undecided[i].Events {
			r.Undecided[i] = u
		}
	}
}

// Inconclusive returns the reasons why a campaign without violations is not a pass.
func (r *Result) Inconclusive() []string {
	switch {
	case len(r.Violations) > 0:
		return nil
	case r.Ended == Interrupted:
		reasons := []string{"the campaign did not finish"}
		for _, u := range r.Undecided {
			reasons = append(reasons, u.Text)
		}
		return reasons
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
	AllRuns     Ending = "runs"        // the requested number of runs completed
	Enough      Ending = "until"       // the requested number of violations was found
	Stopped     Ending = "time"        // Campaign.Stop was closed
	Interrupted Ending = "interrupted" // the context was canceled
)

// Violation is a violation found by one or more runs.
type Violation struct {
	node.Violation     // as it occurred in Run
	Count          int // in how many runs
	First          int // the first of them
	Run            int // the run whose trace is kept: the first shortest one, preferring exact replays
	Events         int // the length of Run, including the setup
	Externals      int // the external events among them
	Trace          *trace.Trace
	// Differs is where a replay of the trace diverged from the run, or nil.
	Differs *trace.Difference
}

func newResult() *Result {
	return &Result{Did: map[node.Kind]int{}, Coverage: node.NewCoverage(), shapes: map[uint64]int{}}
}

// find returns the violation with a fingerprint, or nil.
func (r *Result) find(fingerprint string) *Violation {
	for _, v := range r.Violations {
		if v.Fingerprint == fingerprint {
			return v
		}
	}
	return nil
}

// add merges the outcome of the next run. It returns the run's violation if its trace is kept, or
// nil.
func (r *Result) add(o outcome, all bool) (kept *Violation) {
	r.Runs++
	r.Coverage.Merge(o.coverage)
	r.addUndecided(o.undecided)
	r.Nondeterminism = cmp.Or(r.Nondeterminism, o.nondeterminism)
	r.Events += o.events
	r.LossStreak = max(r.LossStreak, o.lossStreak)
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

// better reports whether v should replace the best violation so far.
func (v *Violation) better(best *Violation) bool {
	if exact := v.Differs == nil; exact != (best.Differs == nil) {
		return exact
	}
	return v.Events < best.Events
}

// Deterministic reports whether every replay matched its run exactly.
func (r *Result) Deterministic() bool {
	differs := func(v *Violation) bool { return v.Differs != nil }
	return r.Nondeterminism == nil && !slices.ContainsFunc(r.Violations, differs)
}

// seedOf formats the seed of a run for a trace header.
func seedOf(seed uint64, run int) string { return fmt.Sprintf("%d run %d", seed, run) }
