package process

import (
	"bytes"
	"encoding/json"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"slices"
	"time"
	"unicode/utf8"

	"molly/history"
	"molly/internal/base/jsonfile"
	"molly/node"
	"molly/node/trace"
)

// request is a message from Molly to a process.
type request struct {
	Kind    string          `json:"msgtype"` // start, message, timeout, command
	Name    string          `json:"name,omitempty"`
	Nodes   []string        `json:"nodes,omitempty"`   // start: all nodes
	Content json.RawMessage `json:"content,omitempty"` // start
	Restart bool            `json:"restart,omitempty"` // start: after a crash
	Lost    bool            `json:"lost,omitempty"`    // start: stable storage was lost, too
	From    string          `json:"from,omitempty"`
	Type    string          `json:"type,omitempty"`
	Body    json.RawMessage `json:"body,omitempty"`
	Dir     string          `json:"dir,omitempty"`    // start: the node's stable storage
	Seed    uint32          `json:"seed,omitempty"`   // for the step's random numbers
	Now     float64         `json:"now_ms,omitempty"` // virtual time

	// The fields of a check request.
	Event  *trace.Record              `json:"event,omitempty"`
	States map[string]json.RawMessage `json:"states,omitzero"`
	Status map[string]string          `json:"status,omitempty"`
}

// response is a process's reply to a request.
type response struct {
	Kind     string          `json:"msgtype"`
	State    json.RawMessage `json:"state"`
	Messages []struct {
		To   string          `json:"to"`
		Type string          `json:"type"`
		Body json.RawMessage `json:"body"`

		Size       uint32 `json:"size_bytes"`
		QueueLimit uint32 `json:"queue_bytes"`
	} `json:"messages"`
	Timeouts []struct {
		Type string          `json:"type"`
		Body json.RawMessage `json:"body"`

		After  *float64 `json:"after_ms"`
		Jitter float64  `json:"jitter_ms"`
		Reset  bool     `json:"reset"`
	} `json:"timeouts"`
	Cleared []string `json:"cleared"`
	Notes   []string `json:"notes"`
	Ops     []struct {
		Type  history.Type    `json:"type"`
		ID    label           `json:"id"`
		F     string          `json:"f"`
		Key   label           `json:"key"`
		Value json.RawMessage `json:"value"`
	} `json:"ops"`
}

// label is a string that may be written as a number.
type label string

func (l *label) UnmarshalJSON(text []byte) error {
	var number json.Number
	if json.Unmarshal(text, &number) == nil {
		*l = label(number)
		return nil
	}
	return json.Unmarshal(text, (*string)(l))
}

// knownKeys rejects unknown keys. Unlike decodeStrictly, it reads a response in one pass, which matters
// because each response has the node's whole state.
var knownKeys = jsonv2.JoinOptions(json.DefaultOptionsV1(),
	json.ReportErrorsWithLegacySemantics(false), jsonv2.RejectUnknownMembers(true))

// effect decodes a response, and returns the node's state too.
func effect(line []byte, nodes []string) (e node.Effect, state json.RawMessage, err error) {
	var r response
	if !utf8.Valid(line) {
		return e, nil, fmt.Errorf("response %s is not UTF-8", excerpt(line))
	}
	if jsonv2.Unmarshal(line, &r, knownKeys) != nil {
		if err := json.Unmarshal(line, &r); err != nil {
			hint := " (write logs to stderr)"
			if bytes.HasPrefix(line, []byte(`{"`)) {
				hint = ""
			}
			return e, nil, fmt.Errorf("invalid response %s%s: %w", excerpt(line), hint, jsonfile.WithToken(line, err))
		}
		if e.Warnings, err = checkKeys("response", line); err != nil {
			return e, nil, err
		}
	}
	if r.Kind != "response" {
		return e, nil, fmt.Errorf(`response %s lacks "msgtype":"response"`, excerpt(line))
	}
	for _, op := range r.Ops {
		e.Ops = append(e.Ops, history.Event{
			Type: op.Type, ID: string(op.ID), F: op.F, Key: string(op.Key), Value: compact(op.Value),
		})
	}
	for _, m := range r.Messages {
		to := slices.Index(nodes, m.To)
		if to < 0 {
			return node.Effect{}, nil, fmt.Errorf("sent message %q to unknown node %q; the nodes are %q", m.Type, m.To, nodes)
		}
		if m.Type == "" {
			return node.Effect{}, nil, errors.New("sent a message without a type")
		}
		e.Send = append(e.Send, node.Message{
			To: to, Type: m.Type, Body: body(m.Body), Key: key(m.Body),
			Size: int(m.Size), QueueLimit: int(m.QueueLimit),
		})
	}
	for _, t := range r.Timeouts {
		if t.Type == "" {
			return node.Effect{}, nil, errors.New("set a timeout without a type")
		}
		timer := node.Timer{
			Type: t.Type, Body: body(t.Body), Key: key(t.Body), Jitter: milliseconds(t.Jitter), Reset: t.Reset,
		}
		if t.After != nil {
			timer.After = max(milliseconds(*t.After), time.Nanosecond) // zero means unspecified
		}
		if slices.ContainsFunc(e.Set, func(other node.Timer) bool { return other.Type == t.Type }) {
			e.Mistakes = append(e.Mistakes, fmt.Sprintf("timer %q is set twice in one response, "+
				"but a node has only one timer of each type: use different types", t.Type))
		}
		e.Set = append(e.Set, timer)
	}
	e.Clear, e.Notes = r.Cleared, r.Notes
	return e, r.State, nil // its readers ignore white space, and it can be large
}

// milliseconds converts a duration. A negative one has already elapsed.
func milliseconds(ms float64) time.Duration {
	return time.Duration(min(max(ms, 0)*float64(time.Millisecond), float64(node.MaxDuration)))
}

// body returns a compacted message body, or nil if there is none.
func body(raw json.RawMessage) any {
	if len(raw) == 0 {
		return nil
	}
	return compact(raw)
}

func key(raw json.RawMessage) node.Key {
	h := node.Hash(compact(raw))
	return node.Key{Bytes: h, Masked: h}
}

// compact removes insignificant white space, so that a process's JSON formatting does not matter.
func compact(raw json.RawMessage) json.RawMessage {
	var b bytes.Buffer
	if len(raw) == 0 || json.Compact(&b, raw) != nil {
		return raw
	}
	return b.Bytes()
}

// excerpt quotes the beginning of a response.
func excerpt(line []byte) string {
	const limit = 80
	if len(line) > limit {
		return fmt.Sprintf("%q…", line[:limit])
	}
	return fmt.Sprintf("%q", line)
}
