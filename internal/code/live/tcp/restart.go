package tcp

import (
	"bytes"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/child"
	"molly/internal/code/live/cluster"
)

// serverExit begins the exit status of a server, as opposed to that of a client.
const serverExit = "server: "

// A server is the latest process for an entry of the cluster file.
type server struct {
	*child.Process
	cluster.Server
	log       live.Tail
	restartAt time.Duration // after an exit that the policy excuses; otherwise 0
}

// excuse schedules the restart of a server that has exited, if its policy allows that.
func (b *backend) excuse(node int, s *server) bool {
	exit := live.ParseExit(s.State().String(), s.log.String())
	if !s.Restart.Allows(exit, false) {
		return false
	}
	s.restartAt = b.Now() + cluster.RestartDelay
	b.restarts = append(b.restarts, live.Output{Node: node, Kind: live.Restarting, Data: []byte(exit.Reason())})
	return true
}

// restartDue restarts the servers whose delay has passed, and returns the time of the next restart.
func (b *backend) restartDue(deadline time.Duration) (next time.Duration, err error) {
	next = deadline
	for node, h := range b.hosts {
		for i, s := range h.servers {
			switch {
			case s.restartAt == 0 || h.paused:
			case s.restartAt > b.Now():
				next = min(next, s.restartAt)
			default:
				restarted, err := b.spawn(h, s.Server)
				if err != nil {
					return next, err
				}
				h.servers[i] = restarted
				if h.started {
					b.ReportExit(node, restarted.Process, serverExit)
				}
			}
		}
	}
	return next, nil
}

// Next applies the restart policies to the exits of servers.
func (b *backend) Next(deadline time.Duration) (live.Output, bool) {
	for len(b.restarts) == 0 {
		next, err := b.restartDue(deadline)
		if err != nil {
			return live.Output{Kind: live.Broken, Data: []byte(err.Error())}, true
		}
		out, ok := b.Backend.Next(next)
		if !ok || out.Kind != live.Exited || !bytes.HasPrefix(out.Data, []byte(serverExit)) {
			return out, ok
		}
		h := b.hosts[out.Node]
		for _, s := range h.servers {
			if s.State() == nil || s.restartAt != 0 {
				continue
			}
			h.exited = s
			if !b.excuse(out.Node, s) {
				return out, true
			}
		}
	}
	out := b.restarts[0]
	b.restarts = b.restarts[1:]
	return out, true
}
