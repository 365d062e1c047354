package story

import (
	"maps"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/internal/explain/facts"
)

const (
	maxQuorum = 7   // the messages of a group whose subsets are all tried
	maxTrials = 600 // the runs that measure the redundancy of the routes of one outcome
	maxPasses = 3   // a pass measures all routes, and another follows if it finds more
)

// Redundancy states which of a group of messages a goal needs, if all other messages of its route arrive.
// The group is a broadcast, equal replies or a single message, each with its retransmissions.
type Redundancy struct {
	Group []*Step
	// Needed is the N such that the goal holds exactly if at least N of the group arrive.
	Needed int
	// Attempts, if above 1, is the least number of transmissions of a message that each suffice.
	// There may be further ones, which are too late for the goal's deadline.
	Attempts int
	// Without reports whether a message is lost in all trials, so that no other route takes over.
	Without func(eval.Message) bool
}

// trials repeats the run of a route without some messages.
type trials struct {
	router  *router
	builder *builder                // of the route
	without func(eval.Message) bool // see [Redundancy]
	runs    int
	failed  bool // a run exceeded a limit, so that its answer is unknown
}

// measured is the redundancy of a message, with the step of the derivation for which it was measured.
type measured struct {
	message, reason *Step
	redundancy      *Redundancy
}

// findRoutes finds the other routes to a goal, and sets the redundancy of the messages of those that a
// figure can draw. Each trial that reaches the goal is recorded, so no result relies on an unknown route.
func (b *builder) findRoutes() {
	lossless := func(eval.Message) bool { return false }
	x := &router{routes: []*Route{newRoute(b.story, lossless)}}
	var results [][]measured // by route
	for pass := 0; pass == 0 || (x.grown && pass < maxPasses); pass++ {
		x.grown = false
		results = nil
		trial := &trials{router: x}
		for _, r := range x.routes[:min(len(x.routes), MaxRoutes)] {
			results = append(results, trial.measureRoute(r))
		}
		if pass == 0 { // each fault of the cut blocks a route
			for _, run := range b.story.Outcome.Cut.Partial {
				x.record(run, lossless)
			}
		}
	}
	for i, list := range results {
		x.routes[i].builder.markRedundancy(list)
	}
	b.story.Outcome.Routes = x.routes[1:]
}

// measureRoute measures the messages of a route's derivation, beginning with those on the chains.
func (x *trials) measureRoute(route *Route) (list []measured) {
	x.builder = route.builder
	x.without = x.router.isolating(route)
	if len(x.router.routes) > 1 && !x.survives(route.Loses) {
		x.without = route.Loses // the route needs a message of another, although it does not read it
	}
	tried, labelled := map[*Step]bool{}, map[*Step]bool{}
	steps := slices.Clone(route.Steps)
	slices.SortStableFunc(steps, func(a, b *Step) int { return a.Level - b.Level })
	for _, m := range steps {
		if m.Kind != Message || m.Lost() || m.Node == m.To || tried[m] {
			continue
		}
		r, group := x.measureGroupOf(m)
		for _, member := range group {
			tried[member] = true
			if r != nil && !x.failed && slices.Contains(r.Group, member) && !labelled[member] {
				labelled[member] = true
				list = append(list, measured{member, m, r})
			}
		}
	}
	return list
}

// markRedundancy adds the measured messages to the derivation.
func (b *builder) markRedundancy(list []measured) {
	for _, m := range list {
		if !m.message.selected || m.reason.Level < m.message.Level {
			m.message.Level = m.reason.Level
		}
		b.includeAlone(m.message)
		EditDetail[MessageDetail](m.message).Redundancy = m.redundancy
	}
	b.sort()
}

// measureGroupOf returns the redundancy of the equal replies of a message's round, or of its broadcast. A
// message that neither needs by itself can still be part of a quorum in the other.
func (x *trials) measureGroupOf(m *Step) (r *Redundancy, group []*Step) {
	replies, broadcast := x.groupsOf(m)
	if len(replies) < 2 {
		return x.measure(broadcast), broadcast
	}
	r = x.measure(replies)
	if len(broadcast) > 1 && (r == nil || r.Needed == 0 || len(r.Group) < len(replies)) {
		if other := x.measure(broadcast); other != nil && other.Needed > 0 {
			return other, broadcast
		}
	}
	return r, replies
}

