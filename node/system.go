package node

import (
	"context"
	"encoding/json"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"time"

	"molly/history"
)

// System describes the system under test: its nodes and their invariants.
type System struct {
	Name  string   // the target's name, such as "raft" or "delivery/ack"
	Nodes []string // unique node names; their order numbers the nodes
	// New creates a node that has not started. A node that is an io.Closer is closed when its world
	// is reset or closed.
	New   func(i int) Node
	Order Order
	// Oracle creates the invariant checker for one execution. If it is nil, only panics are
	// detected.
	Oracle func() Oracle
	// Worlds limits the number of concurrent executions; 0 means no limit.
	Worlds int
	// Setup lists the initial actions of every execution, usually a start for each node.
	Setup []Action
	// Decode parses an edited message or timer body. If it is nil, bodies cannot be edited.
	Decode func(kind string, body json.RawMessage) (any, error)
	// Commute reports whether two items for the same node are independent: handling them in either
	// order gives the same state and outputs, and neither cancels the other. If it is nil, none
	// are. Partial-order reduction relies on it.
	Commute func(a, b *Item) bool

	// Model specifies the client operations in Effect.Ops. The default is history.Register.
	Model *history.Model
	// Rounds is the length of the fair schedule of Stabilize. The default is DefaultRounds.
	Rounds int
	// StepLimit is how long Watch waits for a step. The default is DefaultStepLimit; a negative
	// value disables the limit.
	StepLimit time.Duration
	// Remote marks nodes that run in other processes. Their steps are slow and they may share
	// files, so by default searches use smaller budgets and run one execution at a time.
	Remote bool
	// Reload, if set, ends the processes that are kept for reuse, so that the next execution runs the
	// nodes' current code.
	Reload func()
	// Jobs overrides the default number of concurrent executions.
	Jobs int

	// Goal is the default stopping condition of a timed simulation, or nil.
	Goal *Goal
	// Stagger has, by node, the longest random delay of its start in a timed simulation.
	Stagger []time.Duration
	// TimedOrder can restrict timed simulations to FIFO links, as over TCP, although Order is Any.
	TimedOrder Order

	watchdog *watchdog
	ctx      context.Context // of the innermost Watch, or nil
}

// Parallelism returns how many executions a search should run concurrently.
func (s *System) Parallelism() int {
	n := runtime.GOMAXPROCS(0)
	if s.Jobs > 0 {
		n = s.Jobs
	} else if s.Remote {
		n = 1
	}
	if s.Worlds > 0 {
		n = min(n, s.Worlds)
	}
	return n
}

// Index returns the number of the named node. The error lists the valid names.
func (s *System) Index(name string) (int, error) {
	i := slices.Index(s.Nodes, name)
	if i < 0 {
		return 0, fmt.Errorf("unknown node %.80q; the nodes are %s", name, strings.Join(s.Nodes, ", "))
	}
	return i, nil
}

// Order is the delivery order of the messages on a link.
type Order int

// The delivery orders. Messages on different links can always be reordered.
const (
	Any  Order = iota // any pending message can be delivered
	FIFO              // only the oldest on each link
)

func (o Order) String() string {
	if o == FIFO {
		return "fifo"
	}
	return "any"
}

// Oracle is an invariant checker for one execution. It sees every event in order, so it can check
// only the node that took the step and can keep history.
type Oracle interface {
	// Check returns the violation after an event, or nil.
	Check(w *World, e *Event) *Violation
}

// Causal is an invariant checker whose verdict can be independent of the order of concurrent
// events. That is true of properties of one node's history, or of what several nodes ever did, but
// not of properties of several nodes' simultaneous states.
type Causal interface {
	Oracle
	// Causal reports whether the verdict is order-independent, given these external events.
	Causal(externals []Action) bool
}

// Violation reports a violated invariant.
type Violation struct {
	// Fingerprint identifies the bug across executions, so it must omit execution-specific numbers.
	Fingerprint string `json:"fingerprint"`
	Text        string `json:"text"`            // a human-readable description
	Nodes       []int  `json:"nodes,omitempty"` // the nodes whose states show the violation
}

// Summary returns the first line of the text. Later lines may hold the output of a process.
func (v Violation) Summary() string {
	line, _, _ := strings.Cut(v.Text, "\n")
	return line
}
