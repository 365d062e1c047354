package ofp

import (
	"fmt"
	"net"
	"slices"
	"strings"
)

const maxVLAN = 0xfff

// MaxClasses limits the result of Classes.
const MaxClasses = 20_000

// class is a packet, and the flows that match it in the fields chosen so far.
type class struct {
	packet Space
	flows  []int
}

// Classes returns one packet of each class that some flows distinguish, among the packets with the
// source of a sample and, unless anyDst is set, its destination. The sample comes first, and the other
// packets differ from it only as needed. It reports false if there are more than MaxClasses.
func Classes(sample Match, anyDst bool, flows []Space) (packets []Space, ok bool) {
	all := class{packet: sample.Space()}
	for i := range flows {
		all.flows = append(all.flows, i)
	}
	classes := []class{all}
	for field := src; field < fieldCount; field++ {
		var finer []class
		seen := map[string]bool{}
		for _, c := range classes {
			values := []uint64{c.packet[field].low}
			if field > dst || (field == dst && anyDst) {
				values = append(values, c.boundaries(field, flows)...)
			}
			for _, v := range values {
				part := c.with(field, v, flows)
				// Only a tagged frame can go on to have a priority.
				key := fmt.Sprint(part.flows, field == vlan && v == NoVLAN)
				if !seen[key] {
					seen[key] = true
					finer = append(finer, part)
				}
			}
			if len(finer) > MaxClasses {
				return nil, false
			}
		}
		classes = finer
	}
	for _, c := range classes {
		packets = append(packets, c.packet)
	}
	return packets, true
}

// boundaries returns the values of a field at which the matching flows can change.
func (c class) boundaries(field int, flows []Space) []uint64 {
	values := []uint64{0}
	for _, i := range c.flows {
		values = append(values, flows[i][field].low, flows[i][field].high+1)
	}
	slices.Sort(values)
	return slices.DeleteFunc(slices.Compact(values), func(v uint64) bool {
		return v>>widths[field] != 0 || (field == vlan && v > maxVLAN && v != NoVLAN) ||
			(field == vlanPriority && c.packet[vlan].low == NoVLAN)
	})
}

func (c class) with(field int, v uint64, flows []Space) class {
	c.packet[field] = interval{v, v}
	c.flows = slices.DeleteFunc(slices.Clone(c.flows), func(i int) bool {
		return v < flows[i][field].low || flows[i][field].high < v
	})
	return c
}

// At returns a packet as it arrives on a port.
func (s Space) At(port uint16) Space {
	s[inPort] = interval{uint64(port), uint64(port)}
	return s
}

var fieldNames = strings.Fields(
	"in_port dl_src dl_dst dl_vlan dl_vlan_pcp dl_type nw_tos nw_proto nw_src nw_dst tp_src tp_dst")

// Unlike lists the fields in which a packet differs from another, as in "dl_type=0x0800,nw_proto=6".
func (s Space) Unlike(other Space) string {
	var list []string
	for field, x := range s {
		var value any = x.low
		switch field {
		case src, dst:
			value = net.HardwareAddr(Pack(x.low)[2:])
		case etherType:
			value = fmt.Sprintf("0x%04x", x.low)
		case tos:
			value = x.low << 2
		case srcIP, dstIP:
			value = net.IP(Pack(uint32(x.low)))
		}
		if x.low != other[field].low {
			list = append(list, fmt.Sprintf("%s=%v", fieldNames[field], value))
		}
	}
	return strings.Join(list, ",")
}
