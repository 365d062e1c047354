package failure

import (
	"errors"
	"fmt"
	"slices"
)

// This file defines the fault of a reliable asynchronous network. It affects one sending of a message,
// so a message that is sent twice arrives twice, each time in a round of its own choice.

// HoldMessage returns H(message, time, rounds): the message that is sent at that time arrives that many
// rounds late.
func HoldMessage(message string, time, rounds int) Fault {
	return Fault{Time: time, Kind: Hold, Node: message, D: rounds}
}

// HoldOf returns the fault that delays the message that is sent at a time. Of several, the longest counts.
func (s Scenario) HoldOf(message string, time int) (_ Fault, held bool) {
	for _, f := range slices.Backward(s) {
		if f.Kind == Hold && f.Time == time && f.Node == message {
			return f, true
		}
	}
	return Fault{}, false
}

// decidingHold returns the fault that delays a sending most: its own, or that of an earlier message on
// its FIFO link.
func (s Scenario) decidingHold(m Sending) (hold Fault, held bool) {
	hold, held = s.HoldOf(m.Message, m.Time)
	for _, f := range m.Holds {
		if f.Time < m.Time && f.arrival() > max(hold.arrival(), m.Time+1) {
			hold, held = f, true
		}
	}
	return hold, held
}

// arrival returns the time at which the message of a Hold arrives.
func (f Fault) arrival() int { return f.Time + 1 + f.D }

func checkHold(s Spec, f Fault) error {
	switch {
	case s.Async && !s.Reliable:
		return errors.New("this asynchronous network delays a message with --lose and --arrive")
	case !s.Reliable:
		return s.allowsNo("faults of single messages")
	case f.D < 1:
		return errors.New("the number of rounds must be at least 1")
	case f.D >= s.EFF-f.Time:
		return fmt.Errorf("a delayed message must arrive by EFF, which is %d", s.EFF)
	case !s.Inputs.has(f):
		return errors.New("the program cannot send this message at this time")
	}
	return nil
}

func parseHold(k Kind, text string, nodes []string) (Fault, error) {
	sending, rounds, ok := cutNumber(text, ":")
	f, err := parseTuple(k, sending, nodes)
	if !ok || err != nil {
		return Fault{}, k.syntaxError(text)
	}
	f.D = rounds
	return f, nil
}

func describeHold(f Fault) string { return describeHeldUp(f, ArriveAt(f.Node, f.arrival())) }
