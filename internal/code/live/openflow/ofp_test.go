package openflow

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/internal/code/live/openflow/ofp"
)

// The tests of package ofp are here to save a test binary.

func TestMatchComparesEachField(t *testing.T) {
	for wildcard, m := range map[uint32]ofp.Match{
		1 << 0: {InPort: 1}, 1 << 1: {VLAN: 1}, 1 << 2: {Src: ofp.MAC{1}}, 1 << 3: {Dst: ofp.MAC{1}},
		1 << 4: {EtherType: 6}, 1 << 5: {Protocol: 11}, 1 << 6: {SrcPort: 1}, 1 << 7: {DstPort: 1},
		8 << 8: {SrcIP: 255}, 8 << 14: {DstIP: 255}, 1 << 20: {VLANPriority: 1}, 1 << 21: {TOS: 4},
	} {
		tcp := func(m ofp.Match) ofp.Space {
			m.EtherType += 0x800
			m.Protocol += 6
			return m.Space()
		}
		exact, zero, wild := tcp(m), tcp(ofp.Match{}), tcp(ofp.Match{Wildcards: wildcard})
		for _, s := range []ofp.Space{exact, wild} {
			if !s.Covers(exact) || !s.Overlaps(exact) || !exact.Overlaps(s) {
				t.Errorf("%v must cover and overlap %v", s, exact)
			}
		}
		if zero.Overlaps(exact) || zero.Covers(exact) || zero.Covers(wild) {
			t.Errorf("field %#x: a value overlaps another value, or covers the wildcard", wildcard)
		}
	}
	if (ofp.Match{DstIP: 1, DstPort: 1}).Space() != (ofp.Match{}).Space() {
		t.Error("IP fields count without the EtherType of IP")
	}
}

// Every random packet matches the same flows as one of the classes.
func TestClassesAreComplete(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 0))
	random := func() ofp.Match {
		return ofp.Match{
			Src: Address(1), Dst: Address(r.IntN(3)), VLAN: uint16(r.IntN(3) - 1), VLANPriority: uint8(r.IntN(2)),
			EtherType: []uint16{0x800, 0x800, 0x806, pingType}[r.IntN(4)], Protocol: uint8(6 + r.IntN(2)),
			DstIP: r.Uint32N(8), DstPort: uint16(r.IntN(3)),
		}
	}
	for range 100 {
		flows := make([]ofp.Space, 6)
		for i := range flows {
			m := random()
			m.Wildcards = (r.Uint32() | r.Uint32()&r.Uint32()) & ofp.Any &^ (60 << 14)
			flows[i] = m.Space()
		}
		matching := func(packet ofp.Space) (key string) {
			for _, f := range flows {
				key += fmt.Sprint(f.Covers(packet))
			}
			return key
		}
		classes, _ := ofp.Classes(ethernet(1, 2).Match(0), true, flows)
		known := map[string]bool{}
		for _, packet := range classes {
			known[matching(packet)] = true
		}
		for range 200 {
			if packet := random(); !known[matching(packet.Space())] {
				t.Fatalf("no class for %+v among %v", packet, flows)
			}
		}
	}
}

func TestHeaders(t *testing.T) {
	const addresses = "\x0a\x00\x00\x01\x0a\x00\x00\x02"
	const ip = "\x08\x00\x45\x10....\x40\x00."
	const network = "nw_src=10.0.0.1,nw_dst=10.0.0.2"
	for _, c := range []struct{ frame, want string }{
		{"\x81\x00\xe0\x05\x08\x00", "dl_vlan=5,dl_vlan_pcp=7,dl_type=0x0800"},
		{ip + "\x06.." + addresses + "\x00\x07\x00\x16", "nw_tos=16,nw_proto=6," + network + ",tp_src=7,tp_dst=22"},
		{ip + "\x01.." + addresses + "\x03\x01..", "tp_src=3,tp_dst=1"},
		{"\x08\x06.......\x02sender" + addresses[:4] + "target" + addresses[4:], "nw_proto=2," + network},
	} {
		packet := ofp.Headers(append(make([]byte, 12), c.frame...), 0).Space()
		if got := packet.Unlike(ofp.Headers(nil, 0).Space()); !strings.HasSuffix(got, c.want) {
			t.Errorf("got %s, want %s", got, c.want)
		}
	}
}

func TestReadChecksVersionAndLength(t *testing.T) {
	for header, want := range map[string]error{
		"\x01\x02\x00\x08": nil,
		"\x04\x00\x00\x08": nil, // a hello may offer any version
		"\x04\x02\x00\x08": ofp.ErrProtocol,
		"\x01\x02\x00\x07": ofp.ErrProtocol,
	} {
		if _, err := ofp.Read(strings.NewReader(header + "xid.")); !errors.Is(err, want) {
			t.Errorf("% x: got %v, want %v", header, err, want)
		}
	}
}

func TestActionEncoding(t *testing.T) {
	output := []byte{0, 0, 0, 8, 1, 2, 0, 0}
	if got := ofp.Actions(0x102); !slices.Equal(got, output) {
		t.Errorf("got % x, want % x", got, output)
	}
	for name, action := range map[string][]byte{
		"truncated": output[:7], "set VLAN": {0, 1, 0, 8, 0, 1, 0, 0}, "NORMAL": ofp.Actions(0xfffa),
	} {
		if _, ok := ofp.Outputs(slices.Concat(output, action)); ok {
			t.Errorf("%s: the action was accepted", name)
		}
	}
}
