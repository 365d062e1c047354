package waits

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/facts"
)

// A block is a guard at which the state of a node alone stops a rule on the way to an absent tuple. The way
// leads back through views, stored tuples, counts and messages, as a derivation does.

// maxViews limits the missing views in a row that the search for blocks looks into.
const maxViews = 6

// blockSearch finds the blocks in some rounds.
type blockSearch struct {
	*inquiry
	ctx    context.Context
	rounds []int

	needs  []datalog.Fact // without their times
	views  map[facts.TupleAt][]*facts.Guard
	taken  map[step]bool // caches [blockSearch.isTaken]
	listed map[block]bool
	blocks []Wait
}

// step is a tuple without its time, at the node whose rule derives it.
type step struct {
	node  string
	tuple facts.TupleAt
}

// block identifies the equal blocks of several rounds.
type block struct {
	step
	guard facts.GuardKey
}

// blocksOf lists the blocks on the ways to some needs, the nearest first. Each is in the first of some
// rounds that has it.
func (q *inquiry) blocksOf(ctx context.Context, needs []Need, rounds []int) []Wait {
	s := &blockSearch{
		inquiry: q, ctx: ctx, rounds: rounds,
		views: map[facts.TupleAt][]*facts.Guard{}, taken: map[step]bool{}, listed: map[block]bool{},
	}
	for _, need := range needs {
		if need.Ends {
			s.end(need.Fact)
		} else {
			s.need(need.Fact)
		}
	}
	for i := 0; i < len(s.needs); i++ {
		for _, rule := range q.History.Derivers(s.needs[i].Relation) {
			s.try(rule, s.needs[i])
		}
	}
	return s.blocks
}

func (s *blockSearch) need(pattern datalog.Fact) {
	covers := func(known datalog.Fact) bool { return facts.Covers(known, pattern) }
	if len(s.needs) < maxNeeds && !s.History.Constant[pattern.Relation] && !slices.ContainsFunc(s.needs, covers) {
		s.needs = append(s.needs, facts.At(pattern, 0))
	}
}

// end follows the removal of a stored tuple.
func (s *blockSearch) end(tuple datalog.Fact) {
	h := s.History
	for _, rule := range h.Deleters(tuple.Relation) {
		s.try(rule, tuple)
	}
	for _, ending := range h.Endings(tuple) {
		s.need(ending)
	}
}

// try follows the attempts of a rule at a pattern.
func (s *blockSearch) try(rule *datalog.Rule, pattern datalog.Fact) {
	h := s.History
	for _, time := range s.rounds {
		for _, attempt := range s.attempts(rule, pattern, time) {
			head, _ := h.Source(attempt.Wanted())
			if !h.Deletes(rule) && s.isTaken(h.Location(attempt), head) {
				continue
			}
			for _, g := range s.guardsOf(attempt, 0) {
				s.follow(attempt, g)
			}
		}
	}
}

// attempts returns the instances of a rule in a round in which a single premise fails. It tries each node,
// because a premise fails only if no tuple at all matches it.
func (s *blockSearch) attempts(rule *datalog.Rule, pattern datalog.Fact, time int) (list []facts.Binding) {
	h := s.History
	if rule.Timing != datalog.Deductive {
		time++
	}
	start, unifies := h.ForHead(rule, facts.At(pattern, time), false)
	if !unifies || s.ctx.Err() != nil {
		return nil
	}
	starts := []facts.Binding{start}
	if rule.Location != nil && h.Location(start) == "" {
		starts = nil
		for _, node := range h.Run.Nodes() {
			at := start
			at.Vars = slices.Clone(start.Vars)
			if facts.Bind([]datalog.Term{*rule.Location}, []datalog.Value{datalog.String(node)}, at.Vars) {
				starts = append(starts, at)
			}
		}
	}
	for _, at := range starts {
		found := h.Attempts(at, 1)
		meter.Charge(s.ctx, lookupWork*meter.Work(1+len(found)))
		list = append(list, found...)
	}
	return slices.DeleteFunc(list, func(b facts.Binding) bool {
		head, _ := h.Source(b.Group())
		return b.Failed == nil || !facts.Agree(head.Args, pattern.Args) || !h.Possible(b) || h.IsOfOtherRole(b)
	})
}

// guardsOf returns the guard of an attempt or, if that is a missing view, those of the attempts at the view.
func (s *blockSearch) guardsOf(attempt facts.Binding, depth int) (list []*facts.Guard) {
	h, literal := s.History, attempt.Failed[0]
	l := attempt.Rule.Body[literal]
	own := h.Guard(attempt, literal)
	isCount := own != nil && own.Kind == datalog.Comparison
	if l.Kind == datalog.Positive && !isCount && h.IsView(l.Atom.Relation) && l.Atom.At == 0 && depth < maxViews {
		list = s.behind(attempt.Atom(literal), depth+1)
	}
	if list == nil && own != nil {
		return []*facts.Guard{own}
	}
	return list
}

