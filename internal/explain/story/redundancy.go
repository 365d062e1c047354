package story

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/explain/support"
	"molly/internal/facts"
)

// Redundancy states which of a group of messages a goal needs, if it relies on their route and branch.
// The group is a broadcast, the replies of a round or a single message, each with its retransmissions.
type Redundancy struct {
	Group []*Step
	// Needed is the N such that Goal holds exactly if at least N of the group arrive. It is 0 if the
	// other messages of the derivation reach it without the whole group.
	Needed int
	// Goal is that of the outcome. If another route reaches that without the group, it also has the tuples
	// by which this route satisfies post.
	Goal support.Goal
	// Replaceable is set if Needed holds only because Without loses the messages outside the derivation.
	Replaceable bool
	// Resent is set if a later copy makes up for the loss of any message of the group.
	Resent bool
	// Attempts, if above 1, is the least number of transmissions of such a message that each suffice alone.
	// There may be further ones, which are too late for the goal's deadline.
	Attempts int
	// Without reports whether a message is lost in all trials, so that nothing else takes over.
	Without func(eval.Message) bool
}

// isolation is how much a trial loses besides the messages that it measures. A group that the goal can do
// without says nothing about its own redundancy, so it is measured again with fewer alternatives.
type isolation uint8

const (
	onRoute   isolation = iota // the messages of the other routes are lost
	onBranch                   // so are the spare members of later quorums, and post needs this route's tuples
	onlyDrawn                  // so are all messages outside the derivation
)

// survey measures the redundancy of one route. The derivation grows as it goes, because each member of a
// quorum brings the steps that lead to it. Only apply changes the story.
type survey struct {
	*trials
	route    *Route
	isolated func(eval.Message) bool // loses the other routes
	steps    []*Step
	has      map[*Step]bool
	// quorums are the measured groups, the latest first. A message has the label of the first that has it.
	quorums    []*Redundancy
	unmeasured []*Step
	indirect   *[]datalog.RelID // see [Outcome]; nil until it is needed
}

// measure surveys a route, from the goal backward.
func (x *router) measure(route *Route, budget *budget) *survey {
	s := &survey{trials: &trials{router: x, builder: route.builder, budget: budget}, route: route}
	s.goal = x.routes[0].Outcome.Goal
	s.steps, s.has = slices.Clone(route.Steps), map[*Step]bool{}
	for _, step := range s.steps {
		s.has[step] = true
	}
	s.isolated = x.isolating(route)
	if len(x.routes) > 1 && !s.survives(s.isolated) {
		s.isolated = lossless // the route needs a message of another, although it does not read it
	}
	tried := map[*Step]bool{}
	for m := s.latest(tried); m != nil; m = s.latest(tried) {
		r, group := s.measureGroupOf(m)
		if r == nil || budget.exhausted {
			s.unmeasured = append(s.unmeasured, m)
		} else {
			s.quorums = append(s.quorums, r)
			for _, member := range r.Group {
				s.add(member)
			}
		}
		tried[m] = true
		for _, member := range group {
			tried[member] = true
		}
	}
	return s
}

// latest returns the last message of the derivation that is not tried yet, or nil.
func (s *survey) latest(tried map[*Step]bool) (last *Step) {
	for _, m := range s.steps {
		if m.Travels() && !tried[m] && (last == nil || m.Time > last.Time) {
			last = m
		}
	}
	return last
}

// add adds a step and all that it reads to the derivation.
func (s *survey) add(step *Step) {
	if s.has[step] {
		return
	}
	s.has[step] = true
	s.steps = append(s.steps, step)
	for _, c := range s.builder.readsOf(step).causes {
		s.add(c.Step)
	}
}

// apply adds the results to the story of the route.
func (s *survey) apply() {
	b, main := s.builder, s.router.routes[0]
	reruns := confirmation{Index: b.Index, goal: main.Outcome.Goal}
	for _, r := range s.quorums {
		if !reruns.confirm(r) {
			for _, member := range r.Group {
				s.unmeasured = append(s.unmeasured, b.include(member))
			}
			continue
		}
		for _, member := range r.Group {
			if b.include(member).Message().Redundancy == nil {
				EditDetail[MessageDetail](member).Redundancy = r
			}
		}
	}
	for _, tuple := range s.route.alternatives {
		b.addAlternative(tuple)
	}
	main.Outcome.Unmeasured = append(main.Outcome.Unmeasured, s.unmeasured...)
	b.chainMessages()
	b.arrangeGoal()
}

// measureGroupOf returns the redundancy of the equal replies of a message's round, or of its
// broadcast. If no threshold describes those, it measures the message alone. It returns nil if the
// result is unknown.
func (s *survey) measureGroupOf(m *Step) (r *Redundancy, group []*Step) {
	replies, broadcast := s.groupsOf(m)
	if r := s.measureVotes(m, replies); r != nil {
		return r, r.Group
	}
	s.tooLarge = false
	r, group = s.measureIsolated(replies, broadcast)
	if r == nil && len(group) > 1 && !s.tooLarge {
		return s.measureIsolated(nil, []*Step{m})
	}
	return r, group
}

