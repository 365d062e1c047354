package sim

import (
	"fmt"
	"hash/crc32"
	"io"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"molly/internal/live"
	"molly/internal/live/sim/disk"
	"molly/internal/live/sim/network"
	"molly/internal/live/wasm"
)

// A role says how faults and exits affect a process.
type role int

const (
	server  role = iota
	client       // speaks Maelstrom's protocol; its traffic and disk have no faults
	command      // ready or setup; like a client, but it is meant to exit
)

// A process is a running module. It implements wasm.Kernel.
type process struct {
	*wasm.Machine
	sockets *network.Stack
	backend *backend
	host    *host
	role    role
	status  string // after it has exited
}

func (p *process) Ready(fd int32, write bool) bool { return p.sockets.Ready(fd, write) }

func (p *process) Call(call wasm.Call, fd int32, argument int64, buffer []byte) int64 {
	if call != wasm.SyncDelay {
		return p.sockets.Call(call, fd, argument, buffer)
	}
	least := time.Millisecond
	if p.host.slow && p.role == server {
		least = 200 * time.Millisecond
	}
	return int64(least) + p.backend.random(p.host.index).Int64N(int64(4*least))
}

// spawn starts a command of the cluster file. It returns nil if the command has no module.
func (b *backend) spawn(h *host, template string, r role, log io.Writer) (*process, error) {
	module, args, err := "", append([]string{"node"}, b.config.Command[min(1, len(b.config.Command)):]...), error(nil)
	if !b.standalone {
		module, args, err = b.resolve(template, b.members[h.index])
	}
	program := b.programs[module]
	if err != nil || program == nil {
		return nil, err
	}
	p, name := &process{backend: b, host: h, role: r}, b.config.Name(h.index)
	p.sockets = b.net.NewStack(h.index, r != server, func() { p.Wake() })
	files := &disk.FS{Disk: h.disk, Devices: map[string]io.Writer{
		"/dev/null":    io.Discard,
		propertyDevice: &live.Lines{Node: h.index, Kind: live.Stderr, Emit: b.properties.read},
	}}
	if r == client {
		files.Disk = b.newDisk(h)
	}
	spec := wasm.Process{
		Args: args, Env: []string{
			"HOSTNAME=" + name, "HOME=" + dataDir, "MOLLY_DATA=" + dataDir,
			"MOLLY_IP=" + network.HostAddress(h.index).IP(),
			"MOLLY_PROPERTIES=" + propertyDevice, "ANTITHESIS_SDK_LOCAL_OUTPUT=" + propertyDevice,
		},
		Seed:  [2]uint64{b.config.Seed, uint64(h.index)<<32 | uint64(crc32.ChecksumIEEE([]byte(template)))},
		Start: b.Now() + h.offset, Stderr: log, Kernel: p, Files: files,
	}
	if r != client && !b.standalone {
		spec.Stdout = log
	}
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

func (b *backend) launchServer(h *host, i int) (err error) {
	if h.servers[i] == nil {
		b.properties.setRunning(h.index, true)
		h.servers[i], err = b.spawn(h, b.file.Servers[i].Command, server, b.logOf(h))
	}
	return err
}

func (b *backend) launchServers(h *host) (err error) {
	for i := 0; i < len(h.servers) && err == nil; i++ {
		err = b.launchServer(h, i)
	}
	return err
}

func (b *backend) launchClient(h *host) (err error) {
	if b.standalone {
		b.properties.setRunning(h.index, true)
		h.client, err = b.spawn(h, "", server, b.logOf(h))
	} else if b.file.Client != "" {
		h.client, err = b.spawn(h, b.file.Client, client, b.logOf(h))
	}
	return err
}

// launchAll starts the cluster, in the order of the real one.
func (b *backend) launchAll() error {
	for i, s := range b.file.Servers {
		listeners := make([]int, len(b.hosts))
		for _, h := range b.hosts {
			for _, name := range slices.Sorted(maps.Keys(s.Files)) {
				content, err := b.members[h.index].Expand(s.Files[name])
				if err != nil {
					return err
				}
				h.disk.Install(path.Join(dataDir, name), content)
			}
			listeners[h.index] = b.net.Listeners(h.index)
			if err := b.launchServer(h, i); err != nil {
				return err
			}
		}
		for _, h := range b.hosts {
			if err := b.awaitReady(h, s.Ready, listeners[h.index]); err != nil {
				return err
			}
		}
	}
	if b.file.Setup == "" {
		return nil
	}
	var output live.Tail
	p, err := b.runCommand(b.hosts[0], b.file.Setup, b.Now()+b.config.InitTimeout, &output)
	if err == nil && p.status != success {
		err = &live.NodeError{Text: fmt.Sprintf("setup failed (%s)%s", p.status, &output)}
	}
	return err
}

const success = "exit status 0"

// awaitReady repeats a ready command until it succeeds. If the command has no module, as with curl,
// it waits for the host to open another port instead.
func (b *backend) awaitReady(h *host, ready string, listeners int) error {
	var output live.Tail
	problem, deadline := "opened no port", b.Now()+b.config.InitTimeout
	for pause := time.Millisecond; ; pause = min(2*pause, 250*time.Millisecond) {
		var p *process
		var err error
		if ready != "" {
			p, err = b.runCommand(h, ready, deadline, &output)
		}
		if err != nil || p != nil && p.status == success || p == nil && b.net.Listeners(h.index) > listeners {
			return err
		}
		if p != nil {
			problem, pause = "did not pass its ready command", max(pause, 50*time.Millisecond)
		}
		if b.Now() >= deadline {
			return &live.NodeError{Text: fmt.Sprintf("%s %s within --init-timeout %v%s\nserver log:%s",
				b.config.Name(h.index), problem, b.config.InitTimeout, &output, &h.log)}
		}
		if err := b.await(min(b.Now()+pause, deadline), func() bool { return false }); err != nil {
			return err
		}
	}
}

func (b *backend) runCommand(h *host, template string, deadline time.Duration, log io.Writer) (*process, error) {
	p, err := b.spawn(h, template, command, log)
	if p == nil {
		return nil, err
	}
	err = b.await(deadline, func() bool { return p.status != "" })
	if p.status == "" {
		p.status = "no exit within --init-timeout"
		b.end(p)
	}
	return p, err
}

// await is advance during start-up, when any output is the end of a server.
func (b *backend) await(deadline time.Duration, done func() bool) error {
	b.advance(deadline, func() bool { return done() || len(b.outputs) > 0 })
	if len(b.outputs) > 0 {
		out := b.outputs[0]
		return &live.NodeError{Text: fmt.Sprintf("a server of %s ended during start-up (%s)%s",
			b.config.Name(out.Node), out.Data, b.Stderr(out.Node))}
	}
	if b.ctx.Err() != nil || b.trace.Violation != nil || b.trace.Gap != "" {
		return live.ErrStopped
	}
	return nil
}

// step runs a process until it blocks.
func (b *backend) step(p *process) {
	// A server may rely on a restart to recover from a full disk, if it exits within this time.
	const failStop = time.Second
	h := p.host
	p.Skew = h.offset + h.skew
	for _, out := range p.Step(b.Now()) {
		if out.Kind == live.Exited || out.Kind == live.Broken {
			p.status = string(out.Data)
			b.end(p)
		}
		switch {
		case p.role == command:
		case out.Kind == live.Exited && p.role == server && !b.standalone && b.booted &&
			h.refused > 0 && b.Now() < h.refused+failStop:
			b.note(h, fmt.Sprintf("exited because its disk is full (%s), and is restarted", out.Data))
			b.properties.setRunning(h.index, false)
			b.restartLater(h)
		case out.Kind == live.Exited && p.role == client:
			b.emit(live.Output{Node: out.Node, Kind: live.Broken, Data: []byte("lost its client: " + p.status)})
		default:
			b.emit(out)
		}
	}
}

// restartLater starts the missing servers of a host once its disk has space.
func (b *backend) restartLater(h *host) {
	b.net.Timers.At(b.Now()+100*time.Millisecond, func() {
		if h.disk.Full {
			b.restartLater(h)
		} else if h.refused = 0; h.up {
			_ = b.launchServers(h) // their commands have been expanded before
		}
	})
}

// end releases a process that has exited or is killed.
func (b *backend) end(p *process) {
	p.Close()
	p.sockets.Close()
	b.processes = slices.DeleteFunc(b.processes, func(q *process) bool { return q == p })
	if i := slices.Index(p.host.servers, p); i >= 0 {
		p.host.servers[i] = nil
	} else if p.host.client == p {
		p.host.client = nil
	}
}
