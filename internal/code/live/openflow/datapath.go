package openflow

import (
	"fmt"
	"maps"
	"slices"

	"molly/internal/code/live"
	"molly/internal/code/live/openflow/ofp"
)

// datapath is a switch. It buffers no packets, and keeps its flows while it is disconnected.
type datapath struct {
	*network
	id          int
	table       table
	ports       map[uint16]bool // whether the link is up
	channel     *channel
	onHandshake func()
}

func (s *datapath) port(number uint16) ofp.Port {
	p := ofp.Port{Number: number, Address: ofp.MAC{2, 1, 0, byte(s.id), byte(number >> 8), byte(number)}}
	copy(p.Name[:], fmt.Sprint("port", number))
	if !s.ports[number] {
		p.State = 1
	}
	return p
}

func (s *datapath) updatePorts() {
	before := s.ports
	s.ports = map[uint16]bool{}
	update := func(port int, exists, up bool) {
		number := uint16(port)
		if exists {
			s.ports[number] = up
		}
		wasUp, existed := before[number]
		reason := uint8(ofp.PortModified)
		switch {
		case s.channel == nil || !s.channel.announced, exists == existed && s.ports[number] == wasUp:
			return
		case !existed:
			reason = ofp.PortAdded
		case !exists:
			reason = ofp.PortDeleted
		}
		s.notify(ofp.PortStatus, 0, ofp.PortChange{Reason: reason, Port: s.port(number)})
	}
	for i := 1; i < len(s.switches); i++ {
		linked := slices.Contains(s.links[live.Name(s.id)], live.Name(i))
		update(i, linked, s.switches[i] != nil && s.reachable(s.id, i))
		update(HostPorts+i, s.location[i] == s.id, true)
	}
}

// handle executes a message of the controller.
func (s *datapath) handle(m ofp.Message) {
	refuse := func(f ofp.Failure) { s.notify(ofp.Error, m.XID, f, m.Bytes()[:min(64, len(m.Bytes()))]) }
	switch m.Type {
	case ofp.Hello, ofp.Error, ofp.EchoReply, ofp.SetConfig:
	case ofp.EchoRequest, ofp.BarrierRequest:
		s.notify(m.Type+1, m.XID, m.Body)
	case ofp.GetConfigRequest:
		s.notify(ofp.GetConfigReply, m.XID, [2]uint16{0, 0xffff})
	case ofp.FeaturesRequest:
		parts := []any{ofp.Features{Datapath: uint64(s.id), Tables: 1, Actions: 1}}
		for _, number := range slices.Sorted(maps.Keys(s.ports)) {
			parts = append(parts, s.port(number))
		}
		s.notify(ofp.FeaturesReply, m.XID, parts...)
		s.channel.announced = true
		if !s.greeted[s.id] {
			s.onHandshake()
		}
	case ofp.FlowMod:
		f, actions, ok := ofp.Unpack[ofp.Flow](m.Body)
		if failure := s.table.apply(f, s.decodeActions(m, actions, ok), s.Now()); failure != nil {
			refuse(*failure)
		}
	case ofp.PacketOut:
		d, rest, ok := ofp.Unpack[ofp.Departure](m.Body)
		size := min(len(rest), int(d.ActionBytes))
		outputs := s.decodeActions(m, rest[:size], ok)
		s.output(d.InPort, outputs, rest[size:])
		if slices.Contains(outputs, ofp.PortTable) {
			s.receive(d.InPort, rest[size:])
		}
	case ofp.PortMod: // ignoring it could produce loops that a real switch would not have
		s.reject("sent port_mod, which the simulated switches do not support")
	case ofp.Vendor:
		refuse(ofp.BadVendor)
	case ofp.StatsRequest:
		if kind, _, _ := ofp.Unpack[uint16](m.Body); kind == 0xffff { // a vendor's statistics
			refuse(ofp.BadVendor)
		} else {
			refuse(ofp.BadStat)
		}
	default:
		refuse(ofp.BadType)
	}
}

func (s *datapath) decodeActions(m ofp.Message, actions []byte, wellFormed bool) []uint16 {
	outputs, ok := ofp.Outputs(actions)
	if !ok || !wellFormed {
		s.reject(fmt.Sprintf("sent a %v that is malformed or has an unsupported action", m.Type))
	}
	return outputs
}

func (s *datapath) receive(inPort uint16, frame []byte) {
	if e := s.table.lookup(ofp.Headers(frame, inPort).Space(), s.Now()); e != nil {
		e.used = s.Now()
		s.output(inPort, e.outputs, frame)
	} else {
		s.packetIn(inPort, 0, frame)
	}
}

func (s *datapath) packetIn(inPort uint16, reason uint8, frame []byte) {
	arrival := ofp.Arrival{Buffer: ofp.NoBuffer, Length: uint16(len(frame)), InPort: inPort, Reason: reason}
	s.notify(ofp.PacketIn, 0, arrival, frame)
}

// egress resolves output actions to the physical ports that are up.
func (s *datapath) egress(inPort uint16, outputs []uint16) []uint16 {
	flood := slices.Contains(outputs, ofp.PortFlood) || slices.Contains(outputs, ofp.PortAll)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.ports)), func(port uint16) bool {
		if port == inPort {
			return !s.ports[port] || !slices.Contains(outputs, ofp.PortIn)
		}
		return !s.ports[port] || (!flood && !slices.Contains(outputs, port))
	})
}

func (s *datapath) output(inPort uint16, outputs []uint16, frame []byte) {
	if slices.Contains(outputs, ofp.PortController) {
		s.packetIn(inPort, 1, frame)
	}
	for _, port := range s.egress(inPort, outputs) {
		if port > HostPorts {
			s.hostReceive(int(port-HostPorts), frame)
		} else if next := s.age(frame); len(next) > 0 {
			match, tag := describe(next)
			s.emit(s.id, live.Name(int(port)), body{Type: "packet", Match: match, Tag: tag, Frame: next})
		}
	}
}
