// Package datalog defines the intermediate representation shared by all evaluators: values, terms,
// atoms, rules, facts, strata and source positions. It is low-level: most users need only package molly.
//
// A [Program] is a checked Dedalus program with every name resolved to a number. Time is not a
// column: a [Rule]'s [Timing] determines when its head holds, and an [Atom]'s At selects the
// current or an absolute time. Package dedalus/rewrite produces the explicit form of §4.1 of the
// LDFI paper, with time columns, clock atoms and firings relations.
//
// Queues, pauses, networks and transient relations are rewritten here to ordinary rules, so that no
// evaluator has to know them. To size those rules, the package evaluates a program approximately,
// which yields a superset of the tuples of any run. Package eval computes actual runs.
//
// docs/language.md defines the semantics.
package datalog
