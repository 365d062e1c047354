package live

import (
	"errors"
	"math/rand/v2"
	"slices"
	"time"
)

// The disk operations at which a fault can be aimed.
const (
	DiskWrite    = "write"
	DiskSync     = "sync" // the completion of an fsync or of a synchronous write
	DiskCreate   = "creation"
	DiskTruncate = "change of size"
	DiskRename   = "rename"
	DiskRemove   = "removal"
)

// diskOperations has the operations that an Aim waits for, by its class.
var diskOperations = map[string][]string{
	"write":    {DiskWrite},
	"sync":     {DiskSync},
	"metadata": {DiskCreate, DiskTruncate, DiskRename, DiskRemove},
}

// aimAtReply is the class of an Aim that waits until a client has the reply to an update while most
// targets of the fault have unsynced changes. Their syncs are slow meanwhile, so that a message that
// was sent ahead of its sync has the time to take effect.
const aimAtReply = "reply"

// Aim delays a kill or a power failure until a server of its Node is about to change the disk.
// A fault at a random time would almost never fall between two operations. The fault begins in any
// case when half of its time has passed.
type Aim struct {
	// Class is the class of operations to wait for, "" for all, or aimAtReply.
	Class string `json:"class,omitempty"`
	// Skip is the number of operations, from the first of that class on, that still take effect.
	Skip int `json:"skip,omitempty"`
}

// AimDeadline returns when an aimed fault begins if it has not found its operation.
func (in Input) AimDeadline() time.Duration { return (in.At + in.Until) / 2 }

func drawAim(r *rand.Rand) *Aim {
	classes := []string{"", "sync", "sync", "metadata"}
	return &Aim{Class: classes[r.IntN(len(classes))], Skip: r.IntN(1 << r.IntN(4))}
}

func (a *Aim) validate(in Input, c Config) error {
	if !c.Simulate || !in.Restarts() {
		return errors.New("only a kill or a power failure in the simulator can be aimed")
	}
	if a.Skip < 0 || (a.Class != "" && a.Class != aimAtReply && diskOperations[a.Class] == nil) {
		return errors.New("invalid aim: expected the class write, sync, metadata or reply, " +
			"and a skip that is not negative")
	}
	return nil
}

// An ambush is an aimed fault that has not begun.
type ambush struct {
	fault *Input
	Aim   // what it still waits for
}

// aim makes a fault wait for its disk operation.
func (r *run) aim(in *Input) {
	a := &ambush{in, *in.Aim}
	r.ambushes = append(r.ambushes, a)
	r.watchDisks(a)
	r.timers.At(r.origin+in.AimDeadline(), func() {
		if r.disarm(a) {
			r.beginFault(in)
		}
	})
}

// disarm reports whether the ambush was still waiting.
func (r *run) disarm(a *ambush) bool {
	i := slices.Index(r.ambushes, a)
	if i < 0 {
		return false
	}
	r.ambushes = slices.Delete(r.ambushes, i, i+1)
	r.watchDisks(a)
	return true
}

// watchDisks informs the simulator that an ambush has been added or removed.
func (r *run) watchDisks(changed *ambush) {
	for _, node := range changed.fault.Targets(r.Config) {
		var watched, slowed bool
		for _, a := range r.ambushes {
			watched = watched || (a.Class != aimAtReply && a.fault.Node == node)
			slowed = slowed || (a.Class == aimAtReply && slices.Contains(a.fault.Targets(r.Config), node))
		}
		r.backend.(Simulator).WatchDisk(node, watched, slowed)
	}
}

// afterUpdate begins the faults that wait for the reply to an update.
func (r *run) afterUpdate() {
	for _, a := range slices.Clone(r.ambushes) {
		if a.Class != aimAtReply {
			continue
		}
		targets := a.fault.Targets(r.Config)
		synced := slices.DeleteFunc(slices.Clone(targets), r.backend.(Simulator).Unsynced)
		if 2*len(synced) < len(targets) {
			r.disarm(a)
			r.after(time.Nanosecond, func() { r.beginFault(a.fault) })
		}
	}
}

// beforeDisk begins the faults that wait for an operation which a node has started.
func (r *run) beforeDisk(node int, operation string) {
	for _, a := range slices.Clone(r.ambushes) {
		if a.fault.Node != node || (a.Class != "" && !slices.Contains(diskOperations[a.Class], operation)) {
			continue
		}
		a.Class = ""
		a.Skip--
		if a.Skip >= 0 {
			continue
		}
		r.disarm(a)
		// The process has already run at this instant. A replay of a script, which begins a fault
		// before anything else of its instant, must let it do so too.
		r.after(time.Nanosecond, func() {
			r.beginFault(a.fault)
			r.record(Event{Kind: Note, Node: r.names[node], Text: "stopped before it completed a " + operation})
		})
	}
}
