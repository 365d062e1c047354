package tcp

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"time"

	"molly/internal/live"
	"molly/internal/live/child"
	"molly/internal/live/stdio"
)

// backend runs the client programs as its stdio nodes, and applies faults to the servers.
type backend struct {
	*stdio.Backend
	ctx     context.Context
	cluster *Cluster
	timeout time.Duration
	hosts   []*host // by node; the leader is first
	network *network
}

// A host has the servers of a member.
type host struct {
	*member
	servers []*child.Process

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
	clients, err := stdio.New(ctx, config)
	if err != nil {
		return nil, err
	}
	b := &backend{Backend: clients, ctx: ctx, cluster: c, timeout: config.InitTimeout, network: newNetwork()}
	b.Command = func(node int) (*exec.Cmd, error) { return c.command(c.Client, b.hosts[node].member) }
	if err = b.allocate(config.Nodes); err == nil {
		err = b.launchAll()
	}
	if err != nil {
		b.Close()
		return nil, err
	}
	return b, nil
}

// allocate gives each member a directory, free ports and a proxy for each port.
func (b *backend) allocate(nodes int) error {
	all := make([]*member, nodes)
	for i := range all {
		m := &member{i, filepath.Join(b.Group.Dir, fmt.Sprint("member", i)), map[string]int{}, map[string]int{}, all}
		all[i], b.hosts = m, append(b.hosts, &host{member: m, events: io.Discard})
		if err := os.Mkdir(m.Dir, 0o700); err != nil {
			return err
		}
		for _, name := range b.cluster.Ports {
			reserved, err := child.ReservePort()
			if err != nil {
				return err
			}
			defer reserved.Close() // only after all ports are chosen
			m.Port[name] = reserved.Addr().(*net.TCPAddr).Port
			if m.Proxy[name], err = b.network.listen(i, reserved.Addr().String()); err != nil {
				return err
			}
		}
	}
	return nil
}

func (b *backend) launchAll() error {
	for _, s := range b.cluster.Servers {
		for _, h := range b.hosts {
			for name, text := range s.Files {
				content, err := h.expand(text)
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
		for _, h := range b.hosts {
			if _, err := b.run(s.Ready, true, h); err != nil {
				return err
			}
		}
	}
	if b.cluster.Setup != "" {
		if _, err := b.run(b.cluster.Setup, false, b.hosts[0]); err != nil {
			return fmt.Errorf("setup: %w", err)
		}
	}
	if b.cluster.Leader == "" {
		return nil
	}
	// Naming nodes by role makes a trace independent of who wins the first election.
	leader, err := b.run(b.cluster.Leader, true, b.hosts...)
	b.hosts[0], b.hosts[leader] = b.hosts[leader], b.hosts[0]
	return err
}

func (b *backend) launch(h *host, s Server) error {
	cmd, err := b.cluster.command(s.Command, h.member)
	if err != nil {
		return err
	}
	cmd.Stdout, cmd.Stderr = h, h
	// The lock keeps the server's first connection waiting until the network knows the process.
	b.network.mu.Lock()
	defer b.network.mu.Unlock()
	p, err := b.Group.Start(cmd)
	if err != nil {
		return fmt.Errorf("cannot start a server: %w", err)
	}
	h.servers, b.network.members[p.ID()] = append(h.servers, p), h.Index
	return nil
}

// run runs a command, if necessary repeatedly on the hosts in turn, and returns the index of the
// host on which it succeeded.
func (b *backend) run(command string, repeat bool, hosts ...*host) (int, error) {
	ctx, cancel := context.WithTimeout(b.ctx, b.timeout)
	defer cancel()
	var output live.Tail
	for i := 0; ; i = (i + 1) % len(hosts) {
		if err := b.checkRunning(); err != nil {
			return 0, err
		}
		cmd, err := b.cluster.command(command, hosts[i].member)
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
			return 0, &live.NodeError{Text: fmt.Sprintf(
				"`%s` did not succeed within --init-timeout %v%s\nserver log:%s",
				cmd, b.timeout, &output, &hosts[i].log)}
		}
	}
}

func (b *backend) checkRunning() error {
	for _, h := range b.hosts {
		for _, p := range h.servers {
			if state := p.State(); state != nil {
				return &live.NodeError{Text: fmt.Sprintf(
					"a server of member %d exited during start-up (%v)%s", h.Index, state, &h.log)}
			}
		}
	}
	return nil
}

func (b *backend) Start(node int) error {
	h := b.hosts[node]
	if err := b.Backend.Start(node); err != nil {
		return err
	}
	h.logMu.Lock()
	h.events = b.LogWriter(node)
	h.logMu.Unlock()
	for _, s := range b.cluster.Servers[len(h.servers):] {
		if err := b.launch(h, s); err != nil {
			return err
		}
	}
	for _, p := range h.servers {
		b.ReportExit(node, p, "server: ")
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
	for _, p := range b.hosts[node].servers {
		err = errors.Join(err, p.Pause(paused))
	}
	return err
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

// Bypassed implements live.Network.
func (b *backend) Bypassed() bool { return len(b.hosts) > 1 && !b.network.used.Load() }

func (b *backend) Stderr(node int) string {
	return b.hosts[node].log.String() + b.Backend.Stderr(node)
}

func (b *backend) Close() {
	b.Backend.Close()
	b.network.close()
}
