package main

import (
	"bytes"
	"encoding/json"
	"io"
	"log"
	"os"
	"sync"

	"github.com/hashicorp/raft"
)

// wal keeps Raft's log and votes in memory, and appends each change to a file. It never compacts
// the file.
type wal struct {
	*raft.InmemStore
	mu   sync.Mutex
	file *os.File
	sync bool

	queue chan record // with -send-first: the records that are yet to be written
}

// A record is a line of the file.
type record struct {
	Entries []entry    `json:",omitempty"`
	Delete  *[2]uint64 `json:",omitempty"`
	Key     string     `json:",omitempty"`
	Value   []byte     `json:",omitempty"`
	Number  *uint64    `json:",omitempty"`
}

// An entry has the data of a command as text, so that people and Molly can read it.
type entry struct {
	raft.Log
	Command json.RawMessage `json:",omitempty"`
}

func openWAL(name string, sync bool) (*wal, error) {
	file, err := os.OpenFile(name, os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o600)
	if err != nil {
		return nil, err
	}
	w, size := &wal{InmemStore: raft.NewInmemStore(), file: file, sync: sync}, 0
	for line := range bytes.Lines(must(io.ReadAll(file))) {
		var r record
		if !bytes.HasSuffix(line, []byte("\n")) || json.Unmarshal(line, &r) != nil {
			break // a torn write
		}
		w.apply(r)
		size += len(line)
	}
	if err := file.Truncate(int64(size)); err != nil {
		return nil, err
	}
	// After a kill, the last records may still be in the page cache only.
	return w, file.Sync()
}

// writeInBackground makes append return at once. Each record is still written and synced, in order.
func (w *wal) writeInBackground() {
	w.queue = make(chan record, 64)
	go func() {
		for r := range w.queue {
			w.write(r)
		}
	}()
}

func (w *wal) append(r record) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.queue != nil {
		w.queue <- r
	} else {
		w.write(r)
	}
	return w.apply(r)
}

// write exits if the disk fails, because the end of the file is then unknown.
func (w *wal) write(r record) {
	err := json.NewEncoder(w.file).Encode(r)
	if err == nil && w.sync {
		err = w.file.Sync()
	}
	if err != nil {
		log.Fatal(err)
	}
}

func (w *wal) apply(r record) error {
	switch {
	case r.Delete != nil:
		return w.InmemStore.DeleteRange(r.Delete[0], r.Delete[1])
	case r.Number != nil:
		return w.InmemStore.SetUint64([]byte(r.Key), *r.Number)
	case r.Key != "":
		return w.InmemStore.Set([]byte(r.Key), r.Value)
	}
	var logs []*raft.Log
	for _, e := range r.Entries {
		if e.Command != nil {
			e.Data = e.Command
		}
		logs = append(logs, &e.Log)
	}
	return w.InmemStore.StoreLogs(logs)
}

func (w *wal) StoreLogs(logs []*raft.Log) error {
	var r record
	for _, l := range logs {
		e := entry{Log: *l}
		if l.Type == raft.LogCommand {
			e.Command, e.Data = l.Data, nil
		}
		r.Entries = append(r.Entries, e)
	}
	return w.append(r)
}

func (w *wal) StoreLog(l *raft.Log) error { return w.StoreLogs([]*raft.Log{l}) }
func (w *wal) DeleteRange(from, to uint64) error {
	return w.append(record{Delete: &[2]uint64{from, to}})
}
func (w *wal) Set(key, value []byte) error { return w.append(record{Key: string(key), Value: value}) }
func (w *wal) SetUint64(key []byte, n uint64) error {
	return w.append(record{Key: string(key), Number: &n})
}
