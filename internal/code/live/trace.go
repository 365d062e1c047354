package live

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"molly/node"
)

// Trace is a recorded run.
type Trace struct {
	Config    Config     `json:"config"`
	Violation *Violation `json:"violation,omitempty"`
	// Gap is the reason why a run without a violation is not a pass.
	Gap string `json:"gap,omitempty"`
	// Truncated reports that later messages and log lines were not recorded, to bound memory.
	Truncated bool `json:"truncated,omitempty"`
	// Expected marks a known violation, which a replay must reproduce.
	Expected bool   `json:"expected,omitempty"`
	Rates    []Rate `json:"rates,omitempty"` // best first
	// Accepted counts the findings of each kind in Config.Accept.
	Accepted map[string]int `json:"accepted,omitempty"`

	Inputs []Input `json:"-"`
	Events []Event `json:"-"`
	Stats  Stats   `json:"-"`
	// Stall has the violation that Gap becomes if other runs confirm it.
	Stall *Stall `json:"-"`
	// IsPrefix marks the result of Prefix, which lacks the end of a run.
	IsPrefix bool `json:"-"`
	// scheduled has, for each event of an ordered replay, its time on the clock of the script.
	scheduled []time.Duration
}

// Occurred returns the IDs of the inputs that began before the run ended.
func (t *Trace) Occurred() map[int]bool { return occurred(t.Events) }

func occurred(events []Event) map[int]bool {
	ids := map[int]bool{}
	for _, e := range events {
		if e.Kind == Invoke || e.Kind == Begin {
			ids[e.Input] = true
		}
	}
	return ids
}

// ActualInputs returns the inputs with the times at which they occurred, in that order. An operation
// is later than planned if its client was busy.
func (t *Trace) ActualInputs() []Input {
	inputs := slices.Clone(t.Inputs)
	byID := ByID(inputs)
	for _, e := range t.Events {
		switch in := byID[e.Input]; {
		case in == nil:
		case e.Kind == Invoke || e.Kind == Begin:
			in.At = e.At
		case e.Kind == End:
			in.Until = e.At
		}
	}
	SortInputs(inputs)
	return inputs
}

// Violation is a failure of the system under test.
type Violation struct {
	Kind      string   `json:"kind"`
	Text      string   `json:"text"`
	Inputs    []int    `json:"inputs,omitempty"`    // the operations that witness it
	Witnesses []int    `json:"witnesses,omitempty"` // their Invoke events, including final reads
	Nodes     []string `json:"nodes,omitempty"`     // whose final reads are wrong
	// Lost counts the values of a lost-value violation. Traces of earlier releases lack it, and
	// their Nodes cover only the first value.
	Lost int `json:"lost,omitempty"`
	// Key is the affected key, if the witnesses may also use others.
	Key string `json:"key,omitempty"`
	// Property is the violated assertion or condition.
	Property string `json:"property,omitempty"`
	// Exit identifies the crash of a node-exit violation. Traces of earlier releases lack it.
	Exit *Exit `json:"exit,omitempty"`
	// Exited is the node of a node-exit violation. Traces of earlier releases lack it.
	Exited string `json:"exited,omitempty"`
	// Transient marks a failure to converge, which depends on Config.Settle.
	Transient bool `json:"transient,omitempty"`
	// Late marks a violation that arose while Molly waited for Config.Settle.
	Late bool `json:"late,omitempty"`
	// Symptom is the kind of another anomaly of the run, which a stored trace may have as its Kind.
	Symptom string `json:"-"`
}

// Summary returns the first line of the text.
func (v *Violation) Summary() string {
	line, _, _ := strings.Cut(v.Text, "\n")
	return line
}

// Mode is a way to replay a trace.
type Mode string

// The modes.
const (
	Ordered   Mode = "ordered"    // inputs and internal events in the recorded order
	WallClock Mode = "wall-clock" // inputs at their planned times
	Exact     Mode = "exact"      // the same, on a deterministic backend
)

// Rate counts the replays that reproduced a violation.
type Rate struct {
	Mode       Mode `json:"mode"`
	Reproduced int  `json:"reproduced"`
	Replays    int  `json:"replays"`
}

// The kinds of events.
const (
	Ready    = "ready"    // Node has restarted; without Node, all nodes are initialized
	Invoke   = "invoke"   // operation Input, described by Text, is sent to Node; 0 is a final read
	Complete = "complete" // the invocation Ref has the outcome Text and the result Body
	Send     = "send"     // Node sends Body, of type Text, to To; or fault Input duplicates it
	Deliver  = "deliver"  // message Ref reaches Node; fault Input, if any, duplicates it
	Drop     = "drop"     // fault Input drops message Ref; 0 if Node is down
	Log      = "log"      // Node logs a line whose match is Text
	Begin    = "begin"    // fault Input begins
	End      = "end"      // fault Input ends
	Final    = "final"    // a round of final reads begins

	Print = "print" // simulated Node writes the line Text to its log
	State = "state" // simulated Node publishes the state Body
	Note  = "note"  // Text is the effect of a fault on Node, such as a lost write
)

