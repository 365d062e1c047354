package verify

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/internal/base/numeral"
)

// awaitedTimer is a timer that must expire before a never rule fires. In a correct protocol it never does,
// but the rule is vacuous if the only reason is the end of the run.
type awaitedTimer struct {
	datalog.Timer
	eot                  int
	starts, startsInTime probe
}

// await adds the queries for the slowest of a rule's timers.
func (c *propertyCheck) await(timers []datalog.Timer, eot int) {
	if len(timers) == 0 {
		return
	}
	t := &awaitedTimer{Timer: slices.MaxFunc(timers, func(a, b datalog.Timer) int { return a.After - b.After }), eot: eot}
	t.starts.when = func(n *antecedents) []circuit.Lit { return n.byTime(t.Armed, Pattern(nil).Matches) }
	t.startsInTime.when = func(n *antecedents) []circuit.Lit {
		return t.starts.when(n)[:max(min(eot-t.After, n.eot), 0)]
	}
	c.timers = append(c.timers, t)
}

func (t *awaitedTimer) late() bool {
	return t.After >= t.eot || (t.starts.found && t.startsInTime.decided && !t.startsInTime.found)
}

func (t *awaitedTimer) problem() string {
	return fmt.Sprintf("no execution starts its timer of %s early enough to expire by time %d; raise --eot",
		numeral.Count(t.After, "round"), t.eot)
}

// lateTimer returns a timer that cannot expire by EOT, or nil.
func (c *propertyCheck) lateTimer() *awaitedTimer {
	if i := slices.IndexFunc(c.timers, (*awaitedTimer).late); i >= 0 {
		return c.timers[i]
	}
	return nil
}

func (c *propertyCheck) lateTimers() int {
	return len(slices.DeleteFunc(slices.Clone(c.timers), func(t *awaitedTimer) bool { return !t.late() }))
}
