package live

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"molly/internal/live/workload"
)

// The kinds of faults.
const (
	Partition = "partition" // drops messages between From and To, in both directions
	Cut       = "cut"       // drops messages from From to To
	Loss      = "loss"      // drops some messages
	Delay     = "delay"     // delays and reorders messages
	Duplicate = "duplicate" // delivers some messages twice
	Pause     = "pause"     // suspends Node
	Kill      = "kill"      // kills Node, and restarts it when the fault ends
	Crash     = "crash"     // kills Node permanently; only lineage-driven search injects it
)

// Faults lists the kinds of faults of a Plan.
var Faults = []string{Partition, Cut, Loss, Delay, Duplicate, Pause, Kill}

// Input is a client operation or a fault. A fault includes its recovery, so that minimization
// cannot separate the two.
type Input struct {
	ID int           `json:"id"` // positive, and stable under minimization
	At time.Duration `json:"at"`

	Op     *workload.Op `json:"op,omitempty"`
	Client int          `json:"client,omitempty"`
	Node   int          `json:"node,omitempty"`

	Fault string        `json:"fault,omitempty"`
	Until time.Duration `json:"until,omitempty"`
	From  []int         `json:"from,omitempty"`
	To    []int         `json:"to,omitempty"`
}

// Describe formats the input with the node names of a configuration.
func (in Input) Describe(c Config) string {
	names := func(nodes []int) string {
		var list []string
		for _, n := range nodes {
			list = append(list, c.Name(n))
		}
		return strings.Join(list, " ")
	}
	switch in.Fault {
	case "":
		return c.Name(in.Node) + ": " + in.Op.String()
	case Partition:
		return "partition " + names(in.From) + " | " + names(in.To)
	case Cut:
		return "cut " + names(in.From) + " → " + names(in.To)
	case Pause, Kill, Crash:
		return in.Fault + " " + c.Name(in.Node)
	case Duplicate:
		return "message duplication"
	}
	return "message " + in.Fault
}

func (in Input) cuts(from, to int) bool {
	return slices.Contains(in.From, from) && slices.Contains(in.To, to) ||
		in.Fault == Partition && slices.Contains(in.From, to) && slices.Contains(in.To, from)
}

func (in Input) validate(c Config) error {
	for _, n := range slices.Concat(in.From, in.To, []int{in.Node}) {
		if n < 0 || n >= c.Nodes {
			return fmt.Errorf("unknown node %d", n)
		}
	}
	switch {
	case in.ID < 1 || in.At < 0:
		return errors.New("an input needs a positive ID and a time that is not negative")
	case in.Client < 0 || in.Client >= c.Clients:
		return fmt.Errorf("unknown client %d", in.Client)
	case (in.Op == nil) == (in.Fault == ""):
		return errors.New(`an input needs either "op" or "fault"`)
	case in.Op != nil:
		return workload.Find(c.Workload).Validate(*in.Op)
	case in.Fault == Crash:
		return nil
	case in.Until <= in.At:
		return errors.New("a fault must end after it begins")
	}
	return OneOf("fault", in.Fault, Faults)
}

// SortInputs orders inputs by time.
func SortInputs(inputs []Input) {
	slices.SortStableFunc(inputs, func(a, b Input) int { return cmp.Compare(a.At, b.At) })
}

// ByID indexes inputs.
func ByID(inputs []Input) map[int]*Input {
	index := make(map[int]*Input, len(inputs))
	for i := range inputs {
		index[inputs[i].ID] = &inputs[i]
	}
	return index
}
