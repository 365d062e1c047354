// Command raftbolt is a set on hashicorp/raft and raft-boltdb. Only the leader accepts additions.
// With the argument "nosync", it does not sync its log.
package main

import (
	"errors"
	"io"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"faults/kit"
)

type set struct {
	lock   sync.Mutex
	values string
}

func (s *set) Apply(entry *raft.Log) any {
	s.lock.Lock()
	defer s.lock.Unlock()
	s.values += " " + string(entry.Data)
	return nil
}

func (s *set) read() string {
	s.lock.Lock()
	defer s.lock.Unlock()
	return s.values
}

func (*set) Snapshot() (raft.FSMSnapshot, error) { return nil, errors.ErrUnsupported }
func (*set) Restore(io.ReadCloser) error         { return errors.ErrUnsupported }

func main() {
	kit.Client()
	dir, own, peers := os.Args[3], os.Args[4], strings.Split(strings.TrimSuffix(os.Args[5], ","), ",")
	store := kit.Must(raftboltdb.New(raftboltdb.Options{Path: dir + "/raft.db", NoSync: kit.Has("nosync")}))
	transport := kit.Must(raft.NewTCPTransport(own, nil, 3, time.Second, os.Stderr))
	config, state := raft.DefaultConfig(), &set{}
	config.LocalID = raft.ServerID(own)
	node := kit.Must(raft.NewRaft(config, state, store, store, raft.NewDiscardSnapshotStore(), transport))
	var members raft.Configuration
	for _, peer := range peers {
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(peer), Address: raft.ServerAddress(peer)})
	}
	node.BootstrapCluster(members) // it fails after a restart
	kit.Serve(func(v string, ack func()) {
		if node.Apply([]byte(v), time.Second).Error() == nil {
			ack()
		}
	}, state.read)
}
