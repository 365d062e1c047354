package node

import (
	"encoding/json"
	"fmt"
)

// Durable is a node that can show its stable storage.
type Durable interface {
	// StableState returns the part of State that survives a crash.
	StableState() any
}

// VisibleState returns the JSON state of a node as user predicates see it. A node that is not up
// shows only its stable storage, or nil. If encoding fails, so does the execution; see Err.
func (w *World) VisibleState(i int) json.RawMessage {
	var state any
	if w.status[i] == Up {
		state = w.nodes[i].State()
	} else if durable, ok := w.nodes[i].(Durable); ok && w.status[i] == Down {
		state = durable.StableState()
	} else {
		return nil
	}
	if text, ok := state.(json.RawMessage); ok {
		return text
	}
	text, err := json.Marshal(state)
	if invalid, ok := state.(InvalidState); ok {
		err = invalid
	}
	if err != nil {
		w.Fail(fmt.Errorf("the state of %s after event %d cannot be encoded as JSON: %w",
			w.System.Nodes[i], w.nextIndex()-1, err))
		return nil
	}
	return text
}

// InvalidState is returned by a State method that cannot encode the state. Its text is displayed
// instead of the state, and evaluating a user predicate on it is an error.
type InvalidState string

func (s InvalidState) Error() string { return string(s) }

// digest returns the hash of a node's state if Digests is set, else 0.
func (w *World) digest(i int) uint64 {
	if !w.Digests {
		return 0
	}
	return w.DigestOf(i)
}

// DigestOf returns a hash of a node's state, or 0 before it starts.
func (w *World) DigestOf(i int) uint64 {
	if w.status[i] == New {
		return 0
	}
	if d, ok := w.nodes[i].(Digester); ok {
		return d.Digest()
	}
	text, err := json.Marshal(w.nodes[i].State())
	if err != nil {
		text = []byte(err.Error())
	}
	return Hash(text)
}
