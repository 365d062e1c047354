package simulator

import (
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/wasm"
	"molly/internal/code/simulator/disk"
	"molly/internal/code/simulator/kernel"
)

// connect gives a process the operating system that its module expects.
func (p *process) connect(program *wasm.Program, spec *wasm.Process) {
	b, h := p.backend, p.host
	storage, linux := h.disk, h.linux
	if p.role == client {
		storage, linux = b.newDisk(h)
	}
	reports := &live.Lines{Node: h.index, Kind: live.Stderr, Emit: b.properties.read}
	if !program.UsesLinux() {
		devices := map[string]io.Writer{"/dev/null": io.Discard, propertyDevice: reports}
		spec.Kernel, spec.Files = p, &disk.FS{Disk: storage, Devices: devices}
		return
	}
	p.linux = linux.Start(kernel.Config{
		Hostname: b.config.Name(h.index), Executable: spec.Args[0], Sockets: p.sockets, Properties: reports,
		Wake: func() { p.Wake() }, SyncDelay: p.syncDelay, BeforeDisk: p.beforeDisk,
		Unsupported: p.unsupportedReporter(spec.Stderr),
	})
	spec.Linux = p.linux
	if b.config.Revision > 0 {
		spec.MaxSpin = time.Second
	}
	// Garbage collection is slow in WebAssembly. A variable of the cluster file comes later, and wins.
	spec.Env = slices.Insert(spec.Env, 0, "GOGC=400")
	if p.role == server {
		spec.Preemption = preemption(b.config.Seed)
	}
}

// preemption returns wasm.Process.Preemption for a run. A narrow race needs frequent stalls, but
// they would keep a busy server from reaching other states.
func preemption(seed uint64) int {
	means := []int{0, 512, 64, 16}
	return means[rand.New(rand.NewPCG(seed, 1)).IntN(len(means))]
}

func (p *process) beforeDisk(operation string) {
	if p.host.watched && p.role == server {
		p.backend.emit(live.Output{Node: p.host.index, Kind: live.DiskAccess, Data: []byte(operation)})
	}
}

// checkMappings reports a store that would have crashed a server on Linux.
func (p *process) checkMappings() {
	b := p.backend
	if p.linux == nil || p.role != server || b.trace.Violation != nil {
		return
	}
	if fault := p.linux.Fault(); fault != "" {
		text := b.config.Name(p.host.index) + " would have received " + fault
		signal, _, _ := strings.Cut(fault, ":")
		b.trace.Violation = &live.Violation{Kind: live.NodeExit, Text: text, Exit: &live.Exit{Status: signal}}
	}
}
