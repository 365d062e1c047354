// Package repro repeats the experiments in §5.2 of the LDFI paper on the bundled protocols, and
// tabulates the results beside the paper's. Execution counts are the same on every machine; times
// are not.
package repro
