package openflow

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/openflow/ofp"
)

// A stream restores the order of control messages, which the event loop delays independently.
type stream struct {
	sent, next int
	early      map[int]*ofp.Message
}

func (s *stream) accept(b body) (ready []ofp.Message) {
	if s.early == nil {
		s.early = map[int]*ofp.Message{}
	}
	for s.early[b.Sequence] = b.Control; s.early[s.next] != nil; s.next++ {
		ready = append(ready, *s.early[s.next])
		delete(s.early, s.next)
	}
	return ready
}

// channel is the control connection of a switch.
type channel struct {
	id        int
	life      context.Context
	close     func()
	up, down  stream
	queue     *live.Queue // nil until the switch's hello reaches the controller
	announced bool        // the switch has sent its ports
}

func (c *channel) wrap(s *stream, m ofp.Message) body {
	b := body{Type: m.Type.String(), Connection: c.id, Sequence: s.sent, Control: &m}
	s.sent++
	switch m.Type {
	case ofp.PacketIn:
		_, frame, _ := ofp.Unpack[ofp.Arrival](m.Body)
		b.Match, b.Tag = describe(frame)
	case ofp.PacketOut:
		d, rest, _ := ofp.Unpack[ofp.Departure](m.Body)
		b.Match, b.Tag = describe(rest[min(len(rest), int(d.ActionBytes)):])
	case ofp.PortStatus:
		p, _, _ := ofp.Unpack[ofp.PortChange](m.Body)
		b.Match = fmt.Sprint("port ", p.Number, " reason ", p.Reason, " state ", p.State)
	case ofp.FlowMod:
		f, actions, _ := ofp.Unpack[ofp.Flow](m.Body)
		outputs, _ := ofp.Outputs(actions)
		b.Match = fmt.Sprintf("command %d h%d→h%d out %v", f.Command, f.Match.Src[5], f.Match.Dst[5], outputs)
	}
	return b
}

func (s *datapath) connect() {
	s.connections++
	s.channel = &channel{id: s.connections}
	s.channel.life, s.channel.close = context.WithCancel(s.ctx)
	s.notify(ofp.Hello, 0)
}

func (s *datapath) disconnect() {
	if s.channel != nil {
		s.channel.close()
		s.channel = nil
	}
}

// notify sends a message to the controller, if the switch is connected.
func (s *datapath) notify(t ofp.Type, xid uint32, parts ...any) {
	if c := s.channel; c != nil {
		s.emit(s.id, live.Name(0), c.wrap(&c.up, ofp.Message{Type: t, XID: xid, Body: ofp.Pack(parts...)}))
	}
}

// current reports whether a message belongs to the present connection.
func (s *datapath) current(b body) bool {
	return s != nil && s.channel != nil && s.channel.id == b.Connection
}

func (s *datapath) fromController(b body) {
	if s.current(b) {
		for _, m := range s.channel.down.accept(b) {
			s.handle(m)
		}
	}
}

func (s *datapath) toController(b body) error {
	if !s.current(b) {
		return nil
	}
	c := s.channel
	for _, m := range c.up.accept(b) {
		if c.queue == nil {
			conn, err := s.controller.Dial()
			if err != nil {
				go s.reconnect(c)
				return nil
			}
			context.AfterFunc(c.life, func() { conn.Close() })
			c.queue = live.NewQueue(c.life, conn)
			go s.relay(c, conn)
		}
		if err := c.queue.Add(m.Bytes()); err != nil {
			return err
		}
	}
	return nil
}

// relay hands the controller's messages to the event loop.
func (s *datapath) relay(c *channel, conn io.Reader) {
	for {
		m, err := ofp.Read(conn)
		if errors.Is(err, ofp.ErrProtocol) {
			s.post(c.life, func() { s.reject(err.Error()) })
		}
		if err != nil {
			s.reconnect(c)
			return
		}
		s.post(c.life, func() { s.emit(0, live.Name(s.id), c.wrap(&c.down, m)) })
	}
}

// reconnect replaces a connection that the controller refused or closed.
func (s *datapath) reconnect(c *channel) {
	select {
	case <-c.life.Done():
	case <-time.After(100 * time.Millisecond):
		s.post(c.life, func() { s.disconnect(); s.connect() })
	}
}
