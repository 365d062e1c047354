package openflow

import (
	"fmt"
	"slices"
	"strings"

	"molly/internal/code/live"
	"molly/internal/code/live/openflow/ofp"
)

// elsewhere stands for all destination addresses, including broadcast and those of no host.
const elsewhere = 0

// check follows each class of packets that the flow tables distinguish from a host to all others. It
// returns "KIND: TEXT" for the first violated invariant, or "".
func (n *network) check(from int) (string, error) {
	if from == 0 || n.switches[n.location[from]] == nil {
		return "", nil
	}
	var flows []ofp.Space
	var destinations []int
	for i, s := range n.switches {
		if i > 0 && i != from {
			destinations = append(destinations, i)
		}
		for k := 0; s != nil && k < len(s.table.entries); k++ {
			flows = append(flows, s.table.entries[k].space)
		}
	}
	for _, to := range append(destinations, elsewhere) {
		packets, ok := ofp.Classes(ethernet(from, to).Match(0), to == elsewhere, flows)
		if !ok {
			return "", live.LimitError(fmt.Sprintf(
				"the flow tables distinguish more than %d classes of packets", ofp.MaxClasses))
		}
		for _, packet := range packets {
			w := &walk{network: n, from: from, to: to, packet: packet, finished: map[hop]bool{}}
			w.visit(hop{n.location[from], HostPorts + from}, nil)
			if text := w.violation(packet.Unlike(packets[0])); text != "" {
				return text, nil
			}
		}
	}
	return "", nil
}

// violation checks a finished walk. fields has the headers in which its packet differs from a ping.
func (w *walk) violation(fields string) string {
	packets := fmt.Sprintf("packets from h%d", w.from)
	if w.to != elsewhere {
		packets += fmt.Sprintf(" to h%d", w.to)
	} else if !strings.HasPrefix(fields, "dl_dst") {
		packets += " to an unknown address"
	}
	if fields != "" {
		packets += " with " + fields
	}
	isolated := slices.Contains(w.network.config.Isolate, w.from) && slices.Contains(w.network.config.Isolate, w.to)
	// Pings must arrive. A firewall may drop other traffic, and a router may send it to another host.
	handled := w.delivered != "" || w.deferred || (fields != "" && w.diverted)
	switch {
	case w.loop != "":
		return "loop: " + packets + " circle: " + w.loop
	case isolated && w.delivered != "":
		return "isolation: " + packets + " are delivered via " + w.delivered
	case !isolated && !handled && w.to != elsewhere:
		return fmt.Sprintf("blackhole: %s, which is at n%d, are dropped after %s", packets, w.network.location[w.to], w.last)
	}
	return ""
}

type hop struct{ node, inPort int }

type walk struct {
	network               *network
	from, to              int
	finished              map[hop]bool // false while on the current path
	packet                ofp.Space
	deferred              bool   // the packet reaches the controller
	diverted              bool   // it reaches another host, or a flow without actions
	loop, delivered, last string // paths
}

func (w *walk) visit(h hop, path []string) {
	path = append(path, live.Name(h.node))
	text := strings.Join(path, " → ")
	if finished, seen := w.finished[h]; seen {
		if !finished {
			w.loop = text
		}
		return
	}
	w.finished[h], w.last = false, text
	defer func() { w.finished[h] = true }()
	s := w.network.switches[h.node]
	e := s.table.lookup(w.packet.At(uint16(h.inPort)), w.network.Now())
	w.deferred = w.deferred || e == nil || slices.Contains(e.outputs, ofp.PortController)
	if e == nil {
		return
	}
	w.diverted = w.diverted || len(e.outputs) == 0
	for _, port := range s.egress(uint16(h.inPort), e.outputs) {
		if port < HostPorts {
			w.visit(hop{int(port), h.node}, path)
		} else if int(port) == HostPorts+w.to {
			w.delivered = text
		} else {
			w.diverted = true
		}
	}
}
