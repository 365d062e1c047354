package ofp

// Bits of Match.Wildcards.
const (
	AnyInPort       = 1 << 0
	AnyVLAN         = 1 << 1
	AnySrc          = 1 << 2
	AnyDst          = 1 << 3
	AnyEtherType    = 1 << 4
	anyVLANPriority = 1 << 20
	anyProtocol     = 1 << 5
	anySrcPort      = 1 << 6
	anyDstPort      = 1 << 7
	anyTOS          = 1 << 21
	Any             = 1<<22 - 1

	// NoVLAN is the VLAN of an untagged frame.
	NoVLAN = 0xffff
)

// Match selects packets. The simulated hosts do not use IP, so the upper layers only serve to
// tell flows apart.
type Match struct {
	Wildcards        uint32
	InPort           uint16
	Src, Dst         MAC
	VLAN             uint16
	VLANPriority     uint8
	_                uint8
	EtherType        uint16
	TOS, Protocol    uint8
	_                [2]byte
	SrcIP, DstIP     uint32
	SrcPort, DstPort uint16
}

// Covers reports whether m selects every packet that other selects.
func (m Match) Covers(other Match) bool {
	field := func(bit uint32, equal bool) bool {
		return m.Wildcards&bit != 0 || other.Wildcards&bit == 0 && equal
	}
	return field(AnyInPort, m.InPort == other.InPort) && field(AnyVLAN, m.VLAN == other.VLAN) &&
		field(AnySrc, m.Src == other.Src) && field(AnyDst, m.Dst == other.Dst) &&
		field(AnyEtherType, m.EtherType == other.EtherType)
}

// Overlaps reports whether some packet matches both m and other.
func (m Match) Overlaps(other Match) bool {
	wild := m.Wildcards | other.Wildcards
	field := func(bit uint32, equal bool) bool { return wild&bit != 0 || equal }
	address := func(shift int, a, b uint32) bool { // six bits count the ignored bits of an address
		return (a^b)>>max(m.Wildcards>>shift&63, other.Wildcards>>shift&63) == 0
	}
	return field(AnyInPort, m.InPort == other.InPort) && field(AnyVLAN, m.VLAN == other.VLAN) &&
		field(AnySrc, m.Src == other.Src) && field(AnyDst, m.Dst == other.Dst) &&
		field(AnyEtherType, m.EtherType == other.EtherType) &&
		field(anyVLANPriority, m.VLANPriority == other.VLANPriority) &&
		field(anyTOS, m.TOS == other.TOS) && field(anyProtocol, m.Protocol == other.Protocol) &&
		address(8, m.SrcIP, other.SrcIP) && address(14, m.DstIP, other.DstIP) &&
		field(anySrcPort, m.SrcPort == other.SrcPort) && field(anyDstPort, m.DstPort == other.DstPort)
}

// Ethernet is the header of a frame.
type Ethernet struct {
	Dst, Src  MAC
	EtherType uint16
}

// Match returns the exact match of a frame that arrives on a port.
func (e Ethernet) Match(inPort uint16) Match {
	return Match{InPort: inPort, Src: e.Src, Dst: e.Dst, VLAN: NoVLAN, EtherType: e.EtherType}
}