func (s *blockSearch) behind(view datalog.Fact, depth int) []*facts.Guard {
	key := facts.KeyOf(view)
	list, known := s.views[key]
	if known {
		return list
	}
	s.views[key] = nil // ends a recursion
	for _, rule := range s.History.Rules[view.Relation] {
		for _, attempt := range s.attempts(rule, view, view.Time) {
			if len(list) < maxNeeds && !(rule.Aggregates() && s.History.Has(attempt.Group())) {
				list = append(list, s.guardsOf(attempt, depth)...)
			}
		}
	}
	s.views[key] = list
	return list
}

// follow records a guard of an attempt as a block, or goes on to the tuples that it lacks.
func (s *blockSearch) follow(attempt facts.Binding, g *facts.Guard) {
	h := s.History
	lacksVotes := g.Counted != datalog.NoRelation && g.NeedsMore()
	if lacksVotes || (g.IsMissing() && !h.IsView(g.Tuple.Relation)) {
		for _, need := range NeedsOf(h, g) {
			s.need(need.Fact)
		}
	}
	if lacksVotes || !s.failsOnState(g) || !s.isOfProtocol(attempt.Rule) {
		return
	}
	w, ok := s.waitAt(attempt, new(*g))
	key := block{step{w.Node, timeless(w.Head)}, g.Key()}
	if ok && !s.listed[key] {
		s.listed[key] = true
		w.timer = max(s.timerOf(attempt.Rule).After, s.timerOf(g.Attempt.Rule).After)
		s.blocks = append(s.blocks, w)
	}
}

// failsOnState reports whether a guard fails because of what its node has, and not because a tuple or
// a time has yet to come.
func (q *inquiry) failsOnState(g *facts.Guard) bool {
	h := q.History
	switch g.Kind {
	case datalog.Positive:
		return h.IsReplaced(g) || q.hasEnded(g.Tuple)
	case datalog.Negative:
		return true
	default:
		return slices.ContainsFunc(h.WithPremises(g.Operands), func(f eval.FactID) bool {
			return h.Stored[h.Run.Relation(f)]
		})
	}
}

// hasEnded reports whether a missing view of a node's state has held before.
func (q *inquiry) hasEnded(view datalog.Fact) bool {
	if !q.History.IsView(view.Relation) || q.isEvent(view.Relation) {
		return false
	}
	_, held := q.History.LastHeld(view)
	return held
}

// isTaken reports whether a node derives a tuple in some round of the search. Its other attempts then
// explain nothing. A pattern is not taken, because the attempt may be at another of its tuples.
func (s *blockSearch) isTaken(node string, head datalog.Fact) bool {
	key := step{node, timeless(head)}
	taken, known := s.taken[key]
	if !known {
		taken = !slices.ContainsFunc(head.Args, facts.IsAny) &&
			s.Derives(node, head, slices.Min(s.rounds), slices.Max(s.rounds))
		s.taken[key] = taken
	}
	return taken
}

// closedBlocks returns the blocks of a stuck run that it has passed before. Each ends a way to the goal, as
// the removal of a stored tuple does.
func (q *inquiry) closedBlocks() []Wait {
	ctx, cancel := meter.WithLimit(q.ctx, q.Work/blocksPart)
	defer cancel()
	return slices.DeleteFunc(q.blocksOf(ctx, q.Needs, q.lastTurn()), func(w Wait) bool {
		ended := w.Guard.IsMissing() && q.hasEnded(w.Guard.Tuple)
		wasTaken := !w.Guard.Keeps && q.Derives(w.Node, w.Head, 1, q.Goal.Time)
		return !ended && !wasTaken
	})
}

// among returns the candidates that waive the guard of some block, or one in the view that it lacks.
func among(candidates []candidate, blocks []Wait) []candidate {
	return slices.DeleteFunc(slices.Clone(candidates), func(c candidate) bool {
		return !slices.ContainsFunc(blocks, func(w Wait) bool {
			isInView := w.Guard.IsMissing() && slices.ContainsFunc(c[len(c)-1].instances, func(inner Wait) bool {
				return facts.Covers(w.Guard.Tuple, inner.Head)
			})
			return isInView || c[0].lift.Premise.Is(w.Guard.Attempt.Rule.Body[w.Guard.Literal])
		})
	})
}
