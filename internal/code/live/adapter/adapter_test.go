package adapter_test

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/adapter"
	"molly/internal/code/live/wasm"
	guest "molly/internal/dev/wasmtest"
	"molly/node"
)

func send(dest, body string) guest.Step {
	return guest.Print(fmt.Sprintf(`{"src":"n0","dest":%q,"body":%s}`, dest, body))
}

// begin starts nodes that answer the init of n0 and then run the steps. Later requests to a single
// node come from the clients c1, c2 and so on. The log gets the lines that the nodes receive.
func begin(t *testing.T, nodes int, log io.Writer, steps ...guest.Step) *node.World {
	c := live.Defaults()
	c.Command, c.Workload, c.Nodes = []string{"node"}, "lin-kv", nodes
	c.Tap.Stderr = func(int) io.Writer { return log }
	steps = append([]guest.Step{guest.Receive, send("c0", `{"type":"init_ok"}`)}, steps...)
	w, err := node.Begin(adapter.System(t.Context(), guest.Compile(t, steps...), c))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(w.Close)
	return w
}

func do(t *testing.T, w *node.World, a node.Action) {
	t.Helper()
	if _, err := w.Do(a); err != nil {
		t.Fatal(err)
	}
}

func TestSchedulerControlsMessagesAndTimers(t *testing.T) {
	var log strings.Builder
	w := begin(t, 1, &log, guest.Sleep(time.Minute),
		send("lin-kv", `{"type":"write","key":1,"value":7,"msg_id":1}`), guest.Receive,
		send("lin-kv", `{"type":"read","key":1,"msg_id":2}`), guest.Receive)
	for _, want := range []string{"wake", "write", "write_ok", "read", "read_ok"} {
		pending := w.Pending()
		if len(pending) != 1 || pending[0].Type != want {
			t.Fatalf("pending: %v, want only %s", pending, want)
		}
		action := node.Action{Kind: node.Deliver, Item: pending[0].ID}
		if pending[0].Timer {
			action.Kind = node.Fire
		}
		do(t, w, action)
	}
	for _, want := range []string{`"node_id":"n0"`, `"value":7`} {
		if !strings.Contains(log.String(), want) {
			t.Errorf("the node did not receive %s:\n%s", want, &log)
		}
	}
	if v := w.Violation(); v == nil || v.Fingerprint != "node-exit" {
		t.Errorf("after the program's exit: got %v, want node-exit", v)
	}
}

func TestHistoryAndFinalReadsAreChecked(t *testing.T) {
	const (
		written = `{"type":"write_ok"}`
		right   = `{"type":"read_ok","value":7}`
		lost    = `{"type":"error","code":20}`
	)
	// After a write and a read, the audit reads, settles, reads again and writes.
	for _, c := range []struct {
		name    string
		replies []string
		want    string
	}{
		{"correct", []string{written, right, right, right, written}, ""},
		{"lost at once", []string{written, lost}, "nonlinearizable"},
		{"lost while settling", []string{written, right, right, lost}, "audit: nonlinearizable"},
		{"no final read", []string{written, right}, "audit: no-progress"},
		{"no final write", []string{written, right, right, right}, "audit: no-progress"},
	} {
		var steps []guest.Step
		for i, body := range c.replies {
			steps = append(steps, guest.Receive, send(fmt.Sprint("c", i+1), body))
		}
		w := begin(t, 1, io.Discard, append(steps, guest.Sleep(wasm.Never))...)
		do(t, w, node.Action{Kind: node.Command, Type: "write", Body: []byte(`{"key":1,"value":7}`)})
		do(t, w, node.Action{Kind: node.Command, Type: "read", Body: []byte(`{"key":1}`)})
		phase, got := "", ""
		if w.Violation() == nil {
			phase = "audit: "
			do(t, w, node.Action{Kind: node.Stabilize})
		}
		if v := w.Violation(); v != nil {
			got = phase + v.Fingerprint
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestMessagesForPeersAndTheirClientsCrossTheNetwork(t *testing.T) {
	w := begin(t, 2, io.Discard, send("n1", `{"type":"ping"}`), guest.Receive)
	var routes []string
	for _, it := range w.Pending() {
		routes = append(routes, fmt.Sprintf("%s %d→%d", it.Type, it.From, it.To))
	}
	// The client c0 is at n0, so only the reply from n1 is a message.
	const want = "ping 0→1, init_ok 1→0, ping 1→1"
	if got := strings.Join(routes, ", "); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
