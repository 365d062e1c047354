// Command peer is a correct node that costs little, so that the time of a run is mostly Molly's.
//
//	peer log N     replicates N entries, and has them in its state (docs/nodes.md)
//	peer count N   does the same, but has only their number in its state
//	peer txn       is a single node for the workload txn-rw-register
package main

import (
	"encoding/json"
	"fmt"
	"iter"
	"log"
	"os"
	"strconv"
)

func main() {
	switch {
	case len(os.Args) == 2 && os.Args[1] == "txn":
		transact()
	case len(os.Args) == 3:
		total, err := strconv.Atoi(os.Args[2])
		if err != nil {
			log.Fatal(err)
		}
		replicate(total, os.Args[1] == "log")
	default:
		log.Fatal("usage: peer log N | count N | txn")
	}
}

// input yields the JSON values on standard input.
func input[T any]() iter.Seq[T] {
	return func(yield func(T) bool) {
		for decoder := json.NewDecoder(os.Stdin); decoder.More(); {
			var value T
			if err := decoder.Decode(&value); err != nil {
				log.Fatal(err)
			}
			if !yield(value) {
				return
			}
		}
	}
}

// replicate passes each entry from the first node to the second, which acknowledges it.
func replicate(total int, showLog bool) {
	type event struct {
		Msgtype, Type, Name string
		Nodes               []string
	}
	var other string
	var entries []byte // as JSON, so that a step does not encode them again
	size := 0
	for e := range input[event]() {
		send := ""
		switch {
		case e.Msgtype == "start" && e.Name == e.Nodes[0]:
			other, entries, size, send = e.Nodes[1], nil, 0, "append"
		case e.Msgtype == "start":
			other, entries, size = e.Nodes[0], nil, 0
		default:
			size++
			if showLog {
				entries = fmt.Appendf(entries, `, {"index": %d, "value": "v%[1]d"}`, size)
			}
			if e.Type == "append" {
				send = "ack"
			} else if size < total {
				send = "append"
			}
		}
		if send != "" {
			send = fmt.Sprintf(`{"to": %q, "type": %q}`, other, send)
		}
		fmt.Printf(`{"msgtype": "response", "state": {"size": %d, "full": %t, "log": [null%s]}, "messages": [%s]}`+"\n",
			size, size >= total, entries, send)
	}
}

func transact() {
	type message struct {
		Src, Dest string
		Body      struct {
			Type string
			ID   int `json:"msg_id"`
			Txn  [][3]any
		}
	}
	registers, out := map[any]any{}, json.NewEncoder(os.Stdout)
	for m := range input[message]() {
		for i, step := range m.Body.Txn {
			if step[0] == "w" {
				registers[step[1]] = step[2]
			}
			m.Body.Txn[i][2] = registers[step[1]]
		}
		reply := map[string]any{"type": m.Body.Type + "_ok", "in_reply_to": m.Body.ID}
		if m.Body.Txn != nil {
			reply["txn"] = m.Body.Txn
		}
		if err := out.Encode(map[string]any{"src": m.Dest, "dest": m.Src, "body": reply}); err != nil {
			log.Fatal(err)
		}
	}
}
