// Package waits finds out by experiment what a stuck run waits for, and which guard withholds an absent tuple.
//
// The run is followed to its loop (loop.go). A candidate is a guard that alone keeps a rule from
// firing there (guards.go), a message that is no longer sent (messages.go), or an option that is never
// taken (options.go). A rerun lifts each candidate, and confirms it if the wait ends (rerun.go), unless it
// only pads a count (padding.go).
// A step that never recurs is tested in addition to the confirmed waits (abandoned.go).
// A healthy run, which lacks one fault or input, shows the guards that normally refuse (healthy.go).
// If no test passes, the closest attempts are shown as near misses (misses.go).
// One more rerun tests whether only the limit of a counter keeps the run stuck (limit.go).
//
// An absent tuple is followed back to its blocks (blocks.go). A stuck run keeps those that have closed a way
// to its goal. For any other violation, a rerun tests them (absence.go).
//
// # Invariants
//
// Package internal/dev/causes checks these with other, longer runs.
//
//   - If a result has a loop, the unchanged run stays stuck.
//   - The lift of a confirmed wait ends the wait in any turn of the loop.
//   - The lift of a confirmed block supplies its absent tuple, and removes the violation.
package waits

import (
	"context"
	"slices"
	"sync"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/explain/waiver"
	"molly/internal/facts"
)

// Test is the evidence for a wait.
type Test string

// The results of tests.
const (
	Untested      Test = "untested"    // the run is not known to be stuck, or the work has ended
	Unconfirmed   Test = "unconfirmed" // no test ends the wait
	WaivedOnce    Test = "waived_once" // at one node, for one round or until the rule's timer expires
	WaivedForTurn Test = "waived_for_turn"
	WaivedForGood Test = "waived_for_good"
	Delivered     Test = "delivered"
	Taken         Test = "taken" // an option
)

// Confirms reports whether a rerun has ended the wait.
func (t Test) Confirms() bool { return t != Untested && t != Unconfirmed }

// Wait is a rule that a node cannot fire in the last turn of a run.
type Wait struct {
	Node  string
	Head  datalog.Fact // the tuple that the rule would derive or remove
	Guard *facts.Guard

	Test    Test
	Lift    waiver.Lift  // the change that confirms the wait
	Message datalog.Fact // the one that is Delivered
	Others  int          // the further messages of its relation that are delivered with it

	origin *facts.Guard // of a near miss: that of the first attempt on its path from the goal, or nil
	timer  int          // of a block: the rounds for which its guard must pass before the rule fires
}

// Need is a tuple whose change would bring a run closer to its goal.
type Need struct {
	datalog.Fact
	Ends bool // the tuple holds; otherwise it is a missing pattern

	origin *facts.Guard // as in [Wait]
}

// Question is a run that violates a progress property.
type Question struct {
	History *facts.History
	// Goal is the missing tuple, or that of Transient which holds for too long.
	Goal      datalog.Fact
	Transient *datalog.Transient
	Needs     []Need // those of the conflict
	Period    int    // that with which the run seems to end, at least 1
	// Underway reports whether a guard only lacks a message that is in transit or in a queue.
	Underway func(*facts.Guard) bool
	// InVain reports whether the head that a guard prevents comes about anyway.
	InVain func(*facts.Guard, datalog.Fact) bool
	// Derives reports whether a node sends or has a tuple of a pattern in some rounds.
	Derives func(node string, pattern datalog.Fact, first, last int) bool
	Work    meter.Work // the limit of all tests
}

// Result is the answer to a [Question].
type Result struct {
	Loop  *Loop  // nil unless the run is known to be stuck
	Waits []Wait // the confirmed ones, or else the near misses
	// Attempts are all the closest attempts at the goal, if the run is stuck and no wait is confirmed.
	Attempts []Wait
	// Closed are the guards on the way to the goal that a stuck run has passed, and no longer does.
	Closed []Wait
}

// DefaultWork is the usual Question.Work.
const DefaultWork = 2 * meter.Second

// inquiry is the state of [Find].
type inquiry struct {
	Question
	ctx context.Context // ends with the work

	timers  []datalog.Timer
	loop    *Loop
	stuck   *rerun // without lifts
	healthy healthyRun

	faultless func() *facts.History // see [inquiry.runWithoutFaults]

	readers    waiver.Readers           // nil until isWaivable needs it
	needsEvent func(*datalog.Rule) bool // nil until isEvent needs it
}

