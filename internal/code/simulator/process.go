package simulator

import (
	"hash/crc32"
	"io"
	"slices"
	"strings"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/cluster"
	"molly/internal/code/live/wasm"
	"molly/internal/code/simulator/kernel"
	"molly/internal/code/simulator/network"
)

// A role says how faults and exits affect a process.
type role int

const (
	server  role = iota
	client       // speaks Maelstrom's protocol; its traffic and disk have no faults
	command      // ready or setup; like a client, but it is meant to exit
)

// A process is a running module. It implements wasm.Kernel, for a module of version 1.
type process struct {
	*wasm.Machine
	sockets *network.Stack
	linux   *kernel.Kernel // nil for a module of version 1
	backend *backend
	host    *host
	role    role
	status  string // after it has exited
	log     live.Tail
	entry   *cluster.Server // of a server in the cluster file
	name    string          // of the program

	afterFault bool                     // it has started after a fault began
	refused    map[string]time.Duration // by missing feature: the time of the latest request
}

func (p *process) Ready(fd int32, write bool) bool { return p.sockets.Ready(fd, write) }

func (p *process) Call(call wasm.Call, fd int32, argument int64, buffer []byte) int64 {
	if call == wasm.SyncDelay {
		return int64(p.syncDelay())
	}
	return p.sockets.Call(call, fd, argument, buffer)
}

func (p *process) syncDelay() time.Duration {
	least := time.Millisecond
	if p.host.slow != nil && p.role == server {
		least = 200 * time.Millisecond
		p.backend.trace.Stats.AddEffect(p.host.slow)
	} else if p.host.slowed && p.role == server {
		least = 10 * time.Millisecond
	}
	return least + time.Duration(p.backend.random(p.host.index).Int64N(int64(4*least)))
}

// spawn starts a command of the cluster file. It returns nil if the command has no module.
func (b *backend) spawn(h *host, template string, r role, log io.Writer, env cluster.Env) (*process, error) {
	module, args, err := "", append([]string{"node"}, b.config.Command[min(1, len(b.config.Command)):]...), error(nil)
	if !b.standalone {
		module, args, err = b.resolve(template, b.members[h.index])
	}
	program := b.programs[module]
	if err != nil || program == nil {
		return nil, err
	}
	variables, err := b.members[h.index].Environment(b.file.Env, env)
	if err != nil {
		return nil, err
	}
	p, name := &process{backend: b, host: h, role: r, name: args[0]}, b.config.Name(h.index)
	p.afterFault, p.refused = b.faulted, map[string]time.Duration{}
	p.sockets = b.net.NewStack(h.index, r != server, func() { p.Wake() })
	spec := wasm.Process{
		Args: args, Env: []string{
			"HOSTNAME=" + name, "HOME=" + dataDir, "MOLLY_DATA=" + dataDir,
			"MOLLY_IP=" + network.HostAddress(h.index).IP(),
			"MOLLY_PROPERTIES=" + propertyDevice, "ANTITHESIS_SDK_LOCAL_OUTPUT=" + propertyDevice,
		},
		Seed:  [2]uint64{b.config.Seed, uint64(h.index)<<32 | uint64(crc32.ChecksumIEEE([]byte(template)))},
		Start: b.Now() + h.offset, Stderr: log,
	}
	spec.Env = append(spec.Env, variables...)
	spec.Stderr = io.MultiWriter(log, &p.log)
	if r != client && !b.standalone {
		spec.Stdout = spec.Stderr
	}
	p.connect(program, &spec)
	p.Machine = program.Spawn(b.ctx, h.index, spec)
	b.processes = append(b.processes, p)
	return p, nil
}

// logOf returns the destination of a node's output, which the trace keeps.
func (b *backend) logOf(h *host) io.Writer {
	const maxLine = 500
	lines := &live.Lines{Kind: live.Stderr, Emit: func(out live.Output) {
		text := strings.ToValidUTF8(string(out.Data[:min(len(out.Data), maxLine)]), "?")
		b.record(live.Event{Kind: live.Print, Node: b.config.Name(h.index), Text: text})
	}}
	return io.MultiWriter(&h.log, lines, b.config.LogWriter(h.index, func(out live.Output) {
		if b.booted {
			b.emit(out)
		}
	}))
}

// step runs a process until it blocks.
func (b *backend) step(p *process) {
	p.Skew = p.host.offset + p.host.skew
	outputs := p.Step(b.Now())
	b.work += p.Work()
	b.outOfMemory = b.outOfMemory || p.OutOfMemory()
	for _, out := range outputs {
		if out.Kind == live.Exited || out.Kind == live.Broken {
			p.status = string(out.Data)
			b.end(p)
		}
		switch {
		case out.Kind == live.Broken && p.Aborted():
			b.trace.Gap = p.describe(p.status)
		case p.role == command:
		case out.Kind == live.Exited:
			b.exited(p, out)
		default:
			b.emit(out)
		}
	}
}

// end releases a process that has exited or is killed.
func (b *backend) end(p *process) {
	p.Close()
	p.checkMappings()
	p.sockets.Close()
	b.processes = slices.DeleteFunc(b.processes, func(q *process) bool { return q == p })
	if i := slices.Index(p.host.servers, p); i >= 0 {
		p.host.servers[i] = nil
	} else if p.host.client == p {
		p.host.client = nil
	}
}
