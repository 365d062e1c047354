package watch

import (
	"context"
	"errors"
)

// ErrChanged is the cause of a round that a change cancels.
var ErrChanged = errors.New("a file has changed")

// Rounds calls round at once, and again after each change to the watched files. changed lists those
// files, and is empty in the first round. A change during a round cancels its context with
// [ErrChanged]. Rounds returns when a round fails for another reason, or with the cause when ctx
// ends.
func Rounds(ctx context.Context, w *Watcher, round func(ctx context.Context, changed []string) error) error {
	var changed []string
	for {
		type next struct {
			changed []string
			err     error
		}
		working, end := context.WithCancelCause(ctx)
		waiting := make(chan next, 1)
		go func() {
			list, err := w.Next(working)
			if err == nil {
				end(ErrChanged)
			}
			waiting <- next{list, err}
		}()
		err := round(working, changed)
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
