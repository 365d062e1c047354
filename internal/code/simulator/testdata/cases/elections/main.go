// A key-value store whose failure depends on who wins its elections. Only the leader serves, and a
// new leader misses the last write until the next one, or for a second. Each message of the leader
// restarts a random timer, so removing any write or fault can change the winners.
package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"strconv"
	"sync"
	"time"

	"faults/kit"
	"molly/sim/client"
)

// state is what the leader sends to its followers.
type state struct {
	Ballot   int // unique to a leader
	Writes   int
	Values   map[string]string
	LastKey  string
	Replaced string // the value of LastKey before the last write
}

type node struct {
	sync.Mutex
	state
	index      int
	peers      []string
	socket     net.PacketConn
	timer      *time.Timer
	leads      bool
	staleUntil time.Time
}

// random belongs to the node, so each number depends on how many were drawn before it.
var random = rand.New(rand.NewPCG(uint64(time.Now().UnixNano()), 0))

func electionTimeout() time.Duration { return time.Duration(150+random.IntN(150)) * time.Millisecond }

func (n *node) takeOver() {
	n.Lock()
	defer n.Unlock()
	n.Ballot = (n.Ballot/len(n.peers)+1)*len(n.peers) + n.index
	n.leads, n.staleUntil = true, time.Now().Add(time.Second)
	n.broadcast()
}

func (n *node) broadcast() {
	for i, peer := range n.peers {
		if i != n.index && n.leads {
			n.socket.WriteTo(kit.Must(json.Marshal(n.state)), kit.Must(net.ResolveUDPAddr("udp", peer)))
		}
	}
}

func (n *node) follow() {
	for buffer := make([]byte, 4096); ; {
		size, _, _ := n.socket.ReadFrom(buffer)
		var s state
		err := json.Unmarshal(buffer[:size], &s)
		n.Lock()
		if err == nil && s.Ballot >= n.Ballot && s.Writes >= n.Writes {
			n.state, n.leads = s, false
			n.timer.Reset(electionTimeout())
		}
		n.Unlock()
	}
}

func (n *node) answer(op, key, value string) string {
	n.Lock()
	defer n.Unlock()
	switch {
	case !n.leads:
		return "follower"
	case op == "write":
		n.LastKey, n.Replaced, n.staleUntil = key, n.Values[key], time.Time{}
		n.Values[key] = value
		n.Writes++
		n.broadcast()
		return "ok"
	case key == n.LastKey && time.Now().Before(n.staleUntil):
		return n.Replaced
	}
	return n.Values[key]
}

func serve() {
	n := &node{index: kit.Must(strconv.Atoi(os.Args[3])), peers: os.Args[4:]}
	n.Values = map[string]string{}
	n.socket = kit.Must(net.ListenPacket("udp", n.peers[n.index]))
	n.timer = time.AfterFunc(electionTimeout(), n.takeOver)
	go n.follow()
	go func() {
		for range time.Tick(50 * time.Millisecond) {
			n.Lock()
			n.broadcast()
			n.Unlock()
		}
	}()
	for listener := kit.Must(net.Listen("tcp", os.Args[2])); ; {
		c := kit.Must(listener.Accept())
		var op, key, value string
		fmt.Fscanln(c, &op, &key, &value)
		fmt.Fprintln(c, "=", n.answer(op, key, value))
		c.Close()
	}
}

func call(r client.Request) (client.Reply, error) {
	c, err := net.Dial("tcp", os.Args[2])
	if err != nil {
		return nil, client.ErrFailed
	}
	defer c.Close()
	fmt.Fprintln(c, r.Type, string(r.Key), string(r.Value))
	var mark, answer string
	_, err = fmt.Fscanln(c, &mark, &answer)
	switch {
	case mark == "":
		return nil, err
	case answer == "follower":
		return nil, client.ErrFailed
	case answer == "":
		return nil, client.ErrNotFound
	case answer == "ok":
		return nil, nil
	}
	return client.Reply{"value": json.RawMessage(answer)}, nil
}

func main() {
	if os.Args[1] == "client" {
		client.Serve(call)
	} else {
		serve()
	}
}
