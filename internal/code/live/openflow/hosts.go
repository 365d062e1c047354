package openflow

import (
	"fmt"

	"molly/internal/code/live/openflow/ofp"
)

const (
	// HostPorts+i is the port of host i.
	HostPorts = 1000
	// pingType is the EtherType for local experiments.
	pingType = 0x88b5
)

// Address returns the Ethernet address of a host.
func Address(host int) ofp.MAC { return ofp.MAC{0: 2, 5: byte(host)} }

func ethernet(from, to int) ofp.Ethernet {
	return ofp.Ethernet{Dst: Address(to), Src: Address(from), EtherType: pingType}
}

// ping is the frame that hosts exchange.
type ping struct {
	ofp.Ethernet
	Tag   uint32
	Reply bool
	Hops  uint8
	_     [40]byte // to the minimum frame size
}

func parsePing(frame []byte) (ping, bool) {
	p, _, ok := ofp.Unpack[ping](frame)
	return p, ok && p.EtherType == pingType
}

func describe(frame []byte) (match string, tag uint32) {
	if p, ok := parsePing(frame); ok {
		return fmt.Sprintf("h%d→h%d", p.Src[5], p.Dst[5]), p.Tag
	}
	return "", 0
}

func (n *network) hostSend(host int, p ping) {
	if s := n.switches[n.location[host]]; s != nil {
		s.receive(uint16(HostPorts+host), ofp.Pack(p))
	}
}

func (n *network) hostReceive(host int, frame []byte) {
	if p, ok := parsePing(frame); ok && p.Dst == Address(host) && !p.Reply {
		n.hostSend(host, ping{Ethernet: ethernet(host, int(p.Src[5])), Tag: p.Tag, Reply: true})
	}
}

// age counts a hop. It returns nil for a ping that is circling, so that a loop does not flood the run.
func (n *network) age(frame []byte) []byte {
	p, ok := parsePing(frame)
	if !ok {
		return frame
	}
	p.Hops++
	if int(p.Hops) > len(n.switches) {
		return nil
	}
	return ofp.Pack(p)
}
