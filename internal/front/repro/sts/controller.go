package sts

import (
	"context"
	"fmt"
	"io"
	"net"
	"sync"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/openflow"
	"molly/internal/code/live/openflow/ofp"
)

// A bug is a defect that the controller can be built with.
type bug int

const (
	none          bug = iota
	floodLoop         // installs a flood rule for unknown destinations
	premature         // uses the switch of a packet that arrives before the handshake ends
	inFlight          // learns an unknown host from a packet that is already between switches
	migration         // ignores that a host has left
	failover          // keeps the flows of the previous controller
	overlap           // gives access rules the priority of routes
	nullPointer       // assumes that the peer of a failed link is connected
	corruption        // a link failure damages state that a later host move reads
	threadRace        // two connections use a scratch buffer without the lock
	delicateTimer     // a host is forgotten while a periodic audit of it awaits a reply
)

// controller routes along shortest paths, with one goroutine for each switch.
type controller struct {
	bug      bug
	isolated []int
	exited   func(string)
	threads  sync.WaitGroup
	scratch  sync.Mutex

	mu       sync.Mutex
	switches map[uint16]*connection
	hosts    map[ofp.MAC]location
	damaged  bool
}

type connection struct {
	net.Conn
	out    *live.Queue
	id     uint16 // 0 during the handshake
	ports  map[uint16]bool
	routes map[ofp.MAC]uint16 // installed
	audits [][]ofp.MAC        // for each unanswered barrier, the hosts that were attached
}

type location struct {
	at   *connection
	port uint16
}

const auditPeriod = 200 * time.Millisecond

func (b bug) launcher() openflow.Launcher {
	return func(ctx context.Context, config live.Config, _ io.Writer, exited func(string)) (openflow.Controller, error) {
		c := &controller{
			bug: b, isolated: config.Isolate, exited: exited,
			switches: map[uint16]*connection{}, hosts: map[ofp.MAC]location{},
		}
		if b == delicateTimer {
			c.threads.Go(func() { c.audit(ctx) })
		}
		return c, nil
	}
}

// audit periodically notes the hosts of each switch, and confirms them when a barrier returns.
func (c *controller) audit(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(auditPeriod):
		}
		c.mu.Lock()
		for _, s := range c.switches {
			var hosts []ofp.MAC
			for host, l := range c.hosts {
				if l.at == s {
					hosts = append(hosts, host)
				}
			}
			s.audits = append(s.audits, hosts)
			s.send(ofp.BarrierRequest)
		}
		c.mu.Unlock()
	}
}

func (c *controller) Stop() { c.threads.Wait() }

func (c *controller) Dial() (net.Conn, error) {
	ours, theirs := net.Pipe()
	c.threads.Go(func() { c.serve(&connection{Conn: ours, ports: map[uint16]bool{}}) })
	return theirs, nil
}

func (s *connection) send(t ofp.Type, parts ...any) {
	_ = s.out.Add(ofp.Message{Type: t, Body: ofp.Pack(parts...)}.Bytes()) // the switch always reads
}

func (c *controller) serve(s *connection) {
	defer func() {
		if p := recover(); p != nil {
			c.exited(fmt.Sprint("panic: ", p))
		}
	}()
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	s.out = live.NewQueue(ctx, s)
	s.send(ofp.Hello)
	s.send(ofp.FeaturesRequest)
	for {
		m, err := ofp.Read(s)
		if err != nil {
			break
		}
		if c.bug == threadRace && m.Type == ofp.PacketIn {
			if !c.scratch.TryLock() {
				panic("concurrent use of the scratch buffer")
			}
			time.Sleep(2 * time.Millisecond)
			c.scratch.Unlock()
		}
		c.handle(s, m)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.switches[s.id] == s {
		delete(c.switches, s.id)
	}
	c.route()
}

func (c *controller) handle(s *connection, m ofp.Message) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case m.Type == ofp.FeaturesReply:
		c.join(s, m.Body)
	case m.Type == ofp.PacketIn && s.id == 0 && c.bug == premature:
		panic("packet from an unknown switch")
	case s.id == 0:
	case m.Type == ofp.PacketIn:
		c.packetIn(s, m.Body)
	case m.Type == ofp.BarrierReply:
		for _, host := range s.audits[0] {
			l := c.hosts[host]
			l.at.ports[l.port] = true // the host may be gone by now
		}
		s.audits = s.audits[1:]
	case m.Type == ofp.PortStatus:
		change, _, _ := ofp.Unpack[ofp.PortChange](m.Body)
		c.portChanged(s, change)
	}
	c.route()
}

func (c *controller) portChanged(s *connection, p ofp.PortChange) {
	switch linkFailed := p.Reason == ofp.PortModified && p.State != 0; {
	case c.bug == migration && p.Reason == ofp.PortDeleted:
		return
	case c.bug == nullPointer && linkFailed:
		c.switches[p.Number].ports[s.id] = false
	case c.bug == corruption && linkFailed:
		c.damaged = true
	case c.damaged && p.Reason == ofp.PortAdded:
		panic("corrupt port table")
	}
	s.ports[p.Number] = p.State == 0
}
