package tolerance

import (
	"cmp"
	"slices"
	"sync"
)

// pool limits the number of tasks that run at once, reports their progress, and keeps their first
// failure.
type pool struct {
	slots    chan struct{}
	total    int
	progress func(done, total int, running []string) // may be nil

	mu       sync.Mutex
	done     map[string]bool
	running  []string
	err      error
	panicked any
}

func newPool(workers, total int, progress func(int, int, []string)) *pool {
	return &pool{slots: make(chan struct{}, workers), total: total, progress: progress, done: map[string]bool{}}
}

// run is runUnlisted for a task that counts toward the total.
func (p *pool) run(name string, task func() error) {
	p.runUnlisted(func() error {
		p.update(func() {
			p.running = append(p.running, name)
		})
		defer p.update(func() {
			p.running = slices.DeleteFunc(p.running, func(other string) bool { return other == name })
			p.done[name] = true
		})
		return task()
	})
}

// runUnlisted waits for a free worker and then calls task, unless another task has failed.
func (p *pool) runUnlisted(task func() error) {
	p.slots <- struct{}{}
	var err error
	defer func() {
		p.mu.Lock()
		p.err = cmp.Or(p.err, err)
		if r := recover(); r != nil {
			p.panicked = r
		}
		p.mu.Unlock()
		<-p.slots
	}()
	p.mu.Lock()
	failed := p.err != nil || p.panicked != nil
	p.mu.Unlock()
	if !failed {
		err = task()
	}
}

func (p *pool) update(change func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	change()
	if p.progress != nil {
		p.progress(min(len(p.done), p.total), p.total, slices.Clone(p.running))
	}
}

// failure returns the first error of a task after all have ended. It raises a task's panic again,
// so that the caller's goroutine can report it.
func (p *pool) failure() error {
	if p.panicked != nil {
		panic(p.panicked)
	}
	return p.err
}
