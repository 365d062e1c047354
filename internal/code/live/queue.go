package live

import (
	"context"
	"io"
	"sync"
)

// A Queue writes in the background, so that a full pipe cannot block the event loop.
type Queue struct {
	mu      sync.Mutex
	waiting []byte
	wake    chan struct{}
}

// NewQueue starts writing to w, until the context ends.
func NewQueue(ctx context.Context, w io.Writer) *Queue {
	q := &Queue{wake: make(chan struct{}, 1)}
	go func() {
		var batch []byte
		for {
			select {
			case <-ctx.Done():
				return
			case <-q.wake:
			}
			q.mu.Lock()
			batch, q.waiting = q.waiting, batch[:0]
			q.mu.Unlock()
			if _, err := w.Write(batch); err != nil {
				return // reported as an exit, a backlog or a missing reply
			}
		}
	}()
	return q
}

// Add appends data, or returns ErrBacklog.
func (q *Queue) Add(data []byte, suffix ...byte) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.waiting) > MaxBacklog {
		return ErrBacklog
	}
	q.waiting = append(append(q.waiting, data...), suffix...)
	select {
	case q.wake <- struct{}{}:
	default:
	}
	return nil
}
