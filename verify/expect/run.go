package expect

import (
	"context"
	"errors"
	"sync"
	"time"

	"molly/verify"
)

// Result is the result of checking an expectation.
//
// Invariant: at most one of Err and Difference is set. The expectation holds if neither is and the
// search finished.
type Result struct {
	Expectation
	Found       Outcome
	Certificate Certificate // the saved certificate of the verdict, if any
	Difference  string
	Err         error // a runtime, internal or context error
	NotReached  bool  // the context ended before a verdict; Err is its cause
	// Undecided is the file's time limit if the search exceeded it, else 0.
	Undecided time.Duration
	Elapsed   time.Duration

	stoppedEarly bool // at the earliest violation, so a later one may have fewer faults
}

// Holds reports whether the result is the expected one.
func (r Result) Holds() bool {
	return r.Difference == "" && r.Err == nil && r.Answered()
}

// Answered reports whether the search finished.
func (r Result) Answered() bool { return !r.NotReached && r.Undecided == 0 }

// Run checks the expectations of the files, up to jobs at a time, and returns all results. It
// passes each file's results to report, in order, as soon as they are available. If the context ends,
// it returns the cause, and the remaining results are NotReached.
func Run(ctx context.Context, files []*File, jobs int, report func(Tested)) ([]Tested, error) {
	results := make([][]Result, len(files))
	pending := make([]sync.WaitGroup, len(files))
	queue := make(chan func(), Shared(files))
	for i, f := range files {
		results[i] = make([]Result, len(f.Expectations))
		pending[i].Add(len(f.Expectations))
		for j := range f.Expectations {
			queue <- func() {
				results[i][j] = checkOne(ctx, f, j)
				pending[i].Done()
			}
		}
	}
	close(queue)
	for range min(max(jobs, 1), len(queue)) {
		go func() {
			for check := range queue {
				check()
			}
		}()
	}
	list := make([]Tested, len(files))
	for i, f := range files {
		pending[i].Wait()
		list[i] = Tested{f, results[i]}
		report(list[i])
	}
	return list, context.Cause(ctx)
}

func checkOne(ctx context.Context, f *File, line int) Result {
	r := Result{Expectation: f.Expectations[line]}
	r.effort = f.Effort
	r.keepsRecovery = f.Certificates != ""
	r.timed = f.Limit > 0
	r.Err = context.Cause(ctx)
	if r.Err != nil {
		r.NotReached = true
		return r
	}
	limited, cancel := ctx, func() {}
	if f.Limit > 0 {
		limited, cancel = context.WithTimeout(ctx, f.Limit)
	}
	defer cancel()
	start := time.Now()
	if r.Unbounded() {
		f.prove(limited, &r)
	} else {
		r.Expectation = r.keepingCounterexamples(limited, f.Program)
		var v *verify.Verdict
		v, r.Found, r.Difference, r.Err = r.searchSource(limited, f.Program)
		r.stoppedEarly = v != nil && v.MinimalUntil > 0
		if r.Err == nil {
			r.Certificate, r.Err = f.certify(limited, r.Expectation, v)
		}
	}
	r.Elapsed = time.Since(start)
	switch {
	case r.Err == nil:
	case ctx.Err() != nil:
		r.NotReached = true
	case limited.Err() != nil, errors.Is(r.Err, context.DeadlineExceeded): // a proof gives up shortly before the deadline
		r.Undecided, r.Err = f.Limit, nil
	}
	if !r.Answered() {
		r.Found = Outcome{}
	}
	return r
}
