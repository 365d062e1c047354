package history

import (
	"fmt"
	"math"
	"slices"

	"github.com/anishathalye/porcupine"
)

// Model is the sequential specification of one object. Keys are independent objects.
type Model struct {
	Initial Value
	// Step applies an operation and reports whether it is legal in the state. It must ignore
	// op.Output unless op.Outcome is OK.
	Step func(state Value, op Operation) (next Value, legal bool)
	// Validate rejects an invocation that the model does not define. It may be nil.
	Validate func(op Operation) error

	prune func([]Operation) []Operation
	// requires returns a state in which an operation is legal. The operation must lead to the same
	// state from all such states. It may be nil.
	requires func(op Operation) Value
}

// maxSteps bounds the model steps of one check, because the problem is NP-complete. Unlike a time
// limit, it gives the same result on every machine.
const maxSteps = 2_000_000

// Linearizable reports whether the operations on a key are linearizable. It returns an error if
// the check exceeds maxSteps.
func (m *Model) Linearizable(ops []Operation, key string) (bool, error) {
	_, ok, err := m.linearize(m.Initial, slices.DeleteFunc(slices.Clone(ops), func(op Operation) bool { return op.Key != key }))
	return ok, err
}

// A path is a partial linearization, linked from its end. It is the state of Porcupine's search,
// which otherwise yields the linearization only at a cost for each backtracking step.
type path struct {
	state    Value
	op       *Operation // the last one; nil in the empty path
	previous *path
}

// linearize searches for a linearization of operations on one key, from a given state. It
// overwrites ops.
func (m *Model) linearize(initial Value, ops []Operation) (order []effect, found bool, err error) {
	ops = slices.DeleteFunc(ops, func(op Operation) bool { return op.Outcome == Fail })
	if m.prune != nil {
		ops = m.prune(ops)
	}
	intervals := make([]porcupine.Operation, len(ops))
	for i := range ops {
		op := &ops[i]
		intervals[i] = porcupine.Operation{Input: op, Call: int64(op.Call), Return: int64(op.Return)}
		if op.Outcome != OK {
			intervals[i].Return = math.MaxInt64
		}
	}
	empty := &path{state: initial}
	steps, latest := 0, empty
	found = porcupine.CheckOperations(porcupine.Model{
		Init:  func() any { return empty },
		Equal: func(a, b any) bool { return a.(*path).state == b.(*path).state },
		Step: func(state, input, _ any) (bool, any) {
			steps++
			if steps > maxSteps {
				return false, state
			}
			before, op := state.(*path), input.(*Operation)
			next, legal := m.Step(before.state, *op)
			switch {
			case legal:
				latest = &path{next, op, before}
			case op.Outcome == OK:
				return false, state
			default:
				latest = before // an unknown operation may have had no effect
			}
			return true, latest
		},
	}, intervals)
	switch {
	case found:
		return latest.effects(), true, nil // the search ends with its last step
	case steps > maxSteps:
		return nil, false, fmt.Errorf("the linearizability check of key %q exceeds %d steps: "+
			"use more keys, fewer concurrent operations or shorter runs", ops[0].Key, maxSteps)
	}
	return nil, false, nil
}

// effects lists a path in order. It omits the unknown operations that change nothing or that no
// completed one follows, so that they can still take effect later.
func (p *path) effects() (order []effect) {
	for ; p.op != nil; p = p.previous {
		if p.op.Outcome == OK || (order != nil && p.state != p.previous.state) {
			order = append(order, effect{p.op.Call, p.state})
		}
	}
	slices.Reverse(order)
	return order
}
