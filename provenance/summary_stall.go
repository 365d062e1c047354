package provenance

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// A required tuple may be missing although no fault prevents it directly. The slice then shows
// where the system is stuck. The search goes backward from the tuple: at each live node, it takes
// the derivation with the fewest failing premises and follows those that stay absent. It stops at
// a guard, which is a rule whose trigger occurs but whose other premises fail.

const (
	maxGuards      = 3
	maxStallRounds = 64      // only this many final rounds are searched for failed derivations
	maxStallSteps  = 300_000 // the most facts that the search may try
	maxPatterns    = 16      // that differ only in numbers; a rule that needs K - 1 for K would otherwise never end
	guardLevels    = 2       // levels of deductive rules to expand when explaining a missing premise
)

// guard is a reason why the protocol is stuck: a rule was triggered but failed, or state was lost.
type guard struct {
	attempts []attempt // the same failed derivation in successive rounds
	lost     *event
	class    int  // the kind of reason; lower classes are more informative
	cyclic   bool // it prevents the removal of a tuple that blocks another rule, which is a deadlock
}

func (g guard) last() attempt { return g.attempts[len(g.attempts)-1] }

// The classes of reasons why a protocol is stuck, most informative first.
const (
	rejectsMessage = iota
	losesState
	failsTest     // a negated premise holds, or a count is too small
	comparesFalse // another comparison fails, or an initial fact is gone
	waits
)

type stallSearch struct {
	*slicer
	settled int // the first round after the last fault and input
	queue   []datalog.Fact
	seen    map[string]bool
	guards  []guard
}

// explainStall adds the blocked rules and lost state that keep the conflict's required tuples
// absent.
func (s *slicer) explainStall() {
	var absent []*event
	for _, c := range s.out.Conflict {
		// If the violation is a tuple of the relation never, an absent tuple needs no search if a
		// step that removes or blocks it is already known.
		removes := func(e *event) bool { return e != nil && (e.Kind == StepExpired || e.Kind == StepBlocked) }
		if !c.Holds && !(s.out.Violated.Holds && slices.ContainsFunc(s.missing(c.Fact).causes, removes)) {
			absent = append(absent, s.missing(c.Fact))
		}
	}
	q := &stallSearch{slicer: s, seen: map[string]bool{}, settled: s.settledAt()}
	for _, e := range absent {
		q.guards, q.queue = nil, nil
		q.push(e.Tuple)
		q.search(0)
		q.followBlockers()
		unexplained := !slices.ContainsFunc(e.causes, notNil)
		e.causes = append(e.causes, q.best(unexplained)...)
		e.causes = append(e.causes, q.misaddressed())
		if unexplained && (len(q.guards) == 0 || q.guards[0].class >= comparesFalse) {
			e.causes = append(e.causes, q.nearest()...)
		}
	}
}

// settledAt returns the first round after the last fault and input.
func (s *slicer) settledAt() int {
	time := 1
	for _, f := range s.run.Scenario {
		time = max(time, f.Time+1, f.Until)
	}
	return time
}

// search looks for the rules that block each queued absent pattern, starting at an index.
func (q *stallSearch) search(from int) {
	for i := from; i < len(q.queue) && q.steps < maxStallSteps && q.ctx.Err() == nil; i++ {
		q.examine(q.queue[i])
	}
}

// followBlockers finds a deadlock: a persisted tuple blocks a rule, and the rule that would remove
// that tuple is blocked in turn.
func (q *stallSearch) followBlockers() {
	for i := 0; i < len(q.guards); i++ {
		if q.guards[i].class != rejectsMessage {
			continue
		}
		patterns, guards := len(q.queue), len(q.guards)
		for _, f := range q.blockers(q.guards[i].last()) {
			if d, ok := q.derive(f); ok && persists(d.rule) {
				for _, release := range d.firings[0].negated() {
					q.push(release)
				}
			}
		}
		q.search(patterns)
		found := slices.Clone(q.guards[guards:])
		q.guards, q.queue = q.guards[:guards], q.queue[:patterns]
		for _, g := range found {
			g.cyclic = true
			if g.class == rejectsMessage && len(q.blockers(g.last())) > 0 {
				q.guards = append(q.guards, g)
			}
		}
	}
}

