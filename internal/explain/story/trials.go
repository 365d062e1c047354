package story

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/explain/support"
	"molly/internal/facts"
)

const (
	smallGroup    = 3   // the messages of a group for which a proof of symmetry costs more than all subsets
	maxEnumerated = 7   // the messages of a group whose subsets can all be tried
	maxTrials     = 600 // the runs of one pass over the routes of an outcome
)

// MaxAttempts is the most attempts of a message that are counted. Each costs a run.
const MaxAttempts = 8

// budget counts the trials of one pass.
type budget struct {
	runs      int
	exhausted bool // a limit is reached, so the latest answer and all later ones are void
	symmetry  *meter.Budget
	work      meter.Work // of all runs
	counting  meter.Work // of those that count attempts
}

// symmetryWork limits all proofs of symmetry together. Beyond it, only small groups get a quorum.
const symmetryWork = 2 * meter.Second

// trialsWork limits the runs of one pass, each of which can be long.
const trialsWork = 2 * meter.Second

// countingWork limits the counting of attempts, which takes most of the runs. Beyond it, a message is only
// known to be resent.
const countingWork = meter.Second / 20

func newBudget() *budget { return &budget{symmetry: meter.NewBudget(symmetryWork)} }

// trials repeats the run of a route without some messages.
type trials struct {
	router   *router
	builder  *builder // of the route
	budget   *budget
	goal     support.Goal // what a trial must reach; it includes the goal of the outcome
	tooLarge bool         // a group is too large to find out whether it has a threshold
}

// survives reports whether the goal holds if the messages of some sets are lost.
func (x *trials) survives(sets ...func(eval.Message) bool) bool {
	x.budget.runs++
	if x.budget.exhausted || x.budget.runs > maxTrials || x.budget.work > trialsWork {
		x.budget.exhausted = true
		return false
	}
	lost := func(m eval.Message) bool {
		return slices.ContainsFunc(sets, func(has func(eval.Message) bool) bool { return has(m) })
	}
	ctx := meter.Counting(x.builder.ctx, &x.budget.work)
	run, err := x.builder.Run.Restricted(ctx, func(m eval.Message) bool { return !lost(m) })
	x.budget.exhausted = err != nil
	return err == nil && x.goal.Holds(run)
}

// threshold returns how many messages of a group the goal needs, and whether their number alone decides it.
func (x *trials) threshold(group []*Step, without func(eval.Message) bool) (needed int, ok bool) {
	if x.survives(without, x.builder.copiesOf(group...)) {
		return 0, true
	}
	if len(group) <= smallGroup {
		return x.everySubset(group, without)
	}
	// If the senders are symmetric, one subset of each size stands for all.
	needed = len(group)
	for needed > 1 && x.survives(without, x.builder.copiesOf(group[:len(group)-needed+1]...)) {
		needed--
	}
	quorum := x.builder.quorumOf(group, without)
	if quorum.Distinct() && !x.budget.exhausted {
		ctx, cancel := x.budget.symmetry.Limit(x.builder.ctx)
		defer cancel()
		if symmetric, err := quorum.Symmetric(ctx, x.builder.Run, x.goal, needed); err == nil {
			return needed, symmetric
		}
	}
	if len(group) > maxEnumerated {
		x.tooLarge = true
		return 0, false
	}
	return x.everySubset(group, without)
}

// everySubset is threshold for a group without which the goal fails. It tries all other subsets.
func (x *trials) everySubset(group []*Step, without func(eval.Message) bool) (needed int, ok bool) {
	leastPassing, mostFailing := len(group), 0
	for subset := uint(1); subset < 1<<len(group)-1 && mostFailing < leastPassing; subset++ {
		lost := subsetOf(group, subset)
		if x.survives(without, x.builder.copiesOf(lost...)) {
			leastPassing = min(leastPassing, len(group)-len(lost))
		} else {
			mostFailing = max(mostFailing, len(group)-len(lost))
		}
	}
	return leastPassing, mostFailing < leastPassing
}

func (x *Index) quorumOf(group []*Step, lost func(eval.Message) bool) support.Quorum {
	q := support.Quorum{Lost: lost}
	var copies []func(eval.Message) bool
	for _, m := range group {
		q.Members = append(q.Members, failure.Omit(m.Node, m.To, m.Time))
		copies = append(copies, x.copiesOf(m))
	}
	q.Member = func(m eval.Message) int {
		return slices.IndexFunc(copies, func(isCopy func(eval.Message) bool) bool { return isCopy(m) })
	}
	return q
}

// attempts returns the fewest attempts that any member of a quorum has, if the goal depends on that member,
// and whether each is resent.
func (x *trials) attempts(r *Redundancy) (fewest int, resent bool) {
	fewest = MaxAttempts
	for i, member := range r.Group {
		isSpare := x.builder.copiesOf(r.sparesBeside(i)...)
		lost := func(m eval.Message) bool { return r.Without(m) || isSpare(m) }
		times := x.retransmissions(member, lost)
		if times == nil {
			return 0, false
		}
		if x.budget.counting > countingWork {
			fewest = 0
		} else if fewest > 1 {
			before := x.budget.work
			fewest = min(fewest, x.sufficient(member, times, lost))
			x.budget.counting += x.budget.work - before
		}
	}
	return fewest, true
}

// retransmissions returns the times at which a message is sent if it never arrives. It returns nil unless
// the goal survives the loss of the message itself, for which a later copy may be too late.
func (x *trials) retransmissions(message *Step, lost func(eval.Message) bool) []int {
	isCopy, sent := x.builder.copiesOf(message), map[int]bool{}
	x.survives(func(m eval.Message) bool {
		if isCopy(m) {
			sent[m.Sent] = true
		}
		return isCopy(m)
	}, lost)
	times := slices.Sorted(maps.Keys(sent))
	hasLater := slices.ContainsFunc(times, func(time int) bool { return time > message.Time })
	isItself := func(m eval.Message) bool { return isCopy(m) && m.Sent == message.Time }
	if !hasLater || !x.survives(lost, isItself) {
		return nil
	}
	return times
}

// sufficient counts the times at which one transmission of a message suffices alone. It returns 0 unless
// the message itself is among them.
func (x *trials) sufficient(message *Step, times []int, lost func(eval.Message) bool) (n int) {
	isCopy := x.builder.copiesOf(message)
	for _, time := range times {
		if n >= MaxAttempts && time > message.Time {
			break
		}
		if x.survives(lost, func(m eval.Message) bool { return isCopy(m) && m.Sent != time }) {
			n++
		} else if time == message.Time {
			return 0
		} else if n > 0 && time > message.Time {
			break // the later ones are too late as well, or at least they are not counted
		}
	}
	return n
}

// copiesOf returns a test for the messages that have the sender and tuple of one of some steps.
func (x *Index) copiesOf(steps ...*Step) func(eval.Message) bool {
	tuples := map[hop][]datalog.Fact{}
	for _, s := range steps {
		if s.Kind == Message {
			link := hop{kind: Message, node: s.Node, to: s.To, relation: s.Tuple.Relation}
			tuples[link] = append(tuples[link], s.Tuple)
		}
	}
	return func(m eval.Message) bool {
		known := tuples[x.linkOf(m)]
		if known == nil {
			return false
		}
		tuple, _ := x.Source(datalog.Fact{Relation: m.Relation, Args: m.Args})
		return slices.ContainsFunc(known, func(f datalog.Fact) bool { return facts.Covers(f, tuple) })
	}
}