// Event is an entry of a trace. Its kind determines the meaning of the other fields.
type Event struct {
	At    time.Duration   `json:"at"` // since the nodes were initialized
	Kind  string          `json:"kind"`
	Node  string          `json:"node,omitempty"`
	To    string          `json:"to,omitempty"`
	Input int             `json:"input,omitempty"`
	Ref   int             `json:"ref,omitempty"` // the index of an earlier event
	Text  string          `json:"text,omitempty"`
	Body  json.RawMessage `json:"body,omitempty"`
	Error string          `json:"error,omitempty"` // the text of an error reply, in a Complete event
	// Stale marks the Send of an answer that a service has taken from an old version of the key.
	Stale bool `json:"stale,omitempty"`
	// ReplyLost marks the Complete of an operation whose reply ReplyLoss has withheld from the client.
	// In traces of release 0.15.0, the outcome is then unknown.
	ReplyLost bool `json:"reply_lost,omitempty"`
}

// Stats summarizes runs. Final reads do not count as operations.
type Stats struct {
	OK, Failed, Unknown int
	Skipped             int             // operations that were still queued at the end
	Succeeded           map[string]bool // by invoked function
	Served              map[string]bool // by node asked: whether an operation succeeded
	Latencies           []time.Duration // of successful operations
	Stable              []time.Duration // for each value of a set: how long reads could still miss it
	Messages, Dropped   int             // among nodes and services
	Faults              int             // injected
	LastError           string          // the latest error reply or timeout, with the log of its node
	Warning             string          // about legal but suspicious behavior
	Absent              int             // expected events that a replay gave up on
	Duration            time.Duration   // on the backend's clock
	Work                uint64          `json:"-"` // of one run, if its backend is a WorkMeter
	OutOfMemory         bool            `json:"-"` // of one run, if its backend is a MemoryUser

	// Rereading is for how long one run repeated its final reads until the nodes had converged.
	Rereading time.Duration `json:"-"`

	Ineffective     int          `json:",omitempty"` // the Faults that had no effect
	ServiceMessages int          `json:",omitempty"` // the Messages to or from a service
	effective       map[int]bool // in one run: the IDs of the faults that had an effect

	Applied      map[string]bool   `json:",omitempty"` // by kind of injected fault: whether one had an effect
	Restarts     map[string]int    `json:",omitempty"` // by Exit.Reason: the exits that a restart policy excused
	RestartSeeds map[string]uint64 `json:",omitempty"` // by Exit.Reason: the seed of the first run with one
	Serving      int               `json:"-"`          // in one run: the nodes that have completed a final read
	SingleNode   bool              `json:",omitempty"`
	LacksCAS     bool              `json:",omitempty"` // the nodes answered that they do not support cas
	Deviations   map[string]string `json:",omitempty"` // from Maelstrom's protocol: an example of each kind
	Accepted     map[string]int    `json:",omitempty"` // by kind in Config.Accept: the findings

	// Unexercised describes each run of a campaign in which some function never succeeded.
	Unexercised []string `json:",omitempty"`

	Unchecked  bool            `json:",omitempty"` // the workload has no checker
	Coverage   *node.Coverage  `json:",omitempty"` // of the assertions and conditions in a simulation
	Assertions map[string]bool `json:",omitempty"` // by name of those reached: whether one was satisfied
}

// Add accumulates another run.
func (s *Stats) Add(run Stats) {
	s.LastError = cmp.Or(run.LastError, s.LastError)
	s.Warning = cmp.Or(s.Warning, run.Warning)
	s.Stable = append(s.Stable, run.Stable...)
	s.Unexercised = append(s.Unexercised, run.Unexercised...)
	s.OK += run.OK
	s.Failed += run.Failed
	s.Skipped += run.Skipped
	s.Unknown += run.Unknown
	s.Messages += run.Messages
	s.Dropped += run.Dropped
	s.Faults += run.Faults
	s.Ineffective += run.Ineffective
	s.ServiceMessages += run.ServiceMessages
	s.Absent += run.Absent
	s.Duration += run.Duration
	s.Latencies = append(s.Latencies, run.Latencies...)
	if s.Succeeded == nil {
		s.Succeeded, s.Served = map[string]bool{}, map[string]bool{}
	}
	if s.Applied == nil {
		s.Applied, s.Restarts, s.RestartSeeds = map[string]bool{}, map[string]int{}, map[string]uint64{}
	}
	for reason, count := range run.Restarts {
		if seed, known := run.RestartSeeds[reason]; known && s.Restarts[reason] == 0 {
			s.RestartSeeds[reason] = seed
		}
		s.Restarts[reason] += count
	}
	for kind, example := range run.Deviations {
		s.addDeviation(kind, example)
	}
	s.addAccepted(run.Accepted)
	s.SingleNode = s.SingleNode || run.SingleNode
	s.LacksCAS = s.LacksCAS || run.LacksCAS
	union(s.Applied, run.Applied)
	union(s.Served, run.Served)
	union(s.Succeeded, run.Succeeded)
	s.Unchecked = s.Unchecked || run.Unchecked
	if run.Coverage == nil {
		return
	}
	if s.Coverage == nil {
		s.Coverage, s.Assertions = node.NewCoverage(), map[string]bool{}
	}
	s.Coverage.Merge(run.Coverage)
	union(s.Assertions, run.Assertions)
}

func union(into, from map[string]bool) {
	for key, ok := range from {
		into[key] = into[key] || ok
	}
}
