package main

import (
	"encoding/json"
	"io"
	"net/http"
	"sync"

	"github.com/hashicorp/raft"

	"molly/sim"
)

type command struct{ Op, Key, Value, From string }

type result struct {
	status int
	body   string
}

// store is the replicated state machine.
type store struct {
	mu      sync.Mutex
	values  map[string]string
	applied uint64
}

func (s *store) execute(c command) result {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch current, exists := s.values[c.Key]; {
	case c.Op != "write" && !exists:
		return result{http.StatusNotFound, "no such key"}
	case c.Op == "read":
		return result{http.StatusOK, current}
	case c.Op == "cas" && current != c.From:
		return result{http.StatusConflict, "the value differs"}
	}
	s.values[c.Key] = c.Value
	return result{http.StatusOK, c.Value}
}

func (s *store) Apply(entry *raft.Log) any {
	sim.Always(entry.Index > s.applied, "entries are applied in order", entry.Index, "after", s.applied)
	s.applied = entry.Index
	var c command
	if err := json.Unmarshal(entry.Data, &c); err != nil {
		panic(err)
	}
	return s.execute(c)
}

func (s *store) Snapshot() (raft.FSMSnapshot, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	data, err := json.Marshal(s.values)
	return snapshot(data), err
}

func (s *store) Restore(r io.ReadCloser) error {
	sim.Sometimes(true, "a snapshot is restored")
	s.mu.Lock()
	defer s.mu.Unlock()
	s.values, s.applied = map[string]string{}, 0
	return json.NewDecoder(r).Decode(&s.values)
}

type snapshot []byte

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if _, err := sink.Write(s); err != nil {
		return err
	}
	return sink.Close()
}

func (snapshot) Release() {}
