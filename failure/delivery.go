package failure

import (
	"fmt"
	"strings"
)

// Delivery is the outcome of sending a message, or of its duplicate.
type Delivery struct {
	Time int  // the arrival time, or the time at which a lost message would have arrived
	Copy bool // this is the duplicate
	Late int  // the delay of the original, in rounds
	// By is the fault that determines the arrival time: the duplication, the message's own delay,
	// or on a FIFO link the delay of an earlier message. It is zero if the message is on time.
	By   Fault
	Lost bool
	// Taken is the cause of the loss: an omission, a lost message, a crash, or an outage of the
	// receiver. In an asynchronous network, it is also the reason why a late message was not on time.
	Taken    Fault
	AfterEnd bool // the message is not lost, but arrives after EOT
}

// Arrived reports whether the message arrives during the run.
func (d Delivery) Arrived() bool { return !d.Lost && !d.AfterEnd }

// Faults lists the faults that affect the delivery.
func (d Delivery) Faults() (list []Fault) {
	for _, f := range [...]Fault{d.By, d.Taken} {
		if f != (Fault{}) {
			list = append(list, f)
		}
	}
	return list
}

// Deliveries returns the outcome of a message, followed by that of its duplicate, if any. Both ends
// must be nodes.
func (s Scenario) Deliveries(spec Spec, from, to string, time int) []Delivery {
	if f, lost := s.LostBy(from, to, time); lost {
		return []Delivery{{Time: time + 1, Lost: true, Taken: f}}
	}
	times := []int{time + 1} // a message from a node to itself
	if from != to {
		times = s.Arrivals(spec, from, to, time)
	}
	list := make([]Delivery, len(times))
	for i, t := range times {
		d := Delivery{Time: t, Copy: i > 0}
		if d.Copy {
			d.By, _ = s.OfMessage(Twice, from, to, time)
		} else {
			d.Late = t - time - 1
			if d.Late > 0 {
				d.By = s.lateUntil(from, to, time, t)
			}
		}
		d.Taken, d.Lost = s.OutageAt(to, t)
		d.AfterEnd = !d.Lost && t > spec.EOT
		list[i] = d
	}
	return list
}

// lateUntil returns the delay, of this message or an earlier one, that causes the given arrival
// time.
func (s Scenario) lateUntil(from, to string, sent, arrives int) Fault {
	for t := sent; t >= 1; t-- {
		if f, late := s.OfMessage(Late, from, to, t); late && t+1+f.D == arrives {
			return f
		}
	}
	panic(fmt.Sprintf("failure: nothing makes %s → %s of %d arrive at %d in %v", from, to, sent, arrives, s))
}

// Describe returns the outcome in prose, given the send time.
func (d Delivery) Describe(sent int) string {
	what := "arrived"
	if d.Copy {
		what = "a duplicate arrived"
	}
	switch {
	case d.Lost && d.Taken.Kind == Crash:
		return fmt.Sprintf("lost: %s crashed at %d", d.Taken.Node, d.Taken.Time)
	case d.Lost && d.Taken.Kind == Omission:
		return "lost: omission"
	case d.Lost && d.Taken.Kind == Lose:
		return "lost"
	case d.Lost && d.Copy:
		return fmt.Sprintf("a duplicate was lost at %d: %s is down", d.Time, d.Taken.Node)
	case d.Lost:
		return fmt.Sprintf("lost at %d: %s is down", d.Time, d.Taken.Node)
	case d.AfterEnd:
		what = strings.Replace(what, "arrived", "would arrive after the end,", 1)
	}
	text := fmt.Sprintf("%s at %d", what, d.Time)
	if d.Late > 0 {
		text += ", " + rounds(d.Late) + " late"
	}
	if (d.By.Kind == Late || d.By.Kind == Hold) && d.By != (Fault{}) && d.By.Time < sent {
		text += fmt.Sprintf(", queued behind the message sent at %d", d.By.Time)
	}
	return text
}
