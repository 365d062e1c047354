package verify

import (
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"

	"molly/eval"
	"molly/failure"
)

// chunkSize is the number of consecutive scenarios that a worker runs as one job. Their runs have the
// same first rounds, which the worker reuses.
const chunkSize = 256

// exhaustive runs every admissible scenario or, for Classes, one of each symmetry class. It uses no
// circuits.
func (s *search) exhaustive(free Judged) error {
	if s.withdraws(free) {
		return errWithdrawn
	}
	e := &enumeration{search: s, silent: free.Run.Silent(), misdirected: free.Run.Misdirected()}
	e.record(free.dropRun())
	err := e.all()
	if e.overflow != nil {
		return s.overflowAt(*e.overflow)
	}
	e.report()
	s.verdict.Warnings = misdirected(s.world.program, s.classes.withImages(e.misdirected))
	if err == nil {
		s.warnSilent(e.silent.nodes(s.classes))
	}
	owed := &s.verdict.Owed
	owed.UnderFaults = e.nonVacuous != nil
	if err != nil {
		return err
	}
	if owed.OnlyUnderFaults() && len(s.verdict.Findings) == 0 {
		owed.First = e.nonVacuous
	}
	return s.done()
}

// withdraws reports whether a run makes a rival leave the result to the symbolic search. That search
// may report a counterexample other than the first.
func (s *search) withdraws(j Judged) bool {
	o := &s.options
	if !o.rival {
		return false
	}
	early := func(v Violation) bool { return v.Relation == s.checker.program.Never && v.Time < o.Spec.EOT }
	return len(j.Violated) > 0 && (o.All || o.NoMinimize || o.Earliest && slices.ContainsFunc(j.Violated, early))
}

// enumeration collects the results of an exhaustive search.
type enumeration struct {
	search      *search
	bad         []Judged         // the smallest violating run; with Options.All, every one
	overflow    *reachedOverflow // the integer overflow of the first scenario that has one
	nonVacuous  failure.Scenario // the first scenario with a fault in which the invariant is non-vacuous
	silent      silence
	misdirected []eval.Misdirected
}

// job is a chunk of scenarios, numbered in dispatch order.
type job struct {
	number    int
	scenarios []failure.Scenario
}

// batch is a worker's result for a job.
type batch struct {
	number      int
	executed    int
	bad         []Judged
	overflow    *reachedOverflow
	nonVacuous  failure.Scenario // the first scenario in which the invariant is non-vacuous
	silent      silence
	misdirected []eval.Misdirected
	err         error
	panicked    any // the worker's panic value
}

// all runs every scenario except the failure-free one on all cores. It merges the results in
// dispatch order, up to the first error, so the outcome does not depend on scheduling.
func (e *enumeration) all() error {
	work := make(chan job)
	results := make(chan batch)
	stop := make(chan struct{})
	var workers sync.WaitGroup
	cores := runtime.GOMAXPROCS(0)
	if e.search.options.rival {
		cores = max(1, cores-1)
	}
	for range cores {
		workers.Go(func() {
			w := worker{search: e.search}
			for j := range work {
				results <- w.runRecovering(j)
			}
		})
	}
	bounded := false
	go func() {
		bounded = e.dispatch(work, stop)
		close(work)
		workers.Wait()
		close(results)
	}()
	early := map[int]batch{} // by number: batches that arrived out of order
	next := 0
	var err error
	var panicked any
	stopped := false
	for b := range results {
		if b.err != nil && !stopped {
			stopped = true
			close(stop) // all earlier jobs have been dispatched
		}
		early[b.number] = b
		for b, ready := early[next]; ready && err == nil; b, ready = early[next] {
			delete(early, next)
			next++
			e.merge(b)
			err, panicked = b.err, b.panicked
		}
	}
	if panicked != nil {
		panic(panicked)
	}
	if err == nil && bounded {
		err = errExecutionLimit
	}
	return err
}

func (e *enumeration) merge(b batch) {
	e.search.verdict.Executions += b.executed
	e.silent.intersect(b.silent)
	e.misdirected = union(e.misdirected, b.misdirected)
	for _, j := range b.bad {
		e.record(j)
	}
	if b.nonVacuous != nil && (e.nonVacuous == nil || b.nonVacuous.Compare(e.nonVacuous) < 0) {
		e.nonVacuous = b.nonVacuous
	}
	if o := b.overflow; o != nil && (e.overflow == nil || o.scenario.Compare(e.overflow.scenario) < 0) {
		e.overflow = o
	}
	e.search.emit(Event{Kind: Executed, Violated: len(e.bad) > 0})
}

