package wasm

import (
	"context"
	"encoding/binary"
	"math"
	"math/rand/v2"
	"time"

	"github.com/tetratelabs/wazero/api"
)

// A module counts down at each preemption point: a lock, a channel operation, an atomic update or
// a system call. At zero it asks how long the goroutine stalls, while the others go on. Computation
// takes no virtual time, so merely yielding would rarely let another request overtake it.
type preemption struct {
	countdown uint32 // its address; 0 until the module first asks
	random    *rand.Rand
	// exhausted is when the stalls so far are paid for, at one per stallInterval.
	exhausted time.Duration
}

const (
	maxStall = 2 * time.Millisecond
	// A busy process stalls at most once per stallInterval, after a burst of maxStallBurst.
	stallInterval, maxStallBurst = 5 * time.Millisecond, 20
)

func preempt(ctx context.Context, m api.Module, stack []uint64) {
	in, address := instanceOf(ctx), uint32(stack[0])
	p := &in.preemption
	if _, ok := m.Memory().ReadUint32Le(address); !ok {
		in.Exit("signal: segmentation fault")
	}
	p.countdown, stack[0] = address, 0
	if p.random == nil {
		in.reseedPreemption()
		return
	}
	in.setCountdown()
	// Most stalls are long enough for a packet to arrive; the others only reorder goroutines.
	stall := 1 + time.Duration(p.random.Int64N(int64(maxStall)))>>(8*(p.random.IntN(4)/3))
	if in.Preemption > 0 && p.exhausted < in.now+maxStallBurst*stallInterval {
		p.exhausted = max(p.exhausted, in.now) + stallInterval
		stack[0] = uint64(stall)
	}
}

// reseedPreemption makes the next stalls independent of earlier requests, so that minimization can
// remove those. The distribution of the countdown has no memory, so this does not bias it.
func (in *instance) reseedPreemption() {
	if in.preemption.countdown != 0 {
		in.preemption.random = rand.New(in.generatorAt(1, in.now))
		in.setCountdown()
	}
}

func (in *instance) setCountdown() {
	points := uint32(math.MaxInt32)
	if in.Preemption > 0 {
		points = uint32(in.preemption.random.ExpFloat64() * float64(in.Preemption))
	}
	binary.LittleEndian.PutUint32(in.memory.data[in.preemption.countdown:], points)
}
