// Package datalog defines the intermediate representation shared by all evaluators: values, terms,
// atoms, rules, facts, strata and source positions. It neither parses nor evaluates programs. It is
// low-level: most users need only package molly.
//
// A [Program] is a checked Dedalus program with every name resolved to a number. Time is not a
// column: a [Rule]'s [Timing] determines when its head holds, and an [Atom]'s At selects the
// current or an absolute time. Package dedalus/rewrite produces the explicit form of §4.1 of the
// LDFI paper, with time columns, clock atoms and firings relations.
//
// docs/language.md defines the semantics.
package datalog
