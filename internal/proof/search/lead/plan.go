package lead

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/sentset"
)

// plan has the steps of each location. The last one is its share of the target's round.
type plan [][]step

// step is the share of one location in a move.
type step struct {
	order    int         // the round of the move, if no node had to wait for a timer
	before   sample.Bits // the abstract state
	receives []int       // as numbered by [translator]
	sends    []int       // only the messages that some step receives
	options  []string    // the names of inputs, choices and declared faults
	faults   []sentset.Kind
	ahead    bool // its clock is
	isTick   bool // it belongs to no node, and takes a round
}

// newPlan returns an incomplete plan if the context ends.
func newPlan(ctx context.Context, t *translator, moves run, rounds []int) plan {
	p, order, received := make(plan, len(t.stored)), 0, t.setOf(nil)
	t.replay(ctx, moves, func(m move, state, result sample.Bits) {
		if nowhere := len(p) - 1; m.node == sentset.Ticking {
			p[nowhere] = append(p[nowhere], step{order: rounds[order], before: t.canonicalSet(state), isTick: true})
		}
		for node := range p {
			if m.node != node && m.node != sentset.Everyone {
				continue
			}
			s := t.stepOf(node, m, state, result)
			s.order = rounds[order]
			for _, message := range s.receives {
				received.Add(message)
			}
			p[node] = append(p[node], s)
		}
		order++
	})
	for _, steps := range p {
		for i := range steps {
			steps[i].sends = slices.DeleteFunc(steps[i].sends, func(m int) bool { return !received.Has(m) })
		}
	}
	return p
}

func (t *translator) stepOf(node int, m move, state, result sample.Bits) step {
	model, s := t.system.Model, step{before: t.canonicalSet(state), ahead: t.isAhead(node, m, state)}
	for _, i := range m.inputs {
		in := &t.system.Inputs[i]
		if in.Node != node {
			continue
		}
		switch in.Kind {
		case sentset.Receives:
			s.receives = append(s.receives, t.canonical[in.Message])
		case sentset.Takes, sentset.Chooses:
			s.options = append(s.options, model.Program.InputName(datalog.Input{Relation: in.Relation, Args: in.Args}))
		case sentset.IsDown, sentset.Pauses, sentset.Crashes:
			s.faults = append(s.faults, in.Kind)
		}
	}
	for i := range intersection(state, t.arriving).All() {
		if model.Node(model.Universe[i].Args[0]) == node {
			s.receives = append(s.receives, t.canonical[i])
		}
	}
	for i := range result.All() {
		if t.system.Latches[i].Owner == node && !state.Has(i) {
			s.sends = append(s.sends, t.canonical[i])
		}
	}
	return s
}

// position relates a concrete state to a plan.
type position struct {
	next []int       // by location: the index of its next step
	sent sample.Bits // the messages so far
}

func (p position) clone() position { return position{slices.Clone(p.next), slices.Clone(p.sent)} }

func (p position) hasSent(messages []int) bool {
	return !slices.ContainsFunc(messages, func(m int) bool { return !p.sent.Has(m) })
}