// misaddressed records the first message of an absent relation whose sender or receiver is not a
// node. Such a message is never delivered.
func (q *stallSearch) misaddressed() *event {
	for _, m := range q.run.Messages() {
		wanted := func(f datalog.Fact) bool { return f.Relation == q.program.Delivered(m.Relation) }
		for _, end := range []datalog.Value{m.From, m.To} {
			message := datalog.Fact{Relation: m.Relation, Args: m.Tuple(), Time: m.Sent + 1}
			if !q.isNode(end) && slices.ContainsFunc(q.queue, wanted) && !q.has(message) {
				e := q.newEvent(StepBlocked, message)
				e.Node, e.Time, e.Rule, e.guard = show(m.From), m.Sent, m.Rule, true
				e.Premises = []string{end.String() + " to be a node"}
				return q.record(e)
			}
		}
	}
	return nil
}

// nearest records how far a stuck run got. For each of the first few queued absent patterns, it
// picks the latest tuple of the same relation among those that share the most values with it.
func (q *stallSearch) nearest() (list []*event) {
	for _, pattern := range q.queue {
		var best *event
		maxShared := -1
		for t := max(1, q.horizon-maxStallRounds); t <= q.horizon; t++ {
			for _, f := range q.run.At(pattern.Relation, t) {
				args, shared := q.run.Args(f), 0
				for _, v := range pattern.Args {
					if slices.Contains(args, v) {
						shared++
					}
				}
				if shared >= maxShared && !q.partOfInvariant(f) {
					if e := q.gained(f); e != nil && !e.essential() && (shared > maxShared || e.Time > best.Time) {
						best, maxShared = e, shared
					}
				}
			}
		}
		if best != nil && len(list) < maxGuards-1 {
			best.guard, list = true, append(list, best)
		}
	}
	return list
}

func notNil(e *event) bool { return e != nil }

// best records the most informative reasons for a stall, one for each rule. A node that merely
// waits for a message is shown only if nothing else explains the absence.
func (q *stallSearch) best(unexplained bool) (list []*event) {
	slices.SortStableFunc(q.guards, func(a, b guard) int { return a.class - b.class })
	decisive := false // a rejected message or lost state makes the other reasons superfluous
	for _, g := range q.guards {
		if len(list) == maxGuards || g.class >= failsTest && decisive || g.class == waits && (!unexplained || list != nil) {
			break
		}
		e := g.lost
		if e == nil {
			first := max(0, slices.IndexFunc(g.attempts, func(a attempt) bool { return a.time >= q.settled }))
			if e = q.blocked(g.attempts[first], guardLevels); e == nil {
				continue
			}
			prompted := func(c *event) bool { return c != nil && c.Time > 1 }
			if g.class == comparesFalse && !unexplained && e.tests != nil && !slices.ContainsFunc(e.causes, prompted) {
				continue // the rule only tests the initial state, so its failure explains nothing
			}
			e.Repeats = nil
			for _, a := range g.attempts[first+1:] {
				e.Repeats = append(e.Repeats, a.time)
			}
		}
		if g.cyclic || !slices.ContainsFunc(list, func(o *event) bool {
			return o.Rule == e.Rule && o.Tuple.Relation == e.Tuple.Relation || o.Node == e.Node && covers(o.Tuple, e.Tuple)
		}) {
			e.guard, list, decisive = true, append(list, e), g.class < failsTest
			for _, cause := range e.causes {
				if cause != nil && cause.Kind == StepBlocked {
					cause.guard = true
				}
			}
		}
	}
	return list
}

func (q *stallSearch) push(pattern datalog.Fact) {
	alike := 0
	for _, queued := range q.queue {
		if covers(withoutNumbers(pattern), queued) {
			alike++
		}
	}
	if key := q.out.tuple(pattern); !q.seen[key] && !q.static[pattern.Relation] && alike < maxPatterns {
		q.seen[key] = true
		q.queue = append(q.queue, pattern)
	}
}

