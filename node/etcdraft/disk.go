package etcdraft

import (
	"fmt"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// Disk is a model of stable storage. Raft is correct only with Sound.
type Disk string

// The disk models.
const (
	Sound  Disk = "sound"   // keeps every write
	Lazy   Disk = "lazy"    // a crash loses the last write, although it was acknowledged
	NoVote Disk = "no-vote" // a crash loses the node's vote
)

// UnmarshalText parses the name of a disk model.
func (d *Disk) UnmarshalText(text []byte) error {
	switch name := Disk(text); name {
	case Sound, Lazy, NoVote:
		*d = name
		return nil
	}
	return fmt.Errorf("unknown disk %q: expected %s, %s or %s", text, Sound, Lazy, NoVote)
}

// MarshalText returns the name of a disk model. The zero value is Sound.
func (d Disk) MarshalText() ([]byte, error) {
	if d == "" {
		d = Sound
	}
	return []byte(d), nil
}

// storage is a node's stable storage.
type storage struct {
	*raft.MemoryStorage
	disk   Disk
	before *raft.MemoryStorage // for a lazy disk: the state before the last write
}

// bootstrap creates the storage with an initial configuration. Without voters, it is empty.
func (s *storage) bootstrap(voters []uint64) {
	s.MemoryStorage, s.before = raft.NewMemoryStorage(), nil
	if len(voters) == 0 {
		return
	}
	conf := &pb.ConfState{Voters: voters}
	must(s.ApplySnapshot(&pb.Snapshot{Metadata: &pb.SnapshotMetadata{ConfState: conf, Index: new(uint64(1)), Term: new(uint64(1))}}))
	must(s.SetHardState(&pb.HardState{Term: new(uint64(1)), Vote: new(uint64(0)), Commit: new(uint64(1))}))
}

// write persists the hard state, snapshot and entries of a Ready.
func (s *storage) write(rd *raft.Ready) {
	hard, snapshot := !raft.IsEmptyHardState(rd.HardState), !raft.IsEmptySnap(rd.Snapshot)
	if hard || snapshot || len(rd.Entries) > 0 {
		s.remember()
	}
	if hard {
		must(s.SetHardState(rd.HardState))
	}
	if snapshot {
		must(s.ApplySnapshot(rd.Snapshot))
	}
	must(s.Append(rd.Entries))
}

// compact snapshots the state at an index and discards the log up to it.
func (s *storage) compact(index uint64, conf *pb.ConfState, data []byte) error {
	s.remember()
	if _, err := s.CreateSnapshot(index, conf, data); err != nil {
		return err
	}
	return s.Compact(index)
}

// crash discards the data that the disk model loses, or everything.
func (s *storage) crash(all bool) {
	switch {
	case all:
		s.bootstrap(nil)
	case s.before != nil:
		s.MemoryStorage, s.before = s.before, nil
	case s.disk == NoVote:
		h, _, err := s.InitialState()
		must(err)
		must(s.SetHardState(&pb.HardState{Term: new(h.GetTerm()), Commit: new(h.GetCommit())}))
	}
}

// remember saves the state of a lazy disk before a write.
func (s *storage) remember() {
	if s.disk != Lazy {
		return
	}
	hard, _, err := s.InitialState()
	must(err)
	snapshot, err := s.Snapshot()
	must(err)
	s.before = raft.NewMemoryStorage()
	must(s.before.ApplySnapshot(snapshot))
	must(s.before.SetHardState(hard))
	must(s.before.Append(entries(s.MemoryStorage)))
}

// entries returns all entries of a storage.
func entries(s *raft.MemoryStorage) []*pb.Entry {
	first, err := s.FirstIndex()
	must(err)
	last, err := s.LastIndex()
	must(err)
	if last < first {
		return nil
	}
	list, err := s.Entries(first, last+1, 1<<62)
	must(err)
	return list
}