// union merges two lists of messages into a sorted one.
func union(list, more []eval.Misdirected) []eval.Misdirected {
	list = append(list, more...)
	slices.SortFunc(list, eval.Misdirected.Compare)
	return slices.Compact(list)
}

// errPanicked stops the other workers when one panics.
var errPanicked = errors.New("a worker panicked")

// runRecovering runs a job and captures any panic, so that the caller's goroutine can re-raise it.
func (w *worker) runRecovering(j job) (b batch) {
	defer func() {
		if p := recover(); p != nil {
			b = batch{err: errPanicked, panicked: fmt.Sprintf("%v\n%s", p, debug.Stack())}
		}
		b.number = j.number
	}()
	return w.run(j.scenarios)
}

// dispatch sends the scenarios to the workers in chunks. It reports whether it hit MaxExecutions.
func (e *enumeration) dispatch(work chan<- job, stop <-chan struct{}) (bounded bool) {
	var j job
	send := func() bool {
		select {
		case work <- j:
			j = job{number: j.number + 1}
			return true
		case <-stop:
			return false
		}
	}
	dispatched := 0
	for sc := range e.search.options.Spec.Each(e.search.options.Nodes) {
		if !e.search.selects(sc) {
			continue
		}
		dispatched++
		if dispatched == 1 {
			continue // the failure-free run has been executed
		}
		if limit := e.search.options.MaxExecutions; limit > 0 && dispatched > limit {
			bounded = true
			break
		}
		j.scenarios = append(j.scenarios, sc)
		if len(j.scenarios) == chunkSize && !send() {
			return false
		}
	}
	if len(j.scenarios) > 0 {
		send()
	}
	return bounded
}

// worker runs scenarios in sequence, resuming each from the first round that differs from the last.
type worker struct {
	search *search
	last   *eval.Run
}

func (w *worker) run(list []failure.Scenario) batch {
	b := batch{silent: slices.Clone(w.search.options.Nodes)}
	for _, sc := range list {
		var err error
		if w.last == nil {
			w.last, err = w.search.eval.Run(w.search.ctx, w.search.options.Spec, sc)
		} else {
			w.last, err = w.search.eval.Resume(w.search.ctx, w.last, sc)
		}
		if err != nil {
			b.err, w.last = err, nil
			return b
		}
		b.executed++
		if (b.nonVacuous == nil || sc.Compare(b.nonVacuous) < 0) && w.search.checker.nonVacuous(w.last) {
			b.nonVacuous = sc
		}
		if o := w.last.Overflows(); len(o) > 0 && (b.overflow == nil || sc.Compare(b.overflow.scenario) < 0) {
			b.overflow = &reachedOverflow{sc, o[0]}
		}
		if len(b.silent) > 0 {
			b.silent.intersect(w.last.Silent())
		}
		b.misdirected = union(b.misdirected, w.last.Misdirected())
		violated := w.search.checker.violated(w.last)
		if w.search.withdraws(Judged{Run: w.last, Violated: violated}) {
			b.err = errWithdrawn
			return b
		}
		if len(violated) > 0 {
			b.bad = append(b.bad, Judged{Scenario: sc, Violated: violated, Vacuous: !w.search.checker.nonVacuous(w.last)})
		}
	}
	return b
}

// record keeps a violating run if it is the first by failure.Scenario.Compare or Options.All is set.
func (e *enumeration) record(j Judged) {
	switch {
	case len(j.Violated) == 0:
	case e.search.options.All || len(e.bad) == 0:
		e.bad = append(e.bad, j)
	case j.Scenario.Compare(e.bad[0].Scenario) < 0:
		e.bad[0] = j
	}
}

// report adds the minimal violations to the verdict.
func (e *enumeration) report() {
	list := make([]failure.Scenario, len(e.bad))
	judged := map[string]Judged{}
	for i, j := range e.bad {
		list[i] = j.Scenario
		judged[j.Scenario.String()] = j
	}
	represented := map[string]bool{}
	for _, m := range failure.Minimal(list) {
		if represented[m.String()] {
			continue
		}
		orbit := e.search.orbit(m)
		for _, other := range orbit {
			represented[other.String()] = true
		}
		e.search.found(judged[m.String()], len(orbit))
	}
}
