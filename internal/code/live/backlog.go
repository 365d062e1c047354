package live

import (
	"fmt"
	"time"
)

// backlogInterval is the time between two samples. Input that stays unread for so long is a backlog.
const backlogInterval = 100 * time.Millisecond

// A backlogClock measures for how long some node was behind with its input. A node's time counts only
// once it reads again, so a node that has stopped reading gains none.
type backlogClock struct {
	total     time.Duration
	sampled   time.Duration   // when the latest sample was taken
	uncounted []time.Duration // by sample: the time since the previous one, or 0 once it is in total
	readers   []reader        // by node
}

// A reader is the input of a node at the latest sample.
type reader struct {
	written, consumed int64 // bytes
	behind            int   // the number of uncounted samples, up to the latest, with a backlog
}

// watchBacklog samples the input of the nodes until the run ends.
func (r *run) watchBacklog() {
	b, now := &r.backlog, r.now()
	if b.readers == nil {
		b.readers = make([]reader, r.Nodes)
	}
	b.uncounted = append(b.uncounted, now-b.sampled)
	b.sampled = now
	for node := range b.readers {
		b.sample(&b.readers[node], r.written[node], r.consumed(node))
	}
	r.after(backlogInterval, r.watchBacklog)
}

func (b *backlogClock) sample(previous *reader, written, consumed int64) {
	end := len(b.uncounted) - 1
	if consumed < previous.written {
		previous.behind++
		end++
	}
	if consumed > previous.consumed {
		for i := end - previous.behind; i < end; i++ {
			b.total += b.uncounted[i]
			b.uncounted[i] = 0
		}
		previous.behind = 0
	}
	previous.written, previous.consumed = written, consumed
}

// adviseOnLoad suggests a quarter of the run's mean rate, because retries grow faster than the load.
func (r *run) adviseOnLoad() string {
	operations, span := 0, time.Second
	for _, in := range r.trace.Inputs {
		if in.Op != nil {
			operations++
			span = max(span, in.At)
		}
	}
	rate := int(float64(operations) / span.Seconds() / 4)
	if rate == 0 {
		return "run molly live with fewer --nodes or a longer --settle"
	}
	return fmt.Sprintf("run molly live with --rate %d or a longer --settle", rate)
}
