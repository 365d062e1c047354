// Package datalog defines the intermediate representation shared by all evaluators: values, terms,
// atoms, rules, facts, strata and source positions.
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
// # Files
//
// The representation: program.go, rule.go, term.go, fact.go, value.go, types.go, position.go,
// helper.go, abort.go, property.go and strata.go. check.go verifies its invariants, and format.go
// prints it. branch.go, ghost.go, role.go, timer.go and linearizable.go describe what remains of
// those language forms.
//
// The rewritings: faults.go applies them for a failure model, and rewriter.go builds their rules.
// They are in pause*.go, queue*.go, unsynced.go, part.go, pool.go, reliable.go and transient.go.
// choice*.go and async.go add the inputs that a search can choose, and scenario.go those of one run.
//
// The analyses: domain*.go and possible*.go find the tuples that can hold. trivial.go, tableau*.go
// and theory*.go find invariants that cannot fail. flow.go, unmatchable.go, placement.go,
// lifetime.go and key_conflict.go support warnings, and racing*.go, survivors.go, timer_probe.go
// and transient_hidden.go add the rules that a search for a warning needs. cone.go and
// components.go follow dependencies.
//
// docs/language.md defines the semantics.
package datalog
