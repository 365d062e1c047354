// Package network simulates TCP and UDP between hosts, in virtual time.
//
// A stream is a queue of segments in each direction. Faults delay the head of the queue or reset the
// connection, so a reader always sees a prefix of the bytes that were written.
package network

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/workload"
)

// Address is an IPv4 address and a port, as address << 16 | port.
type Address int64

// Loopback is 127.0.0.1 with port 0.
const Loopback Address = 127<<40 | 1<<16

// Loopback6 stands for ::1.
const Loopback6 Address = 0x7fff_fffe << 16

// HostAddress returns 10.0.0.1 for host 0, and so on.
func HostAddress(host int) Address { return 10<<40 | Address(host+1)<<16 }

// IP formats the address without its port.
func (a Address) IP() string {
	return fmt.Sprintf("%d.%d.%d.%d", byte(a>>40), byte(a>>32), byte(a>>24), byte(a>>16))
}

func (a Address) port() int              { return int(a & 0xffff) }
func (a Address) withPort(p int) Address { return a&^0xffff | Address(p) }
func (a Address) isLocal() bool          { return a>>40 == 127 || a>>16 == 0 }

// Port is a port of a cluster file. Every host reaches it at the loopback address, as if the whole
// cluster ran on one machine.
type Port struct {
	Host int
	Name string
}

// Network connects the hosts of one run.
type Network struct {
	Now    time.Duration
	Timers live.Timers
	Ports  map[int]Port

	config  live.Config
	record  func(live.Event) int
	stats   *live.Stats
	hosts   []*host
	faults  []*live.Input
	stalled []*socket
}

type host struct {
	index       int
	off         bool
	bound       map[binding][]*socket // oldest first
	connections []*socket             // those that a power failure would affect
	lastPort    int
}

type binding struct {
	udp  bool
	port int
}

// New returns a network that reports its traffic to record and stats.
func New(c live.Config, record func(live.Event) int, stats *live.Stats) *Network {
	n := &Network{Ports: map[int]Port{}, config: c, record: record, stats: stats}
	for i := range c.Nodes {
		n.hosts = append(n.hosts, &host{index: i, bound: map[binding][]*socket{}})
	}
	return n
}

// Listeners counts the ports on which a host accepts connections or datagrams.
func (n *Network) Listeners(host int) (count int) {
	for _, sockets := range n.hosts[host].bound {
		for _, s := range sockets {
			if s.listening || (s.udp && s.target == nil) {
				count++
			}
		}
	}
	return count
}

// receiver returns the socket of a host that gets the packets for an address, or nil. A port of the
// cluster file has no fixed address, because all members of a real cluster share the loopback.
func (n *Network) receiver(h *host, udp bool, to Address) (best *socket) {
	_, declared := n.Ports[to.port()]
	for _, s := range h.bound[binding{udp, to.port()}] {
		switch {
		case !udp && !s.listening:
		case s.only == to.withPort(0):
			return s
		case best == nil && (s.only == 0 || declared):
			best = s
		}
	}
	return best
}

// SetFaults replaces the active faults.
func (n *Network) SetFaults(faults []*live.Input) {
	n.faults = faults
	n.retransmit()
}

// SetPower turns a host on or off. A host that loses power forgets its connections without notice.
func (n *Network) SetPower(host int, on bool) {
	h := n.hosts[host]
	h.off = !on
	if on {
		n.retransmit()
		return
	}
	for _, s := range h.connections {
		s.vanish(errReset)
	}
	h.connections = nil
}

// route returns the host at an address, or nil.
func (n *Network) route(from *host, to Address) *host {
	if port, ok := n.Ports[to.port()]; ok && to.isLocal() {
		return n.hosts[port.Host]
	} else if to.isLocal() {
		return from
	}
	if i := int((to - HostAddress(0)) >> 16); 0 <= i && i < len(n.hosts) {
		return n.hosts[i]
	}
	return nil
}

// A path is the direction in which a packet travels.
type path struct {
	from, to *host
	port     int  // of the service, for traces
	external bool // a client is at one end
}

