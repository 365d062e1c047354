package explore

import (
	"context"
	"errors"

	"molly/node"
)

// Goal is what Fewest looks for, and where it gives up.
type Goal struct {
	// Fingerprint is that of the violation; "" takes each.
	Fingerprint string
	// Events is the greatest number of events that is tried, the prefix included. To ask whether an execution of n
	// events can be shorter: n - 1.
	Events int
	// Budget ends the search after so many executed events, those that are done again included; 0 means no bound. It does
	// not depend on the machine, as a time would.
	Budget int
	// Cache selects a breadth-first search of cached states, whose transitions count
	// as a fraction of an event.
	// The error is ErrNotCached if the system does not permit that, or if there is a violation with
	// another fingerprint.
	Cache bool
	// Progress hears how many events are tried now, and what was done so far.
	Progress func(events int, c Count)
}

// Answer is what Fewest has found.
type Answer struct {
	Count
	// Found is an execution of fewest events, or nil.
	Found *Found
	// Tried is up to how many events, the prefix included, all executions were tried, and none has what is looked for. Where it
	// is Goal.Events, or Exhausted, there is none.
	Tried int
	// Exhausted says that no execution has more events than Tried.
	Exhausted bool
	// ReadClock reports that the nodes read the clock. The search does not model time, so a shorter
	// execution may exist.
	ReadClock bool
}

// None reports whether there is no execution as was looked for.
func (a *Answer) None(g Goal) bool {
	return a.Found == nil && !a.ReadClock && (a.Exhausted || a.Tried >= g.Events)
}

// Fewest looks for an execution of fewest events in which something is violated: among all of the space, first those of as
// many events as the prefix, then one more, and so on (iterative deepening of [States]). So the first that it finds is of
// fewest events: all shorter ones were tried, up to the order of steps that have nothing to do with each other.
//
// The time grows exponentially with the number of events. It is meant for the few that are left after a reduction.
//
// The error is the context's, or says what is wrong with the space; the answer is what was found until then. A budget that
// is used up is no error.
func Fewest(ctx context.Context, s *Space, g Goal) (*Answer, error) {
	a := &Answer{}
	r, err := start(ctx, s, Options{fingerprint: g.Fingerprint, budget: g.Budget, shortest: true}, func(x *search) error {
		search := x.deepen
		if g.Cache {
			search = x.shortestCached
		}
		err := search(g, a)
		a.Count = x.count
		return err
	})
	if _, hung := errors.AsType[*node.HangError](err); hung {
		return &Answer{}, err // the abandoned search still owns a
	}
	a.ReadClock = r != nil && r.readClock
	if r != nil && len(r.Violations) > 0 {
		a.Found = &r.Violations[0]
	}
	return a, err
}

// deepen tries all executions of up to so many events, and then of one more.
func (x *search) deepen(g Goal, a *Answer) error {
	for a.Tried = x.begun; a.Tried < g.Events; a.Tried++ {
		if g.Progress != nil {
			g.Progress(a.Tried+1, x.count)
		}
		x.options.Events, x.result.Cut = a.Tried+1-x.begun, false
		x.back(0)
		if err := x.arrive(x.ctx); err != nil {
			return err
		}
		if err := x.states(nil); err != nil {
			return err
		}
		if !x.result.Cut {
			a.Exhausted = true
			a.Tried++
			break
		}
	}
	return nil
}

func (x *search) shortestCached(g Goal, a *Answer) error {
	if a.Tried = x.begun; g.Events <= x.begun {
		return nil
	}
	x.options.Events, x.options.budget = g.Events-x.begun, 0
	err := x.cached(func() error {
		if g.Progress != nil {
			g.Progress(x.begun+x.count.Depth+1, x.count)
		}
		if g.Budget > 0 && x.work() >= g.Budget {
			return errEnough
		}
		return nil
	})
	if a.Tried = x.begun + x.count.Depth; err == nil {
		a.Exhausted = !x.result.Cut
	}
	return err
}
