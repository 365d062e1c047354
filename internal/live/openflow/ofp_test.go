package openflow

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"molly/internal/live/openflow/ofp"
)

// The tests of package ofp are here to save a test binary.

func TestMatchComparesEachField(t *testing.T) {
	for wildcard, exact := range map[uint32]ofp.Match{
		1 << 0: {InPort: 1}, 1 << 1: {VLAN: 1}, 1 << 2: {Src: ofp.MAC{1}}, 1 << 3: {Dst: ofp.MAC{1}},
		1 << 4: {EtherType: 1}, 1 << 5: {Protocol: 1}, 1 << 6: {SrcPort: 1}, 1 << 7: {DstPort: 1},
		8 << 8: {SrcIP: 255}, 8 << 14: {DstIP: 255}, 1 << 20: {VLANPriority: 1}, 1 << 21: {TOS: 1},
	} {
		zero, wild := ofp.Match{}, ofp.Match{Wildcards: wildcard}
		for _, m := range []ofp.Match{exact, wild} {
			if !m.Covers(exact) || !m.Overlaps(exact) || !exact.Overlaps(m) {
				t.Errorf("%+v must cover and overlap %+v", m, exact)
			}
		}
		if zero.Overlaps(exact) {
			t.Errorf("field %#x: different values overlap", wildcard)
		}
		// Covers ignores the other fields.
		if wildcard <= ofp.AnyEtherType && (zero.Covers(exact) || zero.Covers(wild)) {
			t.Errorf("field %#x: a value covers another value or the wildcard", wildcard)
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
