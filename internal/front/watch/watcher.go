package watch

import (
	"context"
	"slices"
	"sync"
	"time"
)

// One save can take several steps, so a change is reported after quietPeriod without another one,
// or at the latest after maxDelay.
const (
	pollInterval = 100 * time.Millisecond
	quietPeriod  = 50 * time.Millisecond
	maxDelay     = time.Second
)

// A Watcher waits for changes to files. The zero Watcher has none.
type Watcher struct {
	lock   sync.Mutex
	states map[string]state // by path
}

// Add watches a path, which need not exist. Adding it again keeps its first state, because a result
// may already depend on that.
func (w *Watcher) Add(path string) {
	w.lock.Lock()
	defer w.lock.Unlock()
	if w.states == nil {
		w.states = map[string]state{}
	}
	if _, known := w.states[path]; !known {
		w.states[path] = stateOf(path)
	}
}

// Files returns the sorted paths of the watched files that exist.
func (w *Watcher) Files() (paths []string) {
	w.lock.Lock()
	defer w.lock.Unlock()
	for path, s := range w.states {
		if s.isFile() {
			paths = append(paths, path)
		}
	}
	slices.Sort(paths)
	return paths
}

// next waits for a change, and returns the sorted paths that have changed. The error is the
// context's.
func (w *Watcher) next(ctx context.Context) (changed []string, err error) {
	for len(changed) == 0 {
		if changed, err = w.pollAfter(ctx, pollInterval); err != nil {
			return nil, err
		}
	}
	for range maxDelay / quietPeriod {
		more, err := w.pollAfter(ctx, quietPeriod)
		if err != nil {
			return nil, err
		}
		if len(more) == 0 {
			break
		}
		changed = append(changed, more...)
	}
	slices.Sort(changed)
	return slices.Compact(changed), nil
}

// pollAfter waits, and then returns the paths that have changed since the last poll.
func (w *Watcher) pollAfter(ctx context.Context, delay time.Duration) (changed []string, err error) {
	select {
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	case <-time.After(delay):
	}
	w.lock.Lock()
	defer w.lock.Unlock()
	for path, before := range w.states {
		if now := stateOf(path); !now.equal(before) {
			w.states[path] = now
			changed = append(changed, path)
		}
	}
	return changed, nil
}
