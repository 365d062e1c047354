// Package failure defines failure models, faults and scenarios.
//
// A [Spec] is a failure model: it bounds the length of a run and the faults in it. A [Scenario] is
// a set of faults and optional inputs, and determines exactly one run.
//
// A message sent at time t arrives at t+1 unless a fault affects it. It is lost if there is an
// omission O(from, to, t), which is possible before EFF, or if its sender crashed at or before t.
// A message from a node to itself is never lost. A crashed node still evaluates its rules; only
// its messages to other nodes are lost.
//
// [Kind.Description] gives the names and syntax of each kind of fault, so that parsers, help texts
// and reports need no case per kind.
package failure
