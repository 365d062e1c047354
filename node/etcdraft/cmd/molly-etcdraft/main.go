// Command molly-etcdraft debugs, fuzzes and explores a cluster of unmodified go.etcd.io/raft nodes.
//
//	go run ./cmd/molly-etcdraft debug --nodes 3
package main

import (
	"flag"

	"molly/node"
	"molly/node/etcdraft"
	"molly/node/host"
)

// which describes a modified or older raft. Package plant sets it at link time.
var which string

func main() {
	o := etcdraft.Options{Raft: which}
	about := "Test a cluster of go.etcd.io/raft"
	if which != "" {
		about += ", " + which
	}
	host.Main(host.Target{
		Name: "molly-etcdraft", About: about,
		Flags: func(f *flag.FlagSet) {
			f.IntVar(&o.Nodes, "nodes", 3, "number of nodes, named S1, S2, …")
			f.IntVar(&o.Members, "members", 0, "number of initial members (0: all)")
			f.TextVar(&o.Disk, "disk", etcdraft.Sound, "disk model: sound, lazy (a crash loses the last write) or no-vote (it loses the vote)")
			f.BoolVar(&o.Single, "single", false, "send each entry in a separate message")
		},
		System:   func() (*node.System, error) { return etcdraft.System(o) },
		Commands: etcdraft.Commands(),
		Plan:     etcdraft.Plan(),
	})
}
