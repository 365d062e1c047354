package lead

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/sentset"
)

// The costs in a run.
const (
	moveCost  = 2
	inputCost = 2
	faultCost = 12 // of an outage, a pause, or the wait for a timer
	// lateCost applies if no schedule lets a move occur in time.
	lateCost = 20
	// breachCost applies to a duplicate or an ignored message that the failure model excludes.
	breachCost = 24
)

// appraiser estimates how hard an abstract run is to follow under a failure model.
type appraiser struct {
	*replayer
	spec    failure.Spec
	certain sample.Bits // the messages on links without faults, such as those from a node to itself
	receipt []int       // by certain message: its input
	timers  [][]int     // by node: the inputs of the prompt timers, in increasing order
	sentAt  []int       // by message: the latest move that has sent it, from 1, in any run
}

// appraisal is the cost of the moves of one run so far.
type appraisal struct {
	*appraiser
	cost    int
	repairs []repair
	schedule

	time     int
	lastTick int
	movedAt  []int       // by node
	pending  sample.Bits // the messages that were not received since they were last sent
}

// repair is a move that a concrete run would make before the one with some index.
type repair struct {
	at int
	move
}

// promptTimers marks the inputs of the timers that first expire at age 0. The model has the rule
// timeout(Key) :- armed(Key), age(Key, After) of the source with such an input instead of the age.
func promptTimers(source *datalog.Program, model *sentset.Model) map[datalog.RelID]bool {
	timeouts, inputs := map[datalog.RelID]bool{}, map[datalog.RelID]bool{}
	for _, r := range source.Rules {
		if source.Relations[r.Head.Relation].Purpose == datalog.TimeoutHelper {
			age := r.Body[1].Atom.Args
			timeouts[r.Head.Relation] = age[len(age)-1].Value == datalog.Int(0)
		}
	}
	for _, r := range model.Program.Rules {
		if timeouts[r.Head.Relation] {
			inputs[r.Body[1].Atom.Relation] = true
		}
	}
	return inputs
}

func newAppraiser(r *replayer, spec failure.Spec, prompt map[datalog.RelID]bool) *appraiser {
	s := r.system
	a := &appraiser{
		replayer: r, spec: spec, certain: r.setOf(nil), timers: make([][]int, len(s.Allowed)),
		receipt: make([]int, len(s.Latches)), sentAt: make([]int, len(s.Latches)),
	}
	for i, in := range s.Inputs {
		if prompt[in.Relation] {
			a.timers[in.Node] = append(a.timers[in.Node], i)
		}
		if in.Kind != sentset.Receives || !r.sent.Has(in.Message) {
			continue
		}
		from, to := s.Model.Sender(in.Tuple).Text(), in.Args[0].Text()
		if from == to || !spec.Lossy.Has(from, to) || (spec.NoLoss && !spec.Async && spec.Delay == 0) {
			a.certain.Add(in.Message)
			a.receipt[in.Message] = i
		}
	}
	return a
}

func (a *appraiser) appraise(ctx context.Context, moves run) *appraisal {
	sum := &appraisal{appraiser: a, movedAt: make([]int, len(a.timers)), pending: a.setOf(nil)}
	sum.addMove()
	a.replay(ctx, moves, func(m move, state, result sample.Bits) { sum.add(ctx, m, state, result) })
	return sum
}

// order schedules the current move after those on which it depends.
func (a *appraisal) order(m move) {
	a.addMove()
	for node, previous := range a.movedAt {
		if m.node == node || m.node == sentset.Everyone {
			a.require(previous, bound{a.time, 1})
			a.cost += a.haste(previous)
		}
	}
	a.require(a.lastTick, bound{a.time, 0})
	for _, i := range m.inputs {
		if in := &a.system.Inputs[i]; in.Kind == sentset.Receives {
			a.require(a.sentAt[in.Message], bound{a.time, 1})
			a.cost += a.haste(a.sentAt[in.Message])
		}
	}
}

// within schedules the current move at most some rounds after an earlier one, and returns the cost.
func (a *appraisal) within(earlier, rounds int) int {
	if earlier == 0 || a.require(a.time, bound{earlier, -rounds}) {
		return 0
	}
	return lateCost
}

func (a *appraisal) add(ctx context.Context, m move, state, result sample.Bits) {
	a.time++
	a.visits += 250
	a.order(m)
	a.cost += moveCost
	if m.node == sentset.Ticking {
		a.tick(state)
		return
	}
	events := 0
	for _, i := range m.inputs {
		in := &a.system.Inputs[i]
		if _, prompt := slices.BinarySearch(a.timers[in.Node], i); !prompt {
			a.cost += a.costOf(in) + events*inputCost // simultaneous events are harder to arrange
			events++
		}
	}
	if !a.system.Joint {
		a.checkIgnored(ctx, m, state)
	}
	if m.node != sentset.Everyone {
		a.checkWaiting(ctx, m.node, state, result)
	}
	a.movedAt[max(m.node, 0)] = a.time
	for tuple := range result.All() {
		a.sentAt[tuple] = a.time
		a.pending.Add(tuple)
	}
}

func (a *appraisal) costOf(in *sentset.Input) int {
	if in.Kind == sentset.IsDown || in.Kind == sentset.Pauses || in.Kind == sentset.Expires {
		return faultCost
	}
	if in.Kind != sentset.Receives {
		return inputCost
	}
	sent, first := a.sentAt[in.Message], a.pending.Has(in.Message)
	remove(a.pending, in.Message)
	duplicates := a.spec.Twice || (a.spec.Async && !a.spec.Reliable)
	switch certain := a.certain.Has(in.Message); {
	case certain && first:
		return a.within(sent, 1) - moveCost + 1 // it needs no help
	case !first && (certain || !duplicates):
		return inputCost + breachCost
	case !a.spec.Async:
		return inputCost + a.within(sent, 1+a.spec.Delay)
	}
	return inputCost
}

// checkIgnored charges for the certain messages that a move ignores.
func (a *appraisal) checkIgnored(ctx context.Context, m move, state sample.Bits) {
	for message := range intersection(a.pending, a.certain).All() {
		inputs := a.receipt[message : message+1]
		receipt := move{a.system.Inputs[inputs[0]].Node, inputs}
		if m.node != receipt.node && m.node != sentset.Everyone {
			continue
		}
		remove(a.pending, message)
		with, without := a.apply(ctx, receipt, state), a.apply(ctx, move{node: receipt.node}, state)
		if !slices.Equal(with, without) {
			a.cost += breachCost
			a.repairs = append(a.repairs, repair{a.time - 1, receipt})
		}
	}
}

// checkWaiting covers a node that cannot wait for its move, because it would change its state, or a
// timer would send a certain message.
func (a *appraisal) checkWaiting(ctx context.Context, node int, state, result sample.Bits) {
	expiry := move{node, a.timers[node]}
	urgent, withheld := false, false
	for i, word := range a.apply(ctx, expiry, state) {
		sends := word & a.certain[i] &^ state[i]
		urgent = urgent || sends != 0
		withheld = withheld || sends&^result[i] != 0
	}
	for i, word := range a.apply(ctx, move{node: node}, state) {
		urgent = urgent || word&^state[i] != 0
	}
	if withheld {
		a.cost += breachCost
		a.repairs = append(a.repairs, repair{a.time - 1, expiry})
	} else if urgent {
		a.cost += a.within(a.movedAt[node], 1)
	}
}
