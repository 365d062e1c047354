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

// Match selects packets. Without wildcards, it is the header of one packet.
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

// The fields of a Space.
const (
	inPort = iota
	src
	dst
	vlan
	vlanPriority
	etherType
	tos // without the two ECN bits
	protocol
	srcIP
	dstIP
	srcPort
	dstPort
	fieldCount
)

// widths has the number of bits of each field.
var widths = [fieldCount]uint32{16, 48, 48, 16, 3, 16, 6, 8, 32, 32, 16, 16}

// interval is a range of values, including both ends.
type interval struct{ low, high uint64 }

// Space is the set of packets that a match selects. Equivalent matches have equal spaces.
type Space [fieldCount]interval

func (a MAC) number() (n uint64) {
	for _, b := range a {
		n = n<<8 | uint64(b)
	}
	return n
}

// Space returns the packets that m selects. As in the reference switch, a field is ignored unless
// the match also fixes a protocol that has it.
func (m Match) Space() (s Space) {
	fixed := func(bit uint32) bool { return m.Wildcards&bit == 0 }
	prefix := func(field int, applies bool, value uint64, ignoredBits uint32) {
		if !applies {
			value, ignoredBits = 0, widths[field]
		}
		mask := uint64(1)<<min(ignoredBits, widths[field]) - 1
		s[field] = interval{value &^ mask, value | mask}
	}
	exact := func(field int, applies bool, value uint64) { prefix(field, applies, value, 0) }
	untagged := fixed(AnyVLAN) && m.VLAN == NoVLAN
	ip := fixed(AnyEtherType) && m.EtherType == ipType
	network := ip || (fixed(AnyEtherType) && m.EtherType == arpType)
	transport := ip && fixed(anyProtocol) && (m.Protocol == icmp || m.Protocol == tcp || m.Protocol == udp)

	exact(inPort, fixed(AnyInPort), uint64(m.InPort))
	exact(src, fixed(AnySrc), m.Src.number())
	exact(dst, fixed(AnyDst), m.Dst.number())
	exact(vlan, fixed(AnyVLAN), uint64(m.VLAN))
	exact(vlanPriority, fixed(anyVLANPriority), uint64(m.VLANPriority&7))
	if untagged {
		exact(vlanPriority, true, 0)
	}
	exact(etherType, fixed(AnyEtherType), uint64(m.EtherType))
	exact(tos, ip && fixed(anyTOS), uint64(m.TOS>>2))
	exact(protocol, network && fixed(anyProtocol), uint64(m.Protocol))
	prefix(srcIP, network, uint64(m.SrcIP), m.Wildcards>>8&63)
	prefix(dstIP, network, uint64(m.DstIP), m.Wildcards>>14&63)
	exact(srcPort, transport && fixed(anySrcPort), uint64(m.SrcPort))
	exact(dstPort, transport && fixed(anyDstPort), uint64(m.DstPort))
	return s
}

// Covers reports whether s has every packet of other.
func (s Space) Covers(other Space) bool {
	for i, x := range s {
		if other[i].low < x.low || x.high < other[i].high {
			return false
		}
	}
	return true
}

// Overlaps reports whether some packet is in both spaces.
func (s Space) Overlaps(other Space) bool {
	for i, x := range s {
		if other[i].high < x.low || x.high < other[i].low {
			return false
		}
	}
	return true
}