// exposed reports whether faults apply. As with real processes, clients always reach the servers.
func (p path) exposed() bool { return p.from != p.to && !p.external }

// active returns a fault of a kind that applies to a path, or nil. A partition counts as a cut.
func (n *Network) active(p path, kind string) *live.Input {
	if !p.exposed() {
		return nil
	}
	for _, f := range n.faults {
		applies := f.Fault == kind
		if kind == live.Cut {
			applies = f.Cuts(p.from.index, p.to.index)
		}
		if applies {
			return f
		}
	}
	return nil
}

// fault returns the ID of the fault of a kind that affects a packet, or 0.
func (n *Network) fault(p path, kind string) int {
	f := n.active(p, kind)
	if f == nil {
		return 0
	}
	n.stats.AddEffect(f)
	return f.ID
}

// strikes is fault for a kind that affects only some packets.
func (n *Network) strikes(p path, kind string, random *rand.Rand) int {
	if n.active(p, kind) == nil || random.Float64() >= live.FaultProbability {
		return 0
	}
	return n.fault(p, kind)
}

// random depends only on the path and the time, so a packet keeps its fate when unrelated inputs are
// removed.
func (n *Network) random(p path, salt int) *rand.Rand {
	link := uint64(p.from.index)<<56 | uint64(p.to.index)<<48 | uint64(uint16(salt))<<32
	return rand.New(rand.NewPCG(n.config.Seed^link, uint64(n.Now)))
}

func (n *Network) latency(p path, random *rand.Rand) time.Duration {
	const local, remote = 50 * time.Microsecond, 500 * time.Microsecond
	if !p.exposed() {
		return local
	}
	return remote + jitter(remote, random) + n.config.DrawLatency(random, n.fault(p, live.Delay) != 0)
}

func jitter(limit time.Duration, random *rand.Rand) time.Duration {
	return time.Duration(random.Int64N(int64(limit)))
}

// unrecorded is the event of a packet that the trace omits.
const unrecorded = -1

// sent counts a packet between servers. It also records it if it is notable or carries values of the
// workload, because heartbeats would bury everything else.
func (n *Network) sent(p path, kind string, data []byte, notable bool) (event int) {
	if !p.exposed() {
		return unrecorded
	}
	n.stats.Messages++
	values := workload.Taints(data)
	if !notable && len(values) == 0 {
		return unrecorded
	}
	words := []string{"port " + strconv.Itoa(p.port), kind}
	if port, ok := n.Ports[p.port]; ok {
		words[0] = port.Name
	}
	const maxValues = 2
	for _, id := range values[:min(len(values), maxValues)] {
		words = append(words, strconv.Itoa(workload.Value(id)))
	}
	if len(values) > maxValues {
		words = append(words, "…")
	}
	var body bytes.Buffer
	encoder := json.NewEncoder(&body)
	encoder.SetEscapeHTML(false) // URLs stay readable
	_ = encoder.Encode(struct {
		Bytes int    `json:"bytes,omitempty"`
		Text  string `json:"text,omitempty"`
	}{len(data), firstLine(data)})
	return n.record(live.Event{
		Kind: live.Send, Node: n.config.Name(p.from.index), To: n.config.Name(p.to.index),
		Text: strings.Join(words, " "), Body: bytes.TrimSpace(body.Bytes()),
	})
}

// firstLine returns the start of a packet of a text protocol, or "".
func firstLine(data []byte) string {
	data = data[:min(len(data), 80)]
	end := slices.IndexFunc(data, func(b byte) bool { return b < ' ' || b > '~' })
	if end < 0 {
		return string(data)
	} else if data[end] == '\r' || data[end] == '\n' {
		return string(data[:end])
	}
	return ""
}

// arrived records the fate of a packet: live.Deliver, or live.Drop with the fault, if any.
func (n *Network) arrived(p path, event int, fate string, fault int) {
	if fate == live.Drop && p.exposed() {
		n.stats.Dropped++
	}
	if event != unrecorded {
		n.record(live.Event{Kind: fate, Node: n.config.Name(p.to.index), Ref: event, Input: fault})
	}
}
