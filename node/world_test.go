package node_test

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"molly/node"
)

// echo answers each message "x" with "y", and executes commands.
type echo struct{ Steps int }

func (n *echo) Start(json.RawMessage) node.Effect {
	return node.Effect{Set: []node.Timer{{Type: "tick"}}}
}
func (n *echo) Deliver(from int, m node.Message) node.Effect {
	n.Steps++
	if m.Type == "x" {
		return node.Effect{Send: []node.Message{{To: from, Type: "y"}}}
	}
	return node.Effect{}
}
func (n *echo) Fire(node.Timer) node.Effect {
	n.Steps++
	return node.Effect{Set: []node.Timer{{Type: "tick"}}}
}
func (n *echo) Command(kind string, _ json.RawMessage) node.Effect {
	switch kind {
	case "send":
		return node.Effect{Send: []node.Message{{To: 1, Type: "x", Body: 1}, {To: 1, Type: "x", Body: 2}}}
	case "renew":
		return node.Effect{Set: []node.Timer{{Type: "tick"}}}
	case "replace":
		return node.Effect{Set: []node.Timer{{Type: "tick", Body: "other"}}}
	case "clear":
		return node.Effect{Clear: []string{"tick", "none"}}
	case "panic":
		panic("index 17 out of range 3\nmore")
	case "astray":
		return node.Effect{Send: []node.Message{{To: 9, Type: "x"}}}
	case "break":
		return node.Effect{Broken: errors.New("the process ended")}
	}
	return node.Effect{Notes: []string{"what?"}}
}
func (n *echo) Restart(bool) node.Effect { return node.Effect{Set: []node.Timer{{Type: "tick"}}} }
func (n *echo) State() any               { return *n }

func two(order node.Order) *node.System {
	return &node.System{Name: "echo", Nodes: []string{"a", "b"}, New: func(int) node.Node { return &echo{} }, Order: order,
		Setup: []node.Action{{Kind: node.Start, Node: 0}, {Kind: node.Start, Node: 1}}}
}

func begin(t *testing.T, order node.Order) *node.World {
	t.Helper()
	w, err := node.Begin(two(order))
	if err != nil {
		t.Fatal(err)
	}
	return w
}

func do(t *testing.T, w *node.World, a node.Action) *node.Event {
	t.Helper()
	e, err := w.Do(a)
	if err != nil {
		t.Fatal(err)
	}
	return e
}

func command(kind string) node.Action { return node.Action{Kind: node.Command, Node: 0, Type: kind} }

// An invalid action is rejected and changes nothing.
func TestRefused(t *testing.T) {
	w := begin(t, node.FIFO)
	sent := do(t, w, command("send")).Sent
	timer := w.Pending()[0]
	for _, c := range []struct {
		action node.Action
		want   string
	}{
		{node.Action{}, "unknown action"},
		{node.Action{Kind: node.Start, Node: 0}, "start a: it is up"},
		{node.Action{Kind: node.Restart, Node: 0}, "restart a: it is up"},
		{node.Action{Kind: node.Crash, Node: 2}, "unknown node 2"},
		{node.Action{Kind: node.Cut, Node: 0, To: -1}, "unknown node -1"},
		{node.Action{Kind: node.Heal, Node: 0, To: 1}, "link from a to b is not cut"},
		{node.Action{Kind: node.Deliver, Item: 5}, "no message or timer 0000000000000005 is pending"},
		{node.Action{Kind: node.Deliver, Item: timer.ID}, "tick is a timer"},
		{node.Action{Kind: node.Drop, Item: timer.ID}, "tick is a timer"},
		{node.Action{Kind: node.Fire, Item: sent[0].ID}, "x is a message"},
		{node.Action{Kind: node.Deliver, Item: sent[1].ID}, "an older message from a to b is pending"},
		{node.Action{Kind: node.Change, Item: sent[0].ID, Body: []byte("3")}, "does not support editing"},
		{node.Action{Kind: node.SetState, Node: 0, Body: []byte("3")}, "does not support editing"},
	} {
		before := len(w.Events())
		if _, err := w.Do(c.action); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%+v: %v, want %q", c.action, err, c.want)
		}
		if len(w.Events()) != before || len(w.Pending()) != 4 {
			t.Errorf("%+v has changed the world", c.action)
		}
	}
	do(t, w, node.Action{Kind: node.Cut, Node: 0, To: 1})
	if err := w.Why(sent[0]); err == nil || !strings.Contains(err.Error(), "is cut") {
		t.Error(err)
	}
	do(t, w, node.Action{Kind: node.Heal, Node: 0, To: 1})
	do(t, w, node.Action{Kind: node.Crash, Node: 1})
	if err := w.Why(sent[0]); err == nil || !strings.Contains(err.Error(), "b is down") {
		t.Error(err)
	}
}

