package wasm_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/wasm"
	guest "molly/internal/dev/wasmtest"
)

func startNodes(t *testing.T, p *wasm.Program, nodes int, seed uint64) live.Backend {
	b, err := p.Open(t.Context(), live.Config{Command: []string{"node"}, Nodes: nodes, Seed: seed})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(b.Close)
	for i := range nodes {
		b.Start(i)
	}
	return b
}

// outputsUntil runs the nodes, and lists their outputs with the virtual times.
func outputsUntil(b live.Backend, deadline time.Duration) string {
	var lines []string
	for out, ok := b.Next(deadline); ok; out, ok = b.Next(deadline) {
		lines = append(lines, fmt.Sprintf("%v n%d %s", b.Now(), out.Node, out.Data))
	}
	return strings.Join(lines, ", ")
}

func TestNodesRunInVirtualTime(t *testing.T) {
	p := guest.Compile(t, guest.Receive, guest.Print("received"), guest.Sleep(10*time.Second))
	b := startNodes(t, p, 3, 1)
	expect := func(deadline time.Duration, want string) {
		t.Helper()
		if got := outputsUntil(b, deadline); got != want {
			t.Fatalf("until %v: got %q, want %q", deadline, got, want)
		}
	}
	expect(time.Second, "")
	b.Pause(0, true)
	for i := range 3 {
		b.Send(i, fmt.Append(nil, "input ", i))
	}
	expect(2*time.Second, "1s n1 received, 1s n2 received")
	b.Pause(0, false)
	b.Kill(2)
	expect(time.Minute, "2s n0 received, 11s n1 exit status 0, 12s n0 exit status 0")
	if got := strings.TrimSpace(b.Stderr(1)); got != "input 1" {
		t.Errorf("n1 received %q", got)
	}
}

func TestSeedAndNodeDetermineRandomBytes(t *testing.T) {
	p := guest.Compile(t, guest.Random)
	draw := func(seed uint64) [2]string {
		b := startNodes(t, p, 2, seed)
		outputsUntil(b, time.Second)
		return [2]string{b.Stderr(0), b.Stderr(1)}
	}
	first, again, other := draw(1), draw(1), draw(2)
	if first != again || first == other || first[0] == first[1] {
		t.Errorf("seed 1 gives %q and %q, and seed 2 gives %q", first, again, other)
	}
}

func TestFuelLimitsLoopsBetweenBlockingCalls(t *testing.T) {
	sleep := guest.Sleep(time.Second)
	p := guest.Compile(t, guest.Spin(90), sleep, guest.Spin(90), sleep, guest.Spin(110))
	p.Fuel = 100
	const want = "2s n0 ran 100 loop iterations without blocking"
	if got := outputsUntil(startNodes(t, p, 1, 1), time.Minute); !strings.HasPrefix(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
