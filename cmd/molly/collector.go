package main

import (
	"os"
	"runtime/debug"
	"sync"
	"time"

	"molly"
)

// relaxCollector collects garbage less often for a moment, and returns a function that ends this.
// Most searches finish in that time, and would spend a quarter of it collecting a tiny heap.
func relaxCollector() (restore func()) {
	if os.Getenv("GOGC") != "" {
		return func() {}
	}
	usual := debug.SetGCPercent(800)
	restore = sync.OnceFunc(func() { debug.SetGCPercent(usual) })
	time.AfterFunc(300*time.Millisecond, restore)
	return restore
}

// relaxCollectorForMutants collects garbage less often until restore is called. Each mutant's
// evaluation is garbage soon, so the live heap stays small while allocation is heavy.
func relaxCollectorForMutants() (restore func()) {
	if os.Getenv("GOGC") != "" {
		return func() {}
	}
	usual := debug.SetGCPercent(400)
	return func() { debug.SetGCPercent(usual) }
}

// largeLoad is the number of facts from which the loader leaves tens of megabytes of garbage.
const largeLoad = 250_000

// releaseLoader returns the loader's memory to the system. The collector would otherwise keep it until the heap
// has doubled, and its small objects could not make room for the long lists of an evaluation.
func releaseLoader(p *molly.Program) {
	if len(p.Datalog().Facts) >= largeLoad {
		debug.FreeOSMemory()
	}
}
