package lead

import (
	"context"
	"encoding/binary"
	"math/bits"
	"slices"

	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/sentset"
)

// replayer executes abstract runs. It memoizes moves by the tuples that they can read, because an
// edit of a run leaves most of them unchanged.
type replayer struct {
	system *sentset.System
	target circuit.Lit
	movers []mover                // one for each node, or one for everyone
	ticker mover                  // if time passes in a move of its own
	sent   sample.Bits            // the tuples of that kind, unless each move ages them
	memo   map[string]sample.Bits // the mover's tuples after a move, or nil if it is impossible
	key    []byte                 // a buffer for keyOf

	ahead     sample.Bits   // the tuples of that kind
	older     []int         // see findOlder
	relatives map[int][]int // see findRelatives

	values []int8     // by node of the circuit: 1, -1, or 0 if unknown
	visits meter.Work // of gates and words since the last charge
}

type mover struct {
	node     int
	possible circuit.Lit
	next     []circuit.Lit // by latch
	owned    sample.Bits
	reads    sample.Bits // apart from the messages that it receives
}

const (
	maxMemo       = 1 << 15
	visitsPerWork = 4
)

func newReplayer(s *sentset.System, target circuit.Lit) *replayer {
	r := &replayer{system: s, target: target, memo: map[string]sample.Bits{}}
	r.sent = r.where(r.stays)
	r.ahead = r.where(func(t sentset.Tuple) bool { return t.Kind == sentset.Ahead })
	r.relatives = findRelatives(s)
	if s.Tick != nil {
		all := r.where(func(sentset.Tuple) bool { return true })
		r.ticker, r.older = mover{sentset.Ticking, s.Tick.Escapes.Not(), s.Tick.Next, all, all}, findOlder(s)
	}
	if s.Joint {
		r.addMover(sentset.Everyone)
	} else {
		for node := range s.Allowed {
			r.addMover(node)
		}
	}
	r.values = make([]int8, s.Circuit.Len())
	return r
}

// stays reports whether a tuple is a message that no node's move removes.
func (r *replayer) stays(t sentset.Tuple) bool {
	model := r.system.Model
	return t.Kind == sentset.Sent && !(model.Timing.InLockstep() && model.HasTimes(t))
}

func (r *replayer) moverOf(m move) *mover {
	if m.node == sentset.Ticking {
		return &r.ticker
	}
	return &r.movers[max(m.node, 0)]
}

func (r *replayer) addMover(node int) {
	model, whole := r.system.Model, r.system.Move(node)
	moves := func(other int) bool { return node == sentset.Everyone || node == other }
	r.movers = append(r.movers, mover{
		node:     node,
		possible: r.system.Circuit.And(whole.Guard, whole.Escapes.Not()),
		next:     whole.Next,
		owned:    r.where(func(t sentset.Tuple) bool { return moves(model.Owner(t)) }),
		reads: r.where(func(t sentset.Tuple) bool {
			if r.stays(t) && model.Program.PartOf(t.Relation) == nil {
				return false
			}
			shared := t.Kind == sentset.Outages || t.Kind == sentset.Faults || t.Kind == sentset.Origin
			return moves(model.Node(t.Args[0])) || shared
		}),
	})
}

// replay returns a run without the moves and receipts that have no effect, or nil if it misses the
// target. visit gets each remaining move, the state before it, and the mover's tuples after it,
// which include the messages that it sends.
func (r *replayer) replay(ctx context.Context, moves run, visit func(m move, state, result sample.Bits)) (kept run) {
	state, next := r.setOf(nil), r.setOf(nil)
	defer r.charge(ctx)
	for i, m := range moves {
		m.inputs = r.available(m.inputs, state)
		if i == len(moves)-1 {
			r.assign(state, m.inputs)
			if !r.holds(r.target) {
				break
			}
			visit(m, state, nil)
			return append(kept, m)
		}
		result := r.apply(ctx, m, state)
		if result == nil {
			continue
		}
		for k, owned := range r.moverOf(m).owned {
			next[k] = state[k]&(r.sent[k]|^owned) | result[k]
		}
		if m.node == sentset.Ticking {
			copy(next, result)
		}
		if !slices.Equal(state, next) || m.node == sentset.Ticking {
			visit(m, state, result)
			kept = append(kept, m)
			state, next = next, state
		}
	}
	return nil
}

