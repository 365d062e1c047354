package live

import (
	"container/heap"
	"time"
)

type timer struct {
	at       time.Duration
	sequence int // breaks ties, so that equal latencies keep the send order
	fire     func()
}

// timers is a min-heap.
type timers []*timer

func (t timers) Len() int      { return len(t) }
func (t timers) Swap(i, j int) { t[i], t[j] = t[j], t[i] }
func (t *timers) Push(x any)   { *t = append(*t, x.(*timer)) }

func (t timers) Less(i, j int) bool {
	return t[i].at < t[j].at || t[i].at == t[j].at && t[i].sequence < t[j].sequence
}

func (t *timers) Pop() any {
	n := len(*t) - 1
	last := (*t)[n]
	(*t)[n], *t = nil, (*t)[:n]
	return last
}

// at schedules a function for a time on the backend's clock.
func (r *run) at(when time.Duration, fire func()) {
	r.scheduled++
	heap.Push(&r.timers, &timer{when, r.scheduled, fire})
}

func (r *run) after(d time.Duration, fire func()) { r.at(r.backend.Now()+d, fire) }
