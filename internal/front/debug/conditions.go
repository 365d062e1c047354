package debug

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"molly/internal/base/numeral"
	"molly/node"
	"molly/node/predicate"
	"molly/node/session"
)

// This file has the requests that watch a condition: breakpoints, and the search for a state.

// breakpoint is a condition at which settle and random stop.
type breakpoint struct {
	text      string
	condition *predicate.Cache // has seen every state that was reached since the breakpoint was set
}

func (b breakpoint) holds(w *node.World) bool { return b.condition.Eval(w, -1) }

// unreached returns the end of the message of a run that no breakpoint has stopped. It names the strings
// that no state has had.
func (s *Server) unreached() string {
	var doubts []string
	for _, b := range s.breaks {
		doubts = append(doubts, b.condition.Unmatched()...)
	}
	if len(doubts) == 0 {
		return ""
	}
	return "; no breakpoint was reached, and so far " + strings.Join(doubts, "; ")
}

// setBreak toggles a breakpoint.
func (s *Server) setBreak(q request) (response, error) {
	for i, b := range s.breaks {
		if b.text == q.Condition {
			s.breaks = slices.Delete(s.breaks, i, i+1)
			return response{}, nil
		}
	}
	p, err := predicate.Parse(q.Condition, s.session.System.Nodes)
	if err != nil {
		return response{}, err
	}
	cache := p.NewCache()
	cache.Eval(s.session.World, -1)
	if mistake := cache.Mistake(); mistake != "" {
		return response{}, errors.New(mistake)
	}
	// A field that resembles no other one may still appear in a later state.
	coverage := node.NewCoverage()
	coverage.Single = true
	cache.Cover(coverage)
	s.message = ""
	if gaps := append(coverage.Gaps(), cache.Unmatched()...); len(gaps) > 0 {
		s.message = "the breakpoint is set, but so far " + strings.Join(gaps, "; ")
	}
	s.breaks = append(s.breaks, breakpoint{q.Condition, cache})
	return response{}, nil
}

// watch returns a function that reports the first breakpoint that has become true since its last
// call, or "".
func (s *Server) watch() func() string {
	held := make([]bool, len(s.breaks))
	for i, b := range s.breaks {
		held[i] = b.holds(s.session.World)
	}
	return func() string {
		hit := ""
		for i, b := range s.breaks {
			now := b.holds(s.session.World)
			if now && !held[i] && hit == "" {
				hit = b.text
			}
			held[i] = now
		}
		return hit
	}
}

// activeSearch is a run-until search in progress.
type activeSearch struct {
	condition         string
	cancel            context.CancelFunc
	done              chan struct{} // closed when the session is free again
	depth, executions int
}

// stopSearch cancels the search, if any. s.mu must be held.
func (s *Server) stopSearch() {
	if s.search != nil {
		s.search.cancel()
	}
}

// until starts a background search, which owns the session until it ends.
func (s *Server) until(q request) (response, error) {
	return response{}, s.start(q)
}

// Until starts a search of at most the given steps for a state in which a condition holds. The page
// shows its progress.
func (s *Server) Until(condition string, steps int) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.search != nil {
		return errBusy
	}
	return s.start(request{Condition: condition, Steps: steps})
}

// start starts a search. s.mu must be held.
func (s *Server) start(q request) error {
	p, err := predicate.Parse(q.Condition, s.session.System.Nodes)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(context.Background())
	x := &activeSearch{condition: q.Condition, cancel: cancel, done: make(chan struct{})}
	s.message = ""
	s.shown = s.currentView() // served until the search ends
	s.search = x
	notified := time.Now()
	go func() {
		defer close(x.done)
		defer cancel()
		found, err := s.session.Until(ctx, p, session.Search{MaxDepth: q.Steps, Drop: q.Drop, Progress: func(depth, executions, _ int) {
			s.mu.Lock()
			defer s.mu.Unlock()
			x.depth, x.executions = depth, executions
			if time.Since(notified) > 200*time.Millisecond {
				notified = time.Now()
				s.notify()
			}
		}})
		s.mu.Lock()
		defer s.mu.Unlock()
		depth, tried := numeral.Count(found.Depth, "step"), numeral.Count(found.Executions, "execution")
		switch {
		case found.Holds && err == nil:
			s.message = fmt.Sprintf("%s: after %s, %s tried", q.Condition, numeral.Count(len(found.Steps), "step"), tried)
		case errors.Is(err, context.Canceled):
			s.message = fmt.Sprintf("cancelled: not reached within %s, %s tried", depth, tried)
		case err != nil:
			s.message = "the search failed: " + err.Error()
		default:
			s.message = fmt.Sprintf("not reached within %s, %s tried", depth, tried)
		}
		s.search = nil
		s.notify()
	}()
	return nil
}
