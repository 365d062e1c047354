package failure

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"molly/internal/base/numeral"
)

// Spec is a failure model: the failure specification ⟨EOT, EFF, Crashes⟩ of the LDFI paper (§2.1.1),
// extended with more kinds of faults. Specs are comparable with ==. Certificates store them as JSON.
type Spec struct {
	EOT     int // end of time: the last round of a run; the first is 1
	EFF     int // end of finite failures: the first round without message faults; 0 means 1
	Crashes int // maximum number of crashes, including those that end in a restart

	Delay    int  `json:",omitempty"` // maximum message delay, in rounds
	NoLoss   bool `json:",omitempty"` // messages are lost only through crashes and outages
	Twice    bool `json:",omitempty"` // messages may be duplicated
	FIFO     bool `json:",omitempty"` // a delayed message holds up later messages on its link
	Restarts int  `json:",omitempty"` // maximum number of crashes that end in a restart

	MaxFaults  int     `json:",omitempty"` // maximum total number of faults; 0 means unlimited
	Lossy      Links   `json:",omitempty"` // the links that may lose, delay or duplicate messages
	Crashable  NodeSet `json:",omitempty"` // the nodes that may crash or go down
	CrashUntil int     `json:",omitempty"` // the last round in which a node crashes or goes down; 0 means EOT

	Pauses   int     `json:",omitempty"` // maximum number of pauses, or Unlimited
	Pausable NodeSet `json:",omitempty"` // the nodes that may pause
	Skew     int     `json:",omitempty"` // maximum offset of a node's clock, in ticks

	// Async adds the faults of single messages: before EFF each can be lost, and can arrive in any
	// later round, any number of times. Set it with [Spec.AddAsync] or [Spec.WithAsync].
	Async bool `json:",omitempty"`
	// Reliable restricts Async: the only fault of a single message is a delay that ends by EFF.
	// With FIFO, it also holds up the messages that are sent on its link in later rounds.
	Reliable bool `json:",omitempty"`

	// Legacy selects the weaker faults of release 0.4.0, to check the files that it stored: a node
	// fails at most once, clocks start equal, a pause never holds back a message that its node has
	// sent, and a lost write restores at most one value of a key.
	Legacy bool `json:"-"`

	Inputs *Inputs `json:"-"` // the optional inputs and declared faults of the program
}

// String returns ⟨EOT,EFF,Crashes⟩, with any other settings after a semicolon.
func (s Spec) String() string {
	if more := s.More(); more != "" {
		return fmt.Sprintf("⟨%d,%d,%d; %s⟩", s.EOT, s.EFF, s.Crashes, more)
	}
	return fmt.Sprintf("⟨%d,%d,%d⟩", s.EOT, s.EFF, s.Crashes)
}

// More returns the settings other than ⟨EOT,EFF,Crashes⟩, such as "delay 2, twice", or "" if there
// are none.
func (s Spec) More() string {
	var more []string
	add := func(there bool, format string, args ...any) {
		if there {
			more = append(more, fmt.Sprintf(format, args...))
		}
	}
	add(s.Async && !s.Reliable, "async")
	add(s.Reliable, "async reliable")
	add(s.NoLoss && !s.Async, "no loss")
	add(!s.NoLoss && s.Async, "omissions")
	add(s.Delay > 0, "delay %d", s.Delay)
	add(s.Twice, "twice")
	add(s.FIFO, "fifo")
	add(s.Restarts > 0, "restarts %d", s.Restarts)
	add(s.MaxFaults > 0, "faults ≤ %d", s.MaxFaults)
	add(s.Lossy != "", "lossy %s", s.Lossy)
	add(s.Crashable != "", "crashable %s", s.Crashable)
	add(s.CrashUntil > 0, "crash-until %d", s.CrashUntil)
	add(s.Pauses > 0 && s.Pauses != Unlimited, "pauses %d", s.Pauses)
	add(s.Pauses == Unlimited, "pauses any")
	add(s.Pausable != "", "pausable %s", s.Pausable)
	add(s.Skew > 0, "skew %d", s.Skew)
	return strings.Join(more, ", ")
}

// Classic reports whether the failure model is just ⟨EOT, EFF, Crashes⟩: unrestricted omissions and
// crashes, and no inputs.
func (s Spec) Classic() bool {
	return s == Spec{EOT: s.EOT, EFF: s.EFF, Crashes: s.Crashes}
}

// AddAsync returns the failure model with an asynchronous network and every run of s.
//
// It keeps the delays and duplicates of links, which can arrive after EFF. It keeps omissions only
// under a limit on faults, because one omission can stand for the loss of many messages, or
// if the network is [Spec.Reliable].
func (s Spec) AddAsync() Spec {
	s.Async = true
	s.NoLoss = s.NoLoss || (s.MaxFaults == 0 && !s.Reliable)
	return s
}

