// Package limit reduces progress to conditions on a single state of an abstract system. If an
// inductive invariant excludes them all, every run recovers after its faults stop. A proof trusts this
// package, except for hints.go.
//
// # The claim
//
// A round is calm if it comes after EFF and after the last crash. The claim is about the runs that stay
// within the caps, and whose queues are fair. Inputs of may and choose rules are free in every round.
//
//   - No tuple of a transient relation holds in all calm rounds, unless its node has crashed.
//   - From some round on, pre implies post.
//
// For each EFF, that round does not depend on the run. But it can grow with EFF, as a backlog in a
// queue can, so the claim gives no recovery time.
//
// # The limit of a run
//
// Take an infinite run. It has an image in a [sentset.System], each state of which satisfies the
// invariant. That system is finite, so some suffix of the image has only rounds that recur forever.
// That suffix is the limit. Call a message live if it is sent in the limit, and not lost. Then:
//
//  1. No node is down or paused, no declared fault occurs, and the set of crashed nodes is constant.
//     A message is lost exactly if it goes from a crashed node to another node.
//  2. Each live message is received. One without a queue arrives exactly in the rounds after those
//     that send it. One with a queue can wait for any time, but fairness ends that wait.
//  3. No other message is received or in flight, if the limit begins late enough. Such a message has
//     finitely many copies. After EFF each arrives at most once, and leaves its queue eventually.
//  4. A timer whose body always holds keeps expiring, and its age never falls below After again.
//  5. Each latch is constant, or else it rises in some round and falls in another.
//
// # Settling latches
//
// The set of sent messages never shrinks, so its latches are constant in the limit. Assume that no calm
// round can raise a latch unless it also changes one that is known to be constant. Then that latch never
// rises in the limit, so it is constant too. The same holds for falling. A proof lists such changes
// in an order, which amounts to a lexicographic ranking function (settle.go). For example, term(2) can
// rise only while term(1) falls, and term(1) only while term(0) falls, which never rises. The formula
// below could express the same, but each settled latch makes it smaller, and the invariant applies here.
//
// # Excluding stuck states
//
// The variables of one formula guess a limit: its crashed nodes, its live messages, the latches that vary,
// the timers that stay armed, and the violated property (stuck.go). A round keeps to the guess if it
// obeys points 1 and 3, changes no constant latch, sends only live messages, and has those timers armed.
// The formula requires:
//
//   - A window of consecutive rounds from the state, which keep to the guess (window.go). Timers with
//     constant durations and messages without a queue are exact from one round to the next. So are the
//     queues that merge the copies of a message (queue.go).
//   - Witnesses for the guess: further rounds that keep to it, and in which a live message is sent or
//     received, an armed timer expires, another is disarmed, or a varying latch rises or falls
//     (witness.go). A witness shares only the constant latches with the state.
//   - That the guessed transient tuple holds in all those rounds. Or else, that the round after the
//     window has pre without post, or departs from the guess.
//
// If a transient tuple holds forever, each state of the limit satisfies the formula, by points 1 to 5.
// That stays true if witnesses are omitted, so they are added only when a solver's model lacks them.
//
// For pre and post, a limit without a violation is not enough, because an input that the run never takes
// could cause one at any time. So take a prefix of the run that has all witnesses and a window of the
// limit. If the formula is unsatisfiable, no next round violates the property or departs from the guess.
// By induction, the same holds for all continuations of that prefix.
//
// So each infinite run has a prefix after which nothing can violate a property. The runs for one EFF
// form a finitely branching tree, because an unfair or capped run is recognized after finitely many rounds.
// By König's lemma, the lengths of those prefixes have a bound.
//
// # Caps
//
// A livelock that raises a counter leaves every cap, so the claim alone would say little about it. A proof
// must therefore also exclude that a calm round without an optional input exceeds a cap; see
// [Overrun].
package limit
