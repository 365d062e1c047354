// Package livenodes has a correct and a subtly wrong program for each workload of molly live.
// They use Maelstrom's Go library and nothing of Molly.
package livenodes

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type body = map[string]any

// request has the fields of all messages.
type request struct {
	Type, Echo                   string
	Message, Element, Delta, Msg int
	Key, Value, From, To         any
	Values                       []int
	Topology                     map[string][]string
	Offsets, Counts              map[string]int
	Txn                          [][3]any

	sender string
	raw    json.RawMessage
}

type server struct {
	*maelstrom.Node
	ctx     context.Context
	variant string
	mu      sync.Mutex
}

// Serve runs the program for a workload until its input ends. The variant is "correct", "wrong",
// "log:" with one of the Defects, or specific to a workload. Background work stops with the context.
func Serve(ctx context.Context, n *maelstrom.Node, workload, variant string) error {
	s := &server{Node: n, ctx: ctx, variant: variant}
	install := map[string]func(){
		"echo": s.echo, "unique-ids": s.uniqueIDs, "broadcast": s.broadcast, "g-set": s.set,
		"g-counter": s.storedCounter, "pn-counter": s.gossipCounter, "lin-kv": s.registers,
		"kafka": s.logs, "txn-rw-register": s.transactions, "txn-list-append": s.transactions,
	}[workload]
	if install == nil {
		return fmt.Errorf("unknown workload %q", workload)
	}
	if defect, ok := strings.CutPrefix(variant, "log:"); ok {
		install = func() { s.sharedLog(workload, defect) }
	}
	install()
	return n.Run()
}

func (s *server) wrong() bool { return s.variant == "wrong" }

// on handles a type of message. A nil body sends no reply.
func (s *server) on(kind string, handle func(request) (body, error)) {
	s.Handle(kind, func(m maelstrom.Message) error {
		q := request{sender: m.Src, raw: m.Body}
		if err := json.Unmarshal(m.Body, &q); err != nil {
			return err
		}
		reply, err := handle(q)
		if reply == nil || err != nil {
			return err
		}
		reply["type"] = kind + "_ok"
		return s.Reply(m, reply)
	})
}

// locked is on for handlers that do not block.
func (s *server) locked(kind string, handle func(request) body) {
	s.on(kind, func(q request) (body, error) {
		s.mu.Lock()
		defer s.mu.Unlock()
		return handle(q), nil
	})
}

// echo is wrong if it drops non-ASCII characters.
func (s *server) echo() {
	s.locked("echo", func(q request) body {
		return body{"echo": strings.Map(func(r rune) rune {
			if s.wrong() && r > 127 {
				return -1
			}
			return r
		}, q.Echo)}
	})
}

// uniqueIDs is wrong if it relies on the clock.
func (s *server) uniqueIDs() {
	var counter atomic.Int64
	start := time.Now()
	s.locked("generate", func(request) body {
		if s.wrong() {
			return body{"id": fmt.Sprint(s.ID(), "-", time.Since(start).Milliseconds()/10)}
		}
		return body{"id": []any{s.ID(), start.String(), counter.Add(1)}}
	})
}
