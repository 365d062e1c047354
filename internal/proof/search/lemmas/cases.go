package lemmas

import (
	"context"
	"slices"

	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/sentset"
)

// moveCase is a move in which the inputs that exclude each other have fixed values. Its conditions
// assume its guard. A solver decides most obligations for one message by propagation alone.
type moveCase struct {
	sentset.Move
	trigger int // the index of the true one of those inputs: an outage, a pause or a receipt
}

// noInput is the trigger if a node is up, and takes no message of its largest queue.
const noInput = -1

// splitMoves returns the cases of all moves. The error is the context's.
func splitMoves(ctx context.Context, s *sentset.System) (list []moveCase, err error) {
	moves := s.Moves()
	r := &restriction{circuit: s.Circuit, images: make([]circuit.Lit, s.Circuit.Len())}
	for _, move := range moves {
		triggers := triggersOf(s, move.Node)
		for _, trigger := range append([]int{noInput}, triggers...) {
			list = append(list, r.restrict(s, move, triggers, trigger))
			meter.Charge(ctx, r.work/4)
			if err := context.Cause(ctx); err != nil {
				return nil, err
			}
		}
	}
	return list, nil
}

// triggersOf lists inputs of a node of which only the first true one has an effect.
func triggersOf(s *sentset.System, node int) []int {
	var interruptions, largest []int
	queues := map[int][]int{}
	for i, in := range s.Inputs {
		switch {
		case in.Node != node:
		case in.Kind == sentset.IsDown || in.Kind == sentset.Pauses:
			interruptions = append(interruptions, i)
		case in.Queue > 0:
			queues[in.Queue] = append(queues[in.Queue], i)
			if len(queues[in.Queue]) > len(largest) {
				largest = queues[in.Queue]
			}
		}
	}
	return append(interruptions, largest...)
}

// restrict returns the case of a move in which at most one trigger is true.
func (r *restriction) restrict(s *sentset.System, whole sentset.Move, triggers []int, trigger int) moveCase {
	r.reset()
	for _, i := range triggers {
		r.images[s.Inputs[i].Lit.Node()] = circuit.False
	}
	// Asking for a message that was not sent is like asking for none, so that needs no case.
	sent := circuit.True
	if trigger != noInput {
		in := s.Inputs[trigger]
		r.images[in.Lit.Node()] = circuit.True
		if in.Kind == sentset.Receives {
			sent = s.Latches[in.Message].Lit
			r.images[sent.Node()] = circuit.True
		}
	}
	move := moveCase{sentset.Move{Node: whole.Node, Next: slices.Clone(whole.Next)}, trigger}
	move.Guard, move.Escapes = s.Circuit.And(sent, r.image(whole.Guard)), r.image(whole.Escapes)
	for i, l := range s.Latches {
		if l.Owner == move.Node {
			move.Next[i] = r.image(l.Next)
		}
	}
	return move
}

// restriction substitutes constants for some variables of a circuit.
type restriction struct {
	circuit *circuit.Circuit
	images  []circuit.Lit // by node, or unknown
	stack   []circuit.Lit
	work    meter.Work
}

const unknown = ^circuit.Lit(0)

func (r *restriction) reset() {
	for i := range r.images {
		r.images[i] = unknown
	}
	r.work = meter.Work(len(r.images)) / 16
}

func (r *restriction) image(l circuit.Lit) circuit.Lit {
	node := l.Node()
	if r.images[node] != unknown {
		return r.images[node] ^ l&1
	}
	image, first, changed := l.Positive(), len(r.stack), false
	for _, child := range r.circuit.Children(l) {
		operand := r.image(child)
		r.stack, changed = append(r.stack, operand), changed || operand != child
		r.work++
		if operand == circuit.False {
			break
		}
	}
	if changed {
		image = r.circuit.And(r.stack[first:]...)
	}
	r.stack = r.stack[:first]
	r.images[node] = image
	return image ^ l&1
}
