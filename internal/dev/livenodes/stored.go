package livenodes

import (
	"encoding/json"
	"fmt"
	"slices"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

// onStored handles a request by changing a state in a key-value service. It is wrong if it stores
// the state with a write instead of a compare-and-set.
func onStored[T any](s *server, kv *maelstrom.KV, kind string, change func(request, map[string]T) body) {
	s.on(kind, func(q request) (body, error) {
		for {
			before, state := json.RawMessage("{}"), map[string]T{}
			err := kv.ReadInto(s.ctx, "state", &before)
			if err != nil && maelstrom.ErrorCode(err) != maelstrom.KeyDoesNotExist {
				return nil, err
			}
			if err := json.Unmarshal(before, &state); err != nil {
				return nil, err
			}
			reply := change(q, state)
			if s.wrong() {
				return reply, kv.Write(s.ctx, "state", state)
			}
			err = kv.CompareAndSwap(s.ctx, "state", before, state, true)
			if maelstrom.ErrorCode(err) != maelstrom.PreconditionFailed {
				return reply, err
			}
		}
	})
}

func (s *server) storedCounter() {
	kv := maelstrom.NewSeqKV(s.Node)
	onStored(s, kv, "add", func(q request, state map[string]int) body {
		state["sum"] += q.Delta
		return body{}
	})
	if s.variant == "stale" {
		s.on("read", func(request) (body, error) {
			var state map[string]int
			_ = kv.ReadInto(s.ctx, "state", &state) // a missing key is 0
			return body{"value": state["sum"]}, nil
		})
		return
	}
	onStored(s, kv, "read", func(_ request, state map[string]int) body {
		state["reads"]++ // a change forces seq-kv to use the newest version
		return body{"value": state["sum"]}
	})
}

func (s *server) logs() {
	type log struct {
		Entries   [][2]int
		Committed int
	}
	kv := maelstrom.NewLinKV(s.Node)
	onStored(s, kv, "send", func(q request, logs map[string]log) body {
		l := logs[q.Key.(string)]
		l.Entries = append(l.Entries, [2]int{len(l.Entries), q.Msg})
		logs[q.Key.(string)] = l
		return body{"offset": len(l.Entries) - 1}
	})
	onStored(s, kv, "poll", func(q request, logs map[string]log) body {
		polled := body{}
		for key, from := range q.Offsets {
			polled[key] = logs[key].Entries[min(from, len(logs[key].Entries)):]
		}
		return body{"msgs": polled}
	})
	onStored(s, kv, "commit_offsets", func(q request, logs map[string]log) body {
		for key, offset := range q.Offsets {
			logs[key] = log{logs[key].Entries, max(logs[key].Committed, offset)}
		}
		return body{}
	})
	onStored(s, kv, "list_committed_offsets", func(_ request, logs map[string]log) body {
		offsets := body{}
		for key, l := range logs {
			offsets[key] = l.Committed
		}
		return body{"offsets": offsets}
	})
}

func (s *server) transactions() { onStored(s, maelstrom.NewLinKV(s.Node), "txn", transact) }

func transact(q request, store map[string]any) body {
	txn := slices.Clone(q.Txn)
	for i, step := range txn {
		switch key := fmt.Sprint(step[1]); step[0] {
		case "r":
			txn[i][2] = store[key]
		case "w":
			store[key] = step[2]
		default:
			list, _ := store[key].([]any)
			store[key] = append(list, step[2])
		}
	}
	return body{"txn": txn}
}

// registers forwards requests to a service. It is wrong if that is only sequentially consistent.
func (s *server) registers() {
	kv := maelstrom.NewLinKV(s.Node)
	if s.wrong() {
		kv = maelstrom.NewSeqKV(s.Node)
	}
	s.on("read", func(q request) (body, error) {
		value, err := kv.Read(s.ctx, fmt.Sprint(q.Key))
		return body{"value": value}, err
	})
	s.on("write", func(q request) (body, error) {
		return body{}, kv.Write(s.ctx, fmt.Sprint(q.Key), q.Value)
	})
	s.on("cas", func(q request) (body, error) {
		return body{}, kv.CompareAndSwap(s.ctx, fmt.Sprint(q.Key), q.From, q.To, false)
	})
}
