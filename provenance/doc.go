// Package provenance explains why a tuple holds in a run, and why one does not. It builds the
// derivation graph of the LDFI paper (§4.2), extended with why-not provenance as in provenance
// games (Köhler, Ludäscher and Zinn, 2013): a tuple is absent because each of its derivations fails
// at some premise. It does not look for missing inputs (Huang et al., 2008) or for the operator
// that drops a tuple (Chapman and Jagadish, 2009).
//
// A [Graph] alternates between goals, which are tuples at a time, and their derivations.
//
//	Holds      any one child suffices: a fact of the program, a crash, a firing
//	  Fired      all premises: goals that hold, negated goals that are missing, the message
//	  Grouped    the bindings that an aggregate counts, each a Fired, and those that would
//	             change its value, each a Blocked
//	Missing    every child is a failed derivation
//	  Blocked    the premises that fail: missing goals, a negated goal that holds, a lost
//	             message, a comparison that is false
//	  Regrouped  an aggregate that has another value, and the bindings that it lacks
//
// Goals are shared, so a graph is as large as its lineage, not as its number of proofs. Facts that
// support each other within a round form a cycle, but a goal's first derivation is never circular.
//
// # Construction
//
// Derivations come from the run's lineage. Negated premises are not recorded there and are
// recovered from the firing's binding (binding.go, why.go).
//
// Absences come from the symbolic space, if there is one: it has every firing that could derive the
// tuple in some admissible scenario, and some premises of each fail in this run (whynot.go). For a
// rule with no such firing, or without a space, the graph shows the failed derivations that satisfy
// the most premises (failed.go). Below a possible tuple, goals that no scenario derives are not
// expanded.
//
// [Clocks] builds the formula that the LDFI paper solves (§4.3, Algorithm 2). The example
// LineageDrivenFaultInjection has the whole loop of the paper.
//
// # One reason
//
// A graph has all derivations. [Graph.Reason] keeps one derivation of each goal that holds and one
// failing premise of each failed derivation (reason.go). The result still proves the roots and
// mentions every fault of a minimal counterexample. [Graph.Brief] shortens it further.
//
// The package neither parses programs nor draws diagrams. Package internal/explain/cause lists the steps
// of a run up to its violation.
package provenance