// staysAbsent reports whether a pattern has no match in the second half of the rounds after the
// last fault.
func (q *stallSearch) staysAbsent(pattern datalog.Fact) bool {
	times := q.timesOf(pattern)
	i, _ := slices.BinarySearch(times, min(q.horizon, (q.settled+q.horizon)/2))
	return i == len(times) || times[i] > q.horizon
}

// examine looks for the reasons why the rules that could derive a pattern do not fire.
func (q *stallSearch) examine(pattern datalog.Fact) {
	if stated := len(q.rulesOf(pattern.Relation)) == 0; stated || q.kept[pattern.Relation] {
		if e := q.ended(atTime(pattern, q.horizon)); e != nil && e.ReplacedBy == nil && q.live(e.Node, q.horizon) {
			class := losesState
			if stated { // the author may have forgotten to persist an initial fact
				class = comparesFalse
			}
			q.guards = append(q.guards, guard{lost: e, class: class})
		}
	}
	for _, rule := range q.writers(pattern.Relation) {
		goal := pattern
		goal.Relation = rule.Head.Relation
		q.examineRule(rule, goal, rule.Location)
	}
}

// writers lists the source program's rules that derive new tuples of a relation.
func (s *slicer) writers(r datalog.RelID) (list []*datalog.Rule) {
	for i := range s.program.Rules {
		rule := &s.program.Rules[i]
		head, _ := s.inSource(datalog.Fact{Relation: rule.Head.Relation})
		// Desugaring copies each rule that writes a keyed relation; skip the copies.
		duplicate := slices.Contains([]datalog.Purpose{datalog.UpdateHelper, datalog.WriteHelper}, s.purpose(rule.Head.Relation))
		if head.Relation == r && !duplicate && rule.Pos.IsValid() && !s.carries(rule) && !s.movesInQueue(rule) {
			list = append(list, rule)
		}
	}
	return list
}

// examineRule follows, for each node, the rule's failed derivation that comes closest to
// succeeding. The parameter each is the rule's term that is bound to the node.
func (q *stallSearch) examineRule(rule *datalog.Rule, goal datalog.Fact, each *datalog.Term) {
	for _, node := range q.run.Nodes() {
		bind := func(a *assignment) bool {
			for i, t := range rule.Head.Args { // for min and max, only a binding with the wanted value can derive the goal
				extreme := t.Aggregate == datalog.Min || t.Aggregate == datalog.Max
				if extreme && goal.Args[i] != (datalog.Value{}) && !a.equate(t.Term, goal.Args[i], len(rule.Body)) {
					return false
				}
			}
			return each == nil || a.equate(*each, datalog.String(node), len(rule.Body))
		}
		var nearest []attempt
		for t := max(1, q.horizon-maxStallRounds); t <= q.horizon && q.live(node, q.horizon); t++ {
			for _, a := range q.failedAttempts(rule, atTime(goal, t), bind) {
				if slices.ContainsFunc(a.missing(), func(f datalog.Fact) bool { return q.static[f.Relation] }) {
					continue // configuration excludes this node, so the rule is for another role
				}
				switch {
				case len(nearest) > 0 && q.remoteness(a) > q.remoteness(nearest[0]):
				case len(nearest) == 0 || q.remoteness(a) < q.remoteness(nearest[0]):
					nearest = []attempt{a}
				case nearest[len(nearest)-1].time == a.time:
				case a.failures[0].premise == nearest[0].failures[0].premise:
					nearest = append(nearest, a)
				default:
					nearest = []attempt{a}
				}
			}
		}
		if len(nearest) > 0 {
			q.follow(nearest)
		}
	}
}

// remoteness scores how far a failed derivation is from succeeding, by its number of failing
// premises. Among equals, a missing positive premise scores higher, and a missing message highest.
func (q *stallSearch) remoteness(a attempt) int {
	n := 3*len(a.failures) + min(len(a.missing()), 1)
	if q.awaitsMessage(a) {
		n++
	}
	return n
}