// groupsOf returns the equal replies of a message's round, and its broadcast.
func (x *trials) groupsOf(m *Step) (replies, broadcast []*Step) {
	for _, other := range x.builder.Messages {
		if other.Time != m.Time || other.Lost() || other.Node == other.To || other.Message().original != nil {
			continue
		}
		if x.without(other.Message().sent) {
			continue
		}
		if other.To == m.To && facts.Covers(Anonymous(m), Anonymous(other)) {
			replies = append(replies, other)
		}
		if other.Node == m.Node && x.builder.SamePayload(m, other) {
			broadcast = append(broadcast, other)
		}
	}
	return replies, broadcast
}

// measure returns the redundancy of a group. If no threshold describes it, it tries the messages of
// the group that the derivation reads, and otherwise returns nil.
func (x *trials) measure(group []*Step) *Redundancy {
	needed, ok := x.threshold(group)
	used := slices.DeleteFunc(slices.Clone(group), func(m *Step) bool { return !m.selected })
	if (!ok || needed == 0) && len(used) < len(group) {
		r := x.measure(used)
		if !ok && r != nil && r.Needed == 0 {
			return nil // others of the group take their place, which "redundant" would hide
		}
		return r
	} else if !ok {
		return nil
	}
	r := &Redundancy{Group: group, Needed: needed, Without: x.without}
	for i := 0; i < len(group) && needed > 0; i++ {
		others := slices.Delete(slices.Clone(group), i, i+1)
		attempts := x.attemptsOf(group[i], others[needed-1:])
		if i == 0 || attempts < r.Attempts {
			r.Attempts = attempts
		}
	}
	return r
}

// threshold tries every subset of a group.
func (x *trials) threshold(group []*Step) (needed int, ok bool) {
	if len(group) == 0 || len(group) > maxQuorum {
		return 0, false
	}
	leastPassing, mostFailing := len(group), -1
	for subset := 1; subset < 1<<len(group); subset++ {
		var lost []*Step
		for i, m := range group {
			if subset&(1<<i) != 0 {
				lost = append(lost, m)
			}
		}
		if x.survives(func(m eval.Message) bool { return x.builder.isCopy(m, lost...) }) {
			leastPassing = min(leastPassing, len(group)-len(lost))
		} else {
			mostFailing = max(mostFailing, len(group)-len(lost))
		}
	}
	return leastPassing, mostFailing < leastPassing
}

// attemptsOf counts the transmissions of a message that each suffice while some others are lost. That
// includes those that are only sent if the earlier ones are lost. It returns 0 unless the message itself is among them.
func (x *trials) attemptsOf(message *Step, lost []*Step) (n int) {
	times := map[int]bool{}
	x.survives(func(m eval.Message) bool {
		if x.builder.isCopy(m, message) {
			times[m.Sent] = true
		}
		return x.builder.isCopy(m, message) || x.builder.isCopy(m, lost...)
	})
	for _, time := range slices.Sorted(maps.Keys(times)) {
		if x.survives(func(m eval.Message) bool {
			return (x.builder.isCopy(m, message) && m.Sent != time) || x.builder.isCopy(m, lost...)
		}) {
			n++
		} else if time == message.Time {
			return 0
		}
	}
	// A later attempt can suffice alone, but not behind the earlier ones in a queue.
	withoutMessage := func(m eval.Message) bool {
		return (x.builder.isCopy(m, message) && m.Sent == message.Time) || x.builder.isCopy(m, lost...)
	}
	if n > 1 && !x.survives(withoutMessage) {
		return 1
	}
	return n
}

// isCopy reports whether a message has the sender and tuple of one of some steps.
func (x *Index) isCopy(m eval.Message, steps ...*Step) bool {
	tuple, ok := x.Source(datalog.Fact{Relation: m.Relation, Args: m.Args})
	return ok && slices.ContainsFunc(steps, func(step *Step) bool {
		return step.Node == m.From.Text() && facts.Covers(step.Tuple, tuple)
	})
}

// survives reports whether the goal holds if some messages are lost.
func (x *trials) survives(loses func(eval.Message) bool) bool {
	x.runs++
	if x.failed || x.runs > maxTrials {
		x.failed = true
		return false
	}
	without := x.without
	lost := func(m eval.Message) bool { return without(m) || loses(m) }
	run, err := x.builder.Run.Restricted(x.builder.ctx, func(m eval.Message) bool { return !lost(m) })
	x.failed = err != nil
	if x.failed || !x.router.routes[0].Outcome.Goal.Holds(run) {
		return false
	}
	x.router.record(run, lost)
	return true
}
