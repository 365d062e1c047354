package live

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"molly/internal/code/live/option"
	"molly/internal/code/live/workload"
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

// The kinds of faults that only the simulator has.
const (
	Reset    = "reset"     // resets some connections that carry data
	Power    = "power"     // is Kill, but Node also loses unsynced writes and sends no FIN
	KillAll  = "kill-all"  // is Kill for all nodes at once
	PowerAll = "power-all" // is Power for all nodes at once
	SlowDisk = "slow-disk" // delays the syncs of Node
	DiskFull = "disk-full" // fails the allocations of Node with ENOSPC
	Clock    = "clock"     // moves the wall clock of Node by Offset
)

// faultLayers groups the kinds of faults by what they affect. Faults of different layers may overlap.
var faultLayers = [][]string{
	{Partition, Cut, Loss, Delay, Duplicate, Reset},
	{Pause, Kill, Power, KillAll, PowerAll},
	{SlowDisk, DiskFull, Clock},
}

// SimulatedFaults lists the kinds of faults of the simulator.
var SimulatedFaults = slices.Concat(faultLayers...)

// Faults lists the kinds of faults that every Maelstrom program supports.
var Faults = []string{Partition, Cut, Loss, Delay, Duplicate, Pause, Kill}

// Input is a client operation or a fault. A fault includes its recovery, so that minimization
// cannot separate the two.
type Input struct {
	ID int           `json:"id"` // positive, and stable under minimization
	At time.Duration `json:"at"`

	Op     *workload.Op `json:"op,omitempty"`
	Client int          `json:"client,omitempty"`
	Node   int          `json:"node,omitempty"`

	Fault  string        `json:"fault,omitempty"`
	Until  time.Duration `json:"until,omitempty"`
	From   []int         `json:"from,omitempty"`
	To     []int         `json:"to,omitempty"`
	Offset time.Duration `json:"offset,omitempty"`
	Aim    *Aim          `json:"aim,omitempty"`
}

// Targets returns the nodes that a fault strikes, or nil for a fault of the network.
func (in Input) Targets(c Config) (nodes []int) {
	switch {
	case in.Fault == KillAll || in.Fault == PowerAll:
		for n := range c.Nodes {
			nodes = append(nodes, n)
		}
	case in.Op == nil && !in.AffectsNetwork() && !in.isExternal():
		nodes = []int{in.Node}
	}
	return nodes
}

// AffectsNetwork reports whether the input is a fault of the links between nodes.
func (in Input) AffectsNetwork() bool { return slices.Contains(faultLayers[0], in.Fault) }

// CutsPower reports whether the targets of a fault lose their unsynced writes.
func (in Input) CutsPower() bool { return in.Fault == Power || in.Fault == PowerAll }

// Restarts reports whether a fault stops its targets, and starts them again when it ends.
func (in Input) Restarts() bool { return in.CutsPower() || in.Fault == Kill || in.Fault == KillAll }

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
	case Power:
		return "power failure at " + c.Name(in.Node)
	case KillAll:
		return "kill all nodes"
	case PowerAll:
		return "power failure at all nodes"
	case SlowDisk:
		return "slow disk at " + c.Name(in.Node)
	case DiskFull:
		return "full disk at " + c.Name(in.Node)
	case Clock:
		return fmt.Sprintf("clock skew of %+.3fs at %s", in.Offset.Seconds(), c.Name(in.Node))
	case Reset:
		return "connection resets"
	case Duplicate:
		return "message duplication"
	case ServiceLoss:
		return "loss of service messages"
	case ServiceDelay:
		return "delay of service messages"
	case ReplyLoss:
		return "loss of replies to clients"
	}
	return "message " + in.Fault
}

// Cuts reports whether a fault interrupts the link from one node to another.
func (in Input) Cuts(from, to int) bool {
	return (slices.Contains(in.From, from) && slices.Contains(in.To, to)) ||
		(in.Fault == Partition && slices.Contains(in.From, to) && slices.Contains(in.To, from))
}

func (in Input) validate(c Config) error {
	for _, n := range slices.Concat(in.From, in.To, []int{in.Node}) {
		if n < 0 || n >= c.Nodes {
			return fmt.Errorf("unknown node %d", n)
		}
	}
	if in.Aim != nil {
		if err := in.Aim.validate(in, c); err != nil {
			return err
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
	case slices.Contains(c.ExternalFaults(), in.Fault):
		return nil
	case c.Simulate:
		return checkFault(in.Fault, SimulatedFaults)
	}
	return checkFault(in.Fault, Faults)
}

// SortInputs orders inputs by time.
func SortInputs(inputs []Input) {
	slices.SortStableFunc(inputs, func(a, b Input) int { return cmp.Compare(a.At, b.At) })
}

// Values returns the workload values in the operations.
func Values(inputs []Input) map[int]bool {
	values := map[int]bool{}
	for _, in := range inputs {
		for _, value := range workload.Values(encode(in.Op)) {
			values[value] = true
		}
	}
	return values
}

// ByID indexes inputs.
func ByID(inputs []Input) map[int]*Input {
	index := make(map[int]*Input, len(inputs))
	for i := range inputs {
		index[inputs[i].ID] = &inputs[i]
	}
	return index
}

func checkFault(fault string, allowed []string) error {
	if slices.Contains(allowed, fault) {
		return nil
	}
	return fmt.Errorf("fault %s", option.Unlisted(fault, allowed))
}
