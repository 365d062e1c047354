// Package rewrite turns a Dedalus program into plain Datalog, as in §4.1 of the LDFI paper.
// Printers, exporters and tests read the result; the package does not evaluate it.
//
// Time becomes data (§4.1.1). Every relation gets a final time column, and the premises of a rule
// share one time variable. An inductive or asynchronous rule gets a clock atom that relates this
// time to the head's; the faults determine the clock facts. A relation of all times binds the time
// if no premise does.
//
// Firings become data (§4.1.2). Each rule has a firings relation with a column for everything that
// its body binds, from which the head is derived. Recording a firing thus does not change an
// aggregate's groups. (For an aggregate rule, the paper has one relation for bindings and one for
// results; here the head holds the results.)
//
// There are two extensions. A premise at an absolute time, p(…)@5, reads time 5 of p from time 5
// on. Its negation reads a snapshot relation, which is empty before time 5 and then holds what p
// held. And a computed head column is also a column of the firing, so there is no firing if it is
// undefined.
package rewrite
