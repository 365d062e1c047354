package network

import (
	"bytes"
	"math/rand/v2"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/wasm"
	"molly/internal/dev/volume"
)

type fixture struct {
	*Network
	stacks [2]*Stack
	woken  [2]bool
	events []live.Event
}

func newFixture(seed uint64) *fixture {
	f := &fixture{}
	record := func(e live.Event) int { f.events = append(f.events, e); return len(f.events) - 1 }
	f.Network = New(live.Config{Nodes: 2, Seed: seed}, record, &live.Stats{})
	f.Ports[7100] = Port{1, "peer"}
	for i := range f.stacks {
		f.stacks[i] = f.NewStack(i, false, func() { f.woken[i] = true })
	}
	return f
}

func (f *fixture) sleep(d time.Duration) {
	end := f.Now + d
	for f.Timers.Next() <= end {
		f.Now = max(f.Now, f.Timers.Next())
		f.Timers.Fire()
	}
	f.Now = end
}

type endpoint struct {
	*Stack
	fd int32
}

func (e endpoint) do(call wasm.Call, a Address, buffer []byte) int64 {
	return e.Call(call, e.fd, int64(a), buffer)
}

func (f *fixture) socket(host int, udp int64) endpoint {
	return endpoint{f.stacks[host], int32(f.stacks[host].Call(wasm.Socket, 0, udp, nil))}
}

func (f *fixture) dial() endpoint {
	e := f.socket(0, 0)
	e.do(wasm.Connect, Loopback.withPort(7100), nil)
	return e
}

func (f *fixture) connect() (client, server endpoint) {
	listener := f.socket(1, 0)
	listener.do(wasm.Bind, 7100, nil)
	listener.do(wasm.Listen, 0, nil)
	client = f.dial()
	f.sleep(time.Second)
	return client, endpoint{listener.Stack, int32(listener.do(wasm.Accept, 0, nil))}
}

var partition = &live.Input{ID: 1, Fault: live.Partition, From: []int{0}, To: []int{1}}

// Whatever the faults, a reader gets a prefix of the bytes, and all of them unless it gets an error.
// A socket that becomes ready wakes its process.
func TestStreamsKeepTheirBytes(t *testing.T) {
	faults := []*live.Input{partition, {ID: 2, Fault: live.Cut, From: []int{1}, To: []int{0}},
		{ID: 3, Fault: live.Loss}, {ID: 4, Fault: live.Delay}, {ID: 5, Fault: live.Duplicate}, {ID: 6, Fault: live.Reset}}
	complete, broken := 0, 0
	for seed := range uint64(volume.Tiered(50, 150, 5000)) {
		f, r := newFixture(seed), rand.New(rand.NewPCG(seed, 0))
		var ends [2]endpoint
		ends[0], ends[1] = f.connect()
		var sent, got [2][]byte
		var last [2]int64
		buffer := make([]byte, 100_000)
		read := func(i int) {
			ready := ends[i].Ready(ends[i].fd, false)
			last[i] = ends[i].do(wasm.Receive, 0, buffer[:1+r.IntN(len(buffer))])
			if last[i] > 0 {
				got[i] = append(got[i], buffer[:last[i]]...)
			}
			if ready == (last[i] == errAgain) {
				t.Fatalf("seed %d: ready is %v, but a read returns %d", seed, ready, last[i])
			}
		}
		readiness := func(i int) [2]bool {
			return [2]bool{ends[i].Ready(ends[i].fd, false), ends[i].Ready(ends[i].fd, true)}
		}
		for range 60 {
			i := r.IntN(2)
			before := readiness(1 - i)
			f.woken = [2]bool{}
			switch r.IntN(6) {
			case 0:
				f.SetFaults(faults[r.IntN(len(faults)):][:r.IntN(2)])
			case 1:
				f.sleep(time.Duration(r.ExpFloat64() * float64(time.Second)))
			case 2:
				read(i)
			default:
				data := bytes.Repeat([]byte{byte(r.Uint32()), byte(r.Uint32()), 1}, 1+r.IntN(1<<r.IntN(17)))
				sent[i] = append(sent[i], data[:max(0, ends[i].do(wasm.Send, 0, data))]...)
			}
			if after := readiness(1 - i); ((after[0] && !before[0]) || (after[1] && !before[1])) && !f.woken[1-i] {
				t.Fatalf("seed %d: readiness changed from %v to %v without a wake-up", seed, before, after)
			}
		}
		f.SetFaults(nil)
		for _, e := range ends {
			e.do(wasm.Shutdown, 2, nil)
		}
		f.sleep(5 * time.Minute)
		for i := range ends {
			for read(i); last[i] > 0; {
				read(i)
			}
			switch {
			case !bytes.HasPrefix(sent[1-i], got[i]) || last[i] == errAgain:
				t.Fatalf("seed %d: the stream is corrupt or stuck (%d)", seed, last[i])
			case last[i] < 0:
				broken++
			case len(got[i]) != len(sent[1-i]):
				t.Fatalf("seed %d: EOF after %d of %d bytes", seed, len(got[i]), len(sent[1-i]))
			default:
				complete++
			}
		}
	}
	leastComplete, leastBroken := volume.Tiered(16, 50, 50), volume.Tiered(6, 20, 20)
	if complete < leastComplete || broken < leastBroken {
		t.Errorf("got %d complete and %d broken streams, want at least %d and %d",
			complete, broken, leastComplete, leastBroken)
	}
}

