package etcdraft

import (
	"math/rand/v2"
	"slices"
	"testing"

	"molly/explore/fuzz"
	"molly/node"
	"molly/node/trace"
)

// driver steps a cluster and fails the test on any error or safety violation.
type driver struct {
	*node.World
	t *testing.T
}

func drive(t *testing.T, o Options) driver {
	w, err := node.Begin(cluster(t, o))
	if err != nil {
		t.Fatal(err)
	}
	return driver{w, t}
}

func (d driver) state(i int) *State { return d.State(i).(*State) }

func (d driver) do(a node.Action) {
	if _, err := d.Do(a); err != nil || d.Violation() != nil {
		d.t.Fatalf("%+v: error %v, violation %v", a, err, d.Violation())
	}
}

func (d driver) command(i int, kind, body string) {
	d.do(node.Action{Kind: node.Command, Node: i, Type: kind, Body: []byte(body)})
}

// fire fires the only timer of a node: a leader's heartbeat, or an election.
func (d driver) fire(i int) {
	at := slices.IndexFunc(d.Pending(), func(it *node.Item) bool { return it.Timer && it.To == i })
	d.do(node.Action{Kind: node.Fire, Item: d.Pending()[at].ID})
}

// settle delivers messages until none is pending, but drops those of the given types to S3.
func (d driver) settle(drop ...string) (dropped int) {
	for {
		at := slices.IndexFunc(d.Pending(), func(it *node.Item) bool { return !it.Timer })
		if at < 0 {
			return dropped
		}
		it, kind := d.Pending()[at], node.Deliver
		if it.To == 2 && slices.Contains(drop, it.Type) {
			kind = node.Drop
			dropped++
		}
		d.do(node.Action{Kind: kind, Item: it.ID})
	}
}

func (d driver) heal() {
	for i := range d.System.Nodes {
		if d.Status(i) == node.Down {
			d.do(node.Action{Kind: node.Restart, Node: i})
		}
		for to := range d.System.Nodes {
			if d.IsCut(i, to) {
				d.do(node.Action{Kind: node.Heal, Node: i, To: to})
			}
		}
	}
}

// leader returns the leader of the highest term, or -1.
func (d driver) leader() int {
	leader, term := -1, uint64(0)
	for i := range d.System.Nodes {
		s := d.state(i)
		if s.Term > term {
			leader, term = -1, s.Term
		}
		if s.Term == term && s.Role == "leader" {
			leader = i
		}
	}
	return leader
}

// recovers runs a fair, fault-free suffix and reports whether all nodes then apply a proposal.
// It holds an election only if there is no leader, because a new term would hide a stuck leader.
func (d driver) recovers() bool {
	d.heal()
	d.settle()
	for round := range 4 * leaderTimeout {
		next := d.leader()
		if next < 0 {
			next = round % len(d.System.Nodes)
		}
		d.fire(next)
		d.settle()
	}
	d.command(0, "propose", `{"data":"last"}`)
	d.settle()
	for i := range d.System.Nodes {
		if !slices.Contains(d.state(i).Applied, "last") {
			return false
		}
	}
	return true
}

func TestDroppedSnapshot(t *testing.T) {
	d := drive(t, Options{Nodes: 3})
	d.fire(0)
	d.settle("App")
	d.command(0, "snapshot", `{}`)
	d.fire(0)
	if n := d.settle("Snap"); n != 1 {
		t.Fatalf("dropped %d snapshots, want 1", n)
	}
	if !d.recovers() {
		t.Errorf("S3 stays behind: %+v", d.state(2))
	}
}

func TestDroppedTimeoutNow(t *testing.T) {
	d := drive(t, Options{Nodes: 3})
	d.fire(0)
	d.settle()
	d.command(0, "transfer", `{"node":"S3"}`)
	if n := d.settle("TimeoutNow"); n != 1 {
		t.Fatalf("dropped %d TimeoutNow messages, want 1", n)
	}
	if !d.recovers() || d.leader() != 0 {
		t.Errorf("S1 does not abort the transfer: %+v", d.state(0))
	}
}

// Unmodified raft makes progress once faults heal. Membership is fixed, because a removed
// node is not expected to catch up.
func TestControlLiveness(t *testing.T) {
	p := plan(400)
	p.Drop, p.Command, p.Timers[Elect] = 0.2, 0.3, 0.01
	p.Commands = slices.DeleteFunc(p.Commands, func(c fuzz.Command) bool {
		return c.Type == "add" || c.Type == "remove"
	})
	for run := range *control / p.Events {
		seed := *first + uint64(run)
		d := drive(t, Options{Nodes: 3 + int(seed%3), Single: seed%2 == 0, Order: node.Order(seed / 2 % 2)})
		p.Run(d.World, rand.New(rand.NewPCG(seed, 4)))
		if !d.recovers() {
			t.Errorf("seed %d: no progress after the faults healed", seed)
		}
	}
}

// Release 0.2.0 recorded this trace. Its leader never aborts a leadership transfer.
func TestReleasedTrace(t *testing.T) {
	recorded, err := trace.ReadFile("testdata/4ac0442.trace")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := trace.Replay(cluster(t, Options{Nodes: 3}), recorded); err != nil {
		t.Error(err)
	}
}
