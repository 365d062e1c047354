package failure

import (
	"errors"
	"fmt"
	"slices"
)

// This file defines the faults of an asynchronous network. A message is a tuple with its sender,
// however often it is sent.

const sentFrom = " from "

// MessageName returns the name of a message in faults, such as `ack("b", 1) from a`.
func MessageName(tuple, sender string) string { return tuple + sentFrom + quoted(sender) }

// LoseMessage returns X(message, time): the message that is sent at that time does not arrive in the
// next round.
func LoseMessage(message string, time int) Fault { return Fault{Time: time, Kind: Lose, Node: message} }

// ArriveAt returns A(message, time): the message arrives at that time if it was sent earlier.
func ArriveAt(message string, time int) Fault { return Fault{Time: time, Kind: Arrive, Node: message} }

func checkMessage(s Spec, f Fault) error {
	switch {
	case !s.Async:
		return s.allowsNo("faults of single messages")
	case s.Reliable:
		return errors.New("a reliable asynchronous network only delays messages: use --hold")
	case f.Time >= s.EFF:
		return fmt.Errorf("messages are lost or arrive late only at times before EFF, which is %d", s.EFF)
	case !s.Inputs.has(f) && f.Kind == Lose:
		return errors.New("the program cannot send this message at this time")
	case !s.Inputs.has(f):
		return errors.New("the program cannot send this message before this time")
	}
	return nil
}

// allowsMessageFault reports whether a message can have a fault of a kind.
func (s Spec) allowsMessageFault(k Kind) bool {
	return s.allowsUnlisted(k) || slices.ContainsFunc(s.Inputs.List(), func(c Choice) bool {
		return c.Fault.Kind == k && s.InBounds(c.Fault.At(c.Times[0]))
	})
}

// message names the message of a fault with both of its ends.
func (f Fault) message() string { return f.Node + " to " + f.Location() }

func describeLose(f Fault) string {
	return fmt.Sprintf("%s, sent at time %d, is lost", f.message(), f.Time)
}

func describeArrive(f Fault) string {
	return fmt.Sprintf("a copy of %s arrives at time %d", f.message(), f.Time)
}

func describeHeldUp(lost, arrives Fault) string {
	return fmt.Sprintf("%s, sent at time %d, is delayed until time %d", lost.message(), lost.Time, arrives.Time)
}

// delays pairs losses with the arrivals that turn them into delays. Each arrival belongs to the
// earliest loss of its message that has none yet.
func (s Scenario) delays() (arrivals map[Fault]Fault) {
	arrivals = map[Fault]Fault{}
	waiting := map[string][]Fault{}
	for _, f := range s {
		lost := waiting[f.Node]
		if f.Kind == Lose {
			waiting[f.Node] = append(lost, f)
		} else if f.Kind == Arrive && len(lost) > 0 && lost[0].Time < f.Time {
			arrivals[lost[0]], waiting[f.Node] = f, lost[1:]
		}
	}
	return arrivals
}

// Sending is a message of an asynchronous network, sent at one time.
type Sending struct {
	Message  string // as [MessageName] returns it
	From, To string // nodes
	Time     int
	Times    []int   // all times at which the run sends the message, sorted
	Holds    []Fault // on a FIFO link, the delays of all messages that the run sends on it
}

// AsyncDeliveries is [Scenario.Deliveries] for an asynchronous network. If a message is sent several
// times, each arrival belongs to one of them: a lost one as in [Scenario.delays], or else the latest.
func (s Scenario) AsyncDeliveries(spec Spec, m Sending) []Delivery {
	list := s.Deliveries(spec, m.From, m.To, m.Time)
	crashTime, crashes := s.CrashTime(m.From)
	crashed := func(t int) bool { return crashes && crashTime <= t }
	if crashed(m.Time) {
		return list
	}
	if hold, held := s.decidingHold(m); held {
		d := Delivery{Time: hold.arrival(), Late: hold.arrival() - m.Time - 1, By: hold}
		d.Taken, d.Lost = s.OutageAt(m.To, d.Time)
		return []Delivery{d}
	}
	// A retransmitted message has a time for each round, so a scan would make a run quadratic.
	sent := func(t int) bool {
		_, listed := slices.BinarySearch(m.Times, t)
		return (listed || t == m.Time) && !crashed(t)
	}
	next, _ := slices.BinarySearch(m.Times, m.Time+1)
	resent := next < len(m.Times) && !crashed(m.Times[next])
	own := slices.DeleteFunc(slices.Clone(s), func(f Fault) bool {
		return !f.Kind.OfMessage() || f.Node != m.Message || (f.Kind == Lose && !sent(f.Time))
	})
	if lost := LoseMessage(m.Message, m.Time); own.Has(lost) {
		list = []Delivery{{Time: m.Time + 1, Lost: true, Taken: lost}}
	}
	sentAt := map[Fault]int{}
	for lost, arrives := range own.delays() {
		sentAt[arrives] = lost.Time
	}
	for _, f := range own.Of(Arrive) {
		superseded := resent && m.Times[next] < f.Time
		if at, delayed := sentAt[f]; f.Time <= m.Time || (delayed && at != m.Time) || (!delayed && superseded) {
			continue
		}
		d := Delivery{Time: f.Time, By: f}
		d.Taken, d.Lost = s.OutageAt(m.To, f.Time)
		switch first := list[0]; {
		case first.Lost && !d.Lost:
			d.Late, d.Taken = f.Time-m.Time-1, first.Taken
			list[0] = d
		case !slices.ContainsFunc(list, func(other Delivery) bool { return other.Time == f.Time }):
			d.Copy = true
			list = append(list, d)
		}
	}
	return list
}
