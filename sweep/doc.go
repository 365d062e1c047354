// Package sweep verifies one program under many failure models: along the path of §2.1.1 of the
// LDFI paper, or for a whole table of EOT against EFF.
//
// The verdicts depend neither on the order of the searches nor on the results of earlier sweeps.
//
// For the loop that the paper runs under each failure model, see the example
// LineageDrivenFaultInjection of package [molly/provenance].
package sweep
