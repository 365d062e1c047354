// Package tcp runs real servers behind loopback proxies that can partition them.
package tcp

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/awake"
	"molly/internal/code/live/child"
	"molly/internal/code/live/cluster"
	"molly/internal/code/live/stdio"
	"molly/internal/code/live/workload"
)

// Faults lists the faults that apply to byte streams.
var Faults = []string{live.Partition, live.Cut, live.Pause, live.Kill}

// Cluster runs the programs of a cluster file as processes.
type Cluster struct{ *cluster.File }

func (c *Cluster) command(template string, m *cluster.Member, env cluster.Env) (*exec.Cmd, error) {
	words, err := m.Words(template)
	if err != nil {
		return nil, err
	}
	variables, err := m.Environment(c.Env, env)
	if err != nil {
		return nil, err
	}
	cmd := exec.Command(words[0], words[1:]...)
	cmd.Dir = c.Dir
	cmd.Env = append(cmd.Environ(), variables...)
	return cmd, nil
}

// backend runs the client programs as its stdio nodes, and applies faults to the servers.
type backend struct {
	*stdio.Backend
	ctx      context.Context
	file     *Cluster
	timeout  time.Duration
	hosts    []*host // by node; the leader is first
	network  *network
	restarts []live.Output // not yet reported
}

var _ live.Network = (*backend)(nil)

// A host has the servers of a member.
type host struct {
	*cluster.Member
	servers         []*server
	exited          *server // the latest that has exited by itself
	started, paused bool

	logMu  sync.Mutex
	log    live.Tail
	events io.Writer // takes log lines once the node has started
}

func (h *host) Write(data []byte) (int, error) {
	h.logMu.Lock()
	defer h.logMu.Unlock()
	return io.MultiWriter(&h.log, h.events).Write(data)
}

// Open is a live.Opener. It returns when all servers are ready.
func (c *Cluster) Open(ctx context.Context, config live.Config) (live.Backend, error) {
	if errPlatform != nil {
		return nil, errPlatform
	}
	if len(c.Ports) == 0 || c.Client == "" {
		return nil, errors.New("a cluster of processes needs ports and client; --simulate needs neither")
	}
	clients, err := stdio.New(ctx, config)
	if err != nil {
		return nil, err
	}
	b := &backend{Backend: clients, ctx: ctx, file: c, timeout: config.InitTimeout, network: newNetwork()}
	b.Command = func(node int) (*exec.Cmd, error) { return c.command(c.Client, b.hosts[node].Member, nil) }
	if err = b.allocate(config); err == nil {
		err = b.launchAll()
	}
	if err != nil {
		b.Close()
		return nil, err
	}
	return b, nil
}

// allocate gives each member a directory, free ports and a proxy for each port.
func (b *backend) allocate(c live.Config) error {
	all := make([]*cluster.Member, c.Nodes)
	for i := range all {
		m := &cluster.Member{
			Index: i, Args: c.Args, Host: "127.0.0.1", Dir: filepath.Join(b.Group.Dir, fmt.Sprint("member", i)),
			Port: map[string]int{}, Proxy: map[string]int{}, All: all,
		}
		all[i], b.hosts = m, append(b.hosts, &host{Member: m, events: io.Discard})
		if err := os.Mkdir(m.Dir, 0o700); err != nil {
			return err
		}
		for _, name := range b.file.Ports {
			reserved, err := child.ReservePort()
			if err != nil {
				return err
			}
			defer reserved.Close() // only after all ports are chosen
			address := *reserved.Addr().(*net.TCPAddr)
			address.Port = cmp.Or(b.file.FixedPort(name, i), address.Port)
			m.Port[name] = address.Port
			if m.Proxy[name], err = b.network.listen(i, address.String()); err != nil {
				return err
			}
		}
	}
	return nil
}

func (b *backend) launchAll() error {
	for _, s := range b.file.Servers {
		for _, batch := range cluster.Batches(s, b.hosts) {
			if err := b.launchBatch(s, batch); err != nil {
				return err
			}
		}
	}
	if b.file.Setup != "" {
		if _, err := b.run(b.file.Setup, nil, false, b.hosts[0]); err != nil {
			return fmt.Errorf("setup: %w", err)
		}
	}
	if b.file.Leader == "" {
		return nil
	}
	// Naming nodes by role makes a trace independent of who wins the first election.
	leader, err := b.run(b.file.Leader, nil, true, b.hosts...)
	b.hosts[0], b.hosts[leader] = b.hosts[leader], b.hosts[0]
	return err
}

// launchBatch starts a server on some hosts for the first time, and waits until it is ready.
func (b *backend) launchBatch(s cluster.Server, hosts []*host) error {
	for _, h := range hosts {
		for name, text := range s.Files {
			content, err := h.Expand(text)
			if err == nil {
				err = os.WriteFile(filepath.Join(h.Dir, name), []byte(content), 0o600)
			}
			if err != nil {
				return err
			}
		}
		if err := b.launch(h, s); err != nil {
			return err
		}
	}
	for _, h := range hosts {
		if err := b.awaitReady(h, s); err != nil {
			return err
		}
	}
	return nil
}

func (b *backend) launch(h *host, entry cluster.Server) error {
	s, err := b.spawn(h, entry)
	if err == nil {
		h.servers = append(h.servers, s)
	}
	return err
}

func (b *backend) spawn(h *host, entry cluster.Server) (*server, error) {
	cmd, err := b.file.command(entry.Command, h.Member, entry.Env)
	if err != nil {
		return nil, err
	}
	s := &server{Server: entry}
	cmd.Stdout = io.MultiWriter(h, &s.log)
	cmd.Stderr = cmd.Stdout
	// The lock keeps the server's first connection waiting until the network knows the process.
	b.network.mu.Lock()
	defer b.network.mu.Unlock()
	if s.Process, err = b.Group.Start(cmd); err != nil {
		return nil, fmt.Errorf("cannot start a server: %w", err)
	}
	b.network.members[s.ID()] = h.Index
	return s, nil
}