// WithAsync returns the failure model with an asynchronous network instead of the faults of links.
// Unlike [Spec.AddAsync], it can lack runs of s.
func (s Spec) WithAsync() Spec {
	s.Async, s.NoLoss, s.Delay, s.Twice = true, true, 0, false
	s.Reliable = false
	return s
}

// LastAsyncArrival returns the last round in which the fault of a single message can deliver it.
func (s Spec) LastAsyncArrival() int {
	switch {
	case s.Reliable:
		return s.EFF
	case s.Async:
		return s.EFF - 1
	}
	return 0
}

// Untimely reports whether a message can arrive later than in the next round.
func (s Spec) Untimely() bool { return s.Delay > 0 || s.Twice || s.Async }

// Revised reports whether the failure model has a kind of fault that Legacy can weaken.
func (s Spec) Revised() bool { return s.Restarts > 0 || s.Pauses > 0 || s.Skew > 0 }

// PausesHoldMessages reports whether the network lets a pause fall between a step and its messages. On a
// reliable FIFO network, those would leave with the messages of a later step, which could overtake them.
func (s Spec) PausesHoldMessages() bool { return s.Pauses > 0 && (!s.Reliable || !s.FIFO) }

// RepeatsFailures reports whether a node can fail again after a restart.
func (s Spec) RepeatsFailures() bool { return s.Restarts > 0 && s.Crashes > 1 && !s.Legacy }

// Validate checks that 1 ≤ EOT, 0 ≤ EFF ≤ EOT, 0 ≤ Restarts ≤ Crashes ≤ nodes + Restarts, and that
// no other number is negative or exceeds its limit. [Spec.CheckNames] checks the node names.
func (s Spec) Validate(nodes int) error {
	switch {
	case s.EOT < 1:
		return fmt.Errorf("EOT is %d: it must be at least 1", s.EOT)
	case s.EFF < 0:
		return fmt.Errorf("EFF is %d: it must be between 0 and EOT", s.EFF)
	case s.EFF > s.EOT:
		return fmt.Errorf("EFF is %d, after the end of the run: EOT is %d", s.EFF, s.EOT)
	case s.Crashes < 0:
		return fmt.Errorf("crashes is %d: it must be between 0 and the number of nodes", s.Crashes)
	case s.Restarts > max(nodes, MaxOccurrences):
		return fmt.Errorf("restarts is %d: the limit is %d", s.Restarts, max(nodes, MaxOccurrences))
	case s.Restarts > 0 && s.Crashes > nodes+s.Restarts:
		return fmt.Errorf("crashes is %d, but %s with %s can crash at most %d times",
			s.Crashes, numeral.Count(nodes, "node"), numeral.Count(s.Restarts, "restart"), nodes+s.Restarts)
	case s.Restarts <= 0 && s.Crashes > nodes && nodes == 1:
		return fmt.Errorf("crashes is %d, but there is only one node", s.Crashes)
	case s.Restarts <= 0 && s.Crashes > nodes:
		return fmt.Errorf("crashes is %d, but there are only %d nodes", s.Crashes, nodes)
	case s.Async && s.FIFO && !s.Reliable:
		return errors.New("an asynchronous network reorders messages, so it cannot be FIFO: " +
			"for ordered links use --async=reliable --fifo, or remove the order with --fifo=no")
	case s.Async && s.FIFO && (!s.NoLoss || s.Twice || s.Delay > 0):
		return errors.New("async=reliable with fifo delivers each message once, in order, after any delay: " +
			"remove loss, twice and delay, or use --async=no")
	case s.Reliable && !s.Async:
		return errors.New("only an asynchronous network can be Reliable: set Async too")
	case s.Delay < 0:
		return fmt.Errorf("delay is %d: it must not be negative", s.Delay)
	case s.Restarts < 0:
		return fmt.Errorf("restarts is %d: it must be between 0 and crashes", s.Restarts)
	case s.Restarts > s.Crashes:
		return fmt.Errorf("restarts is %d, but crashes is %d: every restart also counts as a crash, "+
			"so set crashes to %[1]d; a node can then also stay down, and notin crash(_, _, _) "+
			"in a property exempts those runs", s.Restarts, s.Crashes)
	case s.MaxFaults < 0:
		return fmt.Errorf("faults is %d: it must not be negative", s.MaxFaults)
	case s.CrashUntil < 0:
		return fmt.Errorf("crash-until is %d: it must not be negative", s.CrashUntil)
	case s.Pauses < 0 || (s.Pauses > MaxOccurrences && s.Pauses != Unlimited):
		return fmt.Errorf("pauses is %d: it must be between 0 and %d, or any", s.Pauses, MaxOccurrences)
	case s.Skew < 0 || s.Skew > maxSkew:
		return fmt.Errorf("skew is %d: it must be between 0 and %d", s.Skew, maxSkew)
	case s.Delay > maxDelay:
		return fmt.Errorf("delay is %d: the limit is %d, and a delay of EOT already outlasts the run", s.Delay, maxDelay)
	case float64(nodes)*float64(nodes-1)*float64(s.EFF) > maxLinkRounds:
		return fmt.Errorf("%d nodes with EFF %d are too many: the limit for links × EFF is %d", nodes, s.EFF, maxLinkRounds)
	}
	return nil
}

