//go:build ignore

// This file extends package runtime.

package runtime

import (
	"internal/goarch"
	"internal/goos"
	_ "unsafe"
)

// The runtime uses these names, because GOOS and GOARCH describe the simulated machine.
const (
	actualGOOS   string = goos.GOOS
	actualGOARCH string = goarch.GOARCH
)

// preemptionCountdown is the number of preemption points until the simulator is asked again.
var preemptionCountdown int32

// mollyPreempt sets the countdown and returns how long the goroutine stalls, in nanoseconds.
//
//go:wasmimport molly preempt
//go:noescape
func mollyPreempt(countdown *int32) int64

//go:linkname preemptionPoint
func preemptionPoint() {
	preemptionCountdown--
	if preemptionCountdown < 0 {
		stall()
	}
}

//go:noinline
func stall() {
	gp := getg()
	if mainStarted && gp == gp.m.curg && canPreemptM(gp.m) && !isSystemGoroutine(gp, false) {
		timeSleep(mollyPreempt(&preemptionCountdown))
	}
}

// allocateMapping returns zeroed memory outside the heap, or 0.
//
//go:linkname allocateMapping
func allocateMapping(size uintptr) uintptr { return uintptr(sysAllocOS(size, "mmap")) }
