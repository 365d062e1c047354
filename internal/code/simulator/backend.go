package simulator

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/wasm"
	"molly/internal/code/live/workload"
	"molly/internal/code/simulator/disk"
	"molly/internal/code/simulator/kernel"
	"molly/internal/code/simulator/network"
)

// backend is one run. It implements live.Simulator.
type backend struct {
	*Simulator
	ctx    context.Context
	config live.Config
	trace  *live.Trace
	record func(live.Event) int

	net        *network.Network // it also has the clock
	hosts      []*host
	processes  []*process // running, oldest first
	outputs    []live.Output
	properties *properties
	booted     bool
	faulted    bool // a fault has begun
	work       uint64

	outOfMemory bool

	missing      []missingFeature // in the order of the first requests
	exitSuspects []string         // of the latest exit
}

type host struct {
	index   int
	disk    *disk.Disk
	linux   *kernel.Host // nil if all modules have version 1
	log     live.Tail
	servers []*process // by entry of the cluster file; nil if not running
	client  *process

	up, paused bool
	offset     time.Duration // of the wall clock, without faults
	skew       time.Duration
	slow, full *live.Input // the active faults of the disk, or nil
	watched    bool        // a fault waits for a disk operation
	slowed     bool        // a fault waits for a reply that overtakes a sync
	slowedAt   disk.Mark
	refused    time.Duration // when the disk was last full
}

// Open is a live.Opener.
func (s *Simulator) Open(ctx context.Context, c live.Config) (live.Backend, error) {
	return &backend{Simulator: s, ctx: ctx, config: c}, nil
}

// Customize implements live.Customizer.
func (b *backend) Customize(w *workload.Workload) (*workload.Workload, error) {
	return b.file.Customize(b.ctx, w)
}

// Boot implements live.Simulator.
func (b *backend) Boot(t *live.Trace, record func(live.Event) int) (err error) {
	b.trace, b.record, b.net = t, record, network.New(b.config, record, &t.Stats)
	if b.properties, err = newProperties(b); err != nil {
		return err
	}
	for i, m := range b.members {
		for name, port := range m.Port {
			b.net.Ports[port] = network.Port{Host: i, Name: name}
		}
		// Programs that seed a generator from the clock must not all get the same numbers.
		h := &host{index: i, up: true, servers: make([]*process, len(b.file.Servers))}
		h.offset = time.Duration(b.random(i).Int64N(int64(time.Millisecond)))
		h.disk, h.linux = b.newDisk(h)
		h.disk.Strict = b.config.StrictDisk
		h.disk.OnFull = func() { b.refuseSpace(h) }
		h.disk.OnFailedWrite = func(text string) { b.note(h, text) }
		b.hosts = append(b.hosts, h)
	}
	if err = b.launchAll(); err != nil {
		return cmp.Or(context.Cause(b.ctx), err)
	}
	b.booted = true
	return nil
}

// valueFinder returns a function that lists the workload's values in some data.
func (b *backend) valueFinder() func(data []byte) []int {
	if b.config.Revision < 2 { // a replay compares the text of each event
		return func(data []byte) (values []int) {
			for _, id := range workload.Taints(data) {
				values = append(values, workload.Value(id))
			}
			return values
		}
	}
	written := live.Values(b.trace.Inputs)
	return func(data []byte) []int {
		return slices.DeleteFunc(workload.Values(data), func(value int) bool { return !written[value] })
	}
}

func (b *backend) random(node int) *rand.Rand {
	return rand.New(rand.NewPCG(b.config.Seed^uint64(node+1)<<40, uint64(b.Now())))
}

func (b *backend) newDisk(h *host) (*disk.Disk, *kernel.Host) {
	d := disk.New(func() time.Time { return wasm.Epoch.Add(b.Now() + h.offset + h.skew) })
	for _, program := range b.programs {
		d.Sparse = d.Sparse || program.UsesLinux()
	}
	d.Lenient = !d.Sparse || b.config.Revision == 0
	var hosts strings.Builder
	for i := range b.members {
		fmt.Fprintln(&hosts, network.HostAddress(i).IP(), b.config.Name(i))
	}
	d.Install("/etc/hosts", "127.0.0.1 localhost\n"+hosts.String())
	d.Install("/etc/nsswitch.conf", "hosts: files\n")
	d.Install("/tmp/", "")
	d.Install(dataDir+"/", "")
	if !d.Sparse {
		return d, nil
	}
	return d, kernel.NewHost(d)
}

