package simulator

import (
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/cluster"
)

func (b *backend) launchServer(h *host, i int) error {
	if h.servers[i] != nil {
		return nil
	}
	b.properties.setRunning(h.index, true)
	entry := &b.file.Servers[i]
	p, err := b.spawn(h, entry.Command, server, b.logOf(h), entry.Env)
	if err == nil {
		h.servers[i], p.entry = p, entry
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
		h.client, err = b.spawn(h, "", server, b.logOf(h), nil)
	} else if b.file.Client != "" {
		h.client, err = b.spawn(h, b.file.Client, client, b.logOf(h), nil)
	}
	return err
}

// launchAll starts the cluster, in the order of the real one.
func (b *backend) launchAll() error {
	for i, s := range b.file.Servers {
		for _, batch := range cluster.Batches(s, b.hosts) {
			if err := b.launchBatch(i, batch); err != nil {
				return err
			}
		}
	}
	if b.file.Setup == "" {
		return nil
	}
	var output live.Tail
	p, err := b.runCommand(b.hosts[0], b.file.Setup, nil, b.Now()+b.config.InitTimeout, &output)
	if err != nil || p.status == live.Success {
		return err
	}
	failure := fmt.Sprintf("setup failed (%s)%s", p.status, &output)
	if b.blameFeatures(p.suspects(), failure) {
		return live.ErrStopped
	}
	return &live.NodeError{Text: failure}
}

// launchBatch starts server i on some hosts for the first time, and waits until it is ready.
func (b *backend) launchBatch(i int, hosts []*host) error {
	s, listeners := b.file.Servers[i], map[*host]int{}
	for _, h := range hosts {
		for _, name := range slices.Sorted(maps.Keys(s.Files)) {
			content, err := b.members[h.index].Expand(s.Files[name])
			if err != nil {
				return err
			}
			h.disk.Install(path.Join(dataDir, name), content)
		}
		listeners[h] = b.net.Listeners(h.index)
		if err := b.launchServer(h, i); err != nil {
			return err
		}
	}
	for _, h := range hosts {
		if err := b.awaitReady(h, s, listeners[h]); err != nil {
			return err
		}
	}
	return nil
}

// awaitReady repeats a ready command until it succeeds. If the command has no module, as with curl,
// it waits for the host to open another port instead.
func (b *backend) awaitReady(h *host, s cluster.Server, listeners int) error {
	var output live.Tail
	problem, deadline := "opened no port", b.Now()+b.config.InitTimeout
	for pause := time.Millisecond; ; pause = min(2*pause, 250*time.Millisecond) {
		var p *process
		var err error
		if s.Ready != "" {
			p, err = b.runCommand(h, s.Ready, s.Env, deadline, &output)
		}
		if err != nil || (p != nil && p.status == live.Success) || (p == nil && b.net.Listeners(h.index) > listeners) {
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

func (b *backend) runCommand(
	h *host, template string, env cluster.Env, deadline time.Duration, log io.Writer,
) (*process, error) {
	p, err := b.spawn(h, template, command, log, env)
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

// await is advance during start-up, when any output but a restart is the end of a server.
func (b *backend) await(deadline time.Duration, done func() bool) error {
	ended := func() int {
		return slices.IndexFunc(b.outputs, func(out live.Output) bool { return out.Kind != live.Restarting })
	}
	b.advance(deadline, func() bool { return done() || ended() >= 0 })
	if i := ended(); i >= 0 {
		out := b.outputs[i]
		text := fmt.Sprintf("a server of %s ended during start-up (%s)%s",
			b.config.Name(out.Node), out.Data, b.Stderr(out.Node))
		if missing := slices.Index(b.hosts[out.Node].servers, nil); out.Node > 0 && missing >= 0 {
			text += b.file.Servers[missing].StartHint()
		}
		return &live.NodeError{Text: text}
	}
	if b.ctx.Err() != nil || b.trace.Violation != nil || b.trace.Gap != "" {
		return live.ErrStopped
	}
	return nil
}
