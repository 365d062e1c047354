// Package census counts the expensive operations of a process. Work that a command repeats changes no
// output, so a test needs these counts to notice it.
package census

import "sync/atomic"

// The calls of package eval.
var (
	Evaluators atomic.Int64 // compiled programs
	Spaces     atomic.Int64 // symbolic evaluations
	Runs       atomic.Int64 // concrete runs, whether new or resumed
)
