package etcdraft

import (
	"encoding/json"
	"fmt"

	"molly/node"
	"molly/node/raftsafety"
)

// Options configures the cluster.
type Options struct {
	Nodes int // the number of nodes, named S1, S2, …
	// Members is the size of the initial configuration, which has the first nodes; 0 means all. The
	// others wait to be added.
	Members int
	Order   node.Order
	Disk    Disk // the disk model of every node; Sound by default
	// Single sends each entry in a separate message (raft.Config.MaxSizePerMsg of 0), instead of
	// batching the entries that a follower lacks.
	Single bool
	// Raft describes a modified or older raft, such as "with bug 46". It is appended to the
	// system's name.
	Raft string
}

// System returns a cluster that is checked for Raft's safety properties.
func System(o Options) (*node.System, error) {
	if o.Members == 0 {
		o.Members = o.Nodes
	}
	if o.Nodes < 1 || o.Members < 1 || o.Members > o.Nodes {
		return nil, fmt.Errorf("invalid cluster of %d members and %d nodes: expected 1 <= members <= nodes", o.Members, o.Nodes)
	}
	s := &node.System{Name: "etcdraft", Order: o.Order, Decode: decode, Goal: elected}
	if o.Raft != "" {
		s.Name += " " + o.Raft
	}
	for i := range o.Nodes {
		s.Nodes = append(s.Nodes, fmt.Sprintf("S%d", i+1))
	}
	s.Oracle = func() node.Oracle { return oracle{raftsafety.New(s.Nodes)} }
	size := uint64(1 << 20)
	if o.Single {
		size = 0
	}
	s.New = func(i int) node.Node {
		return &Node{names: s.Nodes, id: uint64(i + 1), size: size, storage: storage{disk: o.Disk}}
	}
	for i := range o.Nodes {
		members := s.Nodes[:o.Members]
		if i >= o.Members {
			members = []string{}
		}
		content, err := json.Marshal(start{members, leaderTimeout})
		if err != nil {
			return nil, err
		}
		s.Setup = append(s.Setup, node.Action{Kind: node.Start, Node: i, Body: content})
	}
	return s, nil
}
