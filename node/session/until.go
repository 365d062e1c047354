package session

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"molly/explore"
	"molly/node"
	"molly/node/predicate"
)

// Search configures Until.
type Search struct {
	// MaxDepth limits the number of steps; 0 searches until the context ends.
	MaxDepth int
	// Drop also tries to drop messages.
	Drop bool
	// Progress is called when an execution starts, with the current depth limit.
	Progress func(depth, executions, steps int)
}

// Found is the result of Until.
type Found struct {
	Steps      []node.Action // the path to the matching state
	Holds      bool          // a matching state was found and is now current
	Exhausted  bool          // all executions up to MaxDepth were tried, or there are no more
	Depth      int           // the depth up to which the search is complete
	Executions int           // executions started
	Events     int           // events executed, including replays
}

// Until searches from the current state for one in which a predicate holds, and moves there if it
// finds one. It tries deliveries and timers with depth limits 2, 4, 6, … and tests every state on
// the way. Sleep sets (Godefroid 1996) skip executions that only reorder steps of different nodes.
//
// It tries messages to nodes that the predicate names first, then messages from them, other
// messages, their timers, and other timers. If the context ends, it returns a partial result with
// the context's error.
func (x *Session) Until(ctx context.Context, p *predicate.Predicate, o Search) (*Found, error) {
	f := &Found{}
	if p.Eval(x.World) {
		f.Holds = true
		return f, nil
	}
	cache := p.NewCache()
	u := &until{ctx: ctx, holds: func(w *node.World) bool { return cache.Eval(w, -1) }, found: f, search: o, world: x.World}
	u.violation, u.cacheable = p.ReadsViolation(), !p.ReadsViolation()
	// Whether a violation precedes some other state depends on the order of any two steps.
	u.noSleepSets = u.violation && strings.TrimSpace(p.String()) != "violation"
	for _, name := range x.System.Nodes {
		u.named = append(u.named, p.Names(name))
	}
	for _, s := range x.Current.Path() {
		u.prefix = append(u.prefix, s.Action)
	}
	for depth := 2; ; depth += 2 {
		if o.MaxDepth > 0 {
			depth = min(depth, o.MaxDepth)
		}
		err := u.deepen(depth)
		switch {
		case errors.Is(err, errFound):
			f.Holds, f.Steps = true, slices.Clone(u.path)
			if err := u.restore(x); err != nil {
				return f, err
			}
			for _, a := range f.Steps {
				if _, err := x.Do(a); err != nil {
					return f, err
				}
			}
			return f, nil
		case err != nil:
			return f, errors.Join(err, u.restore(x))
		}
		f.Depth = u.limit
		if !u.cut || depth == o.MaxDepth {
			if mistake := cache.Mistake(); mistake != "" {
				return f, errors.Join(errors.New(mistake), u.restore(x))
			}
			f.Exhausted = true
			return f, u.restore(x)
		}
	}
}

// deepen searches to a depth. Once that has become expensive, it completes the search with cached
// states if the system permits it.
func (u *until) deepen(depth int) error {
	u.limit, u.cut, u.path = depth, false, u.path[:0]
	err := u.back(0)
	if err == nil {
		err = u.explore(nil)
	}
	if errors.Is(err, errExpensive) {
		if err = u.cached(); errors.Is(err, explore.ErrNotCached) {
			u.cacheable = false
			u.world.Reset()
			return u.deepen(depth)
		}
	}
	return err
}

var errExpensive = errors.New("expensive")

var errFound = errors.New("found")

// until is a depth-first search that backtracks by reset and replay.
type until struct {
	ctx         context.Context
	search      Search
	holds       func(*node.World) bool
	found       *Found
	world       *node.World
	named       []bool        // by node: the predicate names it
	prefix      []node.Action // the path to the session's current state
	path        []node.Action // the actions after the prefix
	limit       int
	cut         bool // the depth limit truncated some execution
	noSleepSets bool // disables sleep sets

	violation bool // the predicate reads the verdict of the checkers
	cacheable bool
}

// back restores the world to the first n steps of the path. If it has exactly that many, it is
// already there, because every continuation is longer.
func (u *until) back(n int) error {
	if len(u.world.Events()) == len(u.prefix)+n {
		return nil
	}
	u.world.Reset()
	for _, list := range [][]node.Action{u.prefix, u.path[:n]} {
		for _, a := range list {
			if _, err := u.world.Do(a); err != nil {
				return err
			}
			u.found.Events++
		}
	}
	return nil
}

// restore returns to the session's current state. The search has replayed its path without comparing
// the results, so the session replays it once more.
func (u *until) restore(x *Session) error {
	u.found.Events += len(u.prefix)
	return x.replay(x.Current)
}

// choice is a step that can be tried.
type choice struct {
	action node.Action
	node   int
	rank   int

	visibility node.Visibility // known once the step has run
}

// explore tries the continuations of the path, skipping the steps in the sleep set.
func (u *until) explore(sleep []choice) error {
	if err := context.Cause(u.ctx); err != nil {
		return err
	}
	if u.cacheable && u.found.Events >= cacheAfter {
		return errExpensive
	}
	depth := len(u.path)
	choices := u.choices()
	if depth == u.limit {
		u.cut = u.cut || len(choices) > 0
		return nil
	}
	for _, c := range choices {
		if slices.ContainsFunc(sleep, func(s choice) bool { return s.action.Item == c.action.Item && s.action.Kind == c.action.Kind }) {
			continue
		}
		if err := u.back(depth); err != nil {
			return err
		}
		u.found.Executions++
		if u.search.Progress != nil {
			u.search.Progress(u.limit, u.found.Executions, u.found.Events)
		}
		e, err := u.world.Do(c.action)
		err = cmp.Or(err, u.world.Err())
		if err != nil {
			return err
		}
		if u.violation {
			c.visibility = u.world.Visibility(e, u.prefix)
		}
		u.found.Events++
		u.path = append(u.path, c.action)
		if u.holds(u.world) {
			return errFound
		}
		var asleep []choice
		for _, s := range sleep {
			if s.node != c.node && s.visibility&c.visibility&node.Ordered == 0 {
				asleep = append(asleep, s)
			}
		}
		if err := u.explore(asleep); err != nil {
			return err
		}
		u.path = u.path[:depth]
		if !u.noSleepSets && c.visibility&node.Checked == 0 {
			sleep = append(sleep[:len(sleep):len(sleep)], c)
		}
	}
	return nil
}

// choices returns the enabled steps in search order.
func (u *until) choices() []choice {
	var list []choice
	for _, it := range u.world.Enabled(nil) {
		c := choice{action: node.Action{Kind: node.Deliver, Item: it.ID}, node: it.To, rank: 2}
		switch {
		case it.Timer && u.named[it.To]:
			c.rank = 3
		case it.Timer:
			c.rank = 4
		case u.named[it.To]:
			c.rank = 0
		case u.named[it.From]:
			c.rank = 1
		}
		if it.Timer {
			c.action.Kind = node.Fire
		}
		list = append(list, c)
		if u.search.Drop && !it.Timer {
			list = append(list, choice{action: node.Action{Kind: node.Drop, Item: it.ID}, node: it.To, rank: 5})
		}
	}
	slices.SortStableFunc(list, func(a, b choice) int { return a.rank - b.rank })
	return list
}
