// Package dedalus runs a Dedalus program asynchronously, as nodes of package node with independent
// clocks.
//
// Delivering a message only adds it to the receiver's inbox. The timer "tick" runs one step of
// eval.Stepper, which closes the node's state, its facts for the local time and its inbox under the
// deductive rules, then derives the next state and the outgoing messages. A message thus arrives at
// the next tick, possibly with others. Alternately delivering all messages and ticking all nodes
// reproduces the run of package eval exactly.
//
// A command adds a fact for the node's next step. Its type is the relation, and its body is the
// argument list.
package dedalus
