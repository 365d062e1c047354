package decide

import "molly/internal/base/meter"

// WaitsWork returns the work for testing the waits of a counterexample that a search with some effort has found.
func WaitsWork(effort int) meter.Work { return workOf(effort) / waitsPart }
