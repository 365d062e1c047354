package openflow

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"molly/internal/code/live/awake"
	"molly/internal/code/live/openflow/ofp"
)

func TestStructureSizes(t *testing.T) {
	for body, want := range map[any]int{
		ofp.Flow{}: 72, ofp.Features{}: 32, ofp.PortChange{}: 64, ofp.Arrival{}: 18, ofp.Departure{}: 16,
	} {
		if got := len(ofp.Message{Body: ofp.Pack(body)}.Bytes()); got != want {
			t.Errorf("%T: %d bytes, want %d", body, got, want)
		}
	}
}

// Step i runs at second i and outputs to port i.
func TestFlowTable(t *testing.T) {
	var flows table
	exact, all := ethernet(1, 2).Match(1), ofp.Match{Wildcards: ofp.Any}
	to := func(host int) ofp.Match { return ofp.Match{Wildcards: ofp.Any &^ ofp.AnyDst, Dst: Address(host)} }
	for i, step := range []struct {
		flow ofp.Flow
		want int
	}{
		{ofp.Flow{Match: to(3), Priority: 9}, -1},
		{ofp.Flow{Match: to(2), Priority: 5}, 1},
		{ofp.Flow{Match: all, Priority: 4}, 1},
		{ofp.Flow{Match: exact, Hard: 1}, 3},
		{ofp.Flow{Match: to(2), Command: ofp.DeleteStrict}, 1},
		{ofp.Flow{Match: to(2), Command: ofp.Modify}, 5},
		{ofp.Flow{Match: to(2), Command: ofp.Delete}, 2},
		{ofp.Flow{Match: all, Command: ofp.Delete}, -1},
	} {
		now, got := time.Duration(i)*time.Second, -1
		step.flow.OutPort = ofp.PortNone
		flows.apply(step.flow, []uint16{uint16(i)}, now)
		if e := flows.lookup(exact.Space(), now); e != nil {
			got = int(e.outputs[0])
		}
		if got != step.want {
			t.Errorf("step %d: port %d, want %d", i, got, step.want)
		}
	}
}

func TestRefusals(t *testing.T) {
	s := &datapath{network: &network{clock: awake.NewClock(t.Context())}, id: 1, channel: &channel{}}
	to := ofp.Match{Wildcards: ofp.Any &^ ofp.AnyDst, Dst: Address(2)}
	from := ofp.Match{Wildcards: ofp.Any &^ ofp.AnySrc, Src: Address(1)}
	subnet := func(ip uint32) ofp.Space {
		return ofp.Match{Wildcards: ofp.Any&^(63<<14|ofp.AnyEtherType) | 8<<14, EtherType: 0x800, DstIP: ip}.Space()
	}
	flow := func(f ofp.Flow) ofp.Message {
		f.OutPort = ofp.PortNone
		return ofp.Message{Type: ofp.FlowMod, Body: ofp.Pack(f)}
	}
	for i, step := range []struct {
		message ofp.Message
		want    ofp.Failure
		entries int
	}{
		{flow(ofp.Flow{Match: to, Flags: ofp.CheckOverlap}), ofp.Failure{}, 1},
		{flow(ofp.Flow{Match: from, Flags: ofp.CheckOverlap}), ofp.Overlap, 1},
		{flow(ofp.Flow{Match: from, Flags: ofp.CheckOverlap, Priority: 1}), ofp.Failure{}, 2},
		{flow(ofp.Flow{Match: from, Flags: ofp.Emergency}), ofp.TablesFull, 2},
		{flow(ofp.Flow{Match: from, Flags: ofp.Emergency, Command: ofp.Delete}), ofp.Failure{}, 2},
		{flow(ofp.Flow{Match: from, Command: 9}), ofp.BadCommand, 2},
		{ofp.Message{Type: ofp.Vendor}, ofp.BadVendor, 2},
		{ofp.Message{Type: ofp.StatsRequest, Body: []byte{0, 1, 0, 0}}, ofp.BadStat, 2},
		{ofp.Message{Type: 99}, ofp.BadType, 2},
	} {
		s.outputs = nil
		s.handle(step.message)
		var got ofp.Failure
		for _, out := range s.outputs {
			var e envelope
			if err := json.Unmarshal(out.Data, &e); err != nil || e.Body.Control.Type != ofp.Error {
				t.Fatalf("step %d: %s", i, out.Data)
			}
			got, _, _ = ofp.Unpack[ofp.Failure](e.Body.Control.Body)
		}
		if got != step.want || len(s.table.entries) != step.entries {
			t.Errorf("step %d: failure %v, %d entries", i, got, len(s.table.entries))
		}
	}
	if !subnet(0x0a000001).Overlaps(subnet(0x0a0000ff)) || subnet(0x0a000001).Overlaps(subnet(0x0a000101)) {
		t.Error("prefixes are not compared")
	}
}

func TestInvariantsCoverEachClass(t *testing.T) {
	type flow struct {
		ofp.Flow
		outputs []uint16
	}
	flood := []uint16{ofp.PortFlood}
	tcp := func(port uint16) ofp.Flow {
		const fixed = ofp.AnyEtherType | 1<<5 | 1<<7
		return ofp.Flow{Match: ofp.Match{Wildcards: ofp.Any &^ fixed, EtherType: 0x800, Protocol: 6, DstPort: port}}
	}
	all := ofp.Flow{Match: ofp.Match{Wildcards: ofp.Any}}
	urgent := ofp.Flow{Match: ofp.Match{Wildcards: ofp.Any &^ (1 << 20), VLANPriority: 7}}
	deleteUrgent := ofp.Flow{Match: urgent.Match, Command: ofp.Delete, OutPort: ofp.PortNone}
	multicast := ofp.Flow{Match: ofp.Match{Wildcards: ofp.Any &^ ofp.AnyDst, Dst: ofp.MAC{1}}}
	const ssh = "packets from h1 to h2 with dl_type=0x0800,nw_proto=6,tp_dst=22"
	for _, c := range []struct {
		flows []flow
		want  string
	}{
		{[]flow{{tcp(22), nil}}, ""},
		{[]flow{{tcp(22), flood}, {tcp(80), nil}}, "loop: " + ssh},
		{[]flow{{tcp(22), []uint16{9}}}, "blackhole: " + ssh},
		{[]flow{{all, nil}}, "blackhole: packets from h1 to h2, "},
		{[]flow{{all, flood}, {deleteUrgent, nil}}, "loop: packets from h1 to h2 circle"},
		{[]flow{{urgent, flood}}, "loop: packets from h1 to h2 with dl_vlan=0,dl_vlan_pcp=7"},
		{[]flow{{multicast, flood}}, "loop: packets from h1 with dl_dst=01:00:00:00:00:00"},
	} {
		ring := &network{clock: awake.NewClock(t.Context()), switches: make([]*datapath, 4), location: []int{0, 1, 2, 3}}
		for i := uint16(1); i <= 3; i++ {
			s := &datapath{network: ring, ports: map[uint16]bool{1: true, 2: true, 3: true, HostPorts + i: true}}
			delete(s.ports, i)
			for _, f := range c.flows {
				s.table.apply(f.Flow, f.outputs, 0)
			}
			ring.switches[i] = s
		}
		if got, err := ring.check(1); err != nil || !strings.HasPrefix(got, c.want) || (c.want == "" && got != "") {
			t.Errorf("got %q, %v; want %q", got, err, c.want)
		}
	}
}
