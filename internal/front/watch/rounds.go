package watch

import (
	"context"
	"errors"
	"io/fs"
	"os"
)

// ErrChanged is the cause of a round that a change cancels.
var ErrChanged = errors.New("a file has changed")

// A Round computes a result. It adds the paths that it reads to w. changed
// lists the paths that have changed since the previous round, and is empty in the first.
type Round func(ctx context.Context, w *Watcher, changed []string) error

// Rounds calls round at once, and again after each change to the paths of the latest round. A
// change during a round cancels its context with [ErrChanged]. Rounds returns when a round fails
// for another reason, or with the cause when ctx ends.
func Rounds(ctx context.Context, round Round) error {
	var changed []string
	for {
		type next struct {
			changed []string
			err     error
		}
		w := &Watcher{}
		working, end := context.WithCancelCause(ctx)
		waiting := make(chan next, 1)
		go func() {
			list, err := w.next(working)
			if err == nil {
				end(ErrChanged)
			}
			waiting <- next{list, err}
		}()
		err := round(working, w, changed)
		if err != nil && !errors.Is(err, ErrChanged) {
			end(err)
			return err
		}
		n := <-waiting
		end(nil)
		if n.err != nil {
			return n.err
		}
		changed = n.changed
	}
}

// Open is [os.Open], but first watches the file, which need not exist. It does not watch a directory,
// because any output that is written there would start another round.
func (w *Watcher) Open(name string) (fs.File, error) {
	if info, err := os.Stat(name); err != nil || !info.IsDir() {
		w.Add(name)
	}
	return os.Open(name)
}
