// Command server is a replicated key-value store on hashicorp/raft. Its arguments are the members,
// each as HTTP-ADDRESS=RAFT-ADDRESS.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"molly/sim"
)

var (
	dir        = flag.String("dir", ".", "data directory")
	id         = flag.Int("id", 0, "index of this member")
	bind       = flag.String("raft", "", "address on which Raft listens")
	staleReads = flag.Bool("stale-reads", false, "bug: answer reads from the local state")
	noSync     = flag.Bool("no-fsync", false, "bug: do not sync the log")
	sendFirst  = flag.Bool("send-first", false, "bug: let Raft send its messages before their entries are in the log")
)

func main() {
	flag.Parse()
	var members raft.Configuration
	for _, arg := range flag.Args() {
		name, address, _ := strings.Cut(arg, "=")
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(address)})
	}
	self, state := members.Servers[*id], &store{values: map[string]string{}}

	config := raft.DefaultConfig()
	config.LocalID, config.LogLevel = self.ID, "INFO"
	config.SnapshotInterval, config.SnapshotThreshold, config.TrailingLogs = 5*time.Second, 32, 16
	snapshots := must(raft.NewFileSnapshotStore(*dir, 2, os.Stderr))
	advertised := must(net.ResolveTCPAddr("tcp", string(self.Address)))
	transport := must(raft.NewTCPTransport(*bind, advertised, 3, 2*time.Second, os.Stderr))
	name := filepath.Join(*dir, "wal")
	if _, err := os.Stat(name); errors.Is(err, os.ErrNotExist) {
		// Bootstrapping takes two writes. A member that crashed between them could never vote again.
		os.Remove(name + ".new")
		first := must(openWAL(name+".new", true))
		must(0, raft.BootstrapCluster(config, first, first, snapshots, transport, members))
		must(0, errors.Join(first.file.Close(), os.Rename(name+".new", name)))
	}
	wal := must(openWAL(name, !*noSync))
	if *sendFirst {
		wal.writeInBackground()
	}
	node := must(raft.NewRaft(config, state, wal, wal, snapshots, transport))
	go publishRole(node)
	go func() { log.Fatal(http.ListenAndServe(string(self.ID), &api{node, state})) }()

	interrupted, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	<-interrupted.Done()
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

// publishRole lets a condition such as "any.leads == any.leads" compare the nodes.
func publishRole(node *raft.Raft) {
	for leads := range node.LeaderCh() {
		var term any
		if leads {
			term = node.CurrentTerm()
		}
		sim.Publish("leads", term)
	}
}

// api serves /read, /write and /cas.
type api struct {
	node  *raft.Raft
	state *store
}

func (a *api) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	c := command{strings.TrimPrefix(r.URL.Path, "/"), r.FormValue("key"), r.FormValue("value"), r.FormValue("from")}
	var answer result
	switch _, leader := a.node.LeaderWithID(); {
	case c.Op == "read" && *staleReads:
		answer = a.state.execute(c)
	case leader == "":
		answer = result{http.StatusServiceUnavailable, "no leader"}
	case a.node.State() != raft.Leader:
		http.Redirect(w, r, fmt.Sprint("http://", leader, r.URL), http.StatusTemporaryRedirect)
		return
	default:
		future := a.node.Apply(must(json.Marshal(c)), time.Second)
		if err := future.Error(); err != nil {
			answer = result{http.StatusInternalServerError, err.Error()}
		} else {
			answer = future.Response().(result)
		}
	}
	w.WriteHeader(answer.status)
	fmt.Fprint(w, answer.body)
}
