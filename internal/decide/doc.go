// Package decide answers a verification problem, with given or open bounds. Commands and front ends get
// their verdicts from [Decide], and their passes from package doubt. Only sweep decides its cells by itself, on one
// shared evaluation. It then takes this path for the largest certified ones.
//
// # The problem
//
// No search is best for every spec, and the user should not have to choose one. A bounded search finds
// a minimal counterexample, but its cost soon grows exponentially with the rounds. A proof covers runs of
// any length, but needs a finite state. Concrete runs reach any depth in a spec of any size, but can miss
// a bug. So the searches take turns, and the first decisive one answers.
//
// With both bounds, the exact search of package verify runs alone unless it is slow. With open bounds,
// these searches share 1.25 times the effort, which is 20 units of one or two CPU seconds by default:
//
//   - Iterative deepening is the exact search under growing bounds (deepening.go). It has the first turn,
//     and finds the bugs of small specs that need only a few rounds. If no search finds a proof or a
//     counterexample, the answer is inconclusive, and has the largest bounds that it has finished.
//     In a full-size spec it gets no further than about ten rounds.
//   - The proof is that of package prove (proof.go). Only it gives the verdict "proved". It has turns of its own.
//     Interleaved steps win if the network is asynchronous and nodes have queues. The circuit wins for other specs
//     with up to some hundred possible tuples. Lemmas win for larger ones, but give no recovery time.
//     Their search first samples an abstract system, which can find a flaw of such a spec too.
//     If random runs show a counter that keeps growing, only ranks are left. They win for a small spec
//     that keeps no history of the values, and otherwise soon give up. A guard such as T < 3 stops a counter,
//     and deadlines that rules compute from the clock do not count.
//   - Random runs (random.go) find bugs that most runs show, however late. Guided runs (guided.go) continue
//     from the states that earlier runs have rarely reached, and so find rare and deep bugs. If their engine
//     lacks a form that the spec uses, bounded searches with only early faults replace them (deep.go). None
//     of these ever supports a pass.
//   - If the proof fails or is slow, four substitutes save what they can, but never make the verdict a
//     pass: a proof of only the never invariants (safety.go), such proofs with lower constants, caps or
//     fewer nodes, and proofs of progress with smaller windows or caps (both in scope_proofs.go), and iterative
//     deepening for only the never invariants (safe_rounds.go).
//
// A plan lists the searches that a caller wants (plan.go), and shares.go has the lengths of their turns.
// The opening is the first 0.4 units of the exact searches. In it, iterative deepening and the proof have equal
// turns, random runs have half as much, and guided runs wait. Afterwards the guided runs get over two fifths of the
// work until they have had a quarter of the effort, and so does one search for a proof, the leader. That then gets
// most of the rest. The leader is the whole proof, unless its provers report a poor prospect (leader.go).
// If they report a good one, the guided runs have their turns later.
// Once the proof has the never invariants, it gets nearly all of the remaining work for the others.
// A search that ends leaves its share to the others.
//
// # An example
//
// This is part of the trace that molly verify --verbose prints for consensus/vr with EagerTransfer=1:
//
//	iterative deepening    not needed
//	proof                  counterexample
//	  circuit              not needed
//	  lemmas               counterexample
//	guided runs            not needed
//	minimization           finished
//
// The flaw needs 15 rounds, which is too deep for iterative deepening, and the opening ends without an
// answer. The spec limits its views, so its state is finite, but its circuit is too large. The search for
// lemmas therefore leads the proof, and one of its samples violates the invariant. A concrete
// run confirms that, which ends all other searches. Only then is that run shortened. With unlimited views, the proof would have given up,
// and the guided runs would have had most of the work.
//
// # From findings to a verdict
//
// A search reads its problem (setup.go), and reports evidence, never a verdict (findings.go). One pure
// function grades the evidence (grade.go), and the verdict presents it (verdict.go). So a new search changes
// no front end, and a limit can only weaken the answer, because what was reported stays. The violations of a
// search that works on a part of the problem, or on a smaller one, reach the findings without its caller (adopt.go).
// They are recorded first, and then fitted to the given bound (foreign_run.go) and replayed.
//
// Without a given EOT, a run that ends while the protocol is still recovering is no counterexample. So a
// violation counts only if it outlasts a much longer run, and it stays recorded until one clears it
// (violation.go). In the other direction, long runs audit certified bounds, in case those have hidden
// a bug (audit.go). Package prove gives each proof the same runs.
//
// # Why turns
//
// Turns and limits are counted in work, not in time, so the answer and the trace are the same on every
// machine. Racing the searches on several cores would make the winner, and thus the counterexample, depend on
// timing. Running them one after another would make every quick answer of a later search wait for the whole
// limit of the earlier ones. With turns, the winner is slowed only by the inverse of its share.
package decide
