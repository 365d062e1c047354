package simulator

import (
	"fmt"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/cluster"
)

const (
	// An exit is due to a full disk if it comes within failStop of a refused write.
	failStop = time.Second
	// diskPoll is how often a server that waits for its restart checks for disk space.
	diskPoll = 100 * time.Millisecond
)

// exited handles the exit of a server or client.
func (b *backend) exited(p *process, out live.Output) {
	h, exit := p.host, live.ParseExit(p.status, p.log.String())
	diskFull := b.booted && h.refused > 0 && b.Now() < h.refused+failStop
	b.exitSuspects = p.suspects()
	if p.entry == nil || !p.entry.Restart.Allows(exit, diskFull) {
		if p.role == client {
			out.Kind, out.Data = live.Broken, []byte("lost its client: "+p.status)
		}
		if b.trace.Violation == nil && !b.blameFeatures(b.exitSuspects, p.describe("exited ("+p.status+")")) {
			b.emit(out)
		}
		return
	}
	b.properties.setRunning(h.index, false)
	b.emit(live.Output{Node: h.index, Kind: live.Restarting, Data: []byte(exit.Reason())})
	if diskFull {
		b.note(h, fmt.Sprintf("exited because its disk is full (%s), and is restarted", out.Data))
		b.restartAfter(diskPoll, p)
	} else {
		b.note(h, fmt.Sprintf("exited (%s), and is restarted", out.Data))
		b.restartAfter(cluster.RestartDelay, p)
	}
}

// restartAfter starts a server again after a delay, once its disk has space.
func (b *backend) restartAfter(delay time.Duration, p *process) {
	b.net.Timers.At(b.Now()+delay, func() {
		h := p.host
		if h.disk.Full {
			b.restartAfter(diskPoll, p)
			return
		}
		h.refused = 0
		for i := range b.file.Servers {
			if h.up && p.entry == &b.file.Servers[i] {
				_ = b.launchServer(h, i) // its command has been expanded before
			}
		}
	})
}
