package meter

import (
	"context"
	"iter"
	"slices"
)

// A Task is a computation that [Interleave] can suspend whenever it charges work.
type Task struct {
	// Run reports whether its result makes the other tasks unnecessary.
	Run func(context.Context) (decisive bool)
	// Share is the task's part of the work, relative to the other tasks. It must be positive.
	Share Work
	// Later, if it is not 0, replaces Share after a few turns, when the problem has turned out to be hard.
	Later Work
}

// Quantum is the work that a task does in one turn, for each unit of its share.
const Quantum = Second / 50

// earlyTurns is the number of turns for which a task has its first share.
const earlyTurns = 5

// Interleave runs tasks in turns until one is decisive or all have ended. Turns are measured in work,
// so the same task wins in every run. Only one task runs at a time, and all have returned when
// Interleave does.
func Interleave(parent context.Context, tasks ...Task) {
	ctx, cancel := context.WithCancel(parent)
	defer cancel()
	var turns []func() (struct{}, bool)
	for _, task := range tasks {
		turn, stop := iter.Pull(func(yield func(struct{}) bool) {
			left, turn := task.Share*Quantum, 1
			count := func(work Work) {
				Charge(parent, work)
				for left -= work; left < 0 && ctx.Err() == nil; left += task.Share * Quantum {
					if !yield(struct{}{}) {
						cancel() // another task has panicked
					}
					turn++
					if turn > earlyTurns && task.Later > 0 {
						task.Share = task.Later
					}
				}
			}
			if ctx.Err() == nil && task.Run(With(ctx, count)) {
				cancel()
			}
		})
		defer stop()
		turns = append(turns, turn)
	}
	for i := 0; len(turns) > 0; {
		i %= len(turns)
		if _, suspended := turns[i](); suspended {
			i++
		} else {
			turns = slices.Delete(turns, i, i+1)
		}
	}
}
