package live

import (
	"encoding/json"
	"errors"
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
