package verify

import (
	"context"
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

const codeTimerReset = "timer-reset"

// TimerResets warns about each timer that never expires because a changing variable restarts it, about each
// that a pause stops although only invariants depend on it, and about each that needs a message which never
// arrives in two rounds in a row. It fails like [World.Verify].
func (w *World) TimerResets(ctx context.Context, strategy Strategy) (list []Warning, err error) {
	onlyInvariantsRead := w.program.OnlyInvariantsRead()
	for _, t := range w.program.Timers() {
		ofProtocol := !w.program.Relations[t.Timeout].Ghost && !onlyInvariantsRead(t)
		restarted, err := w.restartedTimer(ctx, t, ofProtocol, strategy)
		if err != nil {
			return list, err
		}
		if restarted != nil {
			list = append(list, *restarted)
		}
		if !onlyInvariantsRead(t) {
			continue
		}
		stopped, err := w.stoppedTimer(ctx, t, strategy)
		if err != nil {
			return list, err
		}
		if stopped != nil {
			list = append(list, *stopped)
		}
	}
	for _, e := range w.program.WithoutFaults().TimedEvents() {
		found, err := w.interruptedTimer(ctx, e, strategy)
		if err != nil {
			return list, err
		}
		if found != nil {
			list = append(list, *found)
		}
	}
	return list, nil
}

func (w *World) interruptedTimer(ctx context.Context, e datalog.TimedEvent, strategy Strategy) (*Warning, error) {
	if !e.MayRecur { // the loader has warned
		return nil, nil
	}
	if lasts, err := w.probeWith(ctx, w.program.WithLastingBody(e), strategy, nil); lasts != nil || err != nil {
		return nil, err
	}
	found, err := w.probeWith(ctx, w.program.WithStart(e), strategy, nil)
	if found == nil || found.time == w.options.Spec.EOT { // the run ends before the message can recur
		return nil, err
	}
	return &Warning{
		Code: codeTimerReset, Pos: e.Pos,
		Text: fmt.Sprintf("%s starts this timer %s, but its premises never hold for two rounds in a row",
			w.program.SourceName(e.Relation), found.when()),
		Hint: "store the event in a persistent relation, and read that here",
	}, nil
}

func (w *World) restartedTimer(ctx context.Context, t datalog.Timer, ofProtocol bool, strategy Strategy) (*Warning, error) {
	probe, changing := w.program.WithRestarts(t)
	// A timer of the protocol may simply need a longer run. One of an invariant has not expired in the pass.
	if probe == nil || (ofProtocol && 2*t.After >= w.options.Spec.EOT) {
		return nil, nil
	}
	found, err := w.probeWith(ctx, probe, strategy, nil)
	if found == nil {
		return nil, err
	}
	if expires, err := w.probeWith(ctx, w.program.WithExpiry(t), strategy, nil); expires != nil || err != nil {
		return nil, err
	}
	if ofProtocol { // a timeout that these runs do not need would not expire without the restarts either
		if due, err := w.probeWith(ctx, w.program.WithUnrestartedExpiry(t, changing), strategy, nil); due == nil {
			return nil, err
		}
	}
	old, renewed := found.run.Args(found.premises[0]), found.run.Args(found.premises[1])
	column := changing[max(slices.IndexFunc(changing, func(i int) bool { return old[i] != renewed[i] }), 0)]
	name := headVariable(found.run.Program().Rule(found.derivation(found.premises[1]).Rule), column)
	return &Warning{
		Code: codeTimerReset, Pos: t.Pos,
		Text: fmt.Sprintf("this timer never expires up to time %d, and restarts when %s changes from %v to %v %s",
			w.options.Spec.EOT, name, old[column], renewed[column], found.when()),
		Hint: fmt.Sprintf("each value of a head's variable has a timer of its own; leave %s out of the head", name),
	}, nil
}

func (w *World) stoppedTimer(ctx context.Context, t datalog.Timer, strategy Strategy) (*Warning, error) {
	probe := w.program.WithStoppedTimer(t)
	if probe == nil {
		return nil, nil
	}
	found, err := w.probeWith(ctx, probe, strategy, nil)
	if found == nil {
		return nil, err
	}
	return &Warning{
		Code: codeTimerReset, Pos: t.Pos,
		Text: "only invariants depend on this timer, but it runs at a node, whose pause stops it " + found.when(),
		Hint: "to count every round, put the timer on the `never` rule, or declare its head `ghost`",
	}, nil
}
