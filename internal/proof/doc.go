// Package proof has no code. Its directories are the parts of a proof for runs of any length, and
// package verify/prove connects them:
//
//   - search has the provers, which may guess freely.
//   - trusted has the translations and checkers on which a proof rests. They import no search.
//     docs/internals/proofs.md lists the other trusted code, such as the parser and the evaluators.
//   - validate tests each proof on concrete runs of its spec.
//   - portfolio has the prospects that a prover reports to its scheduler.
//
// The rest of this comment describes the proofs by lemmas, which span several of those packages. They
// prove never invariants and progress by guessing an inductive invariant of an abstract system, and checking it.
//
// # The problem
//
// The other provers build a circuit of the exact semantics, with the age of every timer and the
// messages in flight. For a protocol of the size of Raft they do not finish. But the safety of such
// a protocol rarely depends on timing. It rests on facts such as "a node that has sent a vote has
// stored it", which hold in every state. The search looks for those facts, called lemmas, in a
// system without timing.
//
// # An example
//
// Each node votes for the first candidate that asks, and handles one request in a round:
//
//	queue ask;
//	stable persistent voted;
//	voted(N, C)@next, vote(C, N)@async :- ask(N, C), notin voted(N, _);
//	never("two votes", N) :- vote(C, N), vote(D, N), C != D;
//
// Assume that the candidates b and c can ask node a.
//
//  1. Package sentset builds the abstract system. A state has the stored tuples, such as
//     voted("a", "b"), and all messages that were ever sent, such as vote("b", "a"). A node can
//     receive any sent message in any round, so the system includes loss, delay, duplication and
//     reordering.
//  2. Package sample runs that system at random. The runs yield reachable states, and the universe:
//     the finite set of tuples that a state can have.
//  3. Package lemmas asks a SAT solver for any state that can violate the property. The answer has
//     sent both vote("b", "a") and vote("c", "a"). No sampled state has both, so the search guesses
//     the lemma "not both are sent".
//  4. It then asks for a step that breaks this lemma. In the answer, a has sent one vote and has no
//     tuple of voted, so it votes again. No sample is like that either, which gives the lemma "if
//     a has sent a vote, it has a tuple of voted". No step breaks either lemma now, so together
//     they are inductive. The search drops any lemma that the others imply.
//  5. Package check confirms the result with another solver. The lemmas and the universe are the
//     certificate.
//
// If voted is not stable and a can restart, a sampled run or a step from a sampled state refutes
// these lemmas, and reaches the violation. That abstract run is a lead. Package lead tries to turn
// it into a run under the real timers and failure model. Only such a run is a counterexample. If
// there is none, the caller tries a more precise abstraction; see sentset.Precision.
//
// Some safety does depend on time, as with leases. Package relative lets a state have times relative to
// the present, and a sentset.Timing adds the ages of timers.
//
// # Soundness
//
// A proof rests on two claims.
//
// First, each admissible run of the spec maps to a run of the abstract system, with the same stored
// tuples and the same violations. Package sentset is responsible for that. It refuses the language
// forms and faults that it does not model, and TestLawAbstraction tests it on random programs.
//
// Second, no run of the abstract system has a violation. Package check shows by induction that
//
//   - the lemmas hold in the initial state, which is empty,
//   - each move from a state that satisfies them preserves them, and stays in the universe, and
//   - no state that satisfies them has a violation, under any inputs.
//
// A move is the part of a round that belongs to one node, or the whole round if the nodes depend on
// each other; sentset/moves.go has the argument. The universe is only a guess, so staying in it is
// proved like any other property.
//
// Progress adds a third claim: if the lemmas also exclude the conditions of package limit, every
// run recovers. That package has the argument.
//
// The trusted code is therefore sentset, relative, limit, check, the solver gini, and the code on which sentset
// builds: the compiler of the spec, the symbolic evaluator and package circuit. Packages sample,
// lemmas and lead are not trusted, and neither is the guessed symmetry. A bug in them can cost a
// proof or a counterexample, but cannot produce a false one: check rejects a wrong invariant, and
// the ordinary evaluator confirms each counterexample.
//
// # Reasons for the design
//
//   - In the first system, timers have no ages and the set of sent messages only grows. So one
//     proof covers every delay. The price is that a proof of progress has no recovery time.
//   - A guess needs no proof when it is made, only agreement with the samples, and a later run can
//     refute it. Only the lemmas that unsatisfiable cores connect to the property need a proof.
//   - A lemma is a clause over patterns, such as "some vote with a term of at least 2", so that
//     one lemma stands for many clauses over single tuples. Symmetry makes one query stand for
//     all renamings of the nodes.
//   - The search splits a move into a case for each message, because propagation alone decides
//     most of those. The check uses whole moves and no symmetry, because it must be small and
//     share few assumptions with the search.
//   - The check has a solver for each move, so the moves can be checked in parallel. Dropping the
//     implied lemmas first halves the clauses for consensus/raft.
//
// # Rejected alternatives
//
// Starting from the lemmas of the next smaller scope saved an eighth of the work for seven scopes of five specs.
// It halved that for two scopes whose new value adds little, and changed the other five by at most an eighth.
//
// These were measured on consensus/raft:
//
//   - A special solver for the search, with sets as bit vectors and without activation literals,
//     saved about a sixth of a command, but took 1,100 lines. As the checker, it would not be
//     independent of the search.
//   - Trying the lemmas of earlier cores first answered three quarters of the queries, and saved no
//     time.
//   - Dropping implied lemmas during the search saved a tenth of the proofs, and no time.
//   - Test runs of 8 steps instead of 16 gave no clear gain.
//
// A stronger general solver was not tried. It is unlikely to help, because a query has about one
// conflict, and propagation takes most of the solver's time.
//
// # Related work
//
// Modeling the network as the set of all sent messages is the custom in TLA+ specifications of
// Paxos. Blocking a counterexample to induction with a generalized clause is the idea of IC3, but
// this search keeps no frames: sampled states, not bounded reachability, decide whether a guess is
// plausible. Assuming all guesses and discarding the refuted ones resembles Houdini. The lemmas are
// ground clauses for one instance, so a proof does not extend to more nodes or larger limits.
package proof
