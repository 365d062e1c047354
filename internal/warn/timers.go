package warn

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/verify"
)

const codeTimerReset = "timer-reset"

// timerResets warns about each timer that never expires because a changing variable restarts it, about each
// that a pause stops although only invariants depend on it, and about each that needs a message which never
// arrives in two rounds in a row.
func (c *checker) timerResets() error {
	p := c.probed
	onlyInvariantsRead := p.OnlyInvariantsRead()
	for _, t := range p.Timers() {
		if c.settled(codeTimerReset, t.Pos) {
			continue
		}
		ofProtocol := !p.Relations[t.Timeout].Ghost && !onlyInvariantsRead(t)
		if err := c.restartedTimer(t, ofProtocol); err != nil {
			return err
		}
		if onlyInvariantsRead(t) && c.Spec.Pauses > 0 {
			if err := c.stoppedTimer(t); err != nil {
				return err
			}
		}
	}
	for _, e := range p.WithoutFaults().TimedEvents() {
		if err := c.interruptedTimer(e); err != nil {
			return err
		}
	}
	return nil
}

func (c *checker) interruptedTimer(e datalog.TimedEvent) error {
	if !e.MayRecur || c.settled(codeTimerReset, e.Pos) { // the loader has warned about the others
		return nil
	}
	holdsAgain := func(run *eval.Lineage, f eval.FactID) bool {
		if run.Time(f) == run.EOT() {
			return false
		}
		_, found := run.Find(e.Armed, run.Time(f)+1, run.Args(f))
		return found
	}
	if lasts, err := c.occurs(c.probed.WithLastingBody(e), everHas(e.Armed, holdsAgain)); lasts || err != nil {
		return err
	}
	found, err := c.find(c.probed.WithStart(e))
	if found == nil || (c.Proof == nil && found.time == c.Spec.EOT) { // the run ends before the message can recur
		return err
	}
	c.add(verify.Warning{
		Code: codeTimerReset, Pos: e.Pos,
		Text: fmt.Sprintf("%s starts this timer %s, but its premises never hold for two rounds in a row",
			c.probed.SourceName(e.Relation), found.when()),
		Hint: "store the event in a persistent relation, and read that here",
	})
	return nil
}

func (c *checker) restartedTimer(t datalog.Timer, ofProtocol bool) error {
	p := c.probed
	probe, changing := p.WithRestarts(t)
	// A timer of the protocol may simply need a longer run. One of an invariant has not expired in the pass.
	if probe == nil || (ofProtocol && c.Proof == nil && 2*t.After >= c.Spec.EOT) {
		return nil
	}
	if expires, err := c.occurs(p.WithExpiry(t), everHas(t.Timeout, nil)); expires || err != nil {
		return err
	}
	found, err := c.find(probe)
	if found == nil {
		return err
	}
	if ofProtocol { // a timeout that these runs do not need would not expire without the restarts either
		if due, err := c.find(p.WithUnrestartedExpiry(t, changing)); due == nil {
			return err
		}
	}
	old, renewed := found.run.Args(found.premises[0]), found.run.Args(found.premises[1])
	column := changing[max(slices.IndexFunc(changing, func(i int) bool { return old[i] != renewed[i] }), 0)]
	name := found.run.Program().Rule(found.derivation(found.premises[1]).Rule).HeadVariable(column)
	c.add(verify.Warning{
		Code: codeTimerReset, Pos: t.Pos,
		Text: fmt.Sprintf("this timer never expires%s, and restarts when %s changes from %v to %v %s",
			c.upToEOT(), name, old[column], renewed[column], found.when()),
		Hint: fmt.Sprintf("each value of a head's variable has a timer of its own; leave %s out of the head", name),
	})
	return nil
}

// upToEOT qualifies a statement about all runs, unless they have any length.
func (c *checker) upToEOT() string {
	if c.Proof != nil {
		return ""
	}
	return fmt.Sprint(" up to time ", c.Spec.EOT)
}

func (c *checker) stoppedTimer(t datalog.Timer) error {
	bounded := c
	if c.Proof != nil { // only a program for some bounds has its pauses, and one can follow any start of the timer
		started, err := c.find(c.probed.WithStart(datalog.TimedEvent{Armed: t.Armed}))
		if started == nil {
			return err
		}
		bounded = c.under(c.Proof.Options.Bounded(started.time+2, started.time+2))
	}
	probe := bounded.probed.WithStoppedTimer(t)
	if probe == nil {
		return nil
	}
	found, err := bounded.find(probe)
	if found != nil {
		c.add(verify.Warning{
			Code: codeTimerReset, Pos: t.Pos,
			Text: "only invariants depend on this timer, but it runs at a node, whose pause stops it " + found.when(),
			Hint: "to count every round, put the timer on the `never` rule, or declare its head `ghost`",
		})
	}
	return err
}