// awaitReady repeats a ready command. Without one, it waits until a port accepts connections.
func (b *backend) awaitReady(h *host, s cluster.Server) error {
	if s.Ready != "" {
		_, err := b.run(s.Ready, s.Env, true, h)
		return err
	}
	ctx, cancel := awake.WithTimeout(b.ctx, b.timeout)
	defer cancel()
	for ; ctx.Err() == nil; time.Sleep(50 * time.Millisecond) {
		if err := b.checkRunning(); err != nil {
			return err
		}
		for _, port := range h.Port {
			if conn, err := net.Dial("tcp4", fmt.Sprint("127.0.0.1:", port)); err == nil {
				return conn.Close()
			}
		}
	}
	return &live.NodeError{SlowStart: true, Text: fmt.Sprintf(
		"member %d opened no port within --init-timeout %v%s", h.Index, b.timeout, &h.log)}
}

// run runs a command, if necessary repeatedly on the hosts in turn, and returns the index of the
// host on which it succeeded.
func (b *backend) run(command string, env cluster.Env, repeat bool, hosts ...*host) (int, error) {
	ctx, cancel := awake.WithTimeout(b.ctx, b.timeout)
	defer cancel()
	var output live.Tail
	for i := 0; ; i = (i + 1) % len(hosts) {
		if err := b.checkRunning(); err != nil {
			return 0, err
		}
		cmd, err := b.file.command(command, hosts[i].Member, env)
		if err != nil {
			return 0, err
		}
		cmd.Stdout, cmd.Stderr = &output, &output
		p, err := b.Group.Start(cmd)
		if err != nil {
			return 0, err
		}
		select {
		case <-p.Done:
			if p.State().Success() {
				return i, nil
			}
			if !repeat {
				return 0, &live.NodeError{Text: fmt.Sprintf("`%s` failed (%v)%s", cmd, p.State(), &output)}
			}
			time.Sleep(100 * time.Millisecond)
		case <-ctx.Done():
			return 0, &live.NodeError{SlowStart: true, Text: fmt.Sprintf(
				"`%s` did not succeed within --init-timeout %v%s\nserver log:%s",
				cmd, b.timeout, &output, &hosts[i].log)}
		}
	}
}

// checkRunning applies the restart policies during start-up.
func (b *backend) checkRunning() error {
	for node, h := range b.hosts {
		for _, s := range h.servers {
			if s.State() == nil || s.restartAt != 0 || b.excuse(node, s) {
				continue
			}
			text := fmt.Sprintf("a server of member %d exited during start-up (%v)%s", h.Index, s.State(), &s.log)
			if h.Index > 0 {
				text += s.StartHint()
			}
			return &live.NodeError{Text: text}
		}
	}
	_, err := b.restartDue(0)
	return err
}

func (b *backend) Start(node int) error {
	h := b.hosts[node]
	if err := b.Backend.Start(node); err != nil {
		return err
	}
	h.logMu.Lock()
	h.events = b.LogWriter(node)
	h.logMu.Unlock()
	for _, s := range b.file.Servers[len(h.servers):] {
		if err := b.launch(h, s); err != nil {
			return err
		}
	}
	h.started, h.paused, h.exited = true, false, nil
	for _, s := range h.servers {
		if s.restartAt == 0 {
			b.ReportExit(node, s.Process, serverExit)
		}
	}
	return nil
}

func (b *backend) Kill(node int) {
	b.Backend.Kill(node)
	for _, p := range b.hosts[node].servers {
		p.Kill()
	}
	b.hosts[node].servers = nil
}

func (b *backend) Pause(node int, paused bool) (err error) {
	b.hosts[node].paused = paused
	for _, s := range b.hosts[node].servers {
		if s.restartAt == 0 {
			err = errors.Join(err, s.Pause(paused))
		}
	}
	return err
}

// Runnable implements live.ThreadMeter.
func (b *backend) Runnable(node int) bool {
	busy := func(s *server) bool { return s.Busy(nil) }
	return b.Backend.Runnable(node) || slices.ContainsFunc(b.hosts[node].servers, busy)
}

func (b *backend) SetCuts(cut [][]bool) {
	links := map[link]bool{}
	for from, row := range cut {
		for to, isCut := range row {
			links[link{b.hosts[from].Index, b.hosts[to].Index}] = isCut
		}
	}
	b.network.setCuts(links)
}

// Customize implements live.Customizer.
func (b *backend) Customize(w *workload.Workload) (*workload.Workload, error) {
	return b.file.Customize(b.ctx, w)
}

// Disrupts implements live.Network.
func (b *backend) Disrupts(cuts func(from, to int) bool) bool {
	for from, sender := range b.hosts {
		for to, receiver := range b.hosts {
			if cuts(from, to) && b.network.holds(link{sender.Index, receiver.Index}) {
				return true
			}
		}
	}
	return false
}

// Bypassed implements live.Network.
func (b *backend) Bypassed() bool { return len(b.hosts) > 1 && !b.network.used.Load() }

func (b *backend) Stderr(node int) string {
	h := b.hosts[node]
	if s := h.exited; slices.Contains(h.servers, s) { // the other logs would hide its last lines
		return s.log.String()
	}
	return h.log.String() + b.Backend.Stderr(node)
}

func (b *backend) Close() {
	b.Backend.Close()
	b.network.close()
}
