package etcdraft

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"molly/node"
)

// The timers of a node.
const (
	Elect = "elect" // starts an election; set while the node is not the leader
	Beat  = "beat"  // sends heartbeats; set while it is the leader
)

// Node is one peer.
type Node struct {
	names   []string
	id      uint64
	size    uint64  // raft.Config.MaxSizePerMsg; 0 means one entry per message
	storage storage // survives a crash
	raw     *raft.RawNode
	conf    *pb.ConfState
	applied []string // the data of the non-empty entries applied so far
	lastIdx uint64   // the index of the last applied entry
	log     mirror
	status  raft.BasicStatus // after the last step
	effect  node.Effect

	timeout      int   // in heartbeats; 0 means none
	snapshotWait []int // per peer: heartbeats until its last snapshot is reported as failed

	timed     bool
	contested uint64 // the latest term in which it saw several candidates
}

var _ node.Node = (*Node)(nil)

// start is the content of a start.
type start struct {
	Members []string `json:"members"`           // the initial configuration; if empty, the node waits to be added
	Timeout int      `json:"timeout,omitempty"` // see leaderTimeout; 0 means none
}

// Start bootstraps the node from a snapshot that holds the initial configuration.
func (n *Node) Start(content json.RawMessage) node.Effect {
	var s start
	if content == nil {
		s.Timeout = leaderTimeout
	} else {
		if err := json.Unmarshal(content, &s); err != nil {
			panic(fmt.Sprintf("the content of a start: %v", err))
		}
	}
	if s.Members == nil { // only after decoding, which would overwrite n.names
		s.Members = n.names
	}
	var voters []uint64
	for _, name := range s.Members {
		voters = append(voters, n.number(name))
	}
	n.timeout = s.Timeout
	n.storage.bootstrap(voters)
	return n.boot()
}