// Inject implements live.Simulator.
func (b *backend) Inject(f *live.Input, begins bool, active []*live.Input) {
	b.faulted = true
	b.net.SetFaults(slices.Clone(active))
	for _, h := range b.hosts {
		h.slow, h.full, h.skew = nil, nil, 0
		off := false
		for _, other := range active {
			if slices.Contains(other.Targets(b.config), h.index) {
				switch other.Fault {
				case live.SlowDisk:
					h.slow = other
				case live.DiskFull:
					h.full = other
				}
				h.skew += other.Offset
				off = off || other.CutsPower()
			}
		}
		h.disk.Full = h.full != nil
		if f.CutsPower() && slices.Contains(f.Targets(b.config), h.index) {
			b.net.SetPower(h.index, !off)
			if begins {
				b.Kill(h.index)
				h.disk.ValuesIn = b.valueFinder()
				for _, loss := range h.disk.PowerFail(b.config.Seed ^ uint64(f.ID)<<32 ^ uint64(h.index)<<56) {
					b.note(h, loss)
				}
			}
		}
	}
}

// WatchDisk implements live.Simulator.
func (b *backend) WatchDisk(node int, on, slowed bool) {
	h := b.hosts[node]
	if !h.slowed {
		h.slowedAt = h.disk.Mark()
	}
	h.watched, h.slowed = on, slowed
}

// Unsynced implements live.Simulator.
func (b *backend) Unsynced(node int) bool {
	h := b.hosts[node]
	return h.disk.UnsyncedSince(h.slowedAt)
}

// refuseSpace records that a disk has had no room, because of a fault or of its capacity.
func (b *backend) refuseSpace(h *host) {
	h.refused = b.Now()
	if h.full != nil {
		b.trace.Stats.AddEffect(h.full)
	}
}

func (b *backend) note(h *host, text string) {
	b.record(live.Event{Kind: live.Note, Node: b.config.Name(h.index), Text: text})
}

func (b *backend) Start(node int) error {
	h := b.hosts[node]
	h.up = true
	if err := b.launchServers(h); err != nil {
		return err
	}
	return b.launchClient(h)
}

func (b *backend) Kill(node int) {
	h := b.hosts[node]
	for _, p := range slices.Clone(b.processes) {
		if p.host == h {
			b.end(p)
		}
	}
	h.up, h.paused = false, false
	b.properties.setRunning(node, false)
	b.outputs = slices.DeleteFunc(b.outputs, func(out live.Output) bool { return out.Node == node })
}

func (b *backend) Pause(node int, paused bool) error {
	b.hosts[node].paused = paused
	return nil
}

func (b *backend) Send(node int, line []byte) error {
	if client := b.hosts[node].client; client != nil {
		return client.Send(line)
	}
	// Without a client there are no operations, and this is init.
	if e, err := live.ParseEnvelope(line); err == nil && b.file.Client == "" && !b.standalone {
		body := fmt.Appendf(nil, `{"type":"init_ok","in_reply_to":%s}`, live.ParseHead(e.Body).ID)
		reply := live.Envelope{Src: e.Dest, Dest: e.Src, Body: body}.Line()
		b.emit(live.Output{Node: node, Kind: live.Stdout, Data: reply})
	}
	return nil
}

func (b *backend) emit(out live.Output) { b.outputs = append(b.outputs, out) }

func (b *backend) Next(deadline time.Duration) (out live.Output, ok bool) {
	b.advance(deadline, func() bool { return len(b.outputs) > 0 })
	if len(b.outputs) == 0 {
		return out, false
	}
	out, b.outputs = b.outputs[0], b.outputs[1:]
	return out, true
}

// advance runs the network and the processes until a time, or until done holds or the run has ended.
func (b *backend) advance(deadline time.Duration, done func() bool) {
	for !done() && b.ctx.Err() == nil && b.trace.Violation == nil && b.trace.Gap == "" {
		var next *process
		at := min(deadline, b.net.Timers.Next())
		for _, p := range b.processes {
			if due := p.Due(); due < at && !(p.host.paused && p.role == server) {
				next, at = p, due
			}
		}
		b.net.Now = max(b.net.Now, at)
		switch {
		case next != nil:
			b.step(next)
		case at == deadline:
			return
		default:
			b.net.Timers.Fire()
		}
		if b.trace.Stats.Messages > b.config.MaxMessages {
			b.trace.Gap = fmt.Sprintf("the servers flood the network: the run exceeds --max-messages %d",
				b.config.MaxMessages)
		}
	}
}

func (b *backend) Now() time.Duration     { return b.net.Now }
func (b *backend) Stderr(node int) string { return b.hosts[node].log.String() }

// Work implements live.WorkMeter.
func (b *backend) Work() uint64 { return b.work }

// OutOfMemory implements live.MemoryUser.
func (b *backend) OutOfMemory() bool { return b.outOfMemory }

// Finish implements live.Simulator.
func (b *backend) Finish() {
	for _, p := range b.processes {
		p.checkMappings()
	}
	b.properties.finish()
	b.finishFeatures()
}

func (b *backend) Close() {
	for _, p := range b.processes {
		p.Close()
	}
}
