package meter

import "context"

// turn lets a computation control the turn of its task, and of the tasks that contain it.
type turn struct {
	end  func()
	keep func() (release func()) // nil in a Job, whose work is charged elsewhere
}

type turnKey struct{}

func withTurn(ctx context.Context, t turn) context.Context {
	return context.WithValue(ctx, turnKey{}, t)
}

// Yield ends the turn of the context's task, and of the tasks that contain it.
func Yield(ctx context.Context) {
	if t, inTask := ctx.Value(turnKey{}).(turn); inTask {
		t.end()
	}
}

// KeepTurn extends those turns until release is called. The work meanwhile counts toward all limits, but gives the
// other tasks no turns. It suits the short last step of a task that is about to make them unnecessary.
func KeepTurn(ctx context.Context) (release func()) {
	if t, _ := ctx.Value(turnKey{}).(turn); t.keep != nil {
		return t.keep()
	}
	return func() {}
}