// Restart recovers from stable storage.
func (n *Node) Restart(lost bool) node.Effect {
	n.storage.crash(lost)
	return n.boot()
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func (n *Node) number(name string) uint64 {
	i := slices.Index(n.names, name)
	if i < 0 {
		panic("there is no node " + name)
	}
	return uint64(i + 1)
}

// boot creates a new RawNode on the storage.
func (n *Node) boot() node.Effect {
	raw, err := raft.NewRawNode(&raft.Config{
		ID: n.id, Storage: n.storage.MemoryStorage, Logger: quiet{},
		ElectionTick: cmp.Or(n.timeout, noTimeout), HeartbeatTick: 1,
		MaxSizePerMsg: n.size, MaxCommittedSizePerReady: 1 << 20, MaxInflightMsgs: 256,
	})
	must(err)
	n.raw, n.applied, n.snapshotWait = raw, nil, make([]int, len(n.names))
	snapshot, err := n.storage.Snapshot()
	must(err)
	n.lastIdx, n.conf = 0, &pb.ConfState{}
	if m := snapshot.GetMetadata(); m.GetIndex() > 0 {
		n.install(snapshot)
	}
	n.log.load(n.storage.MemoryStorage)
	return n.step(func() error { return nil })
}

// install restores the state machine from a snapshot.
func (n *Node) install(s *pb.Snapshot) {
	n.conf, n.lastIdx, n.applied = s.GetMetadata().GetConfState(), s.GetMetadata().GetIndex(), nil
	if len(s.GetData()) > 0 {
		must(json.Unmarshal(s.GetData(), &n.applied))
	}
}

// Deliver passes a message to RawNode.Step.
func (n *Node) Deliver(_ int, m node.Message) node.Effect {
	return n.stepMessage(received(m.Body.(Message).Message))
}

// Fire sends a heartbeat or starts an election.
func (n *Node) Fire(t node.Timer) node.Effect {
	if t.Type == Beat {
		return n.step(n.tick)
	}
	return n.step(n.campaign)
}

// step calls into raft and then processes every Ready.
func (n *Node) step(call func() error) node.Effect {
	n.effect = node.Effect{}
	if err := call(); err != nil {
		n.note("%v", err)
	}
	for n.raw.HasReady() {
		rd := n.raw.Ready()
		n.storage.write(&rd)
		if !raft.IsEmptySnap(rd.Snapshot) {
			n.install(rd.Snapshot)
			n.log.load(n.storage.MemoryStorage)
		}
		n.log.append(rd.Entries)
		for _, m := range rd.Messages {
			n.effect.Send = append(n.effect.Send, sent(m))
			if m.GetType() == pb.MsgSnap {
				n.snapshotWait[m.GetTo()-1] = n.timeout
			}
		}
		for _, e := range rd.CommittedEntries {
			n.apply(e)
		}
		n.raw.Advance(rd)
	}
	n.status = n.raw.BasicStatus()
	n.effect.Set, n.effect.Clear = followerSets, followerClears
	if n.leads() {
		n.effect.Set, n.effect.Clear = leaderSets, leaderClears
	}
	return n.effect
}

// The timers that a step sets, and those that it clears.
var (
	followerSets   = []node.Timer{{Type: Elect, After: electionTimeout, Jitter: electionTimeout, Key: timerKey}}
	followerResets = []node.Timer{{Type: Elect, After: electionTimeout, Jitter: electionTimeout, Key: timerKey, Reset: true}}
	leaderSets     = []node.Timer{{Type: Beat, After: heartbeatInterval, Key: timerKey}}
	timerKey       = node.Key{Bytes: 1, Masked: 1}
	followerClears = []string{Beat}
	leaderClears   = []string{Elect}
)

func (n *Node) leads() bool { return n.status.RaftState == raft.StateLeader }

func (n *Node) note(format string, args ...any) {
	n.effect.Notes = append(n.effect.Notes, fmt.Sprintf(format, args...))
}

// apply applies a committed entry.
func (n *Node) apply(e *pb.Entry) {
	n.lastIdx = e.GetIndex()
	switch e.GetType() {
	case pb.EntryConfChange:
		var change pb.ConfChange
		must(proto.Unmarshal(e.GetData(), &change))
		if n.removesLastVoter(&change) {
			change.NodeId = new(uint64(0)) // makes the change a no-op, as etcd does
			n.note("the last voter cannot be removed")
		}
		n.conf = n.raw.ApplyConfChange(&change)
	case pb.EntryConfChangeV2:
		var change pb.ConfChangeV2
		must(proto.Unmarshal(e.GetData(), &change))
		n.conf = n.raw.ApplyConfChange(&change)
	default:
		if len(e.GetData()) > 0 {
			n.applied = append(n.applied, string(e.GetData()))
		}
	}
}

// removesLastVoter reports whether a change would leave no voter.
func (n *Node) removesLastVoter(change *pb.ConfChange) bool {
	voters := n.conf.GetVoters()
	return change.GetType() != pb.ConfChangeAddNode && len(voters) == 1 && voters[0] == change.GetNodeId()
}

// quiet is a logger that discards everything, but panics on Fatal and Panic.
type quiet struct{}

func (quiet) Debug(...any)            {}
func (quiet) Debugf(string, ...any)   {}
func (quiet) Error(...any)            {}
func (quiet) Errorf(string, ...any)   {}
func (quiet) Info(...any)             {}
func (quiet) Infof(string, ...any)    {}
func (quiet) Warning(...any)          {}
func (quiet) Warningf(string, ...any) {}
func (quiet) Fatal(v ...any)          { panic(fmt.Sprint(v...)) }
func (quiet) Fatalf(f string, v ...any) {
	panic(fmt.Sprintf(f, v...))
}
func (quiet) Panic(v ...any) { panic(fmt.Sprint(v...)) }
func (quiet) Panicf(f string, v ...any) {
	panic(fmt.Sprintf(f, v...))
}
