// Package ofp encodes the part of OpenFlow 1.0 that forwarding needs.
package ofp

import (
	"encoding/binary"
	"fmt"
	"io"
	"strings"
)

// Type is the type of a message.
type Type uint8

// The message types.
const (
	Hello Type = iota
	Error
	EchoRequest
	EchoReply
	Vendor
	FeaturesRequest
	FeaturesReply
	GetConfigRequest
	GetConfigReply
	SetConfig
	PacketIn
	FlowRemoved
	PortStatus
	PacketOut
	FlowMod
	PortMod
	StatsRequest
	StatsReply
	BarrierRequest
	BarrierReply
)

var typeNames = strings.Fields(`hello error echo_request echo_reply vendor features_request
	features_reply get_config_request get_config_reply set_config packet_in flow_removed port_status
	packet_out flow_mod port_mod stats_request stats_reply barrier_request barrier_reply`)

func (t Type) String() string {
	if int(t) < len(typeNames) {
		return typeNames[t]
	}
	return fmt.Sprint("type_", int(t))
}

// Reserved ports, and the buffer ID of a packet that is sent in full.
const (
	PortIn         = 0xfff8
	PortTable      = 0xfff9
	PortFlood      = 0xfffb
	PortAll        = 0xfffc
	PortController = 0xfffd
	PortNone       = 0xffff
	NoBuffer       = 0xffffffff
)

// The commands of a FlowMod.
const (
	Add = iota
	Modify
	ModifyStrict
	Delete
	DeleteStrict
)

// The flags of a FlowMod that change its effect.
const (
	CheckOverlap = 1 << 1
	Emergency    = 1 << 2
)

// Failure is the type and code of an Error.
type Failure [2]uint16

// The failures that a switch reports.
var (
	BadType    = Failure{1, 1}
	BadStat    = Failure{1, 2}
	BadVendor  = Failure{1, 3}
	TablesFull = Failure{3, 0}
	Overlap    = Failure{3, 1}
	BadCommand = Failure{3, 4}
)

// The reasons of a PortStatus.
const (
	PortAdded = iota
	PortDeleted
	PortModified
)

// Message is a message with an undecoded body.
type Message struct {
	Type Type
	XID  uint32
	Body []byte
}

type header struct {
	Version uint8
	Type    Type
	Length  uint16
	XID     uint32
}

const headerSize = 8

// Pack concatenates fixed-size values, and slices of them, in network byte order.
func Pack(parts ...any) (out []byte) {
	for _, part := range parts {
		var err error
		if out, err = binary.Append(out, binary.BigEndian, part); err != nil {
			panic(err)
		}
	}
	return out
}

// Unpack decodes a fixed-size value and returns the remaining bytes.
func Unpack[T any](data []byte) (v T, rest []byte, ok bool) {
	n, err := binary.Decode(data, binary.BigEndian, &v)
	return v, data[n:], err == nil
}

// Bytes encodes the message.
func (m Message) Bytes() []byte {
	return Pack(header{1, m.Type, uint16(headerSize + len(m.Body)), m.XID}, m.Body)
}

// ErrProtocol reports a stream that is not OpenFlow 1.0.
var ErrProtocol = fmt.Errorf("sent a message that is not OpenFlow 1.0")

// Read reads a message. A hello may offer any version.
func Read(r io.Reader) (Message, error) {
	var h header
	if err := binary.Read(r, binary.BigEndian, &h); err != nil {
		return Message{}, err
	}
	if h.Length < headerSize || (h.Version != 1 && h.Type != Hello) {
		return Message{}, ErrProtocol
	}
	m := Message{h.Type, h.XID, make([]byte, h.Length-headerSize)}
	_, err := io.ReadFull(r, m.Body)
	return m, err
}

// MAC is an Ethernet address.
type MAC [6]byte

// Features is the body of a FeaturesReply. Ports follow it.
type Features struct {
	Datapath              uint64
	Buffers               uint32
	Tables                uint8
	_                     [3]byte
	Capabilities, Actions uint32
}

// Port describes a physical port.
type Port struct {
	Number  uint16
	Address MAC
	Name    [16]byte
	Config  uint32
	State   uint32 // 1 if the link is down
	_       [16]byte
}

// PortChange is the body of a PortStatus.
type PortChange struct {
	Reason uint8
	_      [7]byte
	Port
}

// Arrival is the body of a PacketIn. The frame follows it.
type Arrival struct {
	Buffer         uint32
	Length, InPort uint16
	Reason         uint8 // 0 for a table miss, 1 for an action
	_              uint8
}

// Departure is the body of a PacketOut. The actions and the frame follow it.
type Departure struct {
	Buffer              uint32
	InPort, ActionBytes uint16
}

// Flow is the body of a FlowMod. The actions follow it.
type Flow struct {
	Match                         Match
	Cookie                        uint64
	Command, Idle, Hard, Priority uint16
	Buffer                        uint32
	OutPort, Flags                uint16
}

type action struct{ Type, Length, Port, MaxLength uint16 }

// Actions encodes output actions.
func Actions(ports ...uint16) (out []byte) {
	for _, port := range ports {
		out = append(out, Pack(action{Length: 8, Port: port})...)
	}
	return out
}

// Outputs decodes actions. It fails on any but output to a port of this package or a physical one.
func Outputs(actions []byte) (ports []uint16, ok bool) {
	const portNormal = 0xfffa
	for len(actions) > 0 {
		var a action
		if a, actions, ok = Unpack[action](actions); !ok || a.Type != 0 || a.Port == portNormal {
			return nil, false
		}
		ports = append(ports, a.Port)
	}
	return ports, true
}
