package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
)

// The budgets of the searches that Explore interleaves, in events. They are 20 times smaller for
// nodes in other processes.
const (
	firstProbe        = 2_000
	firstClassesProbe = 200_000
	laterProbes       = 32_000    // the work at which the second stateless search runs
	unboundedWork     = 250_000   // the work after which an unbounded execution is taken to mean infinitely many states
	classesWork       = 4_000_000 // the work after which Classes continues alone, because it needs no memory
)

// Explore searches the executions that s describes, with the algorithms that are sound for them.
//
// The main search caches states and is breadth-first. Depth-first search finds deep violations
// sooner, and partial-order reduction wins if nodes are mostly independent, so each time the total
// work doubles, [Classes] or [States] runs with a proportional budget. The first verdict wins.
func Explore(ctx context.Context, s *Space, o Options) (*Result, error) {
	if o.All || o.Executions > 0 || s.Lockstep {
		return stateless(ctx, s, o)
	}
	p := portfolio{options: o, scale: 1}
	if s.System.Remote {
		p.scale = 20
	}
	p.budget = firstProbe / p.scale
	if s.byClasses(o) {
		// An event reaches at most one new state, so a long probe would ignore a small limit.
		p.budget = max(p.budget, min(firstClassesProbe/p.scale, cmp.Or(o.States, DefaultStates)))
	}
	p.probe(ctx, s)
	if p.decided && (!p.result.complete() || p.result.Method == ByClasses) {
		return p.result, p.err
	}
	first := p.result
	p.decided, p.next = false, laterProbes/p.scale
	r, err := start(ctx, s, o, func(x *search) error { return x.cached(func() error { return p.poll(x) }) })
	switch {
	case p.decided && (ctx.Err() == nil || (p.result != nil && len(p.result.Violations) > 0)):
		return p.result, p.err
	case errors.Is(err, ErrNotCached):
		why := err.Error()
		r = first
		err = nil
		if !first.Complete {
			r, err = stateless(ctx, s, o)
		}
		if r != nil {
			r.Uncached = why
		}
	case r != nil:
		r.Method = ByStates
	}
	return r, err
}

func (r *Result) complete() bool { return r != nil && r.Complete }

func (s *Space) byClasses(o Options) bool {
	return o.Events == 0 && s.checkClassesApply() == nil && s.causal()
}

// stateless runs Classes if that is sound, and otherwise States.
func stateless(ctx context.Context, s *Space, o Options) (*Result, error) {
	if s.byClasses(o) {
		if r, err := Classes(ctx, s, o); !errors.Is(err, errNeedsStates) {
			return r, err
		}
	}
	return States(ctx, s, o)
}

// portfolio interleaves stateless searches with the cached one.
type portfolio struct {
	options Options
	scale   int
	budget  int // the event budget of the latest stateless search
	next    int // the total work at which the next stateless search runs
	// The outcome of the latest stateless search.
	result  *Result
	err     error
	decided bool
}

func (p *portfolio) probe(ctx context.Context, s *Space) {
	o := p.options
	o.budget = p.budget
	if p.next > 0 {
		o.Progress = nil
	}
	p.result, p.err = stateless(ctx, s, o)
	// An infinite execution gives no verdict: the state graph may still be finite, so the search that
	// caches states may terminate.
	p.decided = !errors.Is(p.err, errUnbounded) &&
		(p.err != nil || p.result.Complete || len(p.result.Violations) > 0)
}

func (p *portfolio) poll(x *search) error {
	if p.options.Progress != nil {
		p.options.Progress(x.count)
	}
	work := x.work()
	if work < p.next {
		return nil
	}
	p.next = 2 * work
	budget := max(work/4, maxExecutionLength+1)
	if p.result.Method == ByClasses && p.err == nil {
		budget = work
		if work > classesWork/p.scale {
			return fmt.Errorf("there are more than %d", x.count.States)
		}
	}
	if budget > p.budget && p.err == nil {
		p.budget = budget
		p.probe(x.ctx, x.space)
	}
	if p.decided {
		return errStop
	}
	if work > unboundedWork/p.scale {
		return p.err
	}
	return nil
}