// measureVotes returns the redundancy of replies with different values, such as the readings of several
// sensors, if the goal needs some of them but not all. It returns nil otherwise.
func (s *survey) measureVotes(m *Step, equal []*Step) *Redundancy {
	var votes []*Step
	senders := map[string]bool{}
	for _, other := range s.sentWith(m) {
		if other.To == m.To && other.Tuple.Relation == m.Tuple.Relation {
			votes, senders[other.Node] = append(votes, other), true
		}
	}
	if len(votes) <= len(equal) || len(senders) < len(votes) { // a quorum counts senders
		return nil
	}
	r, _ := s.measureIsolated(nil, votes)
	if r == nil || len(r.Group) < len(votes) || r.Needed == 0 || r.Needed == len(votes) {
		return nil
	}
	return r
}

// measureIsolated measures a group in the least isolation in which the goal needs some of it.
func (s *survey) measureIsolated(replies, broadcast []*Step) (r *Redundancy, group []*Step) {
	for level := onRoute; level <= onlyDrawn; level++ {
		if len(replies) < 2 {
			r, group = s.measure(broadcast, level), broadcast
		} else {
			r, group = s.measureEither(replies, broadcast, level)
		}
		if r != nil && r.Needed > 0 {
			break
		}
	}
	return r, group
}

// measureEither prefers the replies. A message that those do not need can still be part of a quorum in
// its broadcast.
func (s *survey) measureEither(replies, broadcast []*Step, level isolation) (*Redundancy, []*Step) {
	r := s.measure(replies, level)
	if len(broadcast) > 1 && (r == nil || r.Needed == 0 || len(r.Group) < len(replies)) {
		if other := s.measure(broadcast, level); other != nil && other.Needed > 0 {
			return other, broadcast
		}
	}
	return r, replies
}

// sentWith returns the messages of the route's run that are sent in the same round as one, and arrive.
func (s *survey) sentWith(m *Step) (messages []*Step) {
	for _, other := range s.builder.Messages {
		isOriginal := other.Message().original == nil
		if other.Time == m.Time && other.Travels() && isOriginal && !s.isolated(other.Message().sent) {
			messages = append(messages, other)
		}
	}
	return messages
}

// groupsOf returns the equal replies of a message's round, and its broadcast.
func (s *survey) groupsOf(m *Step) (replies, broadcast []*Step) {
	for _, other := range s.sentWith(m) {
		if other.To == m.To && facts.Covers(Anonymous(m), Anonymous(other)) {
			replies = append(replies, other)
		}
		if other.Node == m.Node && s.builder.SamePayload(m, other) {
			broadcast = append(broadcast, other)
		}
	}
	return replies, broadcast
}

// measure returns the redundancy of a group. If no threshold describes it, it tries the messages of
// the group that the derivation reads, and otherwise returns nil.
func (s *survey) measure(group []*Step, level isolation) *Redundancy {
	without := s.isolating(group, level)
	s.goal = s.router.routes[0].Outcome.Goal
	if level > onRoute {
		s.goal = slices.Concat(s.goal, s.route.satisfying())
	}
	if len(group) == 0 || (level > onRoute && !s.survives(without)) {
		return nil
	}
	needed, ok := s.threshold(group, without)
	used := slices.DeleteFunc(slices.Clone(group), func(m *Step) bool { return !s.has[m] })
	if (!ok || needed == 0) && len(used) < len(group) {
		r := s.measure(used, level)
		if !ok && r != nil && r.Needed == 0 {
			return nil // others of the group take their place
		}
		return r
	} else if !ok {
		return nil
	}
	r := &Redundancy{Group: group, Needed: needed, Goal: s.goal, Without: without}
	if needed > 0 {
		r.Attempts, r.Resent = s.attempts(r)
		r.Replaceable = level == onlyDrawn
	}
	return r
}

// isolating returns the messages that are lost while a group is measured.
func (s *survey) isolating(group []*Step, level isolation) func(eval.Message) bool {
	if level == onRoute {
		return s.isolated
	}
	isSpare := s.builder.copiesOf(s.spares(group)...)
	offBranch := func(m eval.Message) bool { return s.isolated(m) || isSpare(m) }
	if level == onBranch {
		return offBranch
	}
	drawn := &survey{trials: s.trials, steps: slices.Clone(s.steps), has: maps.Clone(s.has)}
	for _, member := range group {
		drawn.add(member)
	}
	if s.indirect == nil {
		s.indirect = new(s.builder.indirect(s.steps, s.isolated))
	}
	isUndrawn := s.builder.outside(drawn.steps, *s.indirect)
	return func(m eval.Message) bool { return offBranch(m) || isUndrawn(m) }
}

// spares returns the members of the measured quorums that the goal can do without if it relies on those
// that follow from a group.
func (s *survey) spares(group []*Step) (spares []*Step) {
	follows := map[*Step]bool{}
	var visit func(*Step) bool
	visit = func(step *Step) bool {
		if _, known := follows[step]; !known {
			follows[step] = slices.Contains(group, step) // also ends a cycle
			for _, c := range s.builder.readsOf(step).causes {
				follows[step] = follows[step] || visit(c.Step)
			}
		}
		return follows[step]
	}
	for _, quorum := range s.quorums {
		others := slices.DeleteFunc(slices.Clone(quorum.Group), visit)
		if own := len(quorum.Group) - len(others); own > 0 && quorum.Needed > 0 {
			spares = append(spares, others[max(quorum.Needed-own, 0):]...)
		}
	}
	return spares
}
