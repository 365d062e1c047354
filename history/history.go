// Package history records client operations and checks them for linearizability.
//
// A client reports each operation twice: when it invokes it and when it completes. As in Jepsen,
// a completion is ok (the operation took effect), fail (it did not and never will) or unknown (it
// may take effect at any later time). An operation that has not completed counts as unknown.
package history

import (
	"encoding/json"
	"fmt"
	"maps"
	"strings"
)

// Type distinguishes an invocation from the three kinds of completion.
type Type string

// The event types.
const (
	Invoke  Type = "invoke"
	OK      Type = "ok"
	Fail    Type = "fail"
	Unknown Type = "unknown"
)

// Event is the invocation or the completion of an operation.
type Event struct {
	Type Type `json:"type"`
	// ID pairs a completion with its invocation. It is unique among a client's open operations.
	ID string `json:"id"`
	// F and Key name the function and the object. Completions do not need them.
	F   string `json:"f,omitempty"`
	Key string `json:"key,omitempty"`
	// Value is the argument of an invocation or the result of an ok completion.
	Value json.RawMessage `json:"value,omitempty"`
}

// String formats the event, as in `invoke #1 write x 5`.
func (e Event) String() string {
	return words(string(e.Type), "#"+e.ID, e.F, e.Key, string(e.Value))
}

// Operation is an invocation together with its completion.
type Operation struct {
	Client, F, Key string
	Input, Output  Value
	Outcome        Type // OK, Fail or Unknown
	// Call and Return are positions in the history. Return is 0 while the operation is open.
	Call, Return int
}

// String formats the operation, as in `c1: read x = 5`.
func (o Operation) String() string {
	parts := []string{o.Client + ":", o.F, o.Key}
	if o.Input != Null {
		parts = append(parts, string(o.Input))
	}
	if o.Outcome != OK {
		parts = append(parts, "("+string(o.Outcome)+")")
	} else if o.Output != Null || o.Input == Null {
		parts = append(parts, "=", string(o.Output))
	}
	return words(parts...)
}

func words(parts ...string) string {
	var b strings.Builder
	for _, part := range parts {
		if part != "" {
			b.WriteString(" " + part)
		}
	}
	return b.String()[1:]
}

// History is a sequence of events in real-time order. The zero History is empty.
type History struct {
	operations []Operation
	open       map[operationID]int  // index into operations
	inUse      map[operationID]bool // open, and invoked since the client last restarted
	events     int
}

type operationID struct{ client, id string }

// Operations returns the operations in invocation order. The caller must not modify them.
func (h *History) Operations() []Operation { return h.operations }

// Restart records that a client restarted. It may still complete its open operations, but it may
// also reuse their IDs, which leaves their outcome unknown.
func (h *History) Restart(client string) {
	maps.DeleteFunc(h.inUse, func(id operationID, _ bool) bool { return id.client == client })
}

// Add appends an event of a client and returns the operation that it belongs to.
func (h *History) Add(client string, e Event) (Operation, error) {
	value, err := Canonical(e.Value)
	if err != nil {
		return Operation{}, fmt.Errorf("operation %q has an invalid value: %w", e.ID, err)
	}
	if h.open == nil {
		h.open, h.inUse = map[operationID]int{}, map[operationID]bool{}
	}
	id := operationID{client, e.ID}
	h.events++
	switch e.Type {
	case Invoke:
		if h.inUse[id] {
			return Operation{}, fmt.Errorf("operation %q is invoked while it is still open: "+
				"give each operation its own ID, and do not report retries", e.ID)
		}
		op := Operation{
			Client: client, F: e.F, Key: e.Key, Input: value, Output: Null,
			Outcome: Unknown, Call: h.events,
		}
		h.open[id], h.inUse[id] = len(h.operations), true
		h.operations = append(h.operations, op)
		return op, nil
	case OK, Fail, Unknown:
		i, open := h.open[id]
		if !open {
			return Operation{}, fmt.Errorf("operation %q completes but is not open: "+
				"report one invocation and one completion, and ignore duplicate replies", e.ID)
		}
		delete(h.open, id)
		delete(h.inUse, id)
		op := &h.operations[i]
		op.Outcome, op.Output, op.Return = e.Type, value, h.events
		return *op, nil
	}
	return Operation{}, fmt.Errorf(
		"operation %q has type %q: expected invoke, ok, fail or unknown", e.ID, e.Type)
}
