// Package bdd counts the admissible scenarios that make a circuit true, and computes their
// probability.
//
// [Compile] turns the circuit into a binary decision diagram (diagram.go) over binary choices, usually
// in time order (encoding.go):
//
//   - "a crashes at t, unless it already has" and, with restarts, "a goes down at t, unless it
//     already has or crashes" and "a restarts at t, if it is down";
//   - "this input occurs at t, unless it already has";
//   - for the message from a to b, sent at t < EFF: "it is delayed", "if so, by two rounds or
//     more", and so on up to "it is lost"; likewise for its duplicate.
//
// Every assignment is thus a scenario: the circuit variable C(a,t) is "not at 1, …, not at t-1, but
// at t". After a crashes, a circuit depends neither on its later choices nor on its messages, so
// the diagram does not test them.
//
// One pass then computes a weighted model count (weigh.go). Each step groups related choices and
// has a few possible outcomes (decision.go). The pass tracks the weight of each residual function
// together with the status of nodes and inputs (status.go), which enforces normal form and the
// limits on crashes and restarts. With weight x per fault, the result is a polynomial whose
// coefficient of x^k counts the scenarios with k faults; with probabilities as weights, it is a
// probability.
//
// Time order works because the choices up to t matter only through the protocol state and the
// crashed nodes, and protocols have few states. In reverse order, or with all crash times first,
// diagrams were a hundred times larger. For the same reason, restart and input times are chosen
// round by round.
//
// Independent inputs or requests, however, multiply the states. An order that follows the circuit
// (order.go) finishes one before it begins the next, so Compile tries both orders.
//
// A diagram or pass that exceeds its limit returns a [*TooLargeError]. Results do not depend on map
// order or the number of cores.
package bdd
