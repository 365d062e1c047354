// Package client helps to write the client of a cluster file, which translates Molly's operations to
// the server's own API. The same program serves real and simulated clusters.
package client

import (
	"encoding/json"
	"errors"
	"io"
	"log"
	"os"
	"sync"
)

// Request is an operation. The workload determines which fields are set. The others are nil.
// Convert a field to a string to print it, because from Go 1.27 on, %s prints a nil field as "null".
type Request struct {
	Type                 string
	Key, Value, From, To json.RawMessage
	// Body is the whole request, for the fields of other workloads.
	Body json.RawMessage `json:"-"`
}

// Reply has the result fields of an operation, such as "value". It may be nil.
type Reply map[string]any

// A handler may return or wrap these errors. Any other means that the outcome is unknown: the
// operation may still take effect.
var (
	// ErrFailed means that the operation has not taken effect and never will.
	ErrFailed = errors.New("the operation failed")
	// ErrNotFound means that the key does not exist.
	ErrNotFound = errors.New("the key does not exist")
	// ErrNotSupported means that the server lacks the operation. The workload lin-kv does without cas.
	ErrNotSupported = errors.New("the operation is not supported")
)

// Serve calls handle for each operation, in its own goroutine, until standard input ends.
func Serve(handle func(Request) (Reply, error)) {
	if err := serve(os.Stdin, os.Stdout, handle); err != io.EOF {
		log.Fatal(err)
	}
}

type message struct {
	Src  string          `json:"src"`
	Dest string          `json:"dest"`
	Body json.RawMessage `json:"body"`
}

func serve(in io.Reader, out io.Writer, handle func(Request) (Reply, error)) error {
	var (
		output   sync.Mutex
		handlers sync.WaitGroup
	)
	defer handlers.Wait()
	for decoder := json.NewDecoder(in); ; {
		var m message
		if err := decoder.Decode(&m); err != nil {
			return err
		}
		handlers.Add(1)
		go func() {
			defer handlers.Done()
			body := answer(m.Body, handle)
			output.Lock()
			defer output.Unlock()
			_ = json.NewEncoder(out).Encode(message{m.Dest, m.Src, body}) // Molly reports missing replies
		}()
	}
}

func answer(body json.RawMessage, handle func(Request) (Reply, error)) json.RawMessage {
	var request struct {
		Request
		ID int `json:"msg_id"`
	}
	var result Reply
	err := json.Unmarshal(body, &request)
	request.Body = body
	if err == nil && request.Type != "init" && request.Type != "topology" {
		result, err = handle(request.Request)
	}
	reply := Reply{"type": request.Type + "_ok", "in_reply_to": request.ID}
	if err == nil {
		for field, value := range result {
			reply[field] = value
		}
		if body, err = json.Marshal(reply); err == nil {
			return body
		}
	}
	code := 13 // Maelstrom's error codes
	if errors.Is(err, ErrNotFound) {
		code = 20
	} else if errors.Is(err, ErrFailed) {
		code = 14
	} else if errors.Is(err, ErrNotSupported) {
		code = 10
	}
	body, _ = json.Marshal(Reply{"type": "error", "in_reply_to": request.ID, "code": code, "text": err.Error()})
	return body
}
