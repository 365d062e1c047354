package failure

import "molly/internal/base/setting"

// Bounds is a failure model in JSON. An omitted key means disabled or unlimited.
type Bounds struct {
	EOT     int `json:"eot"`     // the last time of a run
	EFF     int `json:"eff"`     // the first time at which messages are no longer lost, delayed or duplicated
	Crashes int `json:"crashes"` // maximum number of crashes, including those that end in a restart

	Delay      int    `json:"delay,omitempty"`      // maximum message delay, in rounds
	NoLoss     bool   `json:"noLoss,omitempty"`     // messages are lost only through crashes and outages
	Twice      bool   `json:"twice,omitempty"`      // messages may be duplicated
	FIFO       bool   `json:"fifo,omitempty"`       // links deliver in FIFO order
	Restarts   int    `json:"restarts,omitempty"`   // maximum number of crashes that end in a restart
	MaxFaults  int    `json:"faults,omitempty"`     // maximum total number of faults
	Lossy      string `json:"lossy,omitempty"`      // links that may lose, delay or duplicate messages, such as a->b,b->*
	Crashable  string `json:"crashable,omitempty"`  // the nodes that may crash or go down, such as a,b
	CrashUntil int    `json:"crashUntil,omitempty"` // the last time at which a node crashes or goes down

	Pauses   int    `json:"pauses,omitempty"`   // maximum number of pauses; 1073741824 means any number
	Pausable string `json:"pausable,omitempty"` // the nodes that may pause, such as a,b
	Skew     int    `json:"skew,omitempty"`     // maximum offset of a node's clock, in ticks

	Async    bool `json:"async,omitempty"`    // single messages may be lost, and may arrive late and repeatedly, in addition to the faults of links above
	Reliable bool `json:"reliable,omitempty"` // with async, single messages are only delayed, and arrive by eff
}

// Bounds returns the JSON form of the failure model. It omits the inputs, which belong to the
// program.
func (s Spec) Bounds() (j Bounds) {
	setting.Copy(&j, s)
	return j
}

// Spec is the inverse of [Spec.Bounds].
func (j Bounds) Spec() (s Spec) {
	setting.Copy(&s, j)
	return s
}

// Faults is a scenario in JSON. Lists are sorted by time; omissions and crashes are always
// present.
type Faults struct {
	Omissions []OmissionFault `json:"omissions"`         // the messages that are lost
	Crashes   []CrashFault    `json:"crashes"`           // the nodes that crash
	Late      []LateFault     `json:"late,omitempty"`    // delayed messages
	Twice     []TwiceFault    `json:"twice,omitempty"`   // duplicated messages
	Outages   []OutageFault   `json:"outages,omitempty"` // the nodes that are down for some time
	Inputs    []ChosenInput   `json:"inputs,omitempty"`  // chosen inputs, which do not count as faults

	Declared   []TupleFault `json:"declared,omitempty"`   // instances of the program's fault rules
	Pauses     []PauseFault `json:"pauses,omitempty"`     // the nodes that are paused for some time
	Clocks     []ClockFault `json:"clocks,omitempty"`     // changes of clock offsets
	LostWrites []TupleFault `json:"lostWrites,omitempty"` // unsynced tuples that an outage in the next round loses or, with the prefix old:, brings back; with as-of:, the next outage restores the values that the key has at that time

	ClockOffsets []OffsetFault `json:"clockOffsets,omitempty"` // the clocks that are ahead from the start
	LostMessages []TupleFault  `json:"lostMessages,omitempty"` // the messages of an asynchronous network that do not arrive in the next round, with their send times
	Arrivals     []TupleFault  `json:"arrivals,omitempty"`     // the late or repeated arrivals in an asynchronous network
	HeldMessages []HoldFault   `json:"heldMessages,omitempty"` // the delayed messages of a reliable asynchronous network
}

// HoldFault is the delay of a single message.
type HoldFault struct {
	Message string `json:"message"` // the message, such as ack("b") from a
	Time    int    `json:"time"`    // the time of sending
	Rounds  int    `json:"rounds"`  // delay in rounds
}

// OmissionFault is the loss of the messages sent on one link in one round.
type OmissionFault struct {
	From string `json:"from"` // the sender
	To   string `json:"to"`   // the receiver
	Time int    `json:"time"` // the time of sending
}

// CrashFault is a crash in JSON.
type CrashFault struct {
	Node string `json:"node"` // the node that crashes
	Time int    `json:"time"` // crash time; the node's messages are lost from then on
}

// LateFault is a delay of the messages sent on one link in one round.
type LateFault struct {
	From   string `json:"from"`   // the sender
	To     string `json:"to"`     // the receiver
	Time   int    `json:"time"`   // the time of sending
	Rounds int    `json:"rounds"` // delay in rounds
}

// TwiceFault is a duplication of the messages sent on one link in one round.
type TwiceFault struct {
	From   string `json:"from"`   // the sender
	To     string `json:"to"`     // the receiver
	Time   int    `json:"time"`   // the time of sending
	Rounds int    `json:"rounds"` // rounds between the original and the duplicate
}

// OutageFault is an outage in JSON: a node is down for some time.
type OutageFault struct {
	Node  string `json:"node"`  // the node that is down
	From  int    `json:"from"`  // the first time at which it is down
	Until int    `json:"until"` // restart time
}