func (q *stallSearch) awaitsMessage(a attempt) bool {
	return slices.ContainsFunc(a.missing(), func(f datalog.Fact) bool { return q.sent(f.Relation) })
}

// follow classifies why a derivation fails, and queues its missing premises for the search.
func (q *stallSearch) follow(attempts []attempt) {
	a, class := attempts[len(attempts)-1], waits
	for _, pattern := range a.missing() {
		if q.staysAbsent(pattern) {
			q.push(pattern)
		}
	}
	satisfied := q.satisfied(a)
	message := func(f eval.FactID) bool { return q.sent(q.run.Relation(f)) && !q.kept[q.run.Relation(f)] }
	switch {
	case slices.ContainsFunc(satisfied, func(f eval.FactID) bool { return message(f) && q.handles(a, f) }):
		return
	case len(a.failures) == 1 && !q.awaitsMessage(a) && slices.ContainsFunc(satisfied, message):
		class = rejectsMessage
	case len(a.missing()) == 0:
		class = comparesFalse
		counts := func(f eval.FactID) bool { return q.countedNodes(f) != nil }
		if len(q.blockers(a)) > 0 || slices.ContainsFunc(satisfied, counts) {
			class = failsTest
		}
	case len(a.failures) > 1:
		return
	case q.state[a.missing()[0].Relation] && !q.sent(a.missing()[0].Relation) &&
		q.has(withoutNumbers(a.missing()[0])) && len(q.timesOf(a.missing()[0])) == 0:
		class = comparesFalse // a counter has skipped the required value
	case !slices.ContainsFunc(satisfied, func(f eval.FactID) bool { return !q.static[q.run.Relation(f)] }):
		return
	}
	if !q.observerOnly[a.rule.Head.Relation] || class != waits || len(q.guards) == 0 {
		q.guards = append(q.guards, guard{attempts: attempts, class: class})
	}
	// If a count of nodes is too small, search for why the other nodes are not counted.
	for _, f := range satisfied {
		if term := q.countedNodes(f); term != nil && class == failsTest {
			d, _ := q.derive(f)
			goal := q.run.Fact(f)
			goal.Args = groupOf(d.rule, goal.Args)
			if key := q.out.tuple(goal); !q.seen[key] {
				q.seen[key] = true
				q.examineRule(d.rule, goal, term)
			}
		}
	}
}

// countedNodes returns the term X if a fact is derived by count<X> over nodes and its relation can
// change during the run; otherwise nil.
func (s *slicer) countedNodes(f eval.FactID) *datalog.Term {
	if d, ok := s.derive(f); ok && d.row != nil && !s.static[s.run.Relation(f)] {
		for i, t := range d.rule.Head.Args {
			if t.Aggregate == datalog.Count && s.isNode(s.message(d.rule, d.firings[0].vars)[i]) {
				return &t.Term
			}
		}
	}
	return nil
}

// handles reports whether the rule of a failed derivation fires for the message under another
// binding.
func (s *slicer) handles(a attempt, message eval.FactID) bool {
	anyHead := datalog.Fact{Relation: a.goal.Relation, Args: make([]datalog.Value, len(a.goal.Args)), Time: a.goal.Time}
	for _, head := range s.find(anyHead) {
		firings := slices.Collect(s.run.FiringsOf(head))
		for row := range s.run.RowsOf(head) {
			firings = append(firings, row.Bindings...)
		}
		for _, id := range firings {
			if f := s.run.Firing(id); f.Rule == a.rule.ID && slices.Contains(f.Premises, message) {
				return true
			}
		}
	}
	return false
}

// sent reports whether a relation's tuples are messages.
func (s *slicer) sent(r datalog.RelID) bool {
	return slices.ContainsFunc(s.program.Rules, func(rule datalog.Rule) bool {
		return rule.Timing == datalog.Asynchronous && s.program.Delivered(rule.Head.Relation) == r
	})
}

// live reports whether a node has not crashed by a time.
func (s *slicer) live(node string, time int) bool {
	at, crashes := s.run.Scenario.CrashTime(node)
	return !crashes || at > time
}
