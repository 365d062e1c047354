package story

import (
	"maps"
	"math/bits"
	"slices"

	"molly/eval"
	"molly/internal/explain/support"
)

// confirmation tests labels on the run of their route. A trial also loses the messages of other routes,
// and one of those may prevent the goal, such as an inquiry that aborts a slow transaction. These reruns
// lose only the messages that a label calls dispensable.
type confirmation struct {
	*Index
	goal support.Goal
}

// confirm reduces a label to the part that reruns confirm. It reports whether any part remains.
func (c confirmation) confirm(r *Redundancy) bool {
	if !c.toleratesLosses(r.Group, r.Needed) {
		return false
	}
	r.Replaceable = r.Replaceable && c.survives(c.copiesOf(r.Group...))
	for i := 0; i < len(r.Group) && r.Resent; i++ {
		member, isSpare := r.Group[i], c.copiesOf(r.sparesBeside(i)...)
		isCopy := c.copiesOf(member)
		r.Resent = c.survives(func(m eval.Message) bool {
			return isSpare(m) || (isCopy(m) && m.Sent == member.Time)
		})
		if !r.Resent {
			r.Attempts = 0
		} else if r.Attempts > 1 {
			r.Attempts = c.attempts(isCopy, isSpare, r.Attempts)
		}
	}
	return true
}

// sparesBeside returns the members whose loss makes the goal depend on the one with an index.
func (r *Redundancy) sparesBeside(i int) []*Step {
	return slices.Delete(slices.Clone(r.Group), i, i+1)[r.Needed-1:]
}

// survives reports whether the goal holds if some messages are lost.
func (c confirmation) survives(lost func(eval.Message) bool) bool {
	run, err := c.Run.Restricted(c.ctx, func(m eval.Message) bool { return !lost(m) })
	return err == nil && c.goal.Holds(run)
}

// toleratesLosses reports whether the goal holds whenever enough messages of a group arrive.
func (c confirmation) toleratesLosses(group []*Step, needed int) bool {
	if needed == 0 || needed == len(group) {
		return needed > 0 || c.survives(c.copiesOf(group...))
	}
	if quorum := c.quorumOf(group, lossless); len(group) > smallGroup && quorum.Distinct() {
		if suffices, err := quorum.Suffices(c.ctx, c.Run, c.goal, needed); err == nil {
			return suffices
		}
	}
	if len(group) > maxEnumerated {
		return false
	}
	for subset := uint(1); subset < 1<<len(group); subset++ {
		leavesEnough := len(group)-bits.OnesCount(subset) >= needed
		if leavesEnough && !c.survives(c.copiesOf(subsetOf(group, subset)...)) {
			return false
		}
	}
	return true
}

// subsetOf returns the messages whose indices are the bits of a number.
func subsetOf(group []*Step, subset uint) (members []*Step) {
	for i, m := range group {
		if subset&(1<<i) != 0 {
			members = append(members, m)
		}
	}
	return members
}

// attempts counts consecutive transmissions of a message, up to a limit, each of which reaches the goal if
// the earlier ones are lost, whether or not the later ones arrive.
func (c confirmation) attempts(isCopy, isSpare func(eval.Message) bool, limit int) (n int) {
	sent := map[int]bool{}
	c.survives(func(m eval.Message) bool {
		if isCopy(m) {
			sent[m.Sent] = true
		}
		return isCopy(m) || isSpare(m)
	})
	for _, time := range slices.Sorted(maps.Keys(sent)) {
		repeated := false
		isEarlier := func(m eval.Message) bool {
			repeated = repeated || (isCopy(m) && m.Sent > time)
			return isSpare(m) || (isCopy(m) && m.Sent < time)
		}
		isOther := func(m eval.Message) bool { return isSpare(m) || (isCopy(m) && m.Sent != time) }
		if c.survives(isEarlier) && (!repeated || c.survives(isOther)) {
			n++
		} else if n > 0 {
			break
		}
		if n == limit {
			break
		}
	}
	return n
}
