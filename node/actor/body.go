package actor

import (
	"encoding/json"
	"sync/atomic"

	"molly/node"
)

// body is an immutable copy of an in-flight message. Its JSON and key are computed lazily, because
// most messages in a random execution are only delivered.
type body struct {
	kind          *kind
	value         any             // nil if text is set
	text          json.RawMessage // set if the type can only be copied through JSON, or the message was edited
	mask          func(any) string
	bytes, masked atomic.Uint64 // the cached hashes that Key returns, or 0
}

var _ node.Keyed = (*body)(nil)

// read returns a copy of the message for its receiver.
func (b *body) read() (any, error) {
	if b.text != nil {
		return b.kind.decode(b.text)
	}
	return b.kind.copy(b.value), nil
}

// Memory implements node.Inspectable.
func (b *body) Memory() any { return [2]any{b.value, string(b.text)} }

// MarshalJSON writes the message.
func (b *body) MarshalJSON() ([]byte, error) {
	if b.text != nil {
		return b.text, nil
	}
	return json.Marshal(b.value)
}

// Key returns the hashes of the message's JSON and of its Config.Mask.
func (b *body) Key() node.Key {
	if k := (node.Key{Bytes: b.bytes.Load(), Masked: b.masked.Load()}); k.Bytes != 0 && k.Masked != 0 {
		return k
	}
	text, err := b.MarshalJSON()
	if err != nil {
		panic(err) // cannot happen: encoding succeeded when the message was sent
	}
	k := node.Key{Bytes: node.Hash(text)}
	k.Masked = k.Bytes
	if b.mask != nil {
		message, err := b.read()
		if err != nil {
			panic(err)
		}
		k.Masked = node.HashString(b.mask(message))
	}
	b.bytes.Store(k.Bytes)
	b.masked.Store(k.Masked)
	return k
}
