package etcdraft

import "go.etcd.io/raft/v3"

const (
	// leaderTimeout is the number of heartbeats after which a leader gives up on a leadership
	// transfer or an unacknowledged snapshot. It is etcd's default election timeout.
	leaderTimeout = 10
	// noTimeout applies to traces recorded without a timeout, so that they still replay exactly.
	noTimeout = 1 << 30
)

// tick advances a leader's clock by one heartbeat. Followers never tick, because their election
// timeout is random.
func (n *Node) tick() error {
	for peer, left := range n.snapshotWait {
		if left == 1 {
			// Raft pauses replication to the peer until it learns the snapshot's fate.
			// It ignores the report if the peer has acknowledged the snapshot.
			n.raw.ReportSnapshot(uint64(peer+1), raft.SnapshotFailure)
		}
		n.snapshotWait[peer] = max(left-1, 0)
	}
	n.raw.Tick()
	return nil
}
