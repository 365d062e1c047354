package viz

import (
	"fmt"
	"strconv"
	"strings"

	"molly/internal/base/numeral"
)

// Trace is the part of an execution that a space-time diagram shows.
type Trace struct {
	Title string   // the heading, which may be empty or have several lines
	Nodes []string // one column each, in this order
	// Outside marks the columns that are not nodes of the system. Messages to or from them never
	// arrive.
	Outside map[string]bool
	// First and Last are the first and the last time that are drawn.
	First, Last int
	Messages    []Message
	Crashes     []Crash
	Outages     []Outage
	Inputs      []Input
	Bands       []Band
	Marks       []Mark
	Outcomes    []Outcome // from top to bottom, below the last time
	// Quiet, if not 0, is the longest run of rounds without events that is drawn in full. A longer
	// run is collapsed to one line.
	Quiet int
	// Faults lists the faults of the execution, in order. A diagram names those that it does not
	// show.
	Faults []Fault
	// Changes are marked on the lifelines. The text diagram omits them.
	Changes []Change
	// Pauses are the intervals in which a node takes no step but keeps its state.
	Pauses []Outage
	// TimeLabels replace the numbers on the time axis. The text diagram ignores them.
	TimeLabels map[int]string
	// Omitted and OmittedNodes count the messages and nodes that were left out. Unfinished is set
	// if the run continues after Last.
	Omitted, OmittedNodes int
	Unfinished            bool
	// Folds summarize steps that are not drawn one by one. They are in order of time.
	Folds []Fold
}

// Fold is a caption that stands for the steps of some consecutive times.
type Fold struct {
	// First and Last are the times of the first and the last folded step. Those of these times that
	// have no drawn event share one row.
	First, Last int
	// Text describes the steps, such as "a and b replicate entries 1 to 3". A diagram adds the
	// times and the number of messages.
	Text     string
	Messages int // the number of folded messages, which are not in Trace.Messages
}

// Caption describes a fold with its times and its number of messages.
func (f Fold) Caption() string {
	times := fmt.Sprintf("times %d–%d", f.First, f.Last)
	if f.First == f.Last {
		times = fmt.Sprint("time ", f.First)
	}
	var parts []string
	if f.Text != "" {
		parts = append(parts, f.Text)
	}
	if f.Messages > 0 {
		parts = append(parts, numeral.Count(f.Messages, "message"))
	}
	return strings.TrimSuffix(times+": "+strings.Join(parts, "; "), ": ")
}

// Change is a change of a node's state.
type Change struct {
	Node string
	Time int
	Kind ChangeKind
	Text string
	// Relation and Tuple identify the changed tuple in Dedalus, whatever its Text. They can be "".
	Relation, Tuple string
	// Violating highlights state that violates the invariant.
	Violating bool
}

// ChangeKind is the direction of a Change.
type ChangeKind uint8

// The kinds of changes.
const (
	Added ChangeKind = iota
	Removed
	Missing // the invariant requires state that the node lacks
	Note    // a remark about the event, not a change
	Held    // state that a blocked rule reads
	Blocked // a rule that does not fire, with the reason
)

// Fault is a fault of the execution. Text is its notation, such as O(a,b,1).
type Fault struct {
	Text  string
	Time  int    // the time of its first effect
	Place string // the node of a crash or an outage; otherwise ""
	Crash bool
}

// Message is a message from one node to another, or to itself.
type Message struct {
	Label    string
	Detail   string // the payload, such as the arguments
	From, To string // nodes of the trace
	Relation string // in the program, whatever its Label; or ""
	Tuple    string // the Dedalus tuple without a time, or ""
	Sent     int
	// Arrives is the arrival time, or the intended arrival time of a lost message.
	Arrives int
	// Late is the delay in rounds. Copy marks a duplicate, which is a separate Message.
	Late   int
	Copy   bool
	Lost   bool
	Ending Ending // of a lost message
	// Cause is the notation of the faults that lose or delay the message.
	Cause string
	// Faint marks a message that is irrelevant to the diagram's subject.
	Faint bool
	// Brief is the part of Detail that every label shows.
	Brief string
	// Resent counts the later transmissions that this message stands for. They had the same fate.
	Resent int
}

// Ending is the point at which a lost message disappears.
type Ending uint8

const (
	OnItsWay   Ending = iota // in transit
	AtReceiver               // at Arrives: the receiver is down
	AfterEnd                 // never: the run ends before Arrives
)

// Crash is a permanent failure of a node. Messages that it sends at Time or later are lost.
type Crash struct {
	Node string
	Time int
}

// Outage is an interval in which a node is down. It restarts at Until.
type Outage struct {
	Node        string
	From, Until int
}

// Input is an optional input that occurs in this execution.
type Input struct {
	Node     string // "" if it is not located at a node
	Time     int
	Text     string
	Relation string // in the program, or ""
	// Fault marks a fault at the node, such as a clock change, instead of an input.
	Fault bool
}

// Band shades the lanes that span some nodes, for an interval in which the messages between them
// are lost.
type Band struct {
	Nodes       []string
	First, Last int
	Text        string // may be empty
}

// Mark highlights a time, at one node or at all nodes.
type Mark struct {
	Node string // "" for all nodes
	Time int
	Text string
}

// Outcome is a row of results below the diagram, such as the tuples of post.
type Outcome struct {
	Name  string
	Cells []Cell
}

// Cell is an entry of an outcome, shown under its node if it has one.
type Cell struct {
	Node    string // or ""
	Text    string
	Tuple   string // the Dedalus tuple with its time, or ""
	Missing bool   // it violates the invariant: a required tuple is absent, or a forbidden one is present
	Time    int    // the round of a forbidden tuple; 0 for a tuple at the end of the run
}

// Label returns the text of a cell with its time, if it has one.
func (c Cell) Label() string {
	if c.Time == 0 {
		return c.Text
	}
	return c.Text + " at time " + strconv.Itoa(c.Time)
}
