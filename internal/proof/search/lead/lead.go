// Package lead turns a run of an abstract system into a concrete run.
//
// It recovers the inputs of the abstract run (inputs.go), and edits the run (minimize.go) until it is
// short and nearly fits the failure model (cost.go). That gives each node a timed list of steps
// (plan.go). A randomized adversary supplies the events of each node's next step, and withholds the
// other messages (adversary.go). Runs continue from the states that got furthest (follow.go).
//
// Nothing here is trusted: the caller confirms each finding with package eval.
package lead

import (
	"context"
	"errors"
	"slices"

	"molly/eval/circuit"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/sentset"
)

// ErrNoRun reports a path that the system cannot take, for example after a wrong guess of symmetry.
var ErrNoRun = errors.New("the path is not a run of the abstract system")

// Lead is a short abstract run that reaches a target. It is not safe for concurrent use.
type Lead struct {
	replayer *replayer
	run      run
}

// move is a step of one node, or of [sentset.Everyone].
type move struct {
	node   int
	inputs []int // the indexes of the true ones; never changed in place
}

// run ends with the move of everyone in which the target holds.
type run []move

// New takes the states of a run, from the initial one to one in which the target can hold. The
// error is ErrNoRun or the context's.
func New(ctx context.Context, system *sentset.System, path []sample.State, target circuit.Lit) (*Lead, error) {
	r := newReplayer(system, target)
	moves, err := r.recoverRun(ctx, path)
	if err != nil {
		return nil, err
	}
	m := newMinimizer(ctx, newAppraiser(r, system.Model.Spec, nil), moves, nil)
	if m.best != nil {
		m.prune(ctx)
	}
	if err := context.Cause(ctx); err != nil {
		return nil, err
	}
	if m.best == nil {
		return nil, ErrNoRun
	}
	return &Lead{r, m.best}, nil
}

// LastRound returns a test of whether a condition holds in the last round of the lead. All tests share one
// replay, because a system can have thousands of conditions to test.
func (l *Lead) LastRound(ctx context.Context) (holds func(circuit.Lit) bool) {
	l.retrace(ctx, func(move, sample.Bits, sample.Bits) {}) // it leaves that round's values
	last := &replayer{system: l.replayer.system, values: slices.Clone(l.replayer.values)}
	return last.holds
}

// retrace replays the lead. It ignores the end of the context, which would drop moves and thus describe another run.
func (l *Lead) retrace(ctx context.Context, visit func(m move, state, result sample.Bits)) {
	l.replayer.replay(context.WithoutCancel(ctx), l.run, visit)
}

// NeedsTimeout reports whether a free timer with after expires in the lead, which may be too early.
func (l *Lead) NeedsTimeout() bool {
	system := l.replayer.system
	expires := func(input int) bool { return system.Model.IsFreeTimeout(system.Inputs[input]) }
	return slices.ContainsFunc(l.run, func(m move) bool { return slices.ContainsFunc(m.inputs, expires) })
}

// Receipts lists the messages that the nodes receive, in order, as tuples of the kind Sent.
func (l *Lead) Receipts(ctx context.Context) (list []sentset.Tuple) {
	r := l.replayer
	l.retrace(ctx, func(m move, state, _ sample.Bits) {
		r.assign(state, m.inputs)
		for _, message := range r.system.Messages {
			if (m.node == message.To || m.node == sentset.Everyone) && r.holds(message.Arrives) {
				list = append(list, message.Tuple)
			}
		}
	})
	return list
}
