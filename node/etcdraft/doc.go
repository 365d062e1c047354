// Package etcdraft runs go.etcd.io/raft/v3, unmodified, as nodes of package node.
//
// It is a separate module, so that only its users link raft's dependencies.
//
// A step is one call into raft followed by draining Ready: entries and hard state are stored,
// messages sent and committed entries applied. Because raft randomizes election timeouts, only
// leaders tick. The timer "elect" calls RawNode.Campaign, and a leader's timer "beat" calls
// RawNode.Tick; both may fire at any time, which covers every clock. CheckQuorum, PreVote and
// leases, which also count ticks, are off. After ten heartbeats a leader aborts a leadership
// transfer and retries an unacknowledged snapshot.
//
// raft numbers the named nodes from 1. Commands: propose, add, learner, remove, transfer, snapshot.
package etcdraft