// PauseFault is a pause in JSON.
type PauseFault struct {
	Node  string `json:"node"`  // the node that is paused
	From  int    `json:"from"`  // the first time at which it is paused
	Until int    `json:"until"` // the time at which it resumes
	// whether the node still takes its step at the first time, and that step's messages leave when it resumes
	Unsent bool `json:"unsent,omitempty"`
}

// OffsetFault is a clock that is ahead when the run begins.
type OffsetFault struct {
	Node  string `json:"node"`  // the node whose clock is ahead
	Ticks int    `json:"ticks"` // the offset
}

// ClockFault is a change of a node's clock offset.
type ClockFault struct {
	Node string `json:"node"` // the node whose clock changes
	Time int    `json:"time"` // the last time with the old offset
	Step int    `json:"step"` // the change: 1 or -1
}

// TupleFault is a fault that is identified by a tuple.
type TupleFault struct {
	Tuple string `json:"tuple"` // the tuple, such as corrupt("a"), or a message, such as ack("b") from a
	Time  int    `json:"time"`  // the time at which the fault occurs
}

// ChosenInput is an optional input that occurs in the scenario.
type ChosenInput struct {
	Tuple  string `json:"tuple"`  // the tuple, such as bcast("a", "x")
	Clause int    `json:"clause"` // the number of its may clause, in the order of the source
	Time   int    `json:"time"`   // the time at which it occurs
}

// Faults returns the JSON form of the scenario.
func (s Scenario) Faults() Faults {
	j := Faults{Omissions: []OmissionFault{}, Crashes: []CrashFault{}}
	for _, f := range s {
		switch f.Kind {
		case Late:
			j.Late = append(j.Late, LateFault{f.Node, f.To, f.Time, f.D})
		case Omission:
			j.Omissions = append(j.Omissions, OmissionFault{f.Node, f.To, f.Time})
		case Twice:
			j.Twice = append(j.Twice, TwiceFault{f.Node, f.To, f.Time, f.D})
		case Crash:
			j.Crashes = append(j.Crashes, CrashFault{f.Node, f.Time})
		case Outage:
			j.Outages = append(j.Outages, OutageFault{f.Node, f.Time, f.Until})
		case Input:
			j.Inputs = append(j.Inputs, ChosenInput{f.Node, f.D, f.Time})
		case Declared:
			j.Declared = append(j.Declared, TupleFault{f.Node, f.Time})
		case Pause:
			j.Pauses = append(j.Pauses, PauseFault{f.Node, f.Time, f.Until, f.Unsent})
		case Lose:
			j.LostMessages = append(j.LostMessages, TupleFault{f.Node, f.Time})
		case Arrive:
			j.Arrivals = append(j.Arrivals, TupleFault{f.Node, f.Time})
		case Hold:
			j.HeldMessages = append(j.HeldMessages, HoldFault{f.Node, f.Time, f.D})
		case Offset:
			j.ClockOffsets = append(j.ClockOffsets, OffsetFault{f.Node, f.D})
		case Clock:
			j.Clocks = append(j.Clocks, ClockFault{f.Node, f.Time, int(f.Step)})
		case LostWrite:
			j.LostWrites = append(j.LostWrites, TupleFault{f.Node, f.Time})
		}
	}
	return j
}

// Scenario is the inverse of [Scenario.Faults].
func (j Faults) Scenario() Scenario {
	var list []Fault
	for _, l := range j.Late {
		list = append(list, LateBy(l.From, l.To, l.Time, l.Rounds))
	}
	for _, o := range j.Omissions {
		list = append(list, Omit(o.From, o.To, o.Time))
	}
	for _, t := range j.Twice {
		list = append(list, TwiceBy(t.From, t.To, t.Time, t.Rounds))
	}
	for _, c := range j.Crashes {
		list = append(list, CrashAt(c.Node, c.Time))
	}
	for _, o := range j.Outages {
		list = append(list, OutageOf(o.Node, o.From, o.Until))
	}
	for _, in := range j.Inputs {
		list = append(list, Choose(in.Tuple, in.Clause, in.Time))
	}
	for _, d := range j.Declared {
		list = append(list, Declare(d.Tuple, d.Time))
	}
	for _, p := range j.Pauses {
		pause := PauseOf(p.Node, p.From, p.Until)
		pause.Unsent = p.Unsent
		list = append(list, pause)
	}
	for _, m := range j.LostMessages {
		list = append(list, LoseMessage(m.Tuple, m.Time))
	}
	for _, m := range j.Arrivals {
		list = append(list, ArriveAt(m.Tuple, m.Time))
	}
	for _, m := range j.HeldMessages {
		list = append(list, HoldMessage(m.Message, m.Time, m.Rounds))
	}
	for _, o := range j.ClockOffsets {
		list = append(list, ClockOffset(o.Node, o.Ticks))
	}
	for _, c := range j.Clocks {
		list = append(list, ClockStep(c.Node, c.Time, int8(c.Step)))
	}
	for _, w := range j.LostWrites {
		list = append(list, loseWrite(w.Tuple, w.Time))
	}
	return NewScenario(list...)
}