// keyOf encodes all that a move depends on, in a buffer that the next call overwrites. The key is
// exact, because the result of another move would make a valid run miss its target. Only the words
// with a tuple are listed, because a mover reads a small part of the state.
func (r *replayer) keyOf(m move, state, reads sample.Bits) []byte {
	key := binary.AppendVarint(r.key[:0], int64(m.node))
	key = binary.AppendUvarint(key, uint64(len(m.inputs)))
	for _, i := range m.inputs {
		key = binary.AppendUvarint(key, uint64(i))
	}
	for i, word := range state {
		if read := word & reads[i]; read != 0 {
			key = binary.AppendUvarint(key, uint64(i))
			key = binary.LittleEndian.AppendUint64(key, read)
		}
	}
	r.key = key
	return key
}

func (r *replayer) apply(ctx context.Context, m move, state sample.Bits) sample.Bits {
	mover := r.moverOf(m)
	key := r.keyOf(m, state, mover.reads)
	r.visits += meter.Work(20 + len(state))
	result, known := r.memo[string(key)]
	if known || ctx.Err() != nil {
		return result
	}
	r.assign(intersection(state, mover.reads), m.inputs)
	if r.holds(mover.possible) {
		result = r.setOf(nil)
		for tuple := range mover.owned.All() {
			// An old message stays, but a node's move has not sent it.
			old := func() bool { return r.sent.Has(tuple) && r.holds(r.system.Latches[tuple].Lit) }
			if r.holds(mover.next[tuple]) && (m.node == sentset.Ticking || !old()) {
				result.Add(tuple)
			}
		}
	}
	if len(r.memo) == maxMemo {
		clear(r.memo)
	}
	r.memo[string(key)] = result
	r.charge(ctx)
	return result
}

// assign makes only some tuples true, and some inputs with the messages that they receive.
func (r *replayer) assign(state sample.Bits, inputs []int) {
	clear(r.values)
	r.visits += meter.Work(len(r.values) / 256)
	r.values[0] = 1
	for tuple := range state.All() {
		r.values[r.system.Latches[tuple].Lit.Node()] = 1
	}
	for _, i := range inputs {
		in := &r.system.Inputs[i]
		r.values[in.Lit.Node()] = 1
		if in.Kind == sentset.Receives {
			r.values[r.system.Latches[in.Message].Lit.Node()] = 1
		}
	}
}

// holds is like [sample.Valuation.Holds], but counts its work.
func (r *replayer) holds(l circuit.Lit) bool {
	r.visits++
	if r.values[l.Node()] == 0 {
		children := r.system.Circuit.Children(l)
		all := len(children) > 0
		for i := 0; all && i < len(children); i++ {
			all = r.holds(children[i])
		}
		r.values[l.Node()] = -1
		if all {
			r.values[l.Node()] = 1
		}
	}
	return (r.values[l.Node()] > 0) != l.Negated()
}

func (r *replayer) charge(ctx context.Context) {
	meter.Charge(ctx, 1+r.visits/visitsPerWork)
	r.visits = 0
}

func (r *replayer) setOf(tuples sample.State) sample.Bits {
	set := sample.NewBits(len(r.system.Latches))
	for _, tuple := range tuples {
		set.Add(int(tuple))
	}
	return set
}

func (r *replayer) where(test func(sentset.Tuple) bool) sample.Bits {
	set := r.setOf(nil)
	for i := range r.system.Latches {
		if test(r.system.Model.Universe[i]) {
			set.Add(i)
		}
	}
	r.visits += meter.Work(4 * len(r.system.Latches))
	return set
}

func remove(set sample.Bits, i int) { set[i/64] &^= 1 << (i % 64) }

func intersection(a, b sample.Bits) sample.Bits {
	both := slices.Clone(a)
	for i, word := range b {
		both[i] &= word
	}
	return both
}

// distance counts the tuples of a mask on which two states differ.
func distance(a, b, mask sample.Bits) (n int) {
	for i, word := range mask {
		n += bits.OnesCount64((a[i] ^ b[i]) & word)
	}
	return n
}
