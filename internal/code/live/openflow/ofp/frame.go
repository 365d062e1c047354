package ofp

// EtherTypes and IP protocols whose headers a switch reads.
const (
	ipType   = 0x0800
	arpType  = 0x0806
	vlanType = 0x8100

	icmp = 1
	tcp  = 6
	udp  = 17
)

// Ethernet is the header of a frame.
type Ethernet struct {
	Dst, Src  MAC
	EtherType uint16
}

// Match returns the exact match of a frame without a payload that arrives on a port.
func (e Ethernet) Match(inPort uint16) Match {
	return Match{InPort: inPort, Src: e.Src, Dst: e.Dst, VLAN: NoVLAN, EtherType: e.EtherType}
}

type arpHeader struct {
	_      [7]byte
	Opcode uint8 // its low byte
	_      MAC
	Src    uint32
	_      MAC
	Dst    uint32
}

type ipHeader struct {
	Length, TOS uint8 // the low four bits of Length count words
	_           [4]byte
	Fragment    uint16
	_, Protocol uint8
	_           uint16
	Src, Dst    uint32
}

// Headers returns the exact match of a frame that arrives on a port. The fields of a missing or
// truncated header are zero.
func Headers(frame []byte, inPort uint16) Match {
	ethernet, rest, _ := Unpack[Ethernet](frame)
	m := ethernet.Match(inPort)
	if tag, payload, ok := Unpack[[2]uint16](rest); ok && m.EtherType == vlanType {
		m.VLAN, m.VLANPriority, m.EtherType = tag[0]&maxVLAN, uint8(tag[0]>>13), tag[1]
		rest = payload
	}
	switch m.EtherType {
	case arpType:
		arp, _, _ := Unpack[arpHeader](rest)
		m.Protocol, m.SrcIP, m.DstIP = arp.Opcode, arp.Src, arp.Dst
	case ipType:
		ip, _, ok := Unpack[ipHeader](rest)
		m.TOS, m.Protocol, m.SrcIP, m.DstIP = ip.TOS, ip.Protocol, ip.Src, ip.Dst
		if isFragment := ip.Fragment&0x3fff != 0; !ok || isFragment {
			break
		}
		ports, _, _ := Unpack[[2]uint16](rest[min(len(rest), 4*int(ip.Length&15)):])
		m.SrcPort, m.DstPort = ports[0], ports[1]
		if ip.Protocol == icmp { // its type and code take the place of the ports
			m.SrcPort, m.DstPort = ports[0]>>8, ports[0]&0xff
		}
	}
	return m
}
