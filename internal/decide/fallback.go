package decide

import (
	"context"
	"errors"
	"time"

	"molly/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/verify"
)

// fallbackWork limits the random runs that stand in for a search under given bounds.
const fallbackWork = DefaultEffort * meter.Second / simulationPart

// fallbackPatience is how long they may take to end after a timeout.
const fallbackPatience = 150 * time.Millisecond

// TooLarge reports whether a size limit has ended the listing or the evaluation of all runs.
func TooLarge(err error) bool {
	listing, failed := errors.AsType[*datalog.ListingError](err)
	stopped := failed && (errors.Is(listing, context.Canceled) || errors.Is(listing, context.DeadlineExceeded))
	return failed && !stopped || errors.As(err, new(*eval.LimitError))
}

// Fallback calls exact, a search under the given bounds of p. If a timeout or a size limit ends that, it
// returns the result of random runs under the same bounds: a counterexample, or an unknown verdict.
// Otherwise it returns nil. It fails like [Decide].
//
// The runs cannot wait for a timeout, so they begin when half of the time is left.
func Fallback(ctx context.Context, p Problem, exact func() error) (*Answer, error) {
	s, start := newSearch(p), time.Now()
	s.Spec, s.first, s.Settled = p.Spec, p.Spec, false
	background, stop := context.WithCancel(meter.With(ctx, nil))
	defer stop()
	begin, done := make(chan struct{}), make(chan struct{})
	var halfTime <-chan time.Time
	if deadline, set := ctx.Deadline(); set {
		halfTime = time.After(time.Until(deadline) / 2)
	}
	go func() {
		defer close(done)
		select {
		case <-begin:
		case <-halfTime:
		}
		sampling, cancel := meter.WithLimit(background, fallbackWork)
		defer cancel()
		s.simulate(sampling)
		if s.simulated != nil {
			shrinking, cancel := meter.WithLimit(background, fallbackWork)
			defer cancel()
			s.Verdict, s.err = s.simulatedVerdict(shrinking)
		}
	}()
	err := exact()
	var patience <-chan time.Time
	if !TooLarge(err) {
		stop()
		patience = time.After(fallbackPatience)
	}
	close(begin)
	if !TooLarge(err) && !errors.Is(err, context.DeadlineExceeded) {
		return nil, nil
	}
	select {
	case <-done:
	case <-patience: // one run of this spec takes too long, and its confirmation cannot be cancelled
		return nil, nil
	}
	if s.err != nil {
		return nil, s.err
	}
	s.Limit = err
	s.noteGrowth(err)
	if s.Verdict == nil {
		limited, cancel := meter.WithLimit(ctx, fallbackWork)
		defer cancel()
		s.Verdict, s.err = s.bestVerdict(limited)
	}
	if s.err != nil {
		return nil, s.err
	}
	s.Verdict.Simulated = &s.Simulated
	if v := s.Verdict; v.Kind == verify.Unknown {
		v.Strategy, v.Executions = verify.Random, s.Simulated.Runs
	}
	s.Bound, s.Simulated.Elapsed = s.bound[s.Verdict], time.Since(start)
	return &s.Answer, nil
}
