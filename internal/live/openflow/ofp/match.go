package ofp

// Bits of Match.Wildcards.
const (
	AnyInPort    = 1 << 0
	AnyVLAN      = 1 << 1
	AnySrc       = 1 << 2
	AnyDst       = 1 << 3
	AnyEtherType = 1 << 4
	Any          = 1<<22 - 1

	// NoVLAN is the VLAN of an untagged frame.
	NoVLAN = 0xffff
)

// Match selects packets. The simulated hosts do not use IP, so the upper layers never apply.
type Match struct {
	Wildcards uint32
	InPort    uint16
	Src, Dst  MAC
	VLAN      uint16
	_         [2]byte
	EtherType uint16
	_         [16]byte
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

// Ethernet is the header of a frame.
type Ethernet struct {
	Dst, Src  MAC
	EtherType uint16
}

// Match returns the exact match of a frame that arrives on a port.
func (e Ethernet) Match(inPort uint16) Match {
	return Match{InPort: inPort, Src: e.Src, Dst: e.Dst, VLAN: NoVLAN, EtherType: e.EtherType}
}
