package process

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strconv"
	"sync"
	"time"

	"molly/history"
	"molly/internal/base/jsonfile"
)

// oddityConn speaks the wire format of Oddity (github.com/uwplse/oddity): JSON in frames with a
// 4-byte big-endian length. One connection may serve several nodes.
type oddityConn struct {
	conn  net.Conn
	in    io.Reader
	limit int
}

func (c *oddityConn) send(message any) error {
	text, err := json.Marshal(message)
	if err == nil {
		_, err = c.conn.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(text))), text...))
	}
	return err
}

func (c *oddityConn) receive() ([]byte, error) {
	var size uint32
	if err := binary.Read(c.in, binary.BigEndian, &size); err != nil {
		return nil, err
	}
	if int64(size) > int64(c.limit) {
		return nil, fmt.Errorf("%w: more than %d bytes", errLong, c.limit)
	}
	text := make([]byte, size)
	_, err := io.ReadFull(c.in, text)
	return text, err
}

// oddityEvent is a message or a timeout.
type oddityEvent struct {
	From label           `json:"from"`
	To   label           `json:"to"`
	Type string          `json:"type"`
	Body json.RawMessage `json:"body"`
}

func (e oddityEvent) sameTimeout(other oddityEvent) bool {
	a, _ := history.Canonical(e.Body) // both were decoded from JSON
	b, _ := history.Canonical(other.Body)
	return e.Type == other.Type && a == b
}

type oddityReply struct {
	Messages []oddityEvent `json:"send-messages"`
	Set      []oddityEvent `json:"set-timeouts"`
	Cleared  []oddityEvent `json:"cleared-timeouts"`
	Updates  []struct {
		Path  []label `json:"path"`
		Value any     `json:"value"`
	} `json:"state-updates"`
	States map[string]any `json:"states"`
}

// oddityNode translates the requests written to it, and writes the responses to a pipe.
type oddityNode struct {
	*oddityConn
	name      string
	spellings *sync.Map // by node name: its JSON at registration, which may be a number
	responses *io.PipeWriter

	state    any
	timeouts []oddityTimeout
}

// oddityTimeout is a pending timeout. Oddity allows several of one type, so the second one is the
// timer "type/2", and so on.
type oddityTimeout struct {
	timer string
	oddityEvent
}

func (n *oddityNode) Write(line []byte) (int, error) {
	response, err := n.step(line)
	if err != nil {
		return len(line), n.responses.CloseWithError(err)
	}
	return len(line), json.NewEncoder(n.responses).Encode(response)
}

// Close sends quit, because Oddity's shims do not notice a closed connection.
func (n *oddityNode) Close() error {
	_ = n.conn.SetWriteDeadline(time.Now().Add(time.Second)) // best effort, like the message
	_ = n.send(map[string]string{"msgtype": "quit"})
	return errors.Join(n.responses.Close(), n.conn.Close())
}

func (n *oddityNode) step(line []byte) (any, error) {
	var r request
	if err := json.Unmarshal(line, &r); err != nil {
		return nil, err
	}
	out := map[string]any{"msgtype": r.Kind}
	out["to"], _ = n.spellings.Load(n.name)
	switch r.Kind {
	case "start":
		n.state, n.timeouts = map[string]any{}, nil
	case "message":
		out["msgtype"], out["type"], out["body"] = "msg", r.Type, r.Body
		out["from"], _ = n.spellings.Load(r.From)
	case "timeout":
		out["type"], out["body"] = n.timeouts[n.find(r.Type)].Type, r.Body
	default:
		return nil, errors.New("the Oddity protocol has no commands")
	}
	if err := n.send(out); err != nil {
		return nil, err
	}
	text, err := n.receive()
	if err != nil {
		return nil, err
	}
	var reply oddityReply
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	if err := decoder.Decode(&reply); err != nil {
		return nil, fmt.Errorf("invalid Oddity reply %s: %w", excerpt(text), jsonfile.WithToken(text, err))
	}
	if _, err := checkKeys("Oddity reply", text); err != nil {
		return nil, err
	}
	return n.apply(reply), nil
}

func (n *oddityNode) find(timer string) int {
	return slices.IndexFunc(n.timeouts, func(t oddityTimeout) bool { return t.timer == timer })
}

// apply updates the node and returns the equivalent response. Like Oddity, it ignores the parts of
// a reply that belong to other nodes.
func (n *oddityNode) apply(reply oddityReply) any {
	foreign := func(name label) bool { return name != "" && string(name) != n.name }
	for _, update := range reply.Updates {
		n.state = setPath(n.state, update.Path, update.Value)
	}
	if state, ok := reply.States[n.name]; ok {
		n.state = state
	}
	var cleared, timeouts, messages []any
	for _, e := range reply.Cleared {
		n.timeouts = slices.DeleteFunc(n.timeouts, func(t oddityTimeout) bool {
			if foreign(e.To) || !t.sameTimeout(e) {
				return false
			}
			cleared = append(cleared, t.timer)
			return true
		})
	}
	for _, e := range reply.Set {
		same := func(t oddityTimeout) bool { return t.sameTimeout(e) }
		if foreign(e.To) || slices.ContainsFunc(n.timeouts, same) {
			continue
		}
		timer := e.Type
		for i := 2; n.find(timer) >= 0; i++ {
			timer = fmt.Sprintf("%s/%d", e.Type, i)
		}
		n.timeouts = append(n.timeouts, oddityTimeout{timer, e})
	}
	for _, t := range n.timeouts { // a timeout stays set until it is cleared, even if it fires
		timeouts = append(timeouts, map[string]any{"type": t.timer, "body": t.Body})
	}
	for _, m := range reply.Messages {
		if !foreign(m.From) {
			messages = append(messages, map[string]any{"to": m.To, "type": m.Type, "body": m.Body})
		}
	}
	return map[string]any{
		"msgtype": "response", "state": n.state,
		"messages": messages, "timeouts": timeouts, "cleared": cleared,
	}
}

// setPath stores a value in decoded JSON, creating objects as needed.
func setPath(in any, path []label, value any) any {
	if len(path) == 0 {
		return value
	}
	key := string(path[0])
	if list, ok := in.([]any); ok {
		if i, err := strconv.Atoi(key); err == nil && i >= 0 && i <= len(list) {
			if i == len(list) {
				list = append(list, nil)
			}
			list[i] = setPath(list[i], path[1:], value)
			return list
		}
	}
	object, ok := in.(map[string]any)
	if !ok {
		object = map[string]any{}
	}
	object[key] = setPath(object[key], path[1:], value)
	return object
}
