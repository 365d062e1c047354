package live

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
)

// Envelope is a message of Maelstrom's protocol.
type Envelope struct {
	Src  string          `json:"src"`
	Dest string          `json:"dest"`
	Body json.RawMessage `json:"body"`
}

// ParseEnvelope decodes a line.
func ParseEnvelope(line []byte) (e Envelope, err error) {
	if err = json.Unmarshal(line, &e); err == nil && (e.Dest == "" || e.Body == nil) {
		err = errors.New("a message needs dest and body")
	}
	return e, err
}

// Line encodes the message, without a newline.
func (e Envelope) Line() []byte { return encode(e) }

// WithID returns the line of a message with the top-level id that Maelstrom assigns on delivery.
func WithID(line []byte, id int) []byte {
	var fields map[string]json.RawMessage
	if bytes.Contains(line, []byte(`"id"`)) && json.Unmarshal(line, &fields) == nil && fields["id"] != nil {
		fields["id"] = encode(id)
		return encode(fields)
	}
	return append(fmt.Appendf(nil, `{"id":%d,`, id), line[1:]...)
}

// Head has the reserved fields of a body.
type Head struct {
	Type      string          `json:"type"`
	ID        json.RawMessage `json:"msg_id"`
	InReplyTo *int            `json:"in_reply_to"`
}

// ParseHead ignores malformed fields, because bodies between nodes are arbitrary.
func ParseHead(body json.RawMessage) (h Head) {
	_ = json.Unmarshal(body, &h)
	return h
}

func encode(v any) []byte {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err) // all raw parts have been parsed
	}
	return text
}