// Equal messages of one event have distinct IDs, which do not depend on the delivery order.
func TestNames(t *testing.T) {
	names := func(first int) (ids [2]node.ID) {
		w := begin(t, node.Any)
		sent := do(t, w, command("send")).Sent
		ids[first] = do(t, w, node.Action{Kind: node.Deliver, Item: sent[first].ID}).Sent[0].ID
		ids[1-first] = do(t, w, node.Action{Kind: node.Deliver, Item: sent[1-first].ID}).Sent[0].ID
		return ids
	}
	a, b := names(0), names(1)
	if a != b || a[0] == a[1] {
		t.Errorf("%v, and in the other order %v", a, b)
	}
	w := begin(t, node.Any)
	if one, other := do(t, w, command("send")), do(t, w, command("send")); one.ID == other.ID {
		t.Error("two commands have one name")
	} else if copied := do(t, w, node.Action{Kind: node.Duplicate, Item: one.Sent[0].ID}); copied.Sent[0].ID == one.Sent[0].ID {
		t.Error("a copy has the name of the original")
	} else if again := do(t, w, node.Action{Kind: node.Duplicate, Item: one.Sent[0].ID}); again.Sent[0].ID == copied.Sent[0].ID {
		t.Error("two copies have one name")
	}
}

// Setting a timer again renews it, or replaces it if the body differs. A crash clears it.
func TestTimers(t *testing.T) {
	w := begin(t, node.Any)
	old := w.Pending()[0]
	if e := do(t, w, command("renew")); len(e.Renewed) != 1 || len(e.Set) != 0 || w.Pending()[0] != old {
		t.Errorf("renewed: %+v", e)
	}
	e := do(t, w, command("replace"))
	if len(e.Gone) != 1 || len(e.Set) != 1 || e.Gone[0] != old {
		t.Errorf("replaced: %+v", e)
	}
	if e := do(t, w, command("clear")); len(e.Gone) != 1 {
		t.Errorf("cleared: %+v", e)
	}
	if e := do(t, w, node.Action{Kind: node.Crash, Node: 1}); len(e.Gone) != 1 || len(w.Pending()) != 0 {
		t.Errorf("crashed: %+v", e)
	}
	if e := do(t, w, node.Action{Kind: node.Restart, Node: 1}); len(e.Set) != 1 {
		t.Errorf("restarted: %+v", e)
	}
}

// A misbehaving node is reported, and the execution continues.
func TestBadNodes(t *testing.T) {
	w := begin(t, node.Any)
	e := do(t, w, command("panic"))
	if e.Violation == nil || e.Violation.Fingerprint != "panic: index # out of range #" || w.Status(0) != node.Down || w.Violation() != e.Violation {
		t.Errorf("panic: %+v", e)
	}
	do(t, w, node.Action{Kind: node.Restart, Node: 0})
	if e := do(t, w, command("astray")); e.Violation == nil || !strings.Contains(e.Violation.Text, "a sent message x to node 9") {
		t.Errorf("astray: %+v", e.Violation)
	}
	if e := do(t, w, command("break")); e.Broken == nil || w.Broken(0) == nil || w.Status(0) != node.Down {
		t.Errorf("break: %+v", e)
	}
	w.Reset()
	if len(w.Events()) != 0 || w.Violation() != nil || w.Status(0) != node.New || len(w.Pending()) != 0 {
		t.Error("reset")
	}
}