// candidate is a possible wait, with its tests from the mildest on.
type candidate []trial

// trial is one test, with the rule instances that can stand for it if it passes.
type trial struct {
	test      Test
	lift      waiver.Lift
	instances []Wait
}

// Find tests the waits of a run. If the work ends, it returns those that it has confirmed.
func Find(ctx context.Context, question Question) Result {
	testing, cancel := meter.WithLimit(ctx, question.Work)
	defer cancel()
	q := &inquiry{Question: question, ctx: testing, timers: question.History.Program.Timers()}
	q.faultless = sync.OnceValue(q.runWithoutFaults)
	if !q.findLoop() {
		return Result{Waits: q.nearMisses(q.closestAttempts(ctx), Untested)}
	}
	closed := q.closedBlocks()
	if found := q.testRules(closed); found != nil {
		return Result{Loop: q.loop, Waits: found, Closed: closed}
	}
	attempts := q.closestAttempts(ctx)
	if found := q.confirm(q.options(attempts)); found != nil {
		return Result{Loop: q.loop, Waits: []Wait{found[0].Wait}, Closed: closed}
	}
	if testing.Err() != nil {
		return Result{q.loop, q.nearMisses(attempts, Untested), attempts, closed}
	}
	attempts = slices.DeleteFunc(attempts, func(w Wait) bool { return w.Guard.Option != nil })
	return Result{q.loop, q.nearMisses(attempts, Unconfirmed), attempts, closed}
}

// testRules returns the abnormal guards that pass, or else the deepest message, or else the normal guards.
// A normal guard that has closed a way to the goal is tested in any case. So is an abandoned step, because
// another wait may be correct, and last only because the step that would end it never recurs.
func (q *inquiry) testRules(closed []Wait) (list []Wait) {
	q.findHealthyRun()
	abnormal, normal := q.guards()
	found := q.confirm(abnormal)
	if found == nil {
		found = q.deepest(q.confirm(q.messages()))
	}
	if found == nil {
		found = q.confirm(normal)
	} else {
		found = append(found, q.confirm(among(normal, closed))...)
	}
	if found != nil {
		found = append(found, q.confirm(q.abandonedSteps(found))...)
	}
	for _, r := range found {
		list = append(list, r.Wait)
	}
	return list
}

// waitAt describes an attempt that fails at a guard, which may be nil. It reports false if that is no
// step that a live node misses.
func (q *inquiry) waitAt(attempt facts.Binding, g *facts.Guard) (Wait, bool) {
	h := q.History
	head, _ := h.Source(attempt.Wanted())
	w := Wait{Node: h.Location(attempt), Head: head, Guard: g}
	if g == nil || !q.isLive(w.Node) || !h.IsHandler(attempt.Rule) {
		return w, false
	}
	g.Keeps = h.Deletes(attempt.Rule)
	if g.IsMissing() {
		if actual, differs := h.Actual(g.Tuple); differs {
			g.Actual = new(h.Run.Fact(actual))
		}
	}
	_, isOutbid := h.Excess(facts.At(head, q.Goal.Time)) // a stored maximum would ignore the write
	isNews := !q.hasStored(head, attempt) && !(isOutbid && h.Stored[head.Relation])
	return w, !q.InVain(g, head) && (g.Keeps || isNews)
}

// hasStored reports whether a stored tuple holds in the round of an attempt to store it. The next round
// cannot show that the attempt is in vain, because the run may have ended.
func (q *inquiry) hasStored(head datalog.Fact, attempt facts.Binding) bool {
	h := q.History
	remote := h.NodeOf(head) != h.Location(attempt)
	sends := attempt.Rule.Timing == datalog.Asynchronous || (h.Sent[head.Relation] && remote)
	isPattern := slices.ContainsFunc(head.Args, facts.IsAny)
	return h.Stored[head.Relation] && !sends && !isPattern && h.Has(facts.At(head, attempt.Time))
}

func (q *inquiry) isLive(node string) bool {
	return node != "" && !q.History.CrashedBefore(node, q.Goal.Time+1)
}
