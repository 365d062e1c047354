package expect

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"molly/verify"
)

// Tested is a file with the results of its expectations.
type Tested struct {
	*File
	Results []Result
}

// Bad reports whether the file has a source or runtime error, as opposed to an unexpected verdict.
func (t Tested) Bad() bool {
	return len(t.Errors) > 0 || slices.ContainsFunc(t.Results, func(r Result) bool { return r.Err != nil && !r.NotReached })
}

// Held counts the expectations that hold.
func (t Tested) Held() int { return t.count(Result.Holds) }

// Reached counts the expectations that were run before the context ended.
func (t Tested) Reached() int { return t.count(func(r Result) bool { return !r.NotReached }) }

// Undecided counts the expectations that exceeded the time limit.
func (t Tested) Undecided() int { return t.count(func(r Result) bool { return r.Undecided > 0 }) }

func (t Tested) count(is func(Result) bool) int {
	n := 0
	for _, r := range t.Results {
		if is(r) {
			n++
		}
	}
	return n
}

// Failed counts the expectations that were decided and do not hold.
func (t Tested) Failed() int { return t.Reached() - t.Undecided() - t.Held() }

// OK reports whether there are no errors and no decided expectation failed.
func (t Tested) OK() bool { return !t.Bad() && t.Failed() == 0 }

// Elapsed returns the total time spent on the expectations.
func (t Tested) Elapsed() time.Duration {
	var sum time.Duration
	for _, r := range t.Results {
		sum += r.Elapsed
	}
	return sum
}

// Broken returns the first *verify.InternalError among the results, or nil.
func (t Tested) Broken() error {
	for _, r := range t.Results {
		if _, ok := errors.AsType[*verify.InternalError](r.Err); ok {
			return fmt.Errorf("%s: %w", r.Place(), r.Err)
		}
	}
	return nil
}

// Problem describes why an expectation does not hold.
func (r Result) Problem() string {
	switch {
	case r.Undecided > 0:
		return fmt.Sprintf("not decided in %v", r.Undecided)
	case r.Err != nil:
		return r.Err.Error()
	}
	return r.Difference
}
