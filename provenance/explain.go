package provenance

import (
	"context"

	"molly/dedalus/datalog"
	"molly/eval"
)

// Explain explains why goals hold or do not hold in a run. A pattern stands for the tuples that
// match it, or for their absence if there are none.
//
// space, if not nil, must have the run's program and failure model; absences are then explained by
// the derivations that other scenarios have. Explain fails with ctx's error, or if the run skipped
// a goal's relation at its time.
func Explain(ctx context.Context, run *eval.Run, space *eval.Space, goals ...Goal) (*Graph, error) {
	b, err := newBuilder(ctx, run, space)
	if err != nil {
		return nil, err
	}
	for _, g := range goals {
		if err := b.root(g); err != nil {
			return nil, err
		}
	}
	if err := b.build(); err != nil {
		return nil, err
	}
	return b.graph, nil
}

// Violations explains each violated goal. For a missing tuple of post or of a persistent relation,
// it explains the matching pre tuple, if any, and then the absence. For a tuple of the relation
// never or of a transient relation, it explains why it holds. The roots are in that order.
func Violations(ctx context.Context, run *eval.Run, space *eval.Space, violated ...Goal) (*Graph, error) {
	pre := run.Program().Pre
	var goals []Goal
	for _, g := range violated {
		if pre != datalog.NoRelation && g.Relation == run.Program().Post {
			goals = append(goals, goalOf(pre, g.Time, g.Args))
		}
		goals = append(goals, g)
	}
	return Explain(ctx, run, space, goals...)
}

// build explains the queued goals until the queue is empty.
func (b *builder) build() error {
	for i := 0; i < len(b.queue); i++ {
		if b.ctx.Err() != nil {
			break
		}
		id := b.queue[i]
		if b.expanded[id] {
			continue
		}
		b.expanded[id] = true
		if b.graph.Nodes[id].Kind == Holds {
			b.why(id)
		} else {
			b.whyNot(id)
		}
	}
	return context.Cause(b.ctx)
}
