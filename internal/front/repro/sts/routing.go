package sts

import (
	"maps"
	"slices"

	"molly/internal/code/live/openflow"
	"molly/internal/code/live/openflow/ofp"
)

const routePriority = 100

func (s *connection) flow(command, priority uint16, match ofp.Match, ports ...uint16) {
	s.send(ofp.FlowMod, ofp.Flow{
		Match: match, Command: command, Priority: priority, Buffer: ofp.NoBuffer, OutPort: ofp.PortNone,
	}, ofp.Actions(ports...))
}

func towards(host ofp.MAC) ofp.Match { return ofp.Match{Wildcards: ofp.Any &^ ofp.AnyDst, Dst: host} }

// join completes a handshake: it clears the flow table and installs the access rules.
func (c *controller) join(s *connection, body []byte) {
	features, ports, _ := ofp.Unpack[ofp.Features](body)
	for len(ports) > 0 {
		var p ofp.Port
		p, ports, _ = ofp.Unpack[ofp.Port](ports)
		s.ports[p.Number] = p.State == 0
	}
	s.id, s.routes = uint16(features.Datapath), map[ofp.MAC]uint16{}
	c.switches[s.id] = s
	if c.bug != failover {
		s.flow(ofp.Delete, 0, ofp.Match{Wildcards: ofp.Any})
	}
	priority := uint16(routePriority + 1)
	if c.bug == overlap {
		priority = routePriority
	}
	for _, from := range c.isolated {
		for _, to := range c.isolated {
			if match := towards(openflow.Address(to)); from != to {
				match.Wildcards, match.Src = match.Wildcards&^ofp.AnySrc, openflow.Address(from)
				s.flow(ofp.Add, priority, match)
			}
		}
	}
}

// packetIn learns the sender's location and hands the packet to the host ports of all switches.
func (c *controller) packetIn(s *connection, body []byte) {
	arrival, frame, _ := ofp.Unpack[ofp.Arrival](body)
	header, _, _ := ofp.Unpack[ofp.Ethernet](frame)
	if arrival.InPort > openflow.HostPorts || (c.bug == inFlight && c.hosts[header.Src].at == nil) {
		c.hosts[header.Src] = location{s, arrival.InPort}
	}
	for _, edge := range c.switches {
		if c.bug == floodLoop && c.hosts[header.Dst].at == nil {
			edge.flow(ofp.Add, routePriority+1, towards(header.Dst), ofp.PortFlood)
		}
		var actions []byte
		for _, port := range slices.Sorted(maps.Keys(edge.ports)) {
			if port > openflow.HostPorts && edge.ports[port] && (edge != s || port != arrival.InPort) {
				actions = append(actions, ofp.Actions(port)...)
			}
		}
		if actions != nil {
			d := ofp.Departure{Buffer: ofp.NoBuffer, InPort: ofp.PortNone, ActionBytes: uint16(len(actions))}
			edge.send(ofp.PacketOut, d, actions, frame)
		}
	}
}

// route sends each switch the difference between its routes and the shortest paths.
func (c *controller) route() {
	byAddress := func(a, b ofp.MAC) int { return slices.Compare(a[:], b[:]) }
	for _, host := range slices.SortedFunc(maps.Keys(c.hosts), byAddress) {
		next := c.nextHops(c.hosts[host])
		if next == nil {
			delete(c.hosts, host)
		}
		for _, s := range c.switches {
			switch port := next[s]; port {
			case s.routes[host]:
			case 0:
				s.flow(ofp.DeleteStrict, routePriority, towards(host))
			default:
				s.flow(ofp.Add, routePriority, towards(host), port)
			}
			s.routes[host] = next[s]
		}
	}
}

// nextHops returns the output port of each switch, or nil if the location no longer exists.
func (c *controller) nextHops(l location) map[*connection]uint16 {
	if c.switches[l.at.id] != l.at || !l.at.ports[l.port] {
		return nil
	}
	next := map[*connection]uint16{l.at: l.port}
	for queue := []*connection{l.at}; len(queue) > 0; queue = queue[1:] {
		for _, id := range slices.Sorted(maps.Keys(c.switches)) {
			if s := c.switches[id]; next[s] == 0 && s.ports[queue[0].id] && queue[0].ports[id] {
				next[s], queue = queue[0].id, append(queue, s)
			}
		}
	}
	return next
}