func TestConnectionFailures(t *testing.T) {
	cut := func(f *fixture) { f.SetFaults([]*live.Input{partition}) }
	for name, c := range map[string]struct {
		do   func(f *fixture, client, server endpoint)
		want int64 // of the client's read
	}{
		"a partition stalls": {func(f *fixture, _, s endpoint) { cut(f); s.do(wasm.Send, 0, []byte("x")) }, errAgain},
		"and heals": {func(f *fixture, _, s endpoint) {
			cut(f)
			s.do(wasm.Send, 0, []byte("x"))
			f.sleep(20 * time.Second)
			f.SetFaults(nil)
		}, 1},
		"or times out":  {func(f *fixture, c, _ endpoint) { cut(f); c.do(wasm.Send, 0, []byte("x")); f.sleep(giveUpAfter) }, errTimedOut},
		"a kill closes": {func(f *fixture, _, s endpoint) { s.Close() }, 0},
		"and resets with unread data": {func(f *fixture, c, s endpoint) {
			c.do(wasm.Send, 0, []byte("x"))
			f.sleep(time.Second)
			s.Close()
		}, errReset},
		"a power failure is silent": {func(f *fixture, _, s endpoint) { f.SetPower(1, false); s.Close() }, errAgain},
		"until the next segment": {func(f *fixture, c, s endpoint) {
			f.SetPower(1, false)
			s.Close()
			f.SetPower(1, true)
			c.do(wasm.Send, 0, []byte("x"))
		}, errReset},
		"or keep-alive": {func(f *fixture, _, s endpoint) { f.SetPower(1, false); s.Close(); f.sleep(time.Minute) }, errTimedOut},
	} {
		f := newFixture(1)
		client, server := f.connect()
		c.do(f, client, server)
		f.sleep(time.Second)
		if got := client.do(wasm.Receive, 0, make([]byte, 9)); got != c.want {
			t.Errorf("%s: got %d, want %d", name, got, c.want)
		}
	}
}

func TestAddresses(t *testing.T) {
	f := newFixture(1)
	refused := f.dial()
	f.sleep(time.Second)
	if got := refused.do(wasm.SocketError, 0, nil); got != -errRefused || f.events[2].Text != "peer refuse" {
		t.Errorf("a closed port: %d, %v", got, f.events)
	}
	_, server := f.connect()
	if got := Address(server.do(wasm.PeerAddress, 0, nil)).IP(); got != "10.0.0.1" {
		t.Errorf("the peer is %s", got)
	}
	for i, c := range [][2]int64{
		{f.socket(1, 0).do(wasm.Bind, 7100, nil), errAddressInUse},
		{f.socket(1, 1).do(wasm.Bind, 7100, nil), 0}, // UDP has its own ports
		{f.socket(1, 0).do(wasm.Bind, HostAddress(0), nil), errNoAddress},
		{f.socket(0, 0).do(wasm.Connect, HostAddress(2).withPort(80), nil), errUnreachable},
	} {
		if c[0] != c[1] {
			t.Errorf("case %d: got %d, want %d", i, c[0], c[1])
		}
	}
}

func TestDatagrams(t *testing.T) {
	for fault, want := range map[string][2]int{"": {100, 100}, live.Loss: {55, 85}, live.Duplicate: {115, 145}, live.Partition: {0, 0}} {
		f := newFixture(1)
		input := live.Input{ID: 1, Fault: fault}
		if fault == live.Partition {
			input = *partition
		}
		f.SetFaults([]*live.Input{&input})
		sender, receiver := f.socket(0, 1), f.socket(1, 1)
		receiver.do(wasm.Bind, 53, nil)
		for range 100 {
			sender.do(wasm.Send, HostAddress(1).withPort(53), []byte("ping"))
		}
		f.sleep(time.Second)
		count, buffer := 0, make([]byte, 9)
		for receiver.do(wasm.Receive, 0, buffer) == 4 {
			count++
		}
		if count < want[0] || count > want[1] {
			t.Errorf("%q: %d datagrams arrived", fault, count)
		}
		if fault == "" {
			receiver.do(wasm.Send, Address(receiver.do(wasm.Sender, 0, nil)), []byte("pong!"))
			f.sleep(time.Second)
			if sender.do(wasm.Receive, 0, buffer) != 5 {
				t.Error("the reply did not arrive")
			}
		}
	}
}