// Upper limits on failure model settings. Larger values would stall code that cannot be canceled.
const (
	maxDelay      = 10_000      // each round of delay adds a solver variable per message
	maxSkew       = 100         // each tick of clock skew adds four rules to the program
	maxLinkRounds = 100_000_000 // links × rounds; each adds a bit to the exact count of scenarios
)

// CheckNames returns an error if a set of links or nodes in the failure model names an unknown
// node.
func (s Spec) CheckNames(nodes []string) error {
	for _, limit := range []struct {
		key   string
		names []string
	}{{"lossy", s.Lossy.Names()}, {"crashable", s.Crashable.Names()}, {"pausable", s.Pausable.Names()}} {
		for _, n := range limit.names {
			if !slices.Contains(nodes, n) {
				return fmt.Errorf("%s names %q, which is not a node of this run (nodes: %s)", limit.key, n, strings.Join(nodes, ", "))
			}
		}
	}
	return nil
}

// CopyDelay returns the maximum number of rounds between a message and its duplicate, or 0 if
// duplication is disabled.
func (s Spec) CopyDelay() int {
	if !s.Twice {
		return 0
	}
	return max(s.Delay, 1)
}

// LastCrash returns the last round in which a node may crash or go down.
func (s Spec) LastCrash() int {
	if s.CrashUntil == 0 {
		return s.EOT
	}
	return min(s.CrashUntil, s.EOT)
}

// lossTimes returns the number of rounds in which link faults can occur.
func (s Spec) lossTimes() int { return max(s.EFF-1, 0) }

// perMessage returns the numbers of solver variables for a message's delay or loss, and for its
// duplicate.
func (s Spec) perMessage() (latenesses, copies int) {
	latenesses = s.Delay
	if !s.NoLoss {
		latenesses++
	}
	return latenesses, s.CopyDelay()
}

// AllowsFaults reports whether any fault is admissible with the given number of nodes.
func (s Spec) AllowsFaults(nodes int) bool {
	latenesses, copies := s.perMessage()
	return s.Crashes > 0 || (nodes > 1 && s.lossTimes() > 0 && latenesses+copies > 0) || s.AllowsDeclared()
}

// Latenesses lists the solver variables for the delay of a message: at least 1 round, at least 2,
// and so on, and finally its omission, which is an infinite delay. Each implies its predecessors.
// The list is empty if the message can be neither delayed nor lost.
func (s Spec) Latenesses(from, to string, time int) []Fault {
	if !s.faultyLink(from, to, time) {
		return nil
	}
	var list []Fault
	for d := 1; d <= s.Delay; d++ {
		list = append(list, LateBy(from, to, time, d))
	}
	if !s.NoLoss {
		list = append(list, Omit(from, to, time))
	}
	return list
}

// Copies lists the solver variables for the duplicate of a message: it arrives at least 1 round
// after the original, at least 2, and so on. Each implies its predecessors, and that the message is
// not lost.
func (s Spec) Copies(from, to string, time int) []Fault {
	if !s.faultyLink(from, to, time) {
		return nil
	}
	var list []Fault
	for d := 1; d <= s.CopyDelay(); d++ {
		list = append(list, TwiceBy(from, to, time, d))
	}
	return list
}

// faultyLink reports whether link faults can affect a message. Both ends must be nodes.
func (s Spec) faultyLink(from, to string, time int) bool {
	return from != to && time >= 1 && time < s.EFF && s.Lossy.Has(from, to)
}

// Allowing returns the failure model for replaying the given faults: it enables each disabled kind
// as far as the faults need it.
func (s Spec) Allowing(faults []Fault) Spec {
	var count, longest [kindCount]int
	for _, f := range faults {
		count[f.Kind]++
		longest[f.Kind] = max(longest[f.Kind], f.D)
	}
	if s.Async && !s.Reliable { // the faults of single messages can express these
		longest[Late], longest[Twice] = 0, 0
	}
	delay, copyDelay := longest[Late], longest[Twice]
	s.Twice = s.Twice || copyDelay > 0
	if s.Delay == 0 && max(delay, copyDelay) > 1 {
		s.Delay = max(delay, copyDelay)
	} else if s.Delay == 0 {
		s.Delay = delay
	}
	s.Restarts = cmp.Or(s.Restarts, count[Outage])
	s.Pauses, s.Skew = cmp.Or(s.Pauses, count[Pause]), cmp.Or(s.Skew, min(longest[Offset]+count[Clock], maxSkew))
	if count[Lose]+count[Arrive] > 0 && !s.Async {
		return s.AddAsync()
	}
	if count[Hold] > 0 && !s.Async {
		s.Async, s.Reliable = true, true
	}
	return s
}
