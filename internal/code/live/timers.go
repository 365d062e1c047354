package live

import (
	"container/heap"
	"math"
	"time"
)

// Timers is a queue of functions, ordered by their time and then by their insertion.
type Timers struct {
	heap      timerHeap
	scheduled int
}

// At schedules a function.
func (t *Timers) At(when time.Duration, fire func()) {
	t.scheduled++
	heap.Push(&t.heap, &timer{when, t.scheduled, fire})
}

// Next returns the time of the first function, or the maximum duration if there is none.
func (t *Timers) Next() time.Duration {
	if len(t.heap) == 0 {
		return math.MaxInt64
	}
	return t.heap[0].at
}

// Fire removes and calls the first function.
func (t *Timers) Fire() { heap.Pop(&t.heap).(*timer).fire() }

type timer struct {
	at       time.Duration
	sequence int // breaks ties, so that equal latencies keep the send order
	fire     func()
}

type timerHeap []*timer

func (t timerHeap) Len() int      { return len(t) }
func (t timerHeap) Swap(i, j int) { t[i], t[j] = t[j], t[i] }
func (t *timerHeap) Push(x any)   { *t = append(*t, x.(*timer)) }

func (t timerHeap) Less(i, j int) bool {
	return t[i].at < t[j].at || (t[i].at == t[j].at && t[i].sequence < t[j].sequence)
}

func (t *timerHeap) Pop() any {
	n := len(*t) - 1
	last := (*t)[n]
	(*t)[n], *t = nil, (*t)[:n]
	return last
}
